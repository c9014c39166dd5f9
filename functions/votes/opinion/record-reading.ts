import { StaleWrite, NotFound, Unavailable } from "#functions/platform/pure/errors.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { PinnedScan } from "#schemas/ballots/opinion.ts";
import type { WrittenOpinion } from "#schemas/ballots/written-opinion.ts";
import type { Instant } from "#schemas/primitives.ts";
import { areIndependent } from "#schemas/rules/registry/independence.rules.ts";
import { withdrawnIds } from "#schemas/rules/votes/rounds.rules.ts";
import type { BallotAnswer } from "#schemas/votes/ballot-answer.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import { encryptAnswers } from "../ballot/submit-ballot.ts";
import type { OpinionReaderRole } from "../session/session-body.rules.ts";
import { buildOpinionMails, type OpinionMailDeps } from "./build-opinion-mails.ts";
import { type ReadingDifference, compareReadings } from "./opinion.rules.ts";

/** One reader's entry of a member's written opinion. */
type ReadingInput = {
  readonly member: Voter;
  readonly scan: PinnedScan;
  readonly reader: OpinionReaderRole;
  readonly by: string;
  readonly answers: readonly BallotAnswer[];
  /** Whom the first reader names, with her first entry of a scan. */
  readonly secondReaderId?: string | undefined;
};

/**
 * The result of recording a reading. `kept`: saved. `yourself`: the first reader cannot be the second. `other-paper`:
 * the stored opinion belongs to a different scan. `replaced`: another second reader was named.
 */
type RecordReadingResult =
  | {
      readonly outcome: "kept";
      readonly opinion: WrittenOpinion;
      /** The differences from the other reader's entry. */
      readonly differences: readonly ReadingDifference[];
    }
  | { readonly outcome: "closed" | "yourself" | "other-paper" | "replaced" };

type ReadingDeps = OpinionMailDeps &
  Pick<Deps, "ballotEncryptor" | "files" | "random" | "opinionEncryptor" | "signBallot">;

/**
 * Saves one reader's entry of a member's written opinion. Once two readings match, the opinion becomes an encrypted
 * ballot that is cast at closing and can no longer be changed. The result never depends on whether the member has
 * voted. Idempotent.
 */
export async function recordReading(
  deps: ReadingDeps,
  session: Session,
  input: ReadingInput,
): Promise<RecordReadingResult> {
  const scanBytes = await loadScanBytes(deps, input.scan);
  return retryOnConflict(() => saveReading(deps, session, input, scanBytes), {
    onExhausted: (cause) => {
      throw new Unavailable(`A written opinion in session ${session.id} keeps changing`, { cause });
    },
  });
}

async function saveReading(
  deps: ReadingDeps,
  session: Session,
  input: ReadingInput,
  scanBytes: Uint8Array,
): Promise<RecordReadingResult> {
  const { member, scan, reader, answers } = input;
  const existing = await deps.ballotBoxes.findOpinion(session.id, session.round, member.personId);
  if (existing?.ready !== undefined) return { outcome: "kept", opinion: existing, differences: [] };

  const previous = existing?.scan.id === scan.id ? decryptReadings(deps, existing, scanBytes) : undefined;
  const merged = await mergeReading(deps, previous, input);
  if (merged.outcome !== "merged") return merged;

  const namedId = existing?.secondReaders?.at(-1)?.personId;
  if (reader === "compares" && namedId !== undefined && namedId !== input.by) return { outcome: "replaced" };

  const { readings, at } = merged;
  const other = findOtherReading(readings, reader);
  const differences = other ? compareReadings(answers, other.answers, withdrawnIds(session)) : [];
  if (existing && repeatsOwnReading(previous, input)) return { outcome: "kept", opinion: existing, differences };

  const opinion: WrittenOpinion = {
    sessionId: session.id,
    round: session.round,
    personId: member.personId,
    scan,
    version: existing?.version ?? 0,
    ...logSecondReader(existing, input, at),
    ...(await encryptReadings(deps, session, member, { readings, paper: scanBytes })),
    ...(differences.length > 0 && { differing: differences.map(({ nominationId }) => nominationId) }),
  };
  const mails = await buildOpinionMails(deps, session, member, opinion, reader);

  const saveOutcome = await deps.ballotBoxes.saveOpinion(opinion, at, mails);
  if (saveOutcome === "closed") return { outcome: "closed" };
  if (saveOutcome !== "kept")
    throw new StaleWrite(`A written opinion in session ${session.id} was changed concurrently`);

  await deps.mailer.sendQueued(...mails);
  return { outcome: "kept", opinion: { ...opinion, version: opinion.version + 1 }, differences };
}

function logSecondReader(
  existing: WrittenOpinion | undefined,
  { by, scan, secondReaderId }: ReadingInput,
  at: Instant,
): Pick<WrittenOpinion, "secondReaders"> {
  const log = existing?.secondReaders;
  if (existing?.scan.id === scan.id) return log ? { secondReaders: log } : {};

  const isUnchanged = secondReaderId === undefined || secondReaderId === log?.at(-1)?.personId;
  return { secondReaders: [...(log ?? []), ...(isUnchanged ? [] : [{ personId: secondReaderId, namedBy: by, at }])] };
}

type MergeResult =
  | { readonly outcome: "merged"; readonly readings: Readings; readonly at: Instant }
  | { readonly outcome: "yourself" | "other-paper" };

/**
 * Adds a reading to the previous ones of the same scan. If the two readers are not independent, a check is refused,
 * whereas a first entry discards the previous check.
 */
async function mergeReading(
  deps: Pick<Deps, "clock" | "registry">,
  previous: Readings | undefined,
  { reader, by, answers }: ReadingInput,
): Promise<MergeResult> {
  if (reader === "compares" && !previous) return { outcome: "other-paper" };

  const other = findOtherReading(previous, reader);
  const isIndependent = !other || (await isIndependentOf(deps, other, by));
  if (reader === "compares" && !isIndependent) return { outcome: "yourself" };

  const at = deps.clock.now();
  const readings = withReading(isIndependent ? previous : undefined, reader, { by, at, answers });
  return { outcome: "merged", readings, at };
}

function findOtherReading(readings: Readings | undefined, reader: OpinionReaderRole): Reading | undefined {
  return reader === "enters" ? readings?.compared : readings?.entered;
}

function repeatsOwnReading(previous: Readings | undefined, { reader, by, answers }: ReadingInput): boolean {
  const own = reader === "enters" ? previous?.entered : previous?.compared;
  return own?.by === by && JSON.stringify(own.answers) === JSON.stringify(answers);
}

async function isIndependentOf(
  { registry }: Pick<Deps, "registry">,
  { by, at }: Reading,
  readerId: string,
): Promise<boolean> {
  const [first, second] = await Promise.all([registry.findPerson(by), registry.findPerson(readerId)]);
  return first && second ? areIndependent(first, second, at) : by !== readerId;
}

type Reading = {
  readonly by: string;
  readonly at: Instant;
  readonly answers: readonly BallotAnswer[];
};
type Readings = { readonly entered: Reading; readonly compared?: Reading };

function withReading(previous: Readings | undefined, reader: OpinionReaderRole, reading: Reading): Readings {
  if (reader === "compares" && previous) return { ...previous, compared: reading };
  const compared = previous?.compared;
  return { entered: reading, ...(compared && { compared }) };
}

function decryptReadings(
  { opinionEncryptor }: Pick<Deps, "opinionEncryptor">,
  { entered, compared }: WrittenOpinion,
  scanBytes: Uint8Array,
): Readings {
  const decrypt = ({ by, at, sealed: ciphertext }: WrittenOpinion["entered"]): Reading => ({
    by,
    at,
    answers: opinionEncryptor.decrypt(ciphertext, scanBytes).answers,
  });
  return { entered: decrypt(entered), ...(compared && { compared: decrypt(compared) }) };
}

/** Encrypts the readings for storage. If they match, also builds the encrypted ballot. */
async function encryptReadings(
  deps: Pick<Deps, "ballotEncryptor" | "random" | "opinionEncryptor" | "signBallot">,
  session: Session,
  { personId }: Voter,
  { readings, paper: scanBytes }: { readonly readings: Readings; readonly paper: Uint8Array },
): Promise<Pick<WrittenOpinion, "compared" | "entered" | "ready">> {
  const { entered, compared } = readings;
  const encrypt = ({ by, at, answers }: Reading) => {
    const { length } = session.candidates;
    return { by, at, sealed: deps.opinionEncryptor.encrypt({ answers: [...answers] }, scanBytes, length) };
  };
  if (!compared) return { entered: encrypt(entered) };

  const doReadingsDiffer = compareReadings(entered.answers, compared.answers, withdrawnIds(session)).length > 0;
  if (doReadingsDiffer) return { entered: encrypt(entered), compared: encrypt(compared) };

  // Nobody is given this receipt: the member has her signed paper.
  const receipt = deps.random.receipt();
  const ballot = await deps.signBallot(encryptAnswers(deps, session, entered.answers, receipt));
  const agreed = { personId, enteredBy: entered.by, comparedBy: compared.by, ballot };
  const publicKey = session.keys.find(({ round }) => round === session.round)?.publicKey ?? "";
  return {
    entered: encrypt(entered),
    compared: { by: compared.by, at: compared.at, sealed: "" },
    ready: deps.ballotEncryptor.encryptPending(agreed, publicKey),
  };
}

export async function loadScanBytes(
  { files }: Pick<Deps, "files">,
  { key, versionId }: Pick<PinnedScan, "key" | "versionId">,
): Promise<Uint8Array> {
  const found = await files.download(key, versionId);
  if (found === undefined || found === "too-large") throw new NotFound("The scan file is missing or too large");
  return found.bytes;
}
