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

type CountDeps = Pick<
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
>;

type OpenedBox = Awaited<ReturnType<typeof closeAndDecrypt>>;

/**
 * Closes a round's ballot box, decrypts the ballots and counts them. If any ballot has an invalid signature or is
 * missing, the result records the damage and decides nothing. Published votes and reasons are shuffled separately for
 * each nominee.
 */
export async function countRound(
  deps: CountDeps,
  storedSession: Session,
  round: number,
  opinions: readonly WrittenOpinionOutcome[] = [],
): Promise<SessionResult> {
  const { clock, hasher } = deps;
  const { session, mandates, successions, tookPart, ballots, damage } = await closeAndDecrypt(
    deps,
    storedSession,
    round,
  );

  const excluded = await loadExcludedNominees(deps, session, round);
  const day = toLocalDate(session.opensAt);
  const damaged = damage !== undefined;
  const { candidates, ...numbers } = tallyRound({ session, round, day, ballots, ...excluded, damaged });

  const offBallot = withdrawnIds(session, round);
  const withdrawn = candidates.map(({ nominationId }) => nominationId).filter((id) => offBallot.has(id));
  const voterIds = tookPart.map(({ personId }) => personId);
  const silent = session.electorate.filter(({ personId }) => !voterIds.includes(personId));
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
    voters: votersDigest(voterIds, hasher),
    list: sessionListDigest(session, hasher),
    countedAt: clock.now(),
    candidates: candidates.map((counted) => ({ ...counted, ...shuffleVotes(deps, ballots, counted.nominationId) })),
  };
  return { ...result, digest: hasher(canonicalJson(result)) };
}

/** Returns the decrypted ballots and any damage to the box, with the session's electorate as it finally stands. */
async function closeAndDecrypt(
  { ballotBoxes, ballotKeys, clock, seating }: CountDeps,
  storedSession: Session,
  round: number,
) {
  const key = storedSession.keys.find((roundKey) => roundKey.round === round);
  if (!key) throw new IllegalMove(`Round ${round} of session ${storedSession.id} has no ballot key`);

  const box = await ballotBoxes.close(storedSession.id, round, clock.now());
  // Read after closing the box, when mandates and seat successions can no longer change.
  const { mandates, successions } = await seating.listAll(storedSession.id, round);
  const session = withCountedElectorate(storedSession, { mandates, successions });

  const encrypted = await ballotBoxes.listBallots(session.id, round);
  const tookPart = await ballotBoxes.listMarkers(session.id, round);
  const { ballots, refused, isSigned } = await ballotKeys.decryptBallots(encrypted, key, session.id);

  const contents = { box, markers: tookPart.map(({ personId }) => personId), ballots };
  const damage = isSigned ? detectBoxTampering(contents, refused) : undefined;
  const problem = damage ? undefined : findBallotBoxProblem(session, round, contents);
  if (problem !== undefined) throw new IllegalMove(problem);

  return { session, mandates, successions, tookPart, ballots, damage };
}

/** Lists one nominee's votes and reasons, each in a random order, so that no position identifies a ballot. */
function shuffleVotes(
  { ballotEncryptor, random }: CountDeps,
  ballots: OpenedBox["ballots"],
  nominationId: string,
): Pick<CandidateResult, "entries" | "reasons"> {
  const votes = ballots.flatMap(({ receipt, answers }) =>
    answers.filter((answer) => answer.nominationId === nominationId).map((answer) => ({ answer, receipt })),
  );

  const reasons = votes.flatMap(({ answer }) => (answer.choice === "return" ? [answer.reason] : []));
  const entries = votes.map(({ answer, receipt }) => ({
    code: ballotEncryptor.deriveEntryCode(receipt, nominationId),
    choice: answer.choice,
  }));
  return { reasons: random.shuffle(reasons), entries: random.shuffle(entries) };
}

/**
 * Lists the voters whose seat had ended when the vote closed. The result stores them, because the minutes are drawn
 * again at each download and the registry changes.
 */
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
