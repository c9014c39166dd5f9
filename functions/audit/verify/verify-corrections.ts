import { citeUngrantedLine } from "#functions/nominations/dispatch/citations.rules.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import { grantedAs } from "#schemas/catalogue/awards.ts";
import { isVoided } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import { findAmendedLine, findCorrection } from "#schemas/rules/decisions/corrected-names.rules.ts";
import { type AnsweredLine, mapAnsweredLines } from "#schemas/submissions/submission-answer.ts";
import { paperIfDifferent } from "#schemas/submissions/submission-reference.ts";
import { formatNominationLabel, type NominationRecord } from "../checks/check-nominations.rules.ts";
import { listDifferences } from "../checks/differences.rules.ts";
import { tryRead } from "./read-records.ts";

type CorrectionDeps = Pick<Deps, "decisions" | "earlierAwards" | "submissions">;
type Correction = Nomination["correction"];
type Copies = Pick<Nomination, "amendedLine" | "correction" | "renumberedAnswer">;

/** Recomputes each dossier's `correction`, `amendedLine` and `renumberedAnswer`, which no hash covers. */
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
      {
        what: `${label}: corrected number of the answer`,
        recorded: nomination.renumberedAnswer,
        found: expected.found.renumberedAnswer,
      },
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
  return loadAnswerCopies(deps, nomination, nomination.provinceSubmission.id);
}

/** An amendment counts once it is in the dossier's history, which the same write changes. */
async function loadAmendedCopies(
  { decisions }: CorrectionDeps,
  { nomination, events }: NominationRecord,
): Promise<Copies> {
  const appliedIds = events.flatMap(({ kind, facts }) => (kind === "amended" ? [facts.decision] : []));
  const decision = appliedIds[0] && nomination.decisionId && (await decisions.find(nomination.decisionId));
  if (!decision) return {};
  const amendedBy = decision.amendedBy?.filter(({ by }) => appliedIds.includes(by));
  return {
    correction: findCorrection({ ...decision, amendedBy }, nomination.id),
    amendedLine: findAmendedLine({ amendedBy }, nomination.id),
  };
}

async function loadAnswerCopies(deps: CorrectionDeps, nomination: Nomination, submissionId: Id): Promise<Copies> {
  const [submission, answers] = await Promise.all([
    deps.submissions.find(submissionId),
    deps.submissions.listAnswers(submissionId),
  ]);
  const index = submission?.entries.findIndex(({ nominationId }) => nominationId === nomination.id) ?? -1;
  const line = mapAnsweredLines(answers).get(index);
  if (!submission || !line) return {};

  return {
    correction: await loadAnswerCorrection(deps, nomination, line),
    renumberedAnswer: nomination.renumberedAnswer && citeUngrantedLine(submission, line, answers),
  };
}

async function loadAnswerCorrection(
  { earlierAwards }: CorrectionDeps,
  { nominee, grantorAnswer }: Nomination,
  { granted, answer }: AnsweredLine,
): Promise<Correction> {
  if (!granted || answer.revision === undefined) return undefined;
  const [entry] = await earlierAwards.findMany([
    { id: granted.earlierAwardId, organisationId: nominee.organisationId },
  ]);
  if (entry?.award !== grantedAs(granted.award)) return undefined;

  // A voided entry follows the later corrections of its paper.
  const paper = paperIfDifferent(isVoided(entry) ? answer : entry, grantorAnswer);
  return { name: entry.nominee, award: granted.award, ...paper };
}
