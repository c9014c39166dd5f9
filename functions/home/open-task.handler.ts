import * as providers from "#functions/adapters/providers.ts";
import { aboutStage } from "#functions/nominations/dossier/dossier-work.rules.ts";
import { chooseFirstPath } from "#functions/nominations/review/list/review-queue.rules.ts";
import { isInReview } from "#functions/nominations/stages/desk-actions.rules.ts";
import { findChangedReview, refreshRecusals } from "#functions/nominations/stages/refresh-recusals.ts";
import { buildReviewPath } from "#functions/nominations/stages/waiting.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { type Reply, seeOther } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { type TaskRow, toTask } from "#functions/who-may-act/asked/task.rules.ts";
import { buildReviewerLink } from "#functions/work/digest/daily-digest.mails.ts";
import { workDependencies } from "#functions/work/records/work-deps.ts";
import { copyLink, maxOpenedLinksPerHour } from "#schemas/auth/link.ts";
import { getStageRule, isStage } from "#schemas/catalogue/stages.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import { Id, Slug } from "#schemas/primitives.ts";
import { linkRoutes } from "#schemas/routes/link-routes.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { selectReviewCounts } from "#schemas/rules/open-counts.rules.ts";
import { findLinkedRow, loadOwnLinks } from "./own-links.ts";
import { homeNoticeUrl } from "./resend-outcome.rules.ts";

const dependencies = [
  ...workDependencies,
  providers.issueLink,
  providers.links,
  providers.mailer,
  providers.publicUrl,
  providers.webSessions,
];

/** `together` are the dossiers that may share a table with the first, if they are not the row's tasks. */
type OpenedRow = TaskRow & { readonly together?: readonly ListedNomination[] };

const reviewsPerRead = 200;

/**
 * Takes a signed-in person to a task that needs a personal link, by issuing a new one. Their emailed links stay valid,
 * and the token is stored nowhere. The new link opens its task, and signs nobody in.
 */
export async function openTask(
  deps: DepsFrom<typeof dependencies>,
  { viewer, form }: Pick<SignedInRequest, "form" | "viewer">,
): Promise<Reply> {
  const { person } = viewer;
  const row = await findRowToOpen(deps, viewer, form);
  if (!row || row.needsEmail) return seeOther(homeNoticeUrl("gone"));

  const isWithinLimit = await deps.webSessions.tryConsumeRateLimit(`open ${person.id}`, maxOpenedLinksPerHour);
  if (!isWithinLimit) return seeOther(homeNoticeUrl("tooOften"));

  if (row.kind === "review" && row.nomination) {
    const link = buildReviewerLink(person, row.tasks, deps.clock.now());
    const waiting = row.together ?? row.tasks.flatMap(({ nomination }) => nomination ?? []);
    const path = namesOneDossier(form) ? buildReviewPath(row.nomination) : chooseFirstPath(row.nomination, waiting);
    if (link) {
      const token = await deps.issueLink(link);
      // A long queue opens at its provinces.
      return seeOther(row.hasMore ? routes.reviewList(token) : routes.reviewNomination(token, path));
    }
  }

  const [link] = await loadOwnLinks(deps, viewer, row);
  if (!link) return seeOther(homeNoticeUrl("gone"));
  return seeOther(linkRoutes[link.purpose](await deps.issueLink(copyLink(link))));
}

function findRowToOpen(
  deps: DepsFrom<typeof dependencies>,
  viewer: Viewer,
  form: URLSearchParams,
): Promise<OpenedRow | undefined> {
  if (namesOneDossier(form)) return findOwnReview(deps, viewer, form.get("subject"));
  if (form.has("season")) return findSeasonReviews(deps, viewer, form);
  return findRowWithCurrentRecusals(deps, viewer, form);
}

function namesOneDossier(form: URLSearchParams): boolean {
  return form.get("task") === "dossier" || form.get("task") === "reconsider";
}

/**
 * Stored recusals can be outdated, so the button could open a review that refuses the viewer. If no other review is
 * left, the row still leads there, because that page explains the recusal.
 */
async function findRowWithCurrentRecusals(
  deps: DepsFrom<typeof dependencies>,
  viewer: Viewer,
  form: URLSearchParams,
): Promise<TaskRow | undefined> {
  const row = await findLinkedRow(deps, viewer, form);
  const first = row?.kind === "review" ? await deps.nominations.find(row.subject.id) : undefined;
  if (!row || !first || !(await findChangedReview(deps, first))) return row;

  await refreshRecusals(deps, await deps.nominations.findMany(row.tasks.map(({ subject }) => subject.id)));
  return (await findLinkedRow(deps, viewer, form)) ?? row;
}

/** Reads the season's own queue, because another season's hundreds can fill the viewer's tasks. */
async function findSeasonReviews(
  deps: DepsFrom<typeof dependencies>,
  viewer: Viewer,
  form: URLSearchParams,
  cursor?: string,
): Promise<OpenedRow | undefined> {
  const seasonId = Slug.safeParse(form.get("season")).data;
  const stage = form.get("stage") ?? "";
  if (seasonId === undefined || !isStage(stage) || getStageRule(stage).kind !== "review") return undefined;

  const { items, next } = await deps.nominations.listByStage(seasonId, stage, { limit: reviewsPerRead, cursor });
  const own = items
    .filter(
      (one) => one.holder && findViewerSeat(viewer, [one.holder.role], one.holder.organisationId) && !isBlocked(one),
    )
    .toSorted((a, b) => (a.due ?? "").localeCompare(b.due ?? ""));

  for (const first of own) {
    await refreshRecusals(deps, await deps.nominations.findMany([first.id]));
    const row = await findOwnReview(deps, viewer, first.id);
    if (!row) continue;
    // An alliance's table has its dossiers of every season.
    const counts = selectReviewCounts(await deps.nominations.countOpen(), viewer.seats);
    const isMixed = counts.some((count) => count.allianceId === first.allianceId && count.seasonId !== seasonId);
    return { ...row, together: isMixed ? [] : own };
  }
  return next === undefined ? undefined : findSeasonReviews(deps, viewer, form, next);
}

/** A holder may return or refuse even a dossier that is on hold or awaits its submission. */
async function findOwnReview(
  { clock, nominations }: DepsFrom<typeof dependencies>,
  viewer: Viewer,
  subject: string | null,
): Promise<TaskRow | undefined> {
  const id = Id.safeParse(subject);
  const nomination = id.success ? await nominations.find(id.data) : undefined;
  if (!nomination?.holder || !isInReview(nomination)) return undefined;

  const stage = await nominations.findStage(nomination.id, nomination.visit);
  if (stage?.kind !== "review" || stage.recused?.includes(viewer.person.id)) return undefined;

  const review = aboutStage({ nomination }, clock.now());
  const task = toTask({ ...review, kind: "review", blockedBy: undefined }, viewer, clock.now());
  return task && { ...task, tasks: [task] };
}

export const handler = page({
  name: "open-task",
  for: "anyone-signed-in",
  run: inject(dependencies, openTask),
});
