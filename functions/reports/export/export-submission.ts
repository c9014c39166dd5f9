import { citeLine, citeProvinceSubmission } from "#functions/nominations/dispatch/citations.rules.ts";
import { currentFiles } from "#functions/nominations/documents/file-order.rules.ts";
import { formatSubmissionName } from "#functions/nominations/dossier/submission-facts.messages.ts";
import { pastAwardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import type { ExportEntry } from "#schemas/documents/export.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { asOf } from "#schemas/rules/registry/former-facts.rules.ts";
import {
  getStandingNumber,
  type ProvinceSubmission,
  type SubmissionFile,
} from "#schemas/submissions/province-submission.ts";
import {
  citeAnswer,
  listGrantedEntries,
  mapAnsweredLines,
  type SubmissionAnswer,
} from "#schemas/submissions/submission-answer.ts";
import { buildAwardRow, buildWorkbookRow, type ExportedAward } from "./awards.rules.ts";
import { buildPaperEntries, buildUnitRow, type PaperLink, toName, toPaper } from "./entries.rules.ts";
import { type ExportContext, type ExportDeps, listIssuerIds } from "./export-context.ts";
import { exportMessages } from "./export.messages.ts";
import { buildNameLine, buildSeasonLine } from "./export.page.tsx";

const messages = exportMessages.vi;

/** Exports an alliance's submission or commendation, once it is signed, with its answers. */
export async function exportSubmission(
  deps: ExportDeps,
  { year }: ExportContext,
  submission: ProvinceSubmission,
): Promise<ExportEntry[]> {
  const { id, issuer, kind } = submission;
  const { number, date } = getStandingNumber(submission);
  const season = await deps.registry.findSeason(submission.seasonId);
  if (!submission.issue || !season || season.year !== (year ?? season.year)) return [];
  const { signed, minutes, answers } = await listPapers(deps, season, submission);
  const papers = [...signed, ...minutes, ...answers.flatMap(({ scan }) => scan)];
  const awards = await Promise.all(
    answers.map(({ answer, scan }) => exportGrants(deps, submission, answer, scan.length > 0 ? scan : signed)),
  );
  const text = `${formatSubmissionName({ kind, number: String(number), date }, "vi")} · ${issuer}`;
  return [
    ...buildPaperEntries(id, papers),
    ...awards.flat(),
    ...buildSeasonLine(season, { section: "submissions", key: `${issuer} ${date} ${id}`, text, links: papers }),
  ];
}

function formatAnswerTitle(answer: SubmissionAnswer, answers: readonly SubmissionAnswer[]): string {
  if (answer.revision === undefined) return messages.papers.answer(citeAnswer(answer, answers).number);
  const lines = mapAnsweredLines(answers);
  return messages.papers.correction(answer.outcomes.map(({ entry }) => lines.get(entry)?.name).join(", "));
}

async function listPapers(deps: ExportDeps, season: Season, submission: ProvinceSubmission) {
  const { id, issue, issuer, kind } = submission;
  const { number, date } = getStandingNumber(submission);
  const folder = `${season.year}/to-trinh/${toName(String(number), date, issuer)}-${id}`;
  const toPages = (title: string, name: string, files: readonly SubmissionFile[] = []) =>
    files.map((file, index) =>
      toPaper(`${title} (${index + 1}/${files.length})`, `${folder}/${name}-${index + 1}`, file),
    );
  return {
    signed: toPages(messages.papers.signedCopy, kind === "decision" ? "quyet-dinh" : "to-trinh", issue?.signed),
    minutes: toPages(messages.papers.councilMinutes, "bien-ban-hoi-dong", issue?.minutes),
    answers: (await deps.submissions.listAnswers(id)).map((answer, index, all) => ({
      answer,
      // A commendation's signed copy is also its answer, and the scan of each correction.
      scan:
        kind === "decision"
          ? []
          : toPages(formatAnswerTitle(answer, all), `tra-loi-${index + 1}`, currentFiles(answer.scan)),
    })),
  };
}

/** Lists the commendation or proposal that names a dossier, and the answers to its line. */
export async function linkSubmission(
  deps: ExportDeps,
  context: ExportContext,
  season: Season,
  nomination: Nomination,
): Promise<PaperLink[]> {
  const { id } = nomination;
  const reference = citeProvinceSubmission(nomination);
  const submission = reference?.kind && (await deps.submissions.find(reference.id));
  if (!submission || !listIssuerIds(context).includes(submission.allianceId)) return [];
  const line = submission.entries.findIndex(({ nominationId }) => nominationId === id);
  const { signed, answers } = await listPapers(deps, season, submission);
  return [
    ...signed.map(({ path, title }) => ({ path, title: `${formatSubmissionName(reference, "vi")}: ${title}` })),
    ...answers.flatMap(({ answer, scan }) => (answer.outcomes.some(({ entry }) => entry === line) ? scan : [])),
  ];
}

/** Reads the awards that an answer created, because one may have been withdrawn as a mistake. */
async function exportGrants(
  deps: ExportDeps,
  submission: ProvinceSubmission,
  answer: SubmissionAnswer,
  papers: readonly PaperLink[],
): Promise<ExportEntry[]> {
  const grants = listGrantedEntries(submission, answer);
  const [entries, units] = await Promise.all([
    deps.earlierAwards.findMany(grants),
    deps.registry.findOrganisations([...new Set(grants.map(({ organisationId }) => organisationId))]),
  ]);
  const rows = entries.flatMap(
    ({ id, year, award, nominee, organisationId, number, date, state, corrects, replacedBy, isInRegistryFile }) => {
      if (replacedBy !== undefined || isInRegistryFile) return [];
      const unit = units.find((one) => one.id === organisationId);
      const exported: ExportedAward = {
        key: id,
        year,
        award: pastAwardTitle({ award, year }, "vi"),
        name: nominee,
        formerName: corrects && submission.entries[corrects.line]?.name,
        unit: unit ? asOf(unit, submission.createdAt) : { id: organisationId },
        ...citeLine(submission, { number, date }),
        state: messages.grantStates[state === "confirmed" || state === "waiting" ? state : "void"],
        papers,
      };
      const nominationId = grants.find((grant) => grant.id === id)?.nominationId;
      return [buildAwardRow(exported, nominationId), buildWorkbookRow(exported), buildNameLine(exported)];
    },
  );
  return [...rows, ...units.map(buildUnitRow)];
}
