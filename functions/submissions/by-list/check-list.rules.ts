import { isMeritTooLong, normaliseMerit } from "#functions/nominations/achievement-report/merit.rules.ts";
import { isDitto } from "#functions/platform/pure/tables/dittos.ts";
import type { Nomination, Nominee } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isDamagedName } from "#schemas/values/damaged-text.ts";
import { normalisePersonName } from "#schemas/values/normalise-text.ts";
import { holdsOnlyName } from "#schemas/values/person-name.ts";
import { isPrintable } from "#schemas/values/printable.ts";
import { markTitles } from "../awardee-rows/person-cell.rules.ts";
import { isAddress } from "../awardee-rows/unit-spelling.rules.ts";
import type { Listed } from "../draw/printed-order.rules.ts";
import type { DossierFinder } from "./list-dossiers.rules.ts";
import { identifyListed, type KnownPerson, type Standing } from "./list-namesakes.rules.ts";
import { type ColumnProblem, type ListUnits, readNominee } from "./list-nominee.rules.ts";
import { readOutsiderKind } from "./list-outsiders.rules.ts";
import type { ListRow } from "./list-sheet.rules.ts";

export type ListProblem = {
  readonly cell: string;
  readonly found: string;
  readonly problem: ColumnProblem[1];
  readonly choices?: readonly string[];
  readonly href?: string;
  /** Who has the award already, or why the line's bloc decides it. */
  readonly reason?: string;
  /** What tells the line apart from a holder of its name. */
  readonly answers?: string;
};

/** The row from which a nominee was read. */
export type LineOrigin = Standing & { readonly rowIndex: number };

/** Lists the units whose people the rows name. */
export function listEmployerIds(rows: readonly ListRow[], units: ListUnits): string[] {
  const ids = rows
    .map((row) => readNominee(row, units))
    .flatMap((one) => ("kind" in one && one.kind === "individual" ? one.organisationId : []));
  return [...new Set(ids)];
}

/** Turns rows into nominees. */
export function checkListRows(
  rows: readonly ListRow[],
  units: ListUnits,
  known: readonly KnownPerson[] = [],
  findDossier?: DossierFinder,
) {
  const listed: (Listed & Partial<Pick<Nomination, "dossierVersion" | "id">>)[] = [];
  const origins: LineOrigin[] = [];
  const problems: ListProblem[] = [];

  const read = markTitles(rows).map((row) => ({ row, nominee: readNominee(row, units) }));
  const nominees = read.flatMap(({ nominee }) => ("kind" in nominee ? [nominee] : []));
  const identities = identifyListed(nominees, known).values();
  const storedNames = new Set(known.map(({ name }) => normalisePersonName(name)));

  for (const [rowIndex, { row, nominee }] of read.entries()) {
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

    const isOutsider = readOutsiderKind(row.unit) !== undefined;
    const dossier = isOutsider ? undefined : findDossier?.(identity.nominee);
    const taken = dossier && { id: dossier.id, dossierVersion: dossier.dossierVersion };
    const details = { ...(merit !== "" && { merit }), ...(isOutsider && { isOutsider }) };
    listed.push({ award: units.award ?? "COMMENDATION", nominee: identity.nominee, ...details, ...taken });
    origins.push({ rowIndex, knownAnswer: identity.knownAnswer, hasLoneMark: identity.hasLoneMark });
    if (dossier?.isReady === false)
      problems.push({ ...locateProblem(row, ["name", "open-dossier"]), href: routes.nomination(dossier.id) });
  }

  return { listed, origins, problems };
}

export const locateProblem = (row: ListRow, [column, problem]: ColumnProblem): ListProblem => ({
  cell: row.at(column),
  found: row[column],
  problem,
});

function findTextProblems(row: ListRow, merit: string): ColumnProblem[] {
  const unprintable = (["name", "position", "merit"] as const)
    .filter((column) => !isPrintable(row[column]))
    .map((column): ColumnProblem => [column, "unprintable"]);
  if (isDitto(row.merit)) return [["merit", "ditto"], ...unprintable];
  if (isOtherColumn(merit)) return [["merit", "not-a-merit"], ...unprintable];
  return isMeritTooLong(merit) ? [["merit", "long-merit"], ...unprintable] : unprintable;
}

const properName = /^\p{Lu}[\p{Ll}'’]+(?: \p{Lu}[\p{Ll}'’]*){1,3}$/u;
const amount = /^(?:\d{1,3}(?:[., ]\d{3})+|\d{5,}) ?(?:đ|đồng|vnđ)?$/iu;

/** Pasted rows have no headings, so an address, a director's name or a prize may stand where the merit is expected. */
function isOtherColumn(merit: string): boolean {
  const parts = merit.split("; ");
  const isOnlyNames = (part: string) => part.split(/, | [-–] /u).every((name) => properName.test(name));
  return isAddress(merit) || isOnlyNames(parts[0] ?? "") || parts.some((part) => amount.test(part));
}

/** A unit whose name the file has damaged is not missing from the registry. */
function blameDamage(row: ListRow, [column, problem]: ColumnProblem): ColumnProblem {
  const isUnitUnknown = problem === "unknown-unit" || problem === "no-unit";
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
  return holdsOnlyName(name) ? [] : [["name", "not-a-name"]];
}
