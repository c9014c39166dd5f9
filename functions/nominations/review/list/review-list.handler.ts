import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { withErrors } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { seeOther, type Reply } from "#functions/platform/reply.ts";
import { htmlReplyWithFrames } from "#functions/serving/http/framing.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import type { Link } from "#schemas/auth/link.ts";
import type { Language } from "#schemas/primitives.ts";
import { buildReviewPath, pendingReviewsUrl, type PendingStage } from "../../stages/waiting.rules.ts";
import { resolveReviewerLink } from "../resolve-review-link.ts";
import { listReviewForm } from "../review-form.rules.ts";
import { approveGroup, loadSelection } from "./approve-group.ts";
import { loadReviewTable, loadTableScope, type TableScope } from "./load-review-table.ts";
import { reviewListMessages } from "./review-list.messages.ts";
import { ReviewListPage } from "./review-list.page.tsx";
import { type GroupResult, listKeptTables } from "./review-queue.rules.ts";

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.peopleLists,
  providers.publicUrl,
  providers.registry,
  providers.submissions,
];

type LinkRequest = Pick<PageRequest<{ nomination: string }>, "method" | "form" | "pageContext" | "params" | "query"> & {
  readonly token: string;
};

type Table = { readonly link: Link; readonly scope: TableScope };

/** Shows the reviews of an alliance or a people list as one table, and on POST approves them. */
export async function reviewTable(deps: DepsFrom<typeof dependencies>, request: LinkRequest): Promise<Reply> {
  const { pageContext, method, token, params } = request;
  const resolved = await resolveReviewerLink(deps, token);
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);

  const { link } = resolved;
  const table = { link, scope: await loadTableScope(deps, link, params.nomination) };
  if (method === "GET") return htmlReplyWithFrames(pageContext, ReviewListPage, await loadPage(deps, request, table));
  return approveTable(deps, request, table);
}

async function loadPage(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, query }: LinkRequest,
  { link, scope }: Table,
) {
  const cursor = query.get("from") ?? undefined;
  const content = await loadReviewTable(deps, link, scope, cursor);

  const approvable = content.reviews.filter(({ separateReason }) => !separateReason);
  return { content, cursor, query, form: defineForm(pageContext.language, approvable).blank() };
}

async function approveTable(deps: DepsFrom<typeof dependencies>, request: LinkRequest, table: Table): Promise<Reply> {
  const { pageContext } = request;
  const { language } = pageContext;
  const { link, scope } = table;
  const input = new URLSearchParams(request.form);
  input.set("consentAsked", "yes");

  const selection = await loadSelection(deps, scope, input);
  const parsed = defineForm(language, [...selection.chosen, ...selection.answered]).parse(input);
  const isEmpty = input.getAll("approve").every((id) => input.has("hold", id));
  const { errors } = withErrors(parsed, { consent: isEmpty && reviewListMessages[language].nobody });

  const result = parsed.values && !isEmpty ? await approveGroup(deps, link, selection, parsed.values.score) : undefined;
  if (result?.left === 0 && !hasConflict(result)) return seeOther(buildNextUrl(request, scope, result.approved));

  const shown = await loadPage(deps, request, table);
  // The consent box stays ticked on the page shown again, so hold back each review that this form did not cover.
  for (const { nomination } of shown.content.reviews) {
    const isSeen = input.has("seen", buildReviewPath(nomination));
    const isStillApproved = isSeen && input.has("approve", nomination.id) && !result?.refused.includes(nomination.id);
    if (!isStillApproved) input.append("hold", nomination.id);
  }

  const form = { ...shown.form, input, errors };
  return htmlReplyWithFrames(pageContext, ReviewListPage, { ...shown, form, result }, chooseStatus(result));
}

function defineForm(language: Language, reviews: readonly PendingStage[]) {
  const stages = reviews.map(({ stage }) => stage.stage);
  return listReviewForm(language, stages);
}

function hasConflict({ refused, standing }: GroupResult): boolean {
  return refused.length > 0 || standing.length > 0;
}

/** There is no result if the form was invalid. */
function chooseStatus(result: GroupResult | undefined) {
  if (!result) return 422;
  return hasConflict(result) ? 409 : 200;
}

/** Leads to the next page, then to the next alliance, and last to the queue. A list stays on its page. */
function buildNextUrl(
  { pageContext, form, params, query: shownQuery }: LinkRequest,
  { members, nextTable }: TableScope,
  approved: number,
): string {
  const from = form.get("next");
  const query = new URLSearchParams({ ...(from !== null && { from }), approved: String(approved) });
  const keptTables = new Set([...listKeptTables(shownQuery), ...(form.has("hold") ? [params.nomination] : [])]);
  for (const table of keptTables) query.append("kept", table);
  const path =
    from !== null || members
      ? pagePathname(pageContext)
      : [pendingReviewsUrl(pageContext), nextTable].filter(Boolean).join("/");
  return `${path}?${query.toString()}`;
}

export const handler = page({
  name: "review-list",
  for: "link",
  run: inject(dependencies, reviewTable),
});
