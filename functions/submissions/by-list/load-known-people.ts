import { loadSeasonNominations } from "#functions/nominations/dossier/season-nominations.ts";
import { loadAwardsByUnit } from "#functions/nominations/eligibility/past-awards.ts";
import { listAllPages } from "#functions/platform/pure/list-all-pages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { ListedNomination, Nomination } from "#schemas/nominations/nomination.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { getPresentRowName } from "#schemas/rules/award-standing.rules.ts";
import { findPresentMark } from "#schemas/rules/former-names.rules.ts";
import { isSamePosition } from "#schemas/rules/registry/namesakes.rules.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import type { UnitFinder } from "../awardee-rows/find-units.rules.ts";
import { parseListLines } from "./list-lines.rules.ts";
import { type KnownPerson, toPersonKey, withoutAnother, withoutAnswer } from "./list-namesakes.rules.ts";
import { type ListUnits, readNominee } from "./list-nominee.rules.ts";
import type { ListContext } from "./list-questions.rules.ts";
import type { ListRow } from "./list-sheet.rules.ts";
import { loadListText } from "./load-list-text.ts";

/**
 * Loads the people of some units whom a list may mean: those with an award, a nomination in the season, or an entry in
 * one of the alliance's signed papers, whose award may still be unconfirmed. Also loads the season's open dossiers for
 * a giấy khen.
 */
export async function loadKnownPeople(
  deps: Pick<Deps, "nominations" | "registry">,
  season: Season,
  unitIds: readonly string[],
  papers: readonly ProvinceSubmission[],
): Promise<{ readonly known: KnownPerson[]; readonly dossiers: Nomination[] }> {
  const [units, nominations, queued] = await Promise.all([
    loadAwardsByUnit(deps, unitIds),
    mapInBatches(unitIds, (id) => loadSeasonNominations(deps, season, id)),
    loadQueuedDossiers(deps, season),
  ]);
  const awarded = [...units].flatMap(([organisationId, { awards, names }]) =>
    awards
      .filter(({ nominee }) => !names.includes(nominee))
      .map((past) => ({ name: getPresentRowName(past), namesake: findPresentMark(past), organisationId })),
  );
  const signed = papers
    .flatMap(({ issue, entries }) => (issue ? entries : []))
    .flatMap(({ name, nominee }) => (nominee ? { ...nominee, name } : []));
  const named = [...signed, ...nominations.flat().map(({ nominee }) => nominee)];
  // A returned dossier is in no stage's queue.
  const dossiers = [...nominations.flat(), ...queued].filter(isOpenCommendation);
  const applicants = dossiers.map(({ nominee }) => ({ ...nominee, hasDossier: true }));
  return { known: [...awarded, ...[...named, ...applicants].filter(({ kind }) => kind === "individual")], dossiers };
}

/**
 * Loads the posts under which sent lists named the people whom a row calls another person. An entry has no post, so a
 * sheet that is sent again with its old answers would otherwise part each of them from herself.
 */
export async function loadListedPosts(
  deps: Pick<Deps, "files">,
  rows: readonly ListRow[],
  context: ListContext & ListUnits,
  papers: readonly ProvinceSubmission[],
): Promise<KnownPerson[]> {
  const answered = rows.filter(({ name }) => withoutAnother(name) !== name);
  if (answered.length === 0) return [];

  const units = { ...context, findUnits: followMergers(context) };
  const keys = new Set(readPeople(answered, units).map(toPersonKey));
  const lists = papers.filter(({ issue, listSource }) => issue && listSource);

  const found = await mapInBatches(lists, async (paper) => {
    const entries = listEntries(paper, units).filter((entry) => keys.has(toPersonKey(entry)));
    if (entries.length === 0) return [];

    const byName = Map.groupBy(entries, toPersonKey);
    const lines = parseListLines(await loadListText(deps, paper), units.findUnits, String);
    // A marked person is known by her mark already.
    return readPeople(lines, units).filter((person) => {
      const marks = byName.get(toPersonKey(person))?.map(({ namesake }) => namesake) ?? [];
      return marks.includes(undefined) && !marks.some((mark) => isSamePosition(mark, person.position));
    });
  });
  return found.flat();
}

/** A sent list may name a unit that has merged since. */
function followMergers({ findUnits, findMergers }: ListContext): UnitFinder {
  return (name) => {
    const active = findUnits(name);
    return active.length > 0 ? active : (findMergers?.(name) ?? []).map(({ successor }) => successor);
  };
}

const readPeople = (rows: readonly ListRow[], units: ListUnits): KnownPerson[] =>
  rows
    .map((row) => readNominee(row, units))
    .flatMap((one) => ("kind" in one && one.kind === "individual" ? { ...one, name: withoutAnswer(one.name) } : []));

const listEntries = ({ entries }: ProvinceSubmission, { findUnits }: ListUnits): KnownPerson[] =>
  entries.flatMap(({ name, nominee }) =>
    nominee ? findUnits(nominee.organisationId).map(({ id }) => ({ ...nominee, name, organisationId: id })) : [],
  );

const isOpenCommendation = ({ award, state, provinceSubmission }: ListedNomination): boolean =>
  award === "COMMENDATION" && (state === "in-stage" || state === "returned") && !provinceSubmission;

/**
 * Two lists serve any number of collectives, but miss a collective's returned dossier. They may lag, so each dossier is
 * read again by key.
 */
async function loadQueuedDossiers({ nominations }: Pick<Deps, "nominations">, season: Season): Promise<Nomination[]> {
  const queues = (["province-review", "dispatch"] as const).map((stage) =>
    listAllPages((cursor) => nominations.listByStage(season.id, stage, { limit: 200, cursor })),
  );
  const ids = (await Promise.all(queues)).flat().flatMap((one) => (isOpenCommendation(one) ? one.id : []));
  return nominations.findMany([...new Set(ids)]);
}
