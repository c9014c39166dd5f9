import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { withErrors } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { seeOther, type Reply } from "#functions/platform/reply.ts";
import { htmlReplyWithFrames } from "#functions/serving/http/framing.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { buildReviewPath, pendingReviewsUrl, type PendingStage } from "../../stages/waiting.rules.ts";
import { resolveReviewerLink } from "../resolve-review-link.ts";
import { listReviewForm } from "../review-form.rules.ts";
import { approveGroup, loadSelection } from "./approve-group.ts";
import { loadReviewTable, loadTableScope, type TableScope } from "./load-review-table.ts";
import { reviewListMessages } from "./review-list.messages.ts";
import { ReviewListPage } from "./review-list.page.tsx";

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
];

type LinkRequest = Pick<PageRequest<{ nomination: string }>, "method" | "form" | "pageContext" | "params" | "query"> & {
  readonly token: string;
};

/** Shows the reviews of an alliance or a people list as one table, and on POST approves them. */
export async function reviewTable(deps: DepsFrom<typeof dependencies>, request: LinkRequest): Promise<Reply> {
  const { pageContext, method, token, params, query } = request;
  const { language } = pageContext;
  const resolved = await resolveReviewerLink(deps, token);
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);
  const { link } = resolved;
  const scope = await loadTableScope(deps, link, params.nomination);
  const cursor = query.get("from") ?? undefined;
  const defineFor = (reviews: readonly PendingStage[]) =>
    listReviewForm(
      language,
      reviews.map(({ stage }) => stage.stage),
    );
  const loadPage = async () => {
    const content = await loadReviewTable(deps, link, scope, cursor);
    const form = defineFor(content.reviews.filter(({ separateReason }) => !separateReason)).blank();
    return { content, cursor, query, form };
  };
  if (method === "GET") return htmlReplyWithFrames(pageContext, ReviewListPage, await loadPage());

  const input = new URLSearchParams(request.form);
  if (input.has("seen")) input.set("consentAsked", "yes");
  const selection = await loadSelection(deps, scope, input);
  const parsed = defineFor([...selection.chosen, ...selection.answered]).parse(input);
  const isEmpty = input.getAll("approve").every((id) => input.has("hold", id));
  const { errors } = withErrors(parsed, {
    consent: isEmpty && reviewListMessages[language].nobody,
  });
  const result = parsed.values && !isEmpty ? await approveGroup(deps, link, selection, parsed.values.score) : undefined;
  const isPartial = result !== undefined && result.refused.length + result.standing.length > 0;
  if (result?.left === 0 && !isPartial) return seeOther(buildNextUrl(request, scope, result.approved));

  const shown = await loadPage();
  // The box is still ticked, so whatever the reviewer has not yet seen is held back.
  for (const { nomination } of shown.content.reviews) {
    const isSeen = !input.has("seen") || input.has("seen", buildReviewPath(nomination));
    if (!isSeen || !input.has("approve", nomination.id) || result?.refused.includes(nomination.id))
      input.append("hold", nomination.id);
  }
  const status = result ? (isPartial ? 409 : 200) : 422;
  return htmlReplyWithFrames(
    pageContext,
    ReviewListPage,
    { ...shown, form: { ...shown.form, input, errors }, result },
    status,
  );
}

/** Leads to the next page, then to the next alliance, and last to the queue. A list stays on its page. */
function buildNextUrl(
  { pageContext, form, params }: LinkRequest,
  { members, nextTable }: TableScope,
  approved: number,
): string {
  const from = form.get("next");
  const query = new URLSearchParams({ ...(from !== null && { from }), approved: String(approved) });
  if (form.has("hold")) query.set("kept", params.nomination);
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
