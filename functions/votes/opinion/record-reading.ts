import type { PinnedScan } from "../../../schemas/ballots/opinion.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { Answer, Session, Voter } from "../../../schemas/session.ts";
import type { WrittenOpinion } from "../../../schemas/ballots/written-opinion.ts";
import { StaleWrite, NotFound, Unavailable } from "../../platform/pure/errors.ts";
import { maybeOnePerson } from "../../platform/pure/same-person.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import type { World } from "../../ports/deps.ts";
import { sealAnswers } from "../drop-ballot.ts";
import type { OpinionReader } from "../session-body.rules.ts";
import { mailsAbout, type TellingOfPapers } from "./mails-about.ts";
import { type Difference, differencesOf } from "./opinion.rules.ts";

/** What somebody has typed from the paper of a member. */
type Typed = {
  readonly member: Voter;
  readonly scan: PinnedScan;
  readonly reader: OpinionReader;
  readonly by: string;
  readonly answers: readonly Answer[];
};

/** What stands after a reading; `yourself`: whoever typed the paper in cannot compare it. */
type Recorded =
  | {
      readonly outcome: "kept";
      readonly opinion: WrittenOpinion;
      /** Where the other person has read something else. */
      readonly differences: readonly Difference[];
    }
  | { readonly outcome: "closed" | "yourself" | "other-paper" };

/**
 * Keeps what somebody reads on a member's paper. Once two people have read the same it is a ballot, which
 * waits until the round closes, and is not read again. Nothing that is answered depends on whether the
 * member has voted. Safe to repeat.
 */
export const recordReading =
  (
    world: TellingOfPapers &
      Pick<World, "ballotSealer" | "files" | "random" | "readingSealer" | "stampBallot">,
  ) =>
  async (session: Session, { member, scan, reader, by, answers }: Typed): Promise<Recorded> => {
    const { id: sessionId, round } = session;
    const paper = await bytesOf(world)(scan);
    return retryOnConflict(
      async (): Promise<Recorded> => {
        const before = await world.ballotBoxes.opinion(sessionId, round, member.personId);
        if (before?.ready !== undefined)
          return { outcome: "kept", opinion: before, differences: [] };
        const stood = before?.scan.id === scan.id ? opened(world, before, paper) : undefined;
        if (reader === "compares" && !stood) return { outcome: "other-paper" };
        if (reader === "compares" && stood && (await areOne(world, stood.entered.by, by)))
          return { outcome: "yourself" };

        const now = world.clock.now();
        const readings = withReading(stood, reader, { by, at: now, answers });
        const other = reader === "enters" ? readings.compared : readings.entered;
        const differences = other ? differencesOf(answers, other.answers) : [];
        const own = reader === "enters" ? stood?.entered : stood?.compared;
        if (before && own?.by === by && JSON.stringify(own.answers) === JSON.stringify(answers)) {
          return { outcome: "kept", opinion: before, differences };
        }
        const opinion: WrittenOpinion = {
          sessionId,
          round,
          personId: member.personId,
          scan,
          version: before?.version ?? 0,
          ...(await sealed(world, session, member, { readings, paper })),
          ...(differences.length > 0 && {
            differing: differences.map(({ nominationId }) => nominationId),
          }),
        };
        const mails = await mailsAbout(world)(session, member, opinion, reader);
        const kept = await world.ballotBoxes.keepOpinion(opinion, now, mails);
        if (kept === "closed") return { outcome: "closed" };
        if (kept === "kept") {
          await world.mailer.sendWritten(...mails);
          const saved = { ...opinion, version: opinion.version + 1 };
          return { outcome: "kept", opinion: saved, differences };
        }
        throw new StaleWrite(`A written opinion in session ${sessionId} changed`);
      },
      {
        onExhausted: (cause) => {
          throw new Unavailable(`A written opinion in session ${sessionId} keeps changing`, {
            cause,
          });
        },
      },
    );
  };

/** Whether two accounts are, or may be, one person's. */
const areOne = async (
  { registry }: Pick<World, "registry">,
  one: string,
  other: string,
): Promise<boolean> => {
  if (one === other) return true;
  const [first, second] = await Promise.all([registry.person(one), registry.person(other)]);
  return first !== undefined && second !== undefined && maybeOnePerson(first, second);
};

type Reading = { readonly by: string; readonly at: Instant; readonly answers: readonly Answer[] };
type Readings = { readonly entered: Reading; readonly compared?: Reading };

/** The readings with a new one. Nobody is both readers, also when the own role has changed since. */
const withReading = (
  stood: Readings | undefined,
  reader: OpinionReader,
  own: Reading,
): Readings => {
  if (reader === "compares" && stood) return { ...stood, compared: own };
  const compared = stood?.compared?.by === own.by ? undefined : stood?.compared;
  return { entered: own, ...(compared && { compared }) };
};

const opened = (
  { readingSealer }: Pick<World, "readingSealer">,
  { entered, compared }: WrittenOpinion,
  paper: Uint8Array,
): Readings => {
  const open = ({ by, at, sealed }: WrittenOpinion["entered"]): Reading => ({
    by,
    at,
    answers: readingSealer.open(sealed, paper).answers,
  });
  return { entered: open(entered), ...(compared && { compared: open(compared) }) };
};

/** The readings as they are kept, and the ballot that they come to when they are alike. */
const sealed = async (
  world: Pick<World, "ballotSealer" | "random" | "readingSealer" | "stampBallot">,
  session: Session,
  { personId }: Voter,
  { readings, paper }: { readonly readings: Readings; readonly paper: Uint8Array },
): Promise<Pick<WrittenOpinion, "compared" | "entered" | "ready">> => {
  const { entered, compared } = readings;
  const seal = ({ by, at, answers }: Reading, receipt?: string) => {
    const reading = { answers: [...answers], ...(receipt !== undefined && { receipt }) };
    const { length } = session.candidates;
    return { by, at, sealed: world.readingSealer.seal(reading, paper, length) };
  };
  if (!compared) return { entered: seal(entered) };
  if (differencesOf(entered.answers, compared.answers).length > 0)
    return { entered: seal(entered), compared: seal(compared) };
  const receipt = world.random.receipt();
  const ballot = await world.stampBallot(sealAnswers(world)(session, entered.answers, receipt));
  const agreed = { personId, enteredBy: entered.by, comparedBy: compared.by, ballot };
  const publicKey = session.keys.find(({ round }) => round === session.round)?.publicKey ?? "";
  return {
    entered: seal(entered, receipt),
    compared: { by: compared.by, at: compared.at, sealed: "" },
    ready: world.ballotSealer.wrap(agreed, publicKey),
  };
};

/** The paper itself, as it was checked. */
export const bytesOf =
  ({ files }: Pick<World, "files">) =>
  async ({ key, versionId }: Pick<PinnedScan, "key" | "versionId">): Promise<Uint8Array> => {
    const found = await files.receive(key, versionId);
    if (found === undefined || found === "too-large") throw new NotFound("scan");
    return found.bytes;
  };
