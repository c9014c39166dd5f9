import { IllegalMove } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Mandate, WrittenOpinionOutcome, Succession } from "#schemas/ballots/ballot-box.ts";
import { withdrawnIds } from "#schemas/rules/votes/rounds.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { toLocalDate, isInForce } from "#schemas/values/dates.ts";
import type { CandidateResult, Session, SessionResult, Voter } from "#schemas/votes/session.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { withCountedElectorate } from "../seats/seats.rules.ts";
import { loadExcludedNominees } from "../session/session-nominations.ts";
import { detectBoxTampering, sessionListDigest, votersDigest, findBallotBoxProblem } from "./check-ballots.rules.ts";
import { tallyRound } from "./tally.rules.ts";

/**
 * Closes a round's ballot box, decrypts the ballots and counts them. If any ballot has an invalid signature or is
 * missing, the result records the damage and decides nothing. Published votes and reasons are shuffled separately for
 * each nominee.
 */
export async function countRound(
  deps: Pick<
    Deps,
    | "ballotBoxes"
    | "ballotKeys"
    | "ballotEncryptor"
    | "clock"
    | "hasher"
    | "nominations"
    | "random"
    | "registry"
    | "seating"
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
  const silent = session.electorate.filter(({ personId }) => !markers.includes(personId));
  const departedIds = await listDepartedIds(deps, silent, session);
  const result: Omit<SessionResult, "digest"> = {
    round,
    ...numbers,
    tookPart: tookPart.map(({ personId, how }) => ({ personId, ...(how && { how }) })),
    ...(mandates.length > 0 && { mandates: mandates.map(omitRoundKey) }),
    ...(successions.length > 0 && { successions: successions.map(omitRoundKey) }),
    ...(departedIds.length > 0 && { departedIds }),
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

/** The minutes are drawn again at each download, so they cannot read this from the registry. */
async function listDepartedIds(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  voters: readonly Voter[],
  { closesAt }: Session,
): Promise<string[]> {
  const day = toLocalDate(closesAt < clock.now() ? closesAt : clock.now());
  const organisationIds = [...new Set(voters.map(({ organisationId }) => organisationId))];
  const terms = (await mapInBatches(organisationIds, (id) => registry.listSeatsByOrganisation(id))).flat();
  return voters.flatMap((voter) => {
    const own = terms.filter((term) => term.personId === voter.personId && seatKey(term) === seatKey(voter));
    return own.length > 0 && !own.some((term) => isInForce(term, day)) ? [voter.personId] : [];
  });
}

const omitRoundKey = <Item extends Mandate | Succession>({ sessionId: _sessionId, round: _round, ...item }: Item) =>
  item;
