import type { LocalDate } from "../../schemas/primitives.ts";
import type { Candidate, Session, Voter } from "../../schemas/session.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import type { World } from "../ports/deps.ts";
import { sessionRule } from "./applicable-rule.rules.ts";
import { candidatesOf, votersOf } from "../../schemas/rules/rounds.rules.ts";
import { seatedIn } from "./seats.ts";
import { goneFrom } from "./session-nominations.ts";
import { quorumForAll, reachOf, shareOf } from "./thresholds.rules.ts";

/** Whose ballots are missing in the round that is open, and whether none of them can matter. */
type Pending = { readonly voters: readonly Voter[]; readonly idle: boolean };

/** Who has not voted yet: for sending mails, never for showing. */
export const pendingOf =
  (world: Pick<World, "ballotBoxes" | "nominations" | "seating">) =>
  async (listed: Session): Promise<Pending> => {
    const { id, round, opensAt } = listed;
    const session = await seatedIn(world)(listed, round);
    const all = votersOf(session, round);
    const [{ gone }, ...marked] = await Promise.all([
      goneFrom(world)(session, round),
      ...all.map(({ personId }) => world.ballotBoxes.hasVoted(id, round, personId)),
    ]);
    const voters = all.filter((_voter, at) => marked[at] !== true);
    const voted = new Set(all.filter((_voter, at) => marked[at]).map(({ personId }) => personId));
    const day = dayOf(opensAt);
    return { voters, idle: nothingPendingCanChange({ session, round, day, voted, gone }) };
  };

/** What is known of an open round without opening a ballot. */
type SealedPoll = {
  readonly session: Pick<
    Session,
    "electorate" | "candidates" | "results" | "flagPlaces" | "regulations" | "rules"
  >;
  readonly round: number;
  readonly day: LocalDate;
  /** Persons who have voted. */
  readonly voted: ReadonlySet<string>;
  /** Nominations that are no longer before this body. */
  readonly gone: ReadonlySet<string>;
};

/**
 * Whether no ballot that is missing can change any result, whatever lies in the box. To ask what
 * does lie in it would give it away: a `no` before a known voter casts and a `yes` after tells what
 * that voter chose. So ballots stay sealed, and a missing one matters while anybody may vote on a
 * nominee who is here and within reach of being chosen or returned; one who is frozen is here, because
 * the desk may let it go on before the round ends. Whose ballot is missing makes no difference: a
 * session that could be closed for some of its members only would tell who has not voted.
 */
export const nothingPendingCanChange = (poll: SealedPoll): boolean => {
  const { session, round, day, voted, gone } = poll;
  const pending = votersOf(session, round).filter(({ personId }) => !voted.has(personId));
  if (pending.length === 0) return true;
  const list = candidatesOf(session, round);
  const here = list.filter(
    (one) => !gone.has(one.nominationId) && mayVoteOn(session.electorate, one) > 0,
  );
  if (here.length === 0) return true;
  if (voted.size < quorumForAll(list, session.electorate, day, session)) return false;
  return !here.some((candidate) => withinReach(candidate, session, day));
};

const mayVoteOn = (electorate: readonly Voter[], { nominationId }: Candidate): number =>
  electorate.filter(({ recusedFrom }) => !recusedFrom.includes(nominationId)).length;

const withinReach = (
  candidate: Candidate,
  session: SealedPoll["session"],
  day: LocalDate,
): boolean => {
  const rule = sessionRule(session, candidate.award, day);
  const { mayVote, basis, passable } = reachOf(candidate, session.electorate, rule);
  return passable || mayVote >= shareOf(basis, rule.returning);
};
