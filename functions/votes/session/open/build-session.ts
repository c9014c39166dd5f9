import type { Id, Instant } from "#schemas/primitives.ts";
import type { Organisation, Season } from "#schemas/registry/registry.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { secondsBetween, toLocalDate } from "#schemas/values/dates.ts";
import type { Candidate, Session } from "#schemas/votes/session.ts";
import { findEarlierCancellations } from "../cancellation.rules.ts";
import { selectListRules } from "../contested-list.rules.ts";
import { toMeeting } from "../meeting/meeting-form.rules.ts";
import type { SessionBody } from "../session-body.rules.ts";
import type { WaitingListWithHistory } from "../session-nominations.ts";
import { voteMessages } from "../votes.messages.ts";
import type { SessionEligibility } from "./check-session-eligibility.ts";
import type { PlacedList } from "./list-places.rules.ts";
import { describeMatter } from "./matter.rules.ts";
import type { parseSessionForm, SessionForm } from "./session-form.rules.ts";

/** The input for opening a session. `id` comes from the form and makes resubmission idempotent. */
export type OpenSessionInput = {
  readonly id: Id;
  readonly season: Season;
  readonly body: SessionBody;
  readonly waiting: WaitingListWithHistory;
  readonly openedBy: string;
  readonly form: SessionForm;
};

type CompleteForm = Extract<ReturnType<typeof parseSessionForm>, { readonly outcome: "complete" }>;

/** The organiser's choice among the eligible nominations. */
export type Selection = {
  readonly selectedIds: ReadonlySet<string>;
  readonly candidates: Candidate[];
  /** Eligible nominations that the organiser left for a later session, which needs a reason. */
  readonly keptBack: readonly Candidate[];
};

/** A validated list, with the places for which its nominees compete. */
export type VotingList = Selection & {
  readonly eligibility: SessionEligibility;
  readonly placed: PlacedList<Candidate>;
  readonly earlyVote: Pick<Session, "early">;
};

/** Builds the record of a session in its first round, from input that has been validated. */
export function buildSession(
  input: OpenSessionInput,
  { form, agenda, opensAt, closesAt }: CompleteForm,
  list: VotingList,
  leader: Organisation | undefined,
  now: Instant,
): Session {
  const { season, body, waiting } = input;
  return {
    id: input.id,
    ...bodyFields(input, leader),
    seasonId: season.id,
    title: form.title,
    matter: describeMatter(body.kind, season, list.candidates, toLocalDate(opensAt)),
    ...programmeFields(form, agenda),
    ...findEarlierCancellations(waiting.earlier, list.selectedIds),
    ...ruleFields(list),
    ...keptBackFields(list, form.keptReason),
    ...electorateFields(list),
    ...list.placed,
    ...list.earlyVote,
    listedIds: list.candidates.map(({ nominationId }) => nominationId),
    opensAt,
    ...(opensAt > now && { calledAt: now }),
    closesAt,
    secondsToAnswer: secondsBetween(opensAt, closesAt),
    round: 1,
    state: "open",
    keys: [],
    results: [],
    openedBy: input.openedBy,
    version: 0,
  };
}

function bodyFields(
  { body, season }: OpenSessionInput,
  leader: Organisation | undefined,
): Pick<Session, "allianceId" | "body" | "bodyName" | "clusterId" | "leader"> {
  return {
    body: body.kind,
    ...(body.kind === "cluster" && { clusterId: body.cluster.id }),
    ...(season.allianceId !== undefined && { allianceId: season.allianceId }),
    ...(leader && { leader: { organisationId: leader.id, province: leader.province } }),
    bodyName: body.kind === "cluster" ? body.cluster.name : voteMessages.vi.council,
  };
}

function ruleFields({ candidates, eligibility, placed }: VotingList): Pick<Session, "regulations" | "rules"> {
  const regulations = eligibility.regulations.filter(({ awards }) =>
    candidates.some(({ award }) => awards.includes(award)),
  );
  return {
    ...(regulations.length > 0 && { regulations }),
    rules: selectListRules(placed, eligibility.rules, regulations),
  };
}

function keptBackFields({ keptBack }: Selection, reason: string): Pick<Session, "keptBack"> {
  if (keptBack.length === 0) return {};

  const nominees = keptBack.map((one) => ({ nominationId: one.nominationId, name: labelNominee(one) }));
  return { keptBack: { reason, nominees } };
}

function electorateFields({
  eligibility,
  selectedIds,
}: VotingList): Pick<Session, "electorate" | "unrepresentedCount"> {
  const { electorate, unrepresented } = eligibility;
  return {
    electorate: electorate.map((voter) => ({
      ...voter,
      recusedFrom: voter.recusedFrom.filter((id) => selectedIds.has(id)),
    })),
    ...(unrepresented.length > 0 && { unrepresentedCount: unrepresented.length }),
  };
}

function programmeFields(form: SessionForm, agenda: readonly string[]): Pick<Session, "note" | "agenda" | "meeting"> {
  const meeting = toMeeting(form);
  return {
    note: form.note,
    ...(agenda.length > 0 && { agenda: [...agenda] }),
    ...(meeting && { meeting }),
  };
}
