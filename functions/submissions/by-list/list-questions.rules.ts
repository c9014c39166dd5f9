import type { NomineeKind } from "#schemas/catalogue/awards.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { organisationLineage } from "#schemas/rules/award-history.rules.ts";
import { createUnitFinder } from "../awardee-rows/find-units.rules.ts";
import {
  listUnitQuestions,
  mapAnsweredRows,
  type QuestionContext,
  type UnitQuestion,
} from "../awardee-rows/unit-questions.rules.ts";
import type { ListProblem } from "./check-list.rules.ts";
import { findDittoColumn } from "./list-nominee.rules.ts";
import { findPlainKind, markOutsider, readOutsiderKind } from "./list-outsiders.rules.ts";
import type { ListRow } from "./list-sheet.rules.ts";

type OutsiderAnswer = { readonly value: NomineeKind; readonly label: NomineeKind | "both" };

/** A unit that has ended, and the active one that took it over. */
export type Merger = { readonly ended: Organisation; readonly successor: Organisation };

export type ListContext = QuestionContext & { readonly findMergers?: (name: string) => readonly Merger[] };

/** A list's question can also be answered with "outside the registry", unless its name is that of a merged unit. */
export type ListQuestion = UnitQuestion<ListRow> & {
  readonly outsiders: readonly OutsiderAnswer[];
  readonly mergers: readonly Merger[];
};

/** Finds the mergers of the units that bore a name. `known` holds the predecessors of the active `units`. */
export function createMergerFinder(
  alliance: Organisation,
  units: readonly Organisation[],
  known: ReadonlyMap<string, Organisation>,
): (name: string) => Merger[] {
  const mergers = units.flatMap((successor) =>
    successor.predecessors.flatMap((id) => organisationLineage(id, known)).map((ended) => ({ ended, successor })),
  );
  const findEnded = createUnitFinder(
    alliance,
    mergers.map(({ ended }) => ended),
  );
  const byEnded = Map.groupBy(mergers, ({ ended }) => ended.id);
  return (name) => findEnded(name).flatMap(({ id }) => byEnded.get(id) ?? []);
}

export function askAboutUnits(rows: readonly ListRow[], context: ListContext): ListQuestion[] {
  const insiders = rows.filter((row) => readOutsiderKind(row.unit) === undefined && !findDittoColumn(row));
  return listUnitQuestions(insiders, context).map((question) => {
    const isUnknown = context.findUnits(question.name).length === 0;
    const mergers = isUnknown ? (context.findMergers?.(question.name) ?? []) : [];
    // As an outsider, its nominee would lose the unit's awards and sent papers.
    if (mergers.length > 0)
      return { ...question, choices: [...new Set(mergers.map(({ successor }) => successor))], outsiders: [], mergers };

    return {
      ...question,
      outsiders: listOutsiderAnswers(question.asked.map(({ row }) => findPlainKind(row))),
      mergers,
    };
  });
}

/** A company and its director share one question, and each keeps its own kind. */
function listOutsiderAnswers(kinds: readonly (NomineeKind | undefined)[]): OutsiderAnswer[] {
  const person = { value: "individual", label: kinds.includes("collective") ? "both" : "individual" } as const;
  const collective = { value: "collective", label: "collective" } as const;
  if (kinds.every((kind) => kind === "collective")) return [collective];
  return kinds.includes("individual") ? [person] : [person, collective];
}

/**
 * Writes the form's answers into their rows, which are then numbered as the lines that come back. Returns the same
 * array if nothing is answered.
 */
export function answerListQuestions(
  rows: readonly ListRow[],
  context: ListContext,
  nameLine: (number: number) => string,
): readonly ListRow[] {
  const questions = askAboutUnits(rows, context);
  const answered = new Map([...mapAnsweredRows(questions, context.findUnits), ...questions.flatMap(listOutsiderRows)]);
  if (answered.size === 0) return rows;
  return rows.map((row, index) => ({ ...(answered.get(row) ?? row), at: () => nameLine(index + 1) }));
}

function listOutsiderRows({ asked, outsiders, answer }: ListQuestion): [ListRow, ListRow][] {
  const kind = outsiders.find(({ value }) => value === answer)?.value;
  if (kind === undefined) return [];
  return asked.map((one) => [one.row, markOutsider(one, findPlainKind(one.row) ?? kind)]);
}

/** Such a problem needs no row in the table of errors. */
export function isAnsweredByQuestion({ cell, problem }: ListProblem, questions: readonly ListQuestion[]): boolean {
  if (problem !== "unknown-unit" && problem !== "ambiguous-unit") return false;
  return questions.some(({ asked }) => asked.some(({ row, column }) => row.at(column) === cell));
}
