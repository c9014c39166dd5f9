import { createUnitFinder } from "#functions/nominations/awardee-rows/find-units.rules.ts";
import { loadMergedAlliances } from "#functions/nominations/eligibility/load-lineages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { isSameListedRow, toListedEntry } from "#schemas/earlier-awards/award-list.rules.ts";
import type { AwardList, AwardListSummary, ListedAward, WrittenAward } from "#schemas/earlier-awards/award-list.ts";
import { isVoided } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Organisation, Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { isSameName } from "#schemas/values/normalise-text.ts";
import { hasSameFacts } from "../earlier-award.rules.ts";
import { findRecordedDuplicate, listUnitEntries } from "../load-entries.ts";
import { checkRows, type LeftOutRow } from "./check-rows.rules.ts";
import { oldRegisterMessages } from "./old-register.messages.ts";

type PlanDeps = Pick<Deps, "clock" | "earlierAwards" | "hasher" | "nominations" | "registry">;

type Upload = {
  readonly alliance: Organisation;
  /** The lists that the alliance has loaded so far. */
  readonly lists: readonly AwardListSummary[];
  readonly rows: readonly WrittenAward[];
  readonly answers: URLSearchParams;
  readonly by: Person;
  readonly language: Language;
};

type Candidate = { readonly row: WrittenAward; readonly award: ListedAward; readonly entry: EarlierAward };

/** Lists the lists of an alliance and of those that it took over, newest first. */
export async function listOwnLists(
  deps: Pick<Deps, "clock" | "earlierAwards" | "registry">,
  alliance: Organisation,
): Promise<AwardListSummary[]> {
  const alliances = [alliance, ...(await loadMergedAlliances(deps, alliance))];
  const lists = await mapInBatches(alliances, ({ id }) => deps.earlierAwards.listLists(id));
  return lists.flat().toSorted((a, b) => b.entered.at.localeCompare(a.entered.at));
}

/** Builds the list that an upload would add, with its open questions and the rows that it leaves out. */
export async function planList(deps: PlanDeps, upload: Upload) {
  const { alliance, lists, rows, answers, by, language } = upload;
  const at = deps.clock.now();
  const today = toLocalDate(at);
  const units = await loadAllUnits(deps, alliance);
  const findUnits = createUnitFinder(alliance, units);
  const { questions, valid, leftOut } = checkRows(rows, { findUnits, answers, language, today, sha256: deps.hasher });

  // Two uploads that saw the same lists get one id, so the second fails to save and is checked again.
  const id = `l-${deps.hasher(`awards ${alliance.id} ${lists.length}`).slice(0, 16)}`;
  const head = { id, allianceId: alliance.id, entered: { by, at } };
  const candidates = valid.map(({ row, award: facts }, index): Candidate => {
    const award = { ...facts, id: `e-${deps.hasher(`${id} ${index}`).slice(0, 16)}`, sheet: row.sheet, row: row.row };
    return { row, award, entry: toListedEntry(head, award) };
  });

  const byUnit = Map.groupBy(candidates, ({ award }) => award.organisationId);
  const known = (await mapInBatches([...byUnit], ([unitId, own]) => findKnownRows(deps, unitId, own, upload))).flat();
  const knownRows = new Set(known.map(({ row }) => row));
  const pending = candidates.filter(({ row }) => !knownRows.has(row)).map(({ award }) => award);

  const list: AwardList = {
    ...head,
    count: pending.length,
    digest: deps.hasher(JSON.stringify(pending)),
    state: "loading",
    entries: pending.map((award) => ({ id: award.id, organisationId: award.organisationId })),
    pending,
    version: 0,
  };
  const inFileOrder = [...leftOut, ...known].toSorted((a, b) => rows.indexOf(a.row) - rows.indexOf(b.row));
  return { list, units: [...units, alliance], questions, leftOut: inFileOrder };
}

/** An old award may be that of a unit which has ended, and which then keeps its former province. */
async function loadAllUnits(deps: PlanDeps, alliance: Organisation): Promise<Organisation[]> {
  const today = toLocalDate(deps.clock.now());
  const provinces = new Set([alliance, ...(await loadMergedAlliances(deps, alliance))].map(({ province }) => province));
  const units = await mapInBatches([...provinces], (province) =>
    deps.registry.listOrganisations(province, today, { includesEnded: true }),
  );
  return units.flat();
}

/** Finds the rows of one unit that its records or an earlier row of the file already cover, or cannot tell apart. */
async function findKnownRows(
  deps: PlanDeps,
  unitId: string,
  candidates: readonly Candidate[],
  { lists, language }: Upload,
): Promise<LeftOutRow[]> {
  const messages = oldRegisterMessages[language];
  const stored = await listUnitEntries(deps, unitId);
  const hasPeople = candidates.some(({ award }) => award.nomineeKind === "individual");
  const sharedNames = hasPeople ? await loadSharedNames(deps, unitId, stored) : [];
  // A row that was taken back by itself must not return with the same file. Those of a withdrawn list may.
  const standingIds = lists.filter(({ withdrawn }) => !withdrawn).map(({ id }) => id);
  const rejected = stored.filter(
    (entry) => isVoided(entry) && entry.listed && standingIds.includes(entry.listed.listId),
  );

  const accepted: Candidate[] = [];
  const findCause = async ({ entry }: Candidate): Promise<Omit<LeftOutRow, "row"> | undefined> => {
    if (entry.nomineeKind === "individual" && sharedNames.some((name) => isSameName(name, entry.nominee)))
      return { cause: messages.causes.namesakes, href: routes.unitEarlierAwards(unitId) };

    const duplicate = await findRecordedDuplicate(deps, entry, [...stored, ...accepted.map((one) => one.entry)]);
    const repeated = accepted.find((one) => one.entry.id === duplicate?.entry?.id);
    if (repeated) return { cause: messages.repeats(repeated.row) };
    if (duplicate)
      return { cause: messages.causes.recorded, href: duplicate.entry && routes.earlierAward(duplicate.entry.id) };

    const answeredOtherwise = stored.find((one) => !isVoided(one) && isSameListedRow(one, entry));
    if (answeredOtherwise)
      return { cause: messages.causes["other-answer"], href: routes.earlierAward(answeredOtherwise.id) };

    const mistake = rejected.find((one) => hasSameFacts(one, entry));
    return mistake && { cause: messages.causes.rejected, href: routes.earlierAward(mistake.id) };
  };

  const leftOut: LeftOutRow[] = [];
  for (const candidate of candidates) {
    const cause = await findCause(candidate);
    if (cause) leftOut.push({ row: candidate.row, ...cause });
    else accepted.push(candidate);
  }
  return leftOut;
}

/** Lists the names that two people of a unit are known to have. */
async function loadSharedNames(deps: PlanDeps, unitId: string, entries: readonly EarlierAward[]): Promise<string[]> {
  const [nominations, awards] = await Promise.all([
    deps.nominations.listAllByOwner(unitId),
    deps.registry.listPastAwards(unitId),
  ]);
  const people = [
    ...nominations.map(({ nominee }) => nominee),
    ...[...awards, ...entries.filter((entry) => !isVoided(entry))].map(({ nominee, namesake }) => ({
      name: nominee,
      namesake,
    })),
  ];
  return people.filter(({ namesake }) => namesake !== undefined).map(({ name }) => name);
}
