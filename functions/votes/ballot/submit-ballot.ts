import { NotFound } from "#functions/platform/pure/errors.ts";
import { reportFailure, reportResumeFailure } from "#functions/platform/report-failure.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { CastOutcome } from "#functions/ports/votes/ballots.ts";
import type { ProxyCast, EncryptedBallot } from "#schemas/ballots/ballot-box.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Id } from "#schemas/primitives.ts";
import type { BallotAnswer } from "#schemas/votes/ballot-answer.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";

/** The receipt of a cast ballot, or why it was not cast. */
type SubmitBallotResult =
  | { readonly outcome: "cast"; readonly receipt: string; readonly mailed: boolean }
  | Exclude<CastOutcome, { readonly outcome: "cast" }>;

/** The answers to cast, and a builder for the receipt email. */
type SubmitBallotInput = {
  readonly answers: readonly BallotAnswer[];
  readonly receipt: string;
  /** Set if the ballot is cast on the member's behalf. */
  readonly how?: ProxyCast | undefined;
  /** Called without the receipt for the copy queued for retry, because receipts are never stored. */
  readonly mail: (receipt: string | undefined) => Mail;
};

/** Encrypts and signs a voter's answers, casts the ballot and emails the receipt without the choices. */
export async function submitBallot(
  deps: Pick<
    Deps,
    | "ballotBoxes"
    | "ballotEncryptor"
    | "participationLog"
    | "clock"
    | "executions"
    | "mailer"
    | "sessions"
    | "signBallot"
  >,
  session: Session,
  { personId }: Pick<Voter, "personId">,
  { answers, receipt, how, mail }: SubmitBallotInput,
): Promise<SubmitBallotResult> {
  const { ballotBoxes, clock, mailer } = deps;
  const ballot = await deps.signBallot(encryptAnswers(deps, session, answers, receipt));
  const cast = await ballotBoxes.cast(ballot, personId, clock.now(), how, [mail(undefined)]);
  if (cast.outcome !== "cast") return cast;
  const [mailed] = await Promise.all([
    mailer.sendQueued(mail(receipt)),
    recordCast(deps, session, personId),
    resumeIfAllVoted(deps, session.id, session.round),
  ]);
  return { outcome: "cast", receipt, mailed };
}

/** Writes the write-once cast record. Never throws, because the ballot is already in the box. */
async function recordCast(
  { participationLog, clock }: Pick<Deps, "participationLog" | "clock">,
  { id, round }: Session,
  personId: string,
): Promise<void> {
  try {
    await participationLog.add(id, round, personId, clock.now());
  } catch (error) {
    // The next checkpoint still records the number of ballots.
    reportFailure(error, {
      metric: "CheckpointFailures",
      operation: "Sign record of ballot",
      recordId: id,
    });
  }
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
  const envelope = ballotEncryptor.encrypt(
    { sessionId, round, receipt, answers: [...answers] },
    key.publicKey,
    candidates.length,
  );
  return {
    sessionId,
    round,
    id: ballotEncryptor.deriveBallotId(sessionId, round, receipt),
    envelope,
  };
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
    if (!box || box.cast < box.members) return;
    // Read the session again, because its task token may have been replaced since the request began.
    const session = await sessions.find(sessionId);
    if (session?.state !== "open" || session.round !== round) return;
    if (session.taskToken === undefined) return;
    await executions.resume(session.taskToken, { outcome: "all-voted" });
  } catch (error) {
    // Nothing is lost: the workflow counts at the closing time.
    reportResumeFailure(error, sessionId);
  }
}
