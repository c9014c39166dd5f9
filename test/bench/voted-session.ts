import type { Deps } from "#functions/ports/deps.ts";
import type { BallotAnswer } from "#schemas/votes/ballot-answer.ts";
import { aCandidate, anId, aSession } from "#test/support/a-session.ts";

type VotingDeps = Pick<
  Deps,
  "ballotBoxes" | "ballotKeys" | "ballotEncryptor" | "clock" | "random" | "sessions" | "signBallot"
>;
type Size = {
  readonly number: number;
  readonly voters: number;
  readonly nominees: number;
  /** Cast all ballots concurrently. */
  readonly atOnce?: boolean;
};

/**
 * Creates a session and casts every voter's ballot. Returns the milliseconds each took to encrypt
 * and cast.
 */
export const createVotedSession = async (parts: VotingDeps, { number, voters, nominees, atOnce = false }: Size) => {
  const { sessions, ballotBoxes, ballotKeys, ballotEncryptor, random, clock, signBallot } = parts;
  const id = anId("s", number);
  const key = await ballotKeys.generate(id, 1);
  const candidates = Array.from({ length: nominees }, (_, at) => aCandidate(at + 1, { visit: 1 }));
  const session = await sessions.save(aSession({ voters }, { id, candidates, keys: [key] }));
  const { closesAt, electorate } = session;
  const box = { sessionId: id, round: 1, closesAt, members: voters, cast: 0 };
  await ballotBoxes.open({ ...box, state: "open" });

  const casts: number[] = [];
  const cast = async (at: number, personId: string): Promise<void> => {
    const answers = candidates.map(({ nominationId }, place): BallotAnswer => ({
      nominationId,
      choice: (at + place) % 7 === 0 ? "disagree" : "agree",
    }));
    const begun = performance.now();
    const ballot = { sessionId: id, round: 1, receipt: random.receipt(), answers };
    const envelope = ballotEncryptor.encrypt(ballot, key.publicKey, nominees);
    const encrypted = {
      sessionId: id,
      round: 1,
      id: ballotEncryptor.deriveBallotId(id, 1, ballot.receipt),
    };
    const signed = await signBallot({ ...encrypted, envelope });
    const { outcome } = await ballotBoxes.cast(signed, personId, clock.now());
    casts.push(performance.now() - begun);
    if (outcome !== "cast") throw new Error(`a ballot was not taken: ${outcome}`);
  };
  const voting = [...electorate.entries()];
  if (atOnce) await Promise.all(voting.map(([at, { personId }]) => cast(at, personId)));
  else for (const [at, { personId }] of voting) await cast(at, personId);
  return { id, casts };
};
