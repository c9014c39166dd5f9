import type { Link } from "../../../../schemas/auth/link.ts";
import type { Nomination } from "../../../../schemas/nominations/nomination.ts";
import type { StageRecord } from "../../../../schemas/nominations/stage.ts";
import * as providers from "../../../adapters/providers.ts";
import { htmlReplyWithFrames } from "../../../platform/http/framing.ts";
import { type DepsFrom, inject } from "../../../platform/inject.ts";
import { page, type PageRequest } from "../../../platform/page.ts";
import { addSeconds } from "../../../../schemas/values/dates.ts";
import { compareNominees } from "../../../../schemas/values/name-order.ts";
import { mapInBatches } from "../../../platform/pure/map-in-batches.ts";
import { pagePathname } from "../../../platform/pure/page-context.ts";
import { seeOther, htmlReply, type Reply } from "../../../platform/reply.ts";
import { showDeadLink } from "../../../auth/dead-link.ts";
import { resolveReviewerLink, bindLinkToNomination } from "../resolve-review-link.ts";
import { submittedListId, sharedDocumentSlots } from "../../people-list/people-list.rules.ts";
import { loadRecusalCheck } from "../../stages/recusals.ts";
import { pendingReviewsUrl, parseReviewPath } from "../../stages/waiting.rules.ts";
import { isHeldBy, loadListForReviewer } from "./load-list-for-reviewer.ts";
import type { ReviewContext } from "../load-review.ts";
import { recordReview } from "../record-review.ts";
import { listReviewForm } from "../review-form.rules.ts";
import { ListAnsweredPage, ReviewListPage } from "./review-list.page.tsx";
import type { ReviewAnswer } from "../review.rules.ts";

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

type ReviewListDeps = DepsFrom<typeof dependencies>;

type LinkRequest = Pick<
  PageRequest<{ nomination: string }>,
  "method" | "form" | "pageContext" | "params" | "query"
> & {
  readonly token: string;
};

/** Time budget per request. People not approved by then stay ticked. */
const timeBudgetSeconds = 20;

/**
 * Handles the bulk review of a people list: shows it on GET, and on POST approves each ticked
 * nomination once.
 */
export async function reviewPeopleList(
  deps: ReviewListDeps,
  { pageContext, method, token, params, form, query }: LinkRequest,
): Promise<Reply> {
  const resolved = await resolveReviewerLink(deps, token);
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);
  const content = await loadListReviewContent(deps, resolved.link, params.nomination);
  const { pendingReviews, answeredCount } = content;
  const [first] = pendingReviews;
  if (!first)
    return method === "GET"
      ? htmlReply(pageContext, ListAnsweredPage, { content })
      : seeOther(pagePathname(pageContext));
  const nominations = pendingReviews.map(({ nomination }) => nomination);
  const ids = nominations.map(({ id }) => id);
  const definition = listReviewForm(pageContext.language, first.stage.stage, nominations);
  const pageProps = { content, first, asksConsent: form.has("consentAsked") };
  if (method === "GET") {
    const ticksAll = query.get("ticked") === "all";
    const after = query.get("after") ?? "";
    const done =
      parseReviewPath(...after.split("/")) && `${pendingReviewsUrl(pageContext)}/${after}`;
    const blank = definition.blank({ approve: ticksAll ? ids : [] });
    return htmlReplyWithFrames(pageContext, ReviewListPage, {
      ...pageProps,
      form: blank,
      done,
      asksConsent: ticksAll,
    });
  }
  // People who were answered in the meantime, perhaps by this same request, are left out.
  const parsed = definition.parse(keepTicks(form, ids));
  if (!parsed.values)
    return htmlReplyWithFrames(
      pageContext,
      ReviewListPage,
      { ...pageProps, form: parsed },
      parsed.status,
    );
  const { approve: ticked, score } = parsed.values;
  const chosen = pendingReviews.filter(({ nomination }) => ticked.includes(nomination.id));
  const review = { answer: "approve", ...(score !== undefined && { score }) } as const;
  const { left, refused } = await approveAll(deps, chosen, review);
  if (left.length + refused.length === 0) return seeOther(pagePathname(pageContext));
  const approvedIds = new Set(ticked.filter((id) => ![...left, ...refused].includes(id)));
  const rest = pendingReviews.filter(({ nomination }) => !approvedIds.has(nomination.id));
  return htmlReplyWithFrames(
    pageContext,
    ReviewListPage,
    {
      ...pageProps,
      form: { ...parsed, input: keepTicks(form, left) },
      refused,
      content: {
        ...content,
        pendingReviews: rest,
        answeredCount: answeredCount + approvedIds.size,
      },
    },
    refused.length > 0 ? 409 : 200,
  );
}

const keepTicks = (form: URLSearchParams, ids: readonly string[]): URLSearchParams =>
  new URLSearchParams([...form].filter(([name, id]) => name !== "approve" || ids.includes(id)));

const loadListReviewContent = async (
  deps: ReviewListDeps,
  link: Link,
  listId: string | undefined,
) => {
  const { registry, peopleLists } = deps;
  const { list, all, seats } = await loadListForReviewer(deps, link, listId);
  const heldNominations = all.filter(
    (item) =>
      item.state === "in-stage" && submittedListId(item) !== undefined && isHeldBy(seats, item),
  );
  const [stages, files, season, owner, person, body] = await Promise.all([
    deps.nominations.findCurrentStages(heldNominations),
    peopleLists.listFiles(list.id),
    registry.findSeason(list.seasonId),
    registry.findOrganisation(list.ownerId),
    registry.findPerson(link.personId),
    registry.findOrganisation(link.organisationId),
  ]);
  const pendingReviews = selectPendingReviews(link, heldNominations, stages).toSorted((a, b) =>
    compareNominees(a.nomination.nominee, b.nomination.nominee),
  );
  const stageSeq = pendingReviews[0]?.nomination.visit ?? 0;
  return {
    award: list.award,
    pendingReviews,
    answeredCount: all.filter((item) => item.visit >= stageSeq).length - pendingReviews.length,
    documents: sharedDocumentSlots(list, files).flatMap((entry) => entry.files),
    seasonName: season?.name ?? list.seasonId,
    ownerName: owner?.name ?? list.ownerId,
    reviewer: { name: person?.name ?? "", body: body?.name ?? "" },
  };
};

const selectPendingReviews = (
  link: Link,
  heldNominations: readonly Nomination[],
  stages: readonly StageRecord[],
): ReviewContext[] => {
  const openStages = new Map(
    stages.flatMap((stage) =>
      stage.kind !== "review" ||
      stage.stage === "dispatch" ||
      stage.answer ||
      stage.recused?.includes(link.personId)
        ? []
        : [[stage.nominationId, stage] as const],
    ),
  );
  return heldNominations.flatMap((nomination) => {
    const stage = openStages.get(nomination.id);
    return stage ? [{ link: bindLinkToNomination(link, nomination), nomination, stage }] : [];
  });
};

/**
 * Approves nominations until the time budget runs out. Returns the ids not reached (`left`) and
 * those that could not be approved (`refused`).
 */
const approveAll = async (
  deps: ReviewListDeps,
  pendingReviews: readonly ReviewContext[],
  review: ReviewAnswer,
) => {
  const deadline = addSeconds(deps.clock.now(), timeBudgetSeconds);
  const left: string[] = [];
  const refused: string[] = [];
  await mapInBatches(pendingReviews, async (context) => {
    const { id } = context.nomination;
    if (deps.clock.now() > deadline) left.push(id);
    else if (!(await approveUnlessRecused(deps, context, review))) refused.push(id);
  });
  return { left, refused };
};

const approveUnlessRecused = async (
  deps: ReviewListDeps,
  context: ReviewContext,
  review: ReviewAnswer,
): Promise<boolean> => {
  const person = await deps.registry.findPerson(context.link.personId);
  const isRecused = await loadRecusalCheck(deps, context.nomination, context.stage.stage);
  return person !== undefined && !isRecused(person) && recordReview(deps, context, review);
};

export const handler = page({
  name: "review-list",
  for: "link",
  run: inject(dependencies, reviewPeopleList),
});
