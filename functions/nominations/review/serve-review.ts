import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import type { DepsFrom } from "#functions/platform/inject.ts";
import { IllegalMove, NotFound } from "#functions/platform/pure/errors.ts";
import { type PageContext, pagePathname } from "#functions/platform/pure/page-context.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { htmlReplyWithFrames } from "#functions/serving/http/framing.ts";
import type { PageRequest } from "#functions/serving/page.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { refreshConcerns, type RefreshDeps, withCurrentNotes } from "../concerns/refresh-concerns.ts";
import { findFullGroup } from "../eligibility/flag-places.ts";
import { resumeWorkflow } from "../lifecycle/answer-stage.ts";
import { loadReviewQueue } from "../stages/pending-work.ts";
import {
  isSingleDossierLink,
  pendingReviewsUrl,
  nextReviewPath,
  buildReviewPath,
  parseReviewPath,
} from "../stages/waiting.rules.ts";
import { findTablePath } from "./list/review-queue.rules.ts";
import { loadReviewContent } from "./load-review-content.ts";
import { checkReviewAccess, loadReviewRecords, type ReviewContext } from "./load-review.ts";
import { isRepeatedAnswer, recordReview } from "./record-review.ts";
import { RecordedReviewPage } from "./recorded-review.page.tsx";
import { type ReviewParams, reviewAddressFromParams } from "./resolve-review-link.ts";
import { blankReviewForm, parseReviewForm } from "./review-form.rules.ts";
import { ReviewPage } from "./review.page.tsx";

type LinkRequest = Pick<PageRequest<ReviewParams>, "method" | "form" | "pageContext" | "params" | "query"> & {
  readonly token: string;
};

export const reviewProviders = [
  providers.clock,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
];

/**
 * Handles the review of one dossier through an emailed link: shows it on GET and records the answer on POST. The first
 * answer wins.
 */
export async function reviewDossier(deps: DepsFrom<typeof reviewProviders>, request: LinkRequest): Promise<Reply> {
  const { pageContext, method, token, params, form, query } = request;
  const address = reviewAddressFromParams(token, params);
  const unchecked = await loadReviewRecords(deps, address);
  const showsDossier = method === "GET" && !unchecked.stage.answer;
  const [access, preloadedContent] = await Promise.all([
    checkReviewAccess(deps, address, unchecked),
    showsDossier ? loadReviewContent(deps, unchecked) : undefined,
  ]);
  if (access.outcome === "dead") return showDeadLink(deps, pageContext, access.why);
  const { link, nomination, stage } = access;
  const context = { link, nomination, stage };
  const reviewed = { stage: stage.stage, nomination };
  const parsed = method === "POST" ? parseReviewForm(pageContext.language, reviewed, form) : undefined;
  const review = parsed?.review;
  if (access.outcome === "answered") {
    // A repeated POST retries resuming a workflow that missed the recorded answer.
    if (method === "POST") await resumeWorkflow(deps, stage);
    const isTooLate = method === "POST" && !isRepeatedAnswer(context, review ?? false);
    return showRecordedAnswer(deps, pageContext, context, isTooLate);
  }
  const refused = review?.answer === "approve" && (await checkBlocked(deps, nomination));
  if (review && !refused) {
    const storedLink = await deps.links.find(token);
    // If the state changed concurrently, handle the request again, which shows the new state and preserves the input.
    if (!(await recordReview(deps, context, review))) return reviewDossier(deps, request);
    // A single-dossier link opens no next review, so it leads to the recorded answer.
    if (storedLink && isSingleDossierLink(storedLink)) return seeOther(pagePathname(pageContext));
    return seeOther(await findNextReviewUrl(deps, request, nomination, link));
  }
  const content = showsDossier ? preloadedContent : await loadReviewContent(deps, context);
  if (!content) throw new NotFound(`The dossier of nomination ${nomination.id} was not found`);
  if (parsed) {
    const status = refused ? 409 : parsed.notOffered ? 400 : 422;
    return htmlReplyWithFrames(pageContext, ReviewPage, { content, ...parsed, refused }, status);
  }
  const done = parsePreviousReviewPath(query.get("after") ?? "");
  return htmlReplyWithFrames(pageContext, ReviewPage, {
    content,
    fullGroup: await findFullGroup(deps, nomination),
    form: blankReviewForm(pageContext.language, reviewed),
    left: /^\d{1,4}\+?$/.exec(query.get("left") ?? "")?.[0],
    done: done && `${pendingReviewsUrl(pageContext)}/${done}`,
  });
}

/** A duplicate may have appeared or ended since the stage opened. The answer's own write checks the stored notes. */
async function checkBlocked(deps: RefreshDeps, nomination: Nomination): Promise<boolean> {
  const isBlockedNow = (await withCurrentNotes(deps, [nomination])).some(isBlocked);
  if (isBlockedNow !== isBlocked(nomination)) await refreshConcerns(deps, [nomination]);
  return isBlockedNow;
}

/**
 * Returns the URL to redirect to after an answer: the seat's next review or else the pending list, with a notice that
 * the answer was recorded.
 */
async function findNextReviewUrl(
  deps: Pick<Deps, "nominations">,
  { pageContext }: LinkRequest,
  answered: Nomination,
  seat: ReviewContext["link"],
): Promise<string> {
  const { queue, more } = await loadReviewQueue(deps, seat, answered.id);
  // In a long queue the next due dossier may be of any province, so stay with this one.
  const next = (more ? findTablePath(answered) : undefined) ?? nextReviewPath(queue, answered);
  const left = queue.filter((review) => !isBlocked(review)).length;
  const after = new URLSearchParams({
    after: buildReviewPath(answered),
    ...(next !== undefined && !more && { left: String(left) }),
  });
  const listUrl = pendingReviewsUrl(pageContext);
  return `${next === undefined ? listUrl : `${listUrl}/${next}`}?${after.toString()}`;
}

/** Validates the `after` parameter, the path of the review that was just answered. */
const parsePreviousReviewPath = (reviewPath: string): string | undefined =>
  parseReviewPath(...reviewPath.split("/")) ? reviewPath : undefined;

async function showRecordedAnswer(
  { registry }: Pick<Deps, "registry">,
  pageContext: PageContext,
  { link, nomination, stage }: ReviewContext,
  tooLate: boolean,
): Promise<Reply> {
  const { answer, answeredBy: by } = stage;
  if (!answer || answer.outcome === "withdrawn" || answer.outcome === "lapsed") {
    throw new IllegalMove(`Stage ${stage.visit} of nomination ${nomination.id} has no recorded review answer`);
  }
  const person = by?.kind === "person" ? await registry.findPerson(by.personId) : undefined;
  const recorded = {
    nomination,
    stage,
    answer,
    by: {
      name: by?.kind === "body" ? by.name : person?.name,
      isReader: by?.kind === "person" && by.personId === link.personId,
    },
    newVersion: link.dossierHash !== nomination.dossierHash,
  };
  const listUrl = pendingReviewsUrl(pageContext);
  return htmlReply(pageContext, RecordedReviewPage, { recorded, tooLate, listUrl }, tooLate ? 409 : 200);
}
