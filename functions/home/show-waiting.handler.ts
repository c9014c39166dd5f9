import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { buildQueueRows } from "#functions/nominations/review/list/review-queue.rules.ts";
import { resolveReviewerLink } from "#functions/nominations/review/resolve-review-link.ts";
import { isInReview } from "#functions/nominations/stages/desk-actions.rules.ts";
import { loadPendingWork, reviewingRoles } from "#functions/nominations/stages/pending-work.ts";
import {
  isSingleDossierLink,
  nextReviewPath,
  type PendingReview,
  type PendingWork,
  reviewPathOfLink,
} from "#functions/nominations/stages/waiting.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { pagePathname, type Viewer } from "#functions/platform/pure/page-context.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { workDependencies } from "#functions/work/records/work-deps.ts";
import { Id } from "#schemas/primitives.ts";
import { selectReviewCounts, toOpenCount } from "#schemas/rules/open-counts.rules.ts";
import { loadHome, loadLinkRecipient } from "./load-home.ts";
import { PendingReviewsPage } from "./waiting.page.tsx";

type LinkRequest = Pick<PageRequest, "pageContext" | "query"> & { readonly token: string };

const dependencies = [
  ...workDependencies,
  providers.hasher,
  providers.links,
  providers.mailer,
  providers.peopleLists,
  providers.publicUrl,
];

/**
 * Shows the page that a reviewer's emailed link opens: their home page. A single-dossier link redirects to its review.
 */
export async function showPendingReviews(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, token, query }: LinkRequest,
): Promise<Reply> {
  const reviewPath = await loadLinkedReviewPath(deps, token);
  const resolved = await resolveReviewerLink(deps, token, reviewPath);
  if (reviewPath !== undefined) {
    const { subjectId, occasion } = resolved.link;
    // A link that can no longer act still shows the answer that was recorded for its review.
    const hasPage = resolved.outcome === "live" || (await deps.nominations.findStage(subjectId, occasion))?.answer;
    if (hasPage) return seeOther(`${pagePathname(pageContext)}/${reviewPath}`);
  }
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);

  const viewer = await loadLinkRecipient(deps, resolved.link.personId);
  const view = await loadHome(deps, viewer, pageContext, query);
  // The home page has read all of this into the request cache.
  const seats = viewer.seats.filter(({ role }) => reviewingRoles.includes(role));
  const { reviews, more } = await loadPendingWork(deps, seats);
  const next = findPathAfter(reviews, query.get("past"));
  if (next !== undefined) return seeOther(`${pagePathname(pageContext)}/${next}`);

  const queue = await loadQueueSummary(deps, seats, { reviews, more });
  return htmlReply(pageContext, PendingReviewsPage, {
    reviews,
    named: await loadNamedReview(deps, viewer, { reviews, more }, query.get("dossier")),
    more,
    view,
    queue: { ...queue, now: view.now },
    query,
  });
}

/**
 * Loads the queue's figures by alliance. A cut list takes them from the counters. A whole list from one alliance needs
 * none.
 */
async function loadQueueSummary(
  { nominations, registry }: Pick<Deps, "nominations" | "registry">,
  seats: Viewer["seats"],
  { reviews, more }: PendingWork,
) {
  const counts = more
    ? await nominations.countOpen(seats)
    : reviews.flatMap(({ nomination }) => toOpenCount(nomination) ?? []);
  const rows = buildQueueRows(selectReviewCounts(counts, seats));
  if (!more && rows.length <= 1) return { rows: [], alliances: [] };

  const alliances = await registry.findOrganisations(rows.map(({ allianceId }) => allianceId));
  return { rows, alliances };
}

/** Returns the path of the review that follows the one which the reviewer has skipped. */
function findPathAfter(reviews: PendingWork["reviews"], skippedId: string | null): string | undefined {
  const nominations = reviews.map(({ nomination }) => nomination);
  const skipped = nominations.find(({ id }) => id === skippedId);
  return skipped && nextReviewPath(nominations, skipped);
}

/** Returns the review that the email's subject names, while it waits for this viewer. A cut list may lack it. */
async function loadNamedReview(
  { nominations }: Pick<Deps, "nominations">,
  viewer: Viewer,
  { reviews, more }: PendingWork,
  dossier: string | null,
): Promise<PendingReview | undefined> {
  const id = Id.safeParse(dossier).data;
  const listed = reviews.find(({ nomination }) => nomination.id === id);
  if (listed || !more || id === undefined) return listed;

  const nomination = await nominations.find(id);
  if (!nomination?.holder || !isInReview(nomination)) return undefined;
  if (!findViewerSeat(viewer, [nomination.holder.role], nomination.holder.organisationId)) return undefined;

  const stage = await nominations.findStage(id, nomination.visit);
  const isAsked = stage?.kind === "review" && !stage.recused?.includes(viewer.person.id);
  return isAsked ? { nomination, stage } : undefined;
}

/**
 * Returns the review path of a single-dossier link. Undefined if its dossier has a newer version, so that it is replaced
 * by a link to the list.
 */
async function loadLinkedReviewPath(
  { links, nominations }: Pick<Deps, "links" | "nominations">,
  token: string,
): Promise<string | undefined> {
  const link = await links.find(token);
  if (link?.purpose !== "review" || !isSingleDossierLink(link)) return undefined;

  const nomination = await nominations.find(link.subjectId);
  return nomination && nomination.dossierHash === link.dossierHash ? reviewPathOfLink(link) : undefined;
}

export const handler = page({
  name: "show-waiting",
  for: "link",
  run: inject(dependencies, showPendingReviews),
});
