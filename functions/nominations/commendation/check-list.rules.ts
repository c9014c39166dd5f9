import type { Nomination, Nominee } from "#schemas/nominations/nomination.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isDamagedName } from "#schemas/values/damaged-text.ts";
import {
  mayBeSameSpelling,
  normalisePersonName,
  normaliseRegistrationNumber,
  normaliseUnitName,
} from "#schemas/values/normalise-text.ts";
import { holdsOnlyName, namesTeam, readPersonName } from "#schemas/values/person-name.ts";
import { isPrintable } from "#schemas/values/printable.ts";
import { isMeritTooLong, normaliseMerit } from "../achievement-report/merit.rules.ts";
import type { Listed } from "../province-submission/draw/submission-document.rules.ts";
import { type commendationMessages, maxNameChars } from "./commendation.messages.ts";
import type { DossierFinder } from "./list-dossiers.rules.ts";
import { identifyListed, type KnownPerson } from "./list-namesakes.rules.ts";
import type { ListColumn, ListRow } from "./list-sheet.rules.ts";

type Problem = keyof (typeof commendationMessages)["vi"]["problems"];
type ColumnProblem = readonly [column: ListColumn, problem: Problem];
export type ListProblem = {
  readonly cell: string;
  readonly found: string;
  readonly problem: Problem;
  readonly choices?: readonly string[];
  readonly href?: string;
};

export type UnitFinder = (text: string) => readonly Organisation[];

/** Finds a province's units by id, registration number or name. A name without accents may fit several. */
export function createUnitFinder(organisations: readonly Organisation[]): UnitFinder {
  const units = organisations.filter(({ kind }) => kind !== "unit" && kind !== "national-alliance");
  const byId = Map.groupBy(units, ({ id }) => id);
  const byName = Map.groupBy(units, ({ name }) => normaliseUnitName(name));
  const byNumber = Map.groupBy(units, ({ registrationNumber = "" }) => normaliseRegistrationNumber(registrationNumber));
  return (text) => {
    const number = /\d{4}/u.test(text) ? byNumber.get(normaliseRegistrationNumber(text)) : undefined;
    const named = byName.get(normaliseUnitName(text)) ?? [];
    return byId.get(text) ?? number ?? named.filter(({ name }) => mayBeSameSpelling(name, text));
  };
}

/** Lists the units whose people the rows name. */
export function listEmployerIds(rows: readonly ListRow[], findUnits: UnitFinder): string[] {
  const ids = rows
    .map((row) => readNominee(row, findUnits))
    .flatMap((one) => ("kind" in one && one.kind === "individual" ? one.organisationId : []));
  return [...new Set(ids)];
}

/** Turns rows into nominees. A row that names a unit is a collective, and any other a person. */
export function checkListRows(
  rows: readonly ListRow[],
  findUnits: UnitFinder,
  known: readonly KnownPerson[] = [],
  findDossier?: DossierFinder,
) {
  const listed: (Listed & Partial<Pick<Nomination, "dossierVersion" | "id">>)[] = [];
  const problems: ListProblem[] = [];

  const read = rows.map((row) => ({ row, nominee: readNominee(row, findUnits) }));
  const nominees = read.flatMap(({ nominee }) => ("kind" in nominee ? [nominee] : []));
  const identities = identifyListed(nominees, known).values();
  const storedNames = new Set(known.map(({ name }) => normalisePersonName(name)));

  for (const { row, nominee } of read) {
    const merit = normaliseMerit(row.merit);
    const identity = "kind" in nominee ? identities.next().value : undefined;
    const found: ColumnProblem[] = [
      ...("kind" in nominee ? [] : [blameDamage(row, nominee)]),
      ...(identity?.outcome === "identified" ? findDoubts(row, identity.nominee, storedNames) : []),
      ...("kind" in nominee ? findDamagedPost(nominee, known) : []),
      ...findTextProblems(row, merit),
    ];
    problems.push(...found.map((problem) => locateProblem(row, problem)));
    if (!identity) continue;

    if (identity.outcome !== "identified") {
      const { outcome, ...choices } = identity;
      problems.push({ ...locateProblem(row, ["name", outcome]), ...choices });
      continue;
    }

    const dossier = findDossier?.(identity.nominee);
    const taken = dossier && { id: dossier.id, dossierVersion: dossier.dossierVersion };
    listed.push({ award: "COMMENDATION", nominee: identity.nominee, ...(merit !== "" && { merit }), ...taken });
    if (dossier?.isReady === false)
      problems.push({ ...locateProblem(row, ["name", "open-dossier"]), href: routes.nomination(dossier.id) });
  }

  return { listed, problems };
}

const locateProblem = (row: ListRow, [column, problem]: ColumnProblem): ListProblem => ({
  cell: row.at(column),
  found: row[column],
  problem,
});

function findTextProblems(row: ListRow, merit: string): ColumnProblem[] {
  const unprintable = (["name", "position", "merit"] as const)
    .filter((column) => !isPrintable(row[column]))
    .map((column): ColumnProblem => [column, "unprintable"]);
  return isMeritTooLong(merit) ? [["merit", "long-merit"], ...unprintable] : unprintable;
}

/** A unit whose name the file has damaged is not missing from the registry. */
function blameDamage(row: ListRow, [column, problem]: ColumnProblem): ColumnProblem {
  const isUnitUnknown = problem === "unknown-unit" || problem === "no-unit-in-position";
  return [column, isUnitUnknown && isDamagedName(row[column]) ? "garbled" : problem];
}

function findDamagedPost({ name, position = "" }: Nominee, known: readonly KnownPerson[]): ColumnProblem[] {
  if (!isDamagedName(position)) return [];
  const isStored = known.some((person) => person.name === name && person.position === position);
  return isStored ? [] : [["position", "garbled"]];
}

/** A registered unit and a stored name are not judged, and neither is a namesake's answer in brackets. */
function findDoubts(row: ListRow, { kind, name }: Nominee, storedNames: ReadonlySet<string>): ColumnProblem[] {
  if (kind !== "individual" || storedNames.has(normalisePersonName(name))) return [];
  if (isDamagedName(name)) return [["name", "garbled"]];
  if (row.isUnnumbered === true) return [["name", "unnumbered"]];
  return holdsOnlyName(row.name.endsWith(name) ? (row.nameCell ?? name) : name) ? [] : [["name", "not-a-name"]];
}

const collectiveName = /^(?:htx|quy t|qtd|lien hiep|lien minh|to hop tac|tap the|cong ty)/u;

function readNominee(row: ListRow, findUnits: UnitFinder): Nominee | ColumnProblem {
  const { name, unit, position } = row;
  const nameColumn = name === "" && unit !== "" && position === "" ? "unit" : "name";
  const [named, namedToo] = findUnits(nameColumn === "unit" ? unit : name);
  if (namedToo) return [nameColumn, "ambiguous-unit"];
  // An alliance does not commend itself.
  if (named && named.kind !== "provincial-alliance")
    return { kind: "collective", name: named.name, organisationId: named.id };
  if (nameColumn === "unit" || namesTeam(name) || collectiveName.test(normaliseUnitName(name)))
    return [nameColumn, "unknown-unit"];
  return readPerson(row, findUnits);
}

function readPerson(row: ListRow, findUnits: UnitFinder): Nominee | ColumnProblem {
  const { name } = row;
  if (row.unit === "" && row.position === "") return ["name", "no-unit"];
  if (name === "" || name.length > maxNameChars) return ["name", "name-length"];

  const unitColumn = row.unit === "" ? "position" : "unit";
  const workplace = unitColumn === "position" ? splitPosition(row.position, findUnits) : row;
  if (!workplace) return ["position", "no-unit-in-position"];

  const { unit, position } = workplace;
  const [employer, employerToo] = findUnits(unit);
  if (!employer || employerToo) return [unitColumn, employer ? "ambiguous-unit" : "unknown-unit"];
  if (position === "" || position.length > maxNameChars) return ["position", "no-position"];
  return { kind: "individual", ...readPersonName(name), position, organisationId: employer.id };
}

const wordStart = /(?<=^|[\s,;(–-])[\p{L}\d]/gu;
const linkToUnit = /(?: (?:của|tại|thuộc))?[\s,;(–-]*$/u;

/** Splits "Kế toán, HTX Nam Yang" before the longest ending that names a unit. */
export function splitPosition(text: string, findUnits: UnitFinder): Pick<ListRow, "position" | "unit"> | undefined {
  if (text.length > 2 * maxNameChars) return undefined;

  const start = [...text.matchAll(wordStart)].find(({ index }) => findUnits(text.slice(index)).length > 0);
  if (!start) return undefined;

  const position = text.slice(0, start.index).replace(linkToUnit, "");
  // "Liên hiệp HTX Nam Yang" is another unit than "HTX Nam Yang".
  return /\b(?:lien hiep(?: cac)?|lh)$/u.test(normaliseUnitName(position))
    ? undefined
    : { position, unit: text.slice(start.index) };
}
