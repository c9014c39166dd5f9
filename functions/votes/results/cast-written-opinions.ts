import type { Deps } from "#functions/ports/deps.ts";
import type { WrittenOpinionOutcome } from "#schemas/ballots/ballot-box.ts";
import type { Ballot } from "#schemas/ballots/ballot.ts";
import type { RoundKey } from "#schemas/ballots/round-key.ts";
import type { WrittenOpinion } from "#schemas/ballots/written-opinion.ts";
import { roundVoters } from "#schemas/rules/votes/rounds.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
import { buildBallotPaper, votableCandidates } from "../ballot/ballot.rules.ts";
import { loadRoundElectorate } from "../seats/seats.ts";

/**
 * Casts each written opinion that two readers entered identically as its member's ballot, once voting has ended. Skips
 * members who voted, named a deputy or handed over their seat. Returns the outcome of every opinion. Idempotent.
 */
export async function castWrittenOpinions(
  deps: Pick<Deps, "ballotBoxes" | "ballotKeys" | "clock" | "seating">,
  storedSession: Session,
  key: RoundKey,
): Promise<WrittenOpinionOutcome[]> {
  const { round } = key;
  const session = await loadRoundElectorate(deps, storedSession, round);
  const opinions = await deps.ballotBoxes.listOpinions(session.id, round);
  const outcomes: WrittenOpinionOutcome[] = [];
  for (const opinion of opinions) {
    const { personId, entered, compared, ready } = opinion;
    outcomes.push({
      personId,
      enteredBy: entered.by,
      ...(ready !== undefined && compared && { comparedBy: compared.by }),
      end: await castOpinion(deps, session, opinion, key),
    });
  }
  return outcomes;
}

async function castOpinion(
  deps: Pick<Deps, "ballotBoxes" | "ballotKeys" | "clock">,
  session: Session,
  { personId, scan, ...opinion }: WrittenOpinion,
  key: RoundKey,
): Promise<WrittenOpinionOutcome["end"]> {
  const { ballotBoxes, ballotKeys, clock } = deps;
  const agreed = opinion.ready && (await ballotKeys.decryptPending(opinion.ready, key, session.id));
  // Trust the member id inside the encrypted payload, not the record around it.
  if (agreed && agreed.personId === personId) {
    const { ballot, enteredBy, comparedBy } = agreed;
    const { ballots } = await ballotKeys.decryptBallots([ballot], key, session.id);
    const how = { by: "written", scan, enteredBy, comparedBy } as const;
    if (ballots.some((item) => coversVotableNominees(session, personId, item))) {
      const { outcome } = await ballotBoxes.cast(ballot, personId, clock.now(), how);
      if (outcome === "cast") return "counted";
    }
  }
  return (await ballotBoxes.hasVoted(session.id, key.round, personId)) ? "replaced" : "lapsed";
}

/**
 * Whether an opinion answers for exactly the nominees that its member may now vote on. It may also answer for one that
 * withdrew after it was entered.
 */
function coversVotableNominees(session: Session, personId: string, { round, answers }: Ballot): boolean {
  const voter = roundVoters(session, round).find((item) => item.personId === personId);
  if (!voter) return false;
  const paper = buildBallotPaper(session, voter, round);
  const answered = new Set(answers.map(({ nominationId }) => nominationId));
  return (
    votableCandidates(paper).every(({ nominationId }) => answered.has(nominationId)) &&
    answered.isDisjointFrom(paper.recused)
  );
}
