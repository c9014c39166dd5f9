import { NotFound } from "#functions/platform/pure/errors.ts";
import { reportFailure, reportResumeFailure } from "#functions/platform/report-failure.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { CastOutcome } from "#functions/ports/votes/ballots.ts";
import type { ProxyCast, EncryptedBallot } from "#schemas/ballots/ballot-box.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Id } from "#schemas/primitives.ts";
import type { BallotAnswer } from "#schemas/votes/ballot-answer.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";

type SubmitBallotInput = {
  readonly answers: readonly BallotAnswer[];
  readonly receipt: string;
  /** Set if the ballot is cast on the member's behalf. */
  readonly how?: ProxyCast | undefined;
  /** Tells the voter that her link has voted. */
  readonly mail: Mail;
};

type SubmitBallotDeps = Pick<
  Deps,
  "ballotBoxes" | "ballotEncryptor" | "participationLog" | "clock" | "executions" | "mailer" | "sessions" | "signBallot"
>;

/** Encrypts and signs a voter's answers, casts the ballot and tells her by email. */
export async function submitBallot(
  deps: SubmitBallotDeps,
  session: Session,
  { personId }: Pick<Voter, "personId">,
  { answers, receipt, how, mail }: SubmitBallotInput,
): Promise<CastOutcome> {
  const encrypted = encryptAnswers(deps, session, answers, receipt);
  const ballot = await deps.signBallot(encrypted);

  const result = await deps.ballotBoxes.cast(ballot, personId, deps.clock.now(), how, [mail]);
  if (result.outcome !== "cast") return result;

  await Promise.all([
    deps.mailer.sendQueued(mail),
    logParticipation(deps, session, personId),
    resumeIfAllVoted(deps, session.id, session.round),
  ]);
  return result;
}

/** Encrypts a voter's answers with the current round's public key. */
export function encryptAnswers(
  { ballotEncryptor }: Pick<Deps, "ballotEncryptor">,
  { id: sessionId, round, keys, candidates }: Session,
  answers: readonly BallotAnswer[],
  receipt: string,
): EncryptedBallot {
  const key = keys.find((roundKey) => roundKey.round === round);
  if (!key) throw new NotFound(`Round ${round} of session ${sessionId} has no ballot key`);

  const content = { sessionId, round, receipt, answers: [...answers] };
  const envelope = ballotEncryptor.encrypt(content, key.publicKey, candidates.length);
  const id = ballotEncryptor.deriveBallotId(sessionId, round, receipt);
  return { sessionId, round, id, envelope };
}

/** Adds the voter to the write-once log of who has voted. Never throws, because the ballot is already in the box. */
async function logParticipation(
  { participationLog, clock }: Pick<Deps, "participationLog" | "clock">,
  { id, round }: Session,
  personId: string,
): Promise<void> {
  try {
    await participationLog.add(id, round, personId, clock.now());
  } catch (error) {
    // The next checkpoint still records the number of ballots.
    reportFailure(error, { metric: "CheckpointFailures", operation: "Sign record of ballot", recordId: id });
  }
}

/**
 * Resumes the session's workflow early once everyone has voted. Never throws: on failure, the count happens at the
 * closing time.
 */
export async function resumeIfAllVoted(
  { sessions, ballotBoxes, executions }: Pick<Deps, "ballotBoxes" | "executions" | "sessions">,
  sessionId: Id,
  round: number,
): Promise<void> {
  try {
    const box = await ballotBoxes.find(sessionId, round);
    const hasEveryoneVoted = box !== undefined && box.cast >= box.members;
    if (!hasEveryoneVoted) return;

    // Read the session again, because its task token may have been replaced since the request began.
    const session = await sessions.find(sessionId);
    const isRoundOpen = session?.state === "open" && session.round === round;
    if (!isRoundOpen || session.taskToken === undefined) return;

    await executions.resume(session.taskToken, { outcome: "all-voted" });
  } catch (error) {
    reportResumeFailure(error, sessionId);
  }
}
