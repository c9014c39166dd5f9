import { peopleSheetText } from "#functions/nominations/people-list/people-list.messages.ts";
import { describeAnswers, describeRepeats, repeatMessages } from "#functions/nominations/repeats/repeats.messages.ts";
import { hasCertain, hasNamesakeInUnit, type Verdict } from "#functions/nominations/repeats/repeats.rules.ts";
import { type AwardCode, getAward } from "#schemas/catalogue/awards.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import type { Listed } from "../draw/printed-order.rules.ts";
import { type JudgeDeps, judgeLines } from "../judge-paper.ts";
import { checkListRows, listEmployerIds, type ListProblem, locateProblem } from "./check-list.rules.ts";
import { createDossierFinder } from "./list-dossiers.rules.ts";
import { createAnswerCounter } from "./list-namesakes.rules.ts";
import { type ListUnits, readNominee } from "./list-nominee.rules.ts";
import { markOutsider } from "./list-outsiders.rules.ts";
import { askAboutUnits, type ListContext } from "./list-questions.rules.ts";
import type { ListRow } from "./list-sheet.rules.ts";
import { loadKnownPeople, loadListedPosts } from "./load-known-people.ts";

type ListSeason = {
  readonly season: Season;
  readonly kind: "decision" | "proposal";
  readonly existing: readonly ProvinceSubmission[];
};

type Context = ListContext & ListUnits & { readonly award: AwardCode };

type Line = Listed & { readonly row: ListRow; readonly knownAnswer?: string | undefined };

/** Turns a list's rows into nominees, and finds all that keeps it from being drawn, so that one pass asks everything. */
export async function judgeList(
  deps: JudgeDeps,
  rows: readonly ListRow[],
  { season, kind, existing }: ListSeason,
  context: Context,
  language: Language,
) {
  const [{ known, dossiers }, posts] = await Promise.all([
    loadKnownPeople(deps, season, listEmployerIds(rows, context), existing),
    loadListedPosts(deps, rows, context, existing),
  ]);
  const findDossier = kind === "decision" ? createDossierFinder(dossiers, context.units) : undefined;
  const { listed, origins, problems } = checkListRows(rows, context, [...known, ...posts], findDossier);

  const placed = origins.flatMap(({ rowIndex, knownAnswer }, index): Line[] => {
    const [line, row] = [listed[index], rows[rowIndex]];
    return line && row
      ? [{ award: line.award, nominee: line.nominee, ...(line.isOutsider && { isOutsider: true }), row, knownAnswer }]
      : [];
  });
  const lines = kind === "proposal" ? [...placed, ...listUnplaced(rows, context)] : [];
  const { verdicts } = lines.length > 0 ? await judgeLines(deps, season, lines, existing) : { verdicts: [] };

  return {
    listed: listed.map((line, index) => {
      const isAlone = origins[index]?.hasLoneMark && !hasNamesakeInUnit(line.nominee.name, verdicts[index]?.repeats);
      const { namesake: _mark, ...unmarked } = line.nominee;
      return isAlone ? { ...line, nominee: unmarked } : line;
    }),
    problems: [...problems, ...lines.flatMap((line, index) => explainVerdict(line, verdicts[index], language))],
  };
}

/** A medal's holder may be in any unit, so a person whose unit is still asked about is compared as an outsider. */
function listUnplaced(rows: readonly ListRow[], context: Context): Line[] {
  const { award } = context;
  const asked = getAward(award).once ? askAboutUnits(rows, context).flatMap((question) => question.asked) : [];
  return asked.flatMap((one) => {
    const nominee = readNominee(markOutsider(one, "individual"), context);
    return "kind" in nominee ? { award, nominee, isOutsider: true, row: one.row } : [];
  });
}

function explainVerdict(line: Line, verdict: Verdict | undefined, language: Language): ListProblem[] {
  const { row, knownAnswer } = line;
  const { repeats = [], bloc } = verdict ?? {};
  if (bloc !== undefined)
    return [{ ...locateProblem(row, ["name", "bloc-decides"]), reason: repeatMessages[language].bloc(bloc) }];
  if (repeats.length === 0) return [];

  const [dossierId] = repeats.flatMap(({ source }) => (source.kind === "dossier" ? source.id : []));
  const details = {
    reason: describeRepeats(repeats, language),
    ...(dossierId !== undefined && { href: routes.nomination(dossierId) }),
  };
  if (hasCertain(repeats)) return [{ ...locateProblem(row, ["name", "proposed-before"]), ...details }];
  if (createAnswerCounter(row.name)([line]) > 0) return [];

  const { another } = peopleSheetText.namesakeChoices;
  const answers = describeAnswers(knownAnswer && `“(${knownAnswer})”`, `“(${another})”`, language);
  return [{ ...locateProblem(row, ["name", "same-name"]), ...details, answers }];
}
