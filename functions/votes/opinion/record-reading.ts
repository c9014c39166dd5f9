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
};

/**
 * The result of recording a reading. `kept`: saved. `yourself`: the first reader cannot be the second. `other-paper`:
 * the stored opinion belongs to a different scan.
 */
type RecordReadingResult =
  | {
      readonly outcome: "kept";
      readonly opinion: WrittenOpinion;
      /** The differences from the other reader's entry. */
      readonly differences: readonly ReadingDifference[];
    }
  | { readonly outcome: "closed" | "yourself" | "other-paper" };

/**
 * Saves one reader's entry of a member's written opinion. Once two readings match, the opinion becomes an encrypted
 * ballot that is cast at closing and can no longer be changed. The result never depends on whether the member has
 * voted. Idempotent.
 */
export async function recordReading(
  deps: OpinionMailDeps & Pick<Deps, "ballotEncryptor" | "files" | "random" | "opinionEncryptor" | "signBallot">,
  session: Session,
  { member, scan, reader, by, answers }: ReadingInput,
): Promise<RecordReadingResult> {
  const { id: sessionId, round } = session;
  const scanBytes = await loadScanBytes(deps, scan);
  return retryOnConflict(
    async (): Promise<RecordReadingResult> => {
      const existing = await deps.ballotBoxes.findOpinion(sessionId, round, member.personId);
      if (existing?.ready !== undefined) return { outcome: "kept", opinion: existing, differences: [] };
      const previous = existing?.scan.id === scan.id ? decryptReadings(deps, existing, scanBytes) : undefined;
      if (reader === "compares" && !previous) return { outcome: "other-paper" };
      const counterpart = reader === "enters" ? previous?.compared : previous?.entered;
      const isSecondPerson = !counterpart || (await isIndependentOf(deps, counterpart, by));
      if (reader === "compares" && !isSecondPerson) return { outcome: "yourself" };

      const now = deps.clock.now();
      const reading = { by, at: now, answers };
      const readings = withReading(isSecondPerson ? previous : undefined, reader, reading);
      const other = reader === "enters" ? readings.compared : readings.entered;
      const differences = other ? compareReadings(answers, other.answers, withdrawnIds(session)) : [];
      const ownPrevious = reader === "enters" ? previous?.entered : previous?.compared;
      if (existing && ownPrevious?.by === by && JSON.stringify(ownPrevious.answers) === JSON.stringify(answers)) {
        return { outcome: "kept", opinion: existing, differences };
      }
      const opinion: WrittenOpinion = {
        sessionId,
        round,
        personId: member.personId,
        scan,
        version: existing?.version ?? 0,
        ...(await encryptReadings(deps, session, member, { readings, paper: scanBytes })),
        ...(differences.length > 0 && {
          differing: differences.map(({ nominationId }) => nominationId),
        }),
      };
      const mails = await buildOpinionMails(deps, session, member, opinion, reader);
      const saveOutcome = await deps.ballotBoxes.saveOpinion(opinion, now, mails);
      if (saveOutcome === "closed") return { outcome: "closed" };
      if (saveOutcome === "kept") {
        await deps.mailer.sendQueued(...mails);
        const saved = { ...opinion, version: opinion.version + 1 };
        return { outcome: "kept", opinion: saved, differences };
      }
      throw new StaleWrite(`A written opinion in session ${sessionId} was changed concurrently`);
    },
    {
      onExhausted: (cause) => {
        throw new Unavailable(`A written opinion in session ${sessionId} keeps changing`, {
          cause,
        });
      },
    },
  );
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
  const encrypt = ({ by, at, answers }: Reading, receipt?: string) => {
    const reading = { answers: [...answers], ...(receipt !== undefined && { receipt }) };
    const { length } = session.candidates;
    return { by, at, sealed: deps.opinionEncryptor.encrypt(reading, scanBytes, length) };
  };
  if (!compared) return { entered: encrypt(entered) };
  if (compareReadings(entered.answers, compared.answers, withdrawnIds(session)).length > 0)
    return { entered: encrypt(entered), compared: encrypt(compared) };
  const receipt = deps.random.receipt();
  const ballot = await deps.signBallot(encryptAnswers(deps, session, entered.answers, receipt));
  const agreed = { personId, enteredBy: entered.by, comparedBy: compared.by, ballot };
  const publicKey = session.keys.find(({ round }) => round === session.round)?.publicKey ?? "";
  return {
    entered: encrypt(entered, receipt),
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
