import { stageOf, type StageName } from "../../../schemas/catalogue/stages.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { Id, type Instant } from "../../../schemas/primitives.ts";
import type { SessionHead } from "../../../schemas/session.ts";
import type { Link, VoidReason } from "../../../schemas/link.ts";
import type { StageRecord } from "../../../schemas/stage.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { workingDaysBetween } from "../../../schemas/values/working-days.ts";
import { listOf } from "../by-sheet/people-list.rules.ts";
import { isFrozen } from "../freeze.rules.ts";

/** A nomination that waits for somebody's answer: a review, or a dossier to complete. */
export type Waiting = { readonly nomination: Nomination; readonly stage: StageRecord };

/** What waits for somebody's answer, the first due first; more of it follows when this is answered. */
export type WaitsFor = {
  readonly reviews: readonly Waiting[];
  readonly returned: readonly Waiting[];
  readonly more: boolean;
};

/** What else somebody has to see to, on a page for whoever is signed in. */
export type Errand = {
  readonly title: string;
  readonly path: string;
  readonly since: Instant;
  readonly due?: Instant | undefined;
};

/** How something stands today. */
export type Urgency = "late" | "due" | "frozen" | "open";

/** Until when it should be answered. Its workflow waits longer for what is overdue; that makes nobody punctual. */
export const dueOf = ({ nomination, stage }: Waiting): Instant => nomination.due ?? stage.due;

/** Whether a wait has run out, or ends with the next working day. */
export const urgencyOf = (waiting: Waiting, now: Instant): Urgency =>
  isFrozen(waiting.nomination) ? "frozen" : urgencyBy(dueOf(waiting), now);

const urgencyBy = (due: Instant, now: Instant): Urgency => {
  if (due < now) return "late";
  return workingDaysBetween(now, due) <= 1 ? "due" : "open";
};

/** What a mail of today has to say. */
export type News = Readonly<Record<"late" | "due" | "fresh", readonly Waiting[]>> & {
  /** Whether any of it is a reason to write. */
  readonly any: boolean;
};

/**
 * What is late, what is due, and what has come or changed since somebody was told the last time. Of a return the
 * cooperative heard at once, so that is never new.
 */
export const newsIn = (
  waiting: readonly Waiting[],
  errands: readonly Errand[],
  told: Instant,
  now: Instant,
): News => {
  const by = (wanted: Urgency) => waiting.filter((one) => urgencyOf(one, now) === wanted);
  const [late, due] = [by("late"), by("due")];
  const fresh = by("open").filter(
    ({ nomination, stage }) => stage.kind === "review" && nomination.updatedAt > told,
  );
  const urgent = errands.some(
    (errand) => errand.since > told || (errand.due && urgencyBy(errand.due, now) !== "open"),
  );
  return { late, due, fresh, any: urgent || late.length + due.length + fresh.length > 0 };
};

/** One nomination, or all people on one list, who are answered together. */
export type WaitingRow = {
  readonly first: Waiting;
  readonly listId: Id | undefined;
  readonly people: number;
};

/** What waits as it is shown: whoever came by one list shares a row. */
export const rowsOf = (waiting: readonly Waiting[]): readonly WaitingRow[] => {
  const groups = Map.groupBy(waiting, ({ nomination }) => listOf(nomination) ?? nomination.id);
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    return first ? [{ first, listId: listOf(first.nomination), people: group.length }] : [];
  });
};

/** Which dossier is looked at, and at which visit: an answer counts for nothing else. */
type Looked = { readonly id: Id; readonly visit: number; readonly dossierHash: string };

/** Where a review lies below the list of whoever answers it. */
export const placeOfReview = ({
  id,
  visit,
  dossierHash = "",
}: Pick<Nomination, "dossierHash" | "id" | "visit">): string => `${id}/${visit}-${dossierHash}`;

/** Whether a review link opens one dossier only. The first release emailed such a link for every review. */
export const isSingleDossierLink = (link: Link): boolean => link.subjectId !== link.personId;

/** The review that a link names by itself, as a path below the link; undefined if its email listed several. */
export const reviewPathOfLink = (link: Link): string | undefined =>
  isSingleDossierLink(link)
    ? placeOfReview({
        id: link.subjectId,
        visit: link.occasion,
        dossierHash: link.dossierHash,
      })
    : link.soleReview;

/** The list of all that waits for a reviewer, above whatever page it has led to. */
export const listAbove = (frame: Pick<Frame, "path">): string =>
  pathOf(frame).split("/").slice(0, 3).join("/");

/** Reads such a place; undefined when it is none. */
export const readPlace = (nomination = "", seen = ""): Looked | undefined => {
  const id = Id.safeParse(nomination);
  const [, visit, dossierHash] = /^([1-9]\d{0,4})-([0-9a-f]{64})$/.exec(seen) ?? [];
  return id.success && visit !== undefined && dossierHash !== undefined
    ? { id: id.data, visit: Number(visit), dossierHash }
    : undefined;
};

/** Where a row leads. */
export const placeOfRow = ({ first, listId }: WaitingRow): string =>
  listId ?? placeOfReview(first.nomination);

/** Those that can be answered now. What rests is not offered, and not counted. */
export const openAmong = (reviews: readonly Waiting[]): readonly Waiting[] =>
  reviews.filter(({ nomination }) => !isFrozen(nomination));

/** Where the review lies that follows one in the list; after the last the first that is left. */
export const placeAfter = (
  reviews: readonly Waiting[],
  done: Pick<Nomination, "due" | "id">,
): string | undefined => {
  const others = openAmong(reviews).filter(({ nomination }) => nomination.id !== done.id);
  const next = others.find(({ nomination }) => orderOf(nomination) > orderOf(done)) ?? others[0];
  const [row] = next ? rowsOf([next]) : [];
  return row && placeOfRow(row);
};

/** By due date, the same for everybody who looks. */
export const orderOf = ({ due = "", id }: Pick<Nomination, "due" | "id">): string => `${due} ${id}`;

/** What is known of a session that may have a nomination on its list. */
export type Voting = Pick<SessionHead, "seasonId" | "body" | "clusterId" | "state">;

/** Whether one of these sessions, none of them finished, votes on what waits in a stage. */
export const isVotedOn = (
  sessions: readonly Voting[],
  nomination: Pick<Nomination, "clusterId" | "seasonId">,
  stage: StageName,
): boolean =>
  stageOf(stage).kind === "vote" &&
  sessions.some(
    ({ seasonId, body, clusterId, state }) =>
      state !== "announced" &&
      seasonId === nomination.seasonId &&
      (body === "cluster"
        ? stage === "cluster-vote" && clusterId === nomination.clusterId
        : stage === "council-vote"),
  );

/** Whether the desk has yet to draw up what is to be signed; after a council's vote that is done by itself. */
export const waitsForDraft = ({
  state,
  route,
  current,
  decisionId,
}: Pick<Nomination, "current" | "decisionId" | "route" | "state">): boolean =>
  state === "in-stage" &&
  route[current]?.name === "decision" &&
  decisionId === undefined &&
  !route.some(({ name }) => name === "council-vote");

/** Why a link no longer fits what it was made for: another visit, dossier or holder. */
export const outdated = (
  link: Link,
  nomination: Nomination,
  stage: StageRecord | undefined,
): VoidReason | undefined => {
  if (nomination.ending === "withdrawn") return "withdrawn";
  if (link.dossierHash !== nomination.dossierHash) return "new-version";
  if (nomination.state !== "in-stage" || nomination.visit !== link.occasion) return "superseded";
  if (stage && reassigned(link, stage)) return "reassigned";
  return seatDiffers(link, nomination.holder) ? "reassigned" : undefined;
};

/** Whether a stage is with another seat than the one that a link names. */
export const reassigned = (link: Link, { holder }: StageRecord) => seatDiffers(link, holder);

const seatDiffers = (link: Link, holder: Nomination["holder"]) =>
  holder?.role !== link.role || holder.organisationId !== link.organisationId;
