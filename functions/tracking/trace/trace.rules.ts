import { formatBlock } from "#functions/nominations/eligibility/freeze.messages.ts";
import { isFrozen } from "#functions/nominations/eligibility/freeze.rules.ts";
import type { Work } from "#functions/who-may-act/asked/task.rules.ts";
import type { HelpAction } from "#functions/work/stalls/remedies.rules.ts";
import { stallMessages } from "#functions/work/stalls/stalls.messages.ts";
import { getStageRule, type StageName } from "#schemas/catalogue/stages.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Stall } from "#schemas/nominations/stage.ts";
import type { Instant, Language } from "#schemas/primitives.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import type { Deadline } from "#schemas/work/obligation.ts";
import { traceMessages } from "./trace.messages.ts";

/** A person who holds a nomination. The contact details are set only for an entitled viewer. */
export type HolderContact = {
  readonly name: string;
  readonly email?: string;
  readonly phone?: string | undefined;
};

/** Where a submitted nomination waits, for whom, until when and why. */
export type Trace = {
  readonly people: readonly HolderContact[];
  /** Undefined between stages. */
  readonly work: Work | undefined;
  readonly since: Instant;
  /** Undefined while the nomination is on hold, or waits for the end of a vote that it is not in. */
  readonly deadline: Deadline | undefined;
  /** When the desk last sent a reminder by hand. */
  readonly remindedAt: Instant | undefined;
  /** When the daily digest will tell the holder, if nothing has yet. */
  readonly mailAt: Instant | undefined;
  readonly stall: Stall | undefined;
  readonly session: Pick<SessionSummary, "closesAt" | "id" | "state"> | undefined;
  readonly missedVote: Pick<SessionSummary, "closesAt"> | undefined;
  /** Empty unless the viewer is on the desk, or holds the review. */
  readonly actions: readonly HelpAction[];
  readonly isOwnCase: boolean;
};

/** A question to a unit or an office is an ordinary wait. Past the stage's deadline, the stall is `overdue`. */
export const isAlarming = (stall: Stall | undefined): boolean => stall !== undefined && stall.kind !== "asked";

/** Says what a nomination that has not stalled is waiting for. */
export function describeWait(nomination: Nomination, { work, session }: Trace, language: Language): string {
  const { waitsFor } = traceMessages[language];
  const stage = nomination.route[nomination.current];

  if (isFrozen(nomination)) return waitsFor.hold;
  if (isBlocked(nomination)) return formatBlock(nomination, language);
  if (work?.kind === "revision" && work.blockedBy === "system") return waitsFor.resubmission;
  if (nomination.state === "returned" || !stage) return waitsFor.revision;
  if (stage.name === "dispatch") return waitsFor.dispatch;

  return describeVoteWait(work, session, language) ?? describeStageWait(nomination, stage.name, work, language);
}

/** Undefined unless the nomination waits for a vote, or for the body that is to hold one. */
function describeVoteWait(work: Work | undefined, session: Trace["session"], language: Language): string | undefined {
  const { waitsFor } = traceMessages[language];
  if (work?.kind === "bloc") return stallMessages[language].delays.noBloc;
  if (work?.kind === "clusterConference") return stallMessages[language].kinds.conference();
  if (work?.kind === "blocMeeting") return waitsFor.meeting;
  if (!session) return undefined;

  return session.state === "open" ? waitsFor.ballots(formatDateTime(session.closesAt, language)) : waitsFor.result;
}

function describeStageWait(
  { published }: Nomination,
  stage: StageName,
  work: Work | undefined,
  language: Language,
): string {
  const { waitsFor } = traceMessages[language];
  const waitsForStage = waitsFor[getStageRule(stage).kind];
  if (!work) return waitsForStage;

  const { kind, blockedBy } = work;
  if (published && blockedBy === "publication") return waitsFor.publication(formatDateTime(published.until, language));
  if (blockedBy === "hold") return waitsFor.otherName;
  if (kind === "fileCopy" || kind === "confirmCopy") return waitsFor[kind];
  if (kind === "sign" && blockedBy) return waitsFor.issue;
  return kind === "decision" ? waitsFor.draft : waitsForStage;
}
