import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import { grantedAs } from "#schemas/catalogue/awards.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import { findAmendedLine, findCorrection } from "#schemas/rules/decisions/corrected-names.rules.ts";
import { paperIfDifferent } from "#schemas/submissions/submission-reference.ts";
import { formatNominationLabel, type NominationRecord } from "../checks/check-nominations.rules.ts";
import { listDifferences } from "../checks/differences.rules.ts";
import { tryRead } from "./read-records.ts";

type CorrectionDeps = Pick<Deps, "decisions" | "earlierAwards" | "submissions">;
type Correction = Nomination["correction"];
type Copies = Pick<Nomination, "amendedLine" | "correction">;

/** Recomputes each dossier's `correction` and `amendedLine`, which no hash covers. */
export async function verifyCorrections(
  deps: CorrectionDeps,
  records: readonly NominationRecord[],
): Promise<VerificationCheck> {
  const differences = await mapInBatches(records, async (record) => {
    const { nomination } = record;
    const label = formatNominationLabel(nomination);
    const what = `${label}: corrected name and award`;
    const expected = await tryRead(what, () => loadExpectedCopies(deps, record));
    if (expected.outcome === "corrupt") return [expected.why];
    return listDifferences([
      { what, recorded: nomination.correction, found: expected.found.correction },
      { what: `${label}: amended line`, recorded: nomination.amendedLine, found: expected.found.amendedLine },
    ]);
  });
  return {
    checked: "Corrected names and awards on the dossiers, compared with the amendments and the confirmed entries.",
    differences: differences.flat(),
  };
}

async function loadExpectedCopies(deps: CorrectionDeps, record: NominationRecord): Promise<Copies> {
  const { nomination } = record;
  if (!nomination.provinceSubmission || !nomination.grantorAnswer) return loadAmendedCopies(deps, record);
  return { correction: await loadAnswerCorrection(deps, nomination, nomination.provinceSubmission.id) };
}

/** An amendment counts once it is in the dossier's history, which the same write changes. */
async function loadAmendedCopies(
  { decisions }: CorrectionDeps,
  { nomination, events }: NominationRecord,
): Promise<Copies> {
  const appliedIds = events.flatMap(({ kind, facts }) => (kind === "amended" ? [facts["decision"]] : []));
  const decision = appliedIds[0] && nomination.decisionId && (await decisions.find(nomination.decisionId));
  if (!decision) return {};
  const amendedBy = decision.amendedBy?.filter(({ by }) => appliedIds.includes(by));
  return {
    correction: findCorrection({ ...decision, amendedBy }, nomination.id),
    amendedLine: findAmendedLine({ amendedBy }, nomination.id),
  };
}

/** A line's first outcome is the grantor's answer, and each further one is a correction. */
async function loadAnswerCorrection(
  { earlierAwards, submissions }: CorrectionDeps,
  { id, nominee, grantorAnswer }: Nomination,
  submissionId: Id,
): Promise<Correction> {
  const [submission, answers] = await Promise.all([
    submissions.find(submissionId),
    submissions.listAnswers(submissionId),
  ]);
  const outcomes = answers
    .flatMap((answer) => answer.outcomes)
    .filter(({ entry }) => submission?.entries[entry]?.nominationId === id);
  const granted = outcomes.slice(1).at(-1)?.granted;
  if (!granted) return undefined;
  const [entry] = await earlierAwards.findMany([
    { id: granted.earlierAwardId, organisationId: nominee.organisationId },
  ]);
  return entry?.award === grantedAs(granted.award)
    ? { name: entry.nominee, award: granted.award, ...paperIfDifferent(entry, grantorAnswer) }
    : undefined;
}
