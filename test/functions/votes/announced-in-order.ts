import { deriveEntryCode } from "#functions/adapters/crypto/encrypt-ballot.ts";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { buildMinutes } from "#functions/votes/minutes/minutes.rules.ts";
import { countRound } from "#functions/votes/results/count-round.ts";
import type { Ballot } from "#schemas/ballots/ballot.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import type { Session } from "#schemas/votes/session.ts";
import { aCountedSession } from "#test/support/a-counted-session.ts";
import { stubDeps } from "#test/support/stub-deps.ts";

const { session: counted, ballots, found } = aCountedSession();

/** The sample session's ballots and voter markers, in their original order. */
export const sampleCastOrder = { ballots, markers: found.markers };
const key = { round: 1, publicKey: "p", wrappedKey: "w" };
const session: Session = {
  ...counted,
  state: "open",
  results: [],
  keys: [key],
  candidates: counted.candidates.map((a, index) => ({ ...a, appraisedScore: 90 - index })),
};
/** Builds a nomination that is still awaiting the vote. */
const waitingNomination = (id: string) => ({ id, state: "in-stage", visit: 2 }) as Nomination;

/**
 * Counts the sample session with ballots and markers in the given order. Returns the announced
 * session, its minutes and the length of each shuffled list.
 */
export const announceInOrder = async (cast: readonly Ballot[], markers: readonly string[]) => {
  const shuffles: number[] = [];
  const result = await countRound(
    stubDeps({
      nominations: { findMany: (ids) => Promise.resolve(ids.map(waitingNomination)) },
      ballotBoxes: {
        close: () => Promise.resolve(found.box),
        listMarkers: () =>
          Promise.resolve([...markers].sort().map((personId) => ({ sessionId: session.id, round: 1, personId }))),
        listBallots: () =>
          Promise.resolve(
            cast.map(({ sessionId, round }, index) => ({
              sessionId,
              round,
              id: `b-${index}`,
              envelope: String(index),
            })),
          ),
      },
      registry: { listSeatsByOrganisation: () => Promise.resolve([]) },
      seating: { listAll: () => Promise.resolve({ mandates: [], successions: [] }) },
      ballotKeys: {
        decryptBallots: (encrypted) =>
          Promise.resolve({
            ballots: encrypted.map(({ envelope }) => cast[Number(envelope)]!),
            refused: 0,
            isSigned: true,
          }),
      },
      ballotEncryptor: { deriveEntryCode },
      // Replaces the shuffle with a sort, so that results can be compared.
      random: {
        shuffle: (items) => {
          shuffles.push(items.length);
          return [...items].sort((a, b) => (canonicalJson(a) < canonicalJson(b) ? -1 : 1));
        },
      },
      clock: { now: () => session.closesAt },
      hasher: sha256Hex,
    }),
    session,
    1,
  );
  const announced: Session = { ...session, state: "announced", results: [result] };
  const minutes = buildMinutes({
    session: announced,
    voted: new Set(markers),
    names: new Map(),
    units: new Map(),
    chair: undefined,
    leaderId: undefined,
    publicUrl: "https://a.example",
  });
  return { announced, minutes, shuffles };
};
