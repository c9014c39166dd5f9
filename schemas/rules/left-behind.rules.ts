import { DossierFile, DossierVersion } from "../dossier.ts";
import { Nomination } from "../nomination.ts";
import type { Digest } from "../primitives.ts";
import { StageRecord } from "../stage.ts";
import { digestWithout } from "../values/audit-chain.ts";

/** A nomination, and those of its other records that are asked about. */
type Records = {
  readonly nomination: Nomination;
  readonly stages: readonly StageRecord[];
  readonly files: readonly DossierFile[];
  readonly dossiers: readonly DossierVersion[];
};

/** Counted by the store, or moved by every event; never what the record tells. */
const counted = ["version", "eventCount", "chainHead", "updatedAt", "runs"] as const;
/** Where an open nomination stands: its workflow moves it on between two events. */
const moving = ["state", "current", "visit", "holder", "due", "since", "decisionId"] as const;

/** Changes with many events while its nomination goes on. */
export const openRecord = "nomination";
/** Changes with each decision that amends the one before. */
export const amendment = "amendment";

/**
 * What records say, by their names, each as one digest. An event carries those that its change has
 * written, so that a record which says something else later differs from its own history.
 */
export const leftBehind = (
  { nomination, stages, files, dossiers }: Records,
  sha256: (text: string) => string,
): Readonly<Record<string, Digest>> => {
  const plain = Nomination.parse(nomination);
  const digests = new Map<string, Digest>();
  if (plain.amended) digests.set(amendment, digestWithout(plain.amended, [], sha256));
  if (plain.state === "closed")
    digests.set("nomination as it ended", digestWithout(plain, [...counted, "amended"], sha256));
  else digests.set(openRecord, digestWithout(plain, [...counted, ...moving], sha256));
  for (const stage of stages) {
    if (stage.answer === undefined) continue;
    const answered = StageRecord.parse(stage);
    const digest = digestWithout(answered, ["version", "taskToken"], sha256);
    digests.set(`answer ${stage.visit}`, digest);
  }
  for (const file of files) {
    const digest = digestWithout(DossierFile.parse(file), ["removed"], sha256);
    digests.set(`file ${file.id}`, digest);
    if (file.removed) digests.set(`removal of ${file.id}`, digest);
  }
  for (const dossier of dossiers)
    digests.set(
      `dossier ${dossier.number}`,
      digestWithout(DossierVersion.parse(dossier), [], sha256),
    );
  return Object.fromEntries(digests);
};
