import type { EventKind, NominationEvent } from "../../schemas/event.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { Id, Instant } from "../../schemas/primitives.ts";
import { type Stall, type StageRecord, UndecidedWhy } from "../../schemas/stage.ts";
import type { Unreached } from "../platform/mails/unreached.rules.ts";
import { after } from "../../schemas/values/dates.ts";
import { workingDaysBetween } from "../../schemas/values/working-days.ts";
import { unansweredIn } from "../nominations/ask/offices.rules.ts";
import { lacksCluster } from "../../schemas/rules/cluster.rules.ts";
import { isFrozen } from "../nominations/freeze.rules.ts";
import type { DeskRow } from "./desk.rules.ts";

/** An open nomination that does not move, as the desk sees it, and why. */
export type StalledRow = DeskRow & { readonly stall: Stall };

/** What the records say of an open nomination and of whoever has it. */
export type Standing = {
  readonly nomination: Nomination;
  readonly stage: StageRecord | undefined;
  /** Its story; none where nothing has happened since its stage began, absent where nobody looked it up. */
  readonly events: readonly NominationEvent[] | undefined;
  /** What was found the last time. */
  readonly before: Stall | undefined;
  /** The system could not do its own part. */
  readonly adrift: boolean;
  /** Nobody holds the seat, or nobody there may judge it. */
  readonly nobody: "recused" | "vacant" | undefined;
  readonly unreached: readonly Unreached[];
  /** A session votes on it, or will have decided soon. */
  readonly isVotedOn: boolean;
  /** That session, when its invitations reached too few for a quorum, and whom they did not. */
  readonly short: ShortSession | undefined;
};

/** A session that has no quorum unless more of its voters are reached. */
export type ShortSession = {
  readonly id: Id;
  readonly unreached: readonly Pick<Unreached, "name" | "personId">[];
};

/** Working days for which whoever was reminded, or has just done something, is left in peace. */
const daysOfPeace = 2;

/** How a nomination stands: whatever is done about it changes this. */
export const seenAs = (
  kind: Stall["kind"],
  { visit, version, runs = 1 }: Pick<Nomination, "runs" | "version" | "visit">,
): string =>
  // A workflow that fails again and again may write before it does.
  kind === "adrift" ? `${visit}, started ${runs}` : `${visit}, version ${version}`;

/** How long one look at all of them may take. */
const secondsToLook = 600;

/** Every so many hours the story of every nomination is looked up, for what changes by time alone; at other hours each day. */
const hoursToLookAgain = 11;

/**
 * Whether the story of a nomination has to be looked up: since all were looked at, something has happened or its day
 * has passed; or it is time.
 */
export const isToldAnew = (
  { updatedAt, due = "" }: Pick<Nomination, "due" | "updatedAt">,
  now: Instant,
  lookedAt: Instant | undefined,
): boolean => {
  const seen = lookedAt === undefined ? "" : after(lookedAt, -secondsToLook);
  const isNew = (at: Instant) => seen < at && at <= now;
  const hour = Math.floor(Date.parse(now) / 3_600_000);
  return isNew(updatedAt) || isNew(due) || hour % hoursToLookAgain === 0;
};

/** Why a nomination does not move, the worst first; nothing where it does, or where it has to wait. */
export const stallOf = (standing: Standing, now: Instant): Stall | undefined => {
  const { nomination, stage, adrift, nobody, unreached, short } = standing;
  const found = (
    kind: Stall["kind"],
    since: Instant,
    names: readonly string[] = [],
    more: Partial<Stall> = {},
  ): Stall => ({
    nominationId: nomination.id,
    kind,
    since,
    names: [...names],
    ...more,
    seen: seenAs(kind, nomination),
  });
  const { since } = nomination;
  if (adrift) return found("adrift", stage?.answeredAt ?? since);
  if (isFrozen(nomination) || !stage || stage.answer) return undefined;
  if (lacksCluster(nomination)) return found("no-cluster", since);
  if (nobody) return found(nobody, since);
  const missed = short?.unreached ?? unreached;
  if (missed.length > 0) {
    const names = missed.map(({ name }) => name);
    const about = { personId: missed[0]?.personId, sessionId: short?.id };
    if (short) return found("short", since, names, about);
    return found(
      "unreached",
      unreached.map((one) => one.since).toSorted()[0] ?? since,
      names,
      about,
    );
  }
  if (standing.isVotedOn) return undefined;
  return standing.events
    ? idle(nomination, standing.events, stage, now, found)
    : asBefore(standing);
};

/** What holds on as long as nothing happens. */
const asBefore = ({ before, nomination }: Standing): Stall | undefined =>
  before &&
  ["undecided", "overdue", "begun", "asked"].includes(before.kind) &&
  before.seen === seenAs(before.kind, nomination)
    ? before
    : undefined;

type Found = (
  kind: Stall["kind"],
  since: Instant,
  names?: readonly string[],
  more?: Partial<Stall>,
) => Stall;

/** Whoever has it could go on, and does not. */
const idle = (
  { due }: Nomination,
  events: readonly NominationEvent[],
  stage: StageRecord,
  now: Instant,
  found: Found,
): Stall | undefined => {
  const own = events.filter(({ at }) => at >= stage.openedAt);
  const last = (...kinds: readonly EventKind[]) =>
    own.findLast(({ kind }) => kinds.includes(kind))?.at;
  const isRecent = (at: Instant | undefined) =>
    at !== undefined && workingDaysBetween(at, now) < daysOfPeace;
  if (isRecent(last("reminded"))) return undefined;

  const vote = own.findLast(({ kind }) => kind === "undecided");
  if (vote) {
    return found("undecided", vote.at, [], { why: UndecidedWhy.parse(vote.facts["why"]) });
  }
  if (due !== undefined && due < now) return found("overdue", due);
  const { offices, questions } = unansweredIn(events, stage, now);
  const [asked] = [...offices, ...questions];
  if (asked) {
    const names = offices.map(({ office }) => office);
    return found("asked", asked.at, names);
  }
  const begun = last(...(stage.kind === "revision" ? ofUnits : ofReviewers));
  return begun === undefined || isRecent(begun) ? undefined : found("begun", begun);
};

/*
 * That somebody only looked is not known: programs that check mails open every link in them, so opening one
 * leaves nothing behind. What is known is what somebody did.
 */
const ofReviewers: readonly EventKind[] = ["question-asked", "office-asked"];
const ofUnits: readonly EventKind[] = [
  "described",
  "file-accepted",
  "file-removed",
  "file-moved",
  "scored",
  "question-answered",
  "report-asked",
  "report-confirmed",
];
