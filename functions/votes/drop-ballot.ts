import type { CastFor, SealedBallot } from "../../schemas/ballots/ballot-box.ts";
import type { Mail } from "../../schemas/mail.ts";
import type { Id } from "../../schemas/primitives.ts";
import type { Answer, Session, Voter } from "../../schemas/session.ts";
import { NotFound } from "../platform/pure/errors.ts";
import { reportFailure, reportResumeFailure } from "../platform/report-failure.ts";
import type { CastOutcome } from "../ports/ballots.ts";
import type { World } from "../ports/deps.ts";

/** The receipt of a ballot that now lies in the box, or why it does not. */
type Dropped =
  | { readonly outcome: "cast"; readonly receipt: string; readonly mailed: boolean }
  | Exclude<CastOutcome, { readonly outcome: "cast" }>;

/** What goes into the box, and the mail that takes the receipt to whoever gets it. */
type Dropping = {
  readonly answers: readonly Answer[];
  readonly receipt: string;
  /** Who puts it in for the voter. */
  readonly how?: CastFor | undefined;
  /** A mail that goes out later has no receipt in it, for no receipt is ever kept. */
  readonly mail: (receipt: string | undefined) => Mail;
};

/** Seals a voter's answers under a receipt, casts them, and mails the receipt alone. */
export const dropBallot =
  (
    world: Pick<
      World,
      | "ballotBoxes"
      | "ballotSealer"
      | "castSeals"
      | "clock"
      | "executions"
      | "mailer"
      | "sessions"
      | "stampBallot"
    >,
  ) =>
  async (
    session: Session,
    { personId }: Pick<Voter, "personId">,
    { answers, receipt, how, mail }: Dropping,
  ): Promise<Dropped> => {
    const { ballotBoxes, clock, mailer } = world;
    const ballot = await world.stampBallot(sealAnswers(world)(session, answers, receipt));
    const cast = await ballotBoxes.cast(ballot, personId, clock.now(), how, [mail(undefined)]);
    if (cast.outcome !== "cast") return cast;
    const [mailed] = await Promise.all([
      mailer.sendWritten(mail(receipt)),
      sealCast(world, session, personId),
      endWhenFull(world)(session.id, session.round),
    ]);
    return { outcome: "cast", receipt, mailed };
  };

/** The ballot lies in the box: nothing that fails from now on may say otherwise. */
const sealCast = async (
  { castSeals, clock }: Pick<World, "castSeals" | "clock">,
  { id, round }: Session,
  personId: string,
): Promise<void> => {
  try {
    await castSeals.add(id, round, personId, clock.now());
  } catch (error) {
    // The next checkpoint holds at least how many have voted.
    reportFailure(error, {
      metric: "CheckpointFailures",
      operation: "Sign record of ballot",
      recordId: id,
    });
  }
};

/** A voter's answers as a ballot of the open round, ready for its box. */
export const sealAnswers =
  ({ ballotSealer }: Pick<World, "ballotSealer">) =>
  (
    { id: sessionId, round, keys, candidates }: Session,
    answers: readonly Answer[],
    receipt: string,
  ): SealedBallot => {
    const key = keys.find((one) => one.round === round);
    if (!key) throw new NotFound("ballot key");
    const envelope = ballotSealer.seal(
      { sessionId, round, receipt, answers: [...answers] },
      key.publicKey,
      candidates.length,
    );
    return { sessionId, round, id: ballotSealer.id(sessionId, round, receipt), envelope };
  };

/** Ends a session's wait once everybody has voted. If this fails, the closing time ends it. */
export const endWhenFull =
  ({ sessions, ballotBoxes, executions }: Pick<World, "ballotBoxes" | "executions" | "sessions">) =>
  async (sessionId: Id, round: number): Promise<void> => {
    try {
      const box = await ballotBoxes.find(sessionId, round);
      if (!box || box.cast < box.members) return;
      // Read again: the token may have been parked anew since the page was asked for.
      const session = await sessions.find(sessionId);
      if (session?.state !== "open" || session.round !== round) return;
      if (session.taskToken === undefined) return;
      await executions.resume(session.taskToken, { outcome: "all-voted" });
    } catch (error) {
      // Nothing is lost: the workflow counts at the closing time.
      reportResumeFailure(error, sessionId);
    }
  };
