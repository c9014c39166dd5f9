import { IllegalMove } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Mandate, WrittenOpinionOutcome, Succession } from "#schemas/ballots/ballot-box.ts";
import { withdrawnIds } from "#schemas/rules/votes/rounds.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { CandidateResult, Session, SessionResult } from "#schemas/votes/session.ts";
import { withCountedElectorate } from "../seats/seats.rules.ts";
import { loadExcludedNominees } from "../session/session-nominations.ts";
import { detectBoxTampering, sessionListDigest, votersDigest, findBallotBoxProblem } from "./check-ballots.rules.ts";
import { tallyRound } from "./tally.rules.ts";

/**
 * Closes a round's ballot box, decrypts the ballots and counts them. If any ballot has an invalid
 * signature or is missing, the result records the damage and decides nothing. Published votes and
 * reasons are shuffled separately for each nominee.
 */
export async function countRound(
  deps: Pick<
    Deps,
    "ballotBoxes" | "ballotKeys" | "ballotEncryptor" | "clock" | "hasher" | "nominations" | "random" | "seating"
  >,
  storedSession: Session,
  round: number,
  opinions: readonly WrittenOpinionOutcome[] = [],
): Promise<SessionResult> {
  const { ballotBoxes, ballotKeys, ballotEncryptor, random, clock, hasher } = deps;
  const key = storedSession.keys.find((roundKey) => roundKey.round === round);
  if (!key) throw new IllegalMove(`Round ${round} of session ${storedSession.id} has no ballot key`);

  const box = await ballotBoxes.close(storedSession.id, round, clock.now());
  // Read after closing the box, when mandates and seat successions can no longer change.
  const { mandates, successions } = await deps.seating.listAll(storedSession.id, round);
  const session = withCountedElectorate(storedSession, { mandates, successions });
  const encrypted = await ballotBoxes.listBallots(session.id, round);
  const tookPart = await ballotBoxes.listMarkers(session.id, round);
  const markers = tookPart.map(({ personId }) => personId);
  const { ballots, refused, isSigned } = await ballotKeys.decryptBallots(encrypted, key, session.id);
  const damage = isSigned ? detectBoxTampering({ box, markers, ballots }, refused) : undefined;
  const problem = damage ? undefined : findBallotBoxProblem(session, round, { box, markers, ballots });
  if (problem !== undefined) throw new IllegalMove(problem);

  const excluded = await loadExcludedNominees(deps, session, round);
  const day = toLocalDate(session.opensAt);
  const { candidates, ...numbers } = tallyRound({
    session,
    round,
    day,
    ballots,
    ...excluded,
    damaged: damage !== undefined,
  });
  const offBallot = withdrawnIds(session, round);
  const withdrawn = candidates.map(({ nominationId }) => nominationId).filter((id) => offBallot.has(id));
  const result: Omit<SessionResult, "digest"> = {
    round,
    ...numbers,
    tookPart: tookPart.map(({ personId, how }) => ({ personId, ...(how && { how }) })),
    ...(mandates.length > 0 && { mandates: mandates.map(omitRoundKey) }),
    ...(successions.length > 0 && { successions: successions.map(omitRoundKey) }),
    ...(damage && { damage }),
    ...(withdrawn.length > 0 && { withdrawn }),
    ...(opinions.length > 0 && { opinions: [...opinions] }),
    voters: votersDigest(markers, hasher),
    list: sessionListDigest(session, hasher),
    countedAt: clock.now(),
    candidates: candidates.map((counted): CandidateResult => {
      const votes = ballots.flatMap(({ receipt, answers }) =>
        answers
          .filter(({ nominationId }) => nominationId === counted.nominationId)
          .map((answer) => ({ answer, receipt })),
      );
      return {
        ...counted,
        reasons: random.shuffle(votes.flatMap(({ answer }) => (answer.choice === "return" ? [answer.reason] : []))),
        entries: random.shuffle(
          votes.map(({ answer, receipt }) => ({
            code: ballotEncryptor.deriveEntryCode(receipt, counted.nominationId),
            choice: answer.choice,
          })),
        ),
      };
    }),
  };
  return { ...result, digest: hasher(canonicalJson(result)) };
}

const omitRoundKey = <Item extends Mandate | Succession>({ sessionId: _sessionId, round: _round, ...item }: Item) =>
  item;
