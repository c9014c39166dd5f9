import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { isSameListedRow } from "#schemas/earlier-awards/award-list.rules.ts";
import type { AwardListSummary, WrittenAward } from "#schemas/earlier-awards/award-list.ts";
import { isVoided } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isSameName } from "#schemas/values/normalise-text.ts";
import { hasSameFacts } from "../earlier-award.rules.ts";
import { createRowDuplicateFinder, listUnitEntries } from "../load-entries.ts";
import type { LeftOutRow } from "./check-rows.rules.ts";
import { createMendedRowFinder, describeRow, isUnchanged } from "./mended-rows.rules.ts";
import { oldRegisterMessages } from "./old-register.messages.ts";
import { type OfferedRow, selectDoubts } from "./rows-to-tick.rules.ts";

type KnownDeps = Pick<Deps, "clock" | "earlierAwards" | "nominations" | "registry">;

export type Candidate = OfferedRow & { readonly row: WrittenAward; readonly entry: EarlierAward };

type Upload = { readonly lists: readonly AwardListSummary[]; readonly language: Language };

/** Why a row is not offered. `loaded` is the row of an earlier upload that records the same award. */
type Known = Omit<LeftOutRow, "row"> & { readonly loaded?: EarlierAward | undefined };

/** Sorts valid rows into those that may be saved, and those that the records or another row already cover. */
export async function compareWithRecords(deps: KnownDeps, candidates: readonly Candidate[], upload: Upload) {
  const byUnit = Map.groupBy(candidates, ({ award }) => award.organisationId);
  const units = await mapInBatches([...byUnit], async ([unitId, own]) => {
    const stored = await listUnitEntries(deps, unitId);
    return { stored, known: await findKnownRows(deps, { unitId, stored }, own, upload) };
  });
  const known = new Map(units.flatMap((unit) => unit.known));

  const unchanged = [...known].flatMap(([{ entry }, { loaded }]) =>
    loaded && isUnchanged(entry, loaded) ? loaded : [],
  );
  const unchangedIds = new Set(unchanged.map(({ id }) => id));
  const reloadedListIds = new Set(unchanged.flatMap(({ listed }) => listed?.listId ?? []));
  // A row may have been mended to another unit.
  const reloaded = await mapInBatches([...reloadedListIds], (id) => loadListEntries(deps, id));
  const missing = [...units.flatMap(({ stored }) => stored), ...reloaded.flat()].filter(
    (entry) => entry.listed && !isVoided(entry) && !unchangedIds.has(entry.id),
  );
  const findMendedRow = createMendedRowFinder(missing, reloadedListIds);

  return {
    offered: candidates
      .filter((candidate) => !known.has(candidate))
      .map((candidate) => ({ ...candidate, mends: findMendedRow(candidate.entry) })),
    leftOut: [...known].map(([candidate, { loaded, ...cause }]): LeftOutRow => {
      const isMended = loaded && (!unchangedIds.has(loaded.id) || hasNewDoubt(candidate, loaded));
      if (!isMended) return { row: candidate.row, ...cause };

      const { mended, mendedNext } = oldRegisterMessages[upload.language];
      const named = mended(describeRow(loaded, upload.language));
      return { row: candidate.row, cause: `${named} ${mendedNext}`, href: routes.earlierAward(loaded.id) };
    }),
  };
}

/** The office may have noted since that the award was revoked. */
const hasNewDoubt = ({ award, remarks }: Candidate, { listed }: EarlierAward): boolean =>
  selectDoubts(remarks).length > 0 && award.remark !== listed?.remark;

async function loadListEntries({ earlierAwards }: KnownDeps, listId: string): Promise<EarlierAward[]> {
  const list = await earlierAwards.findList(listId);
  return list ? await earlierAwards.findMany(list.entries) : [];
}

/** Finds the rows of one unit that its records or another row of the file already cover, or cannot tell apart. */
async function findKnownRows(
  deps: KnownDeps,
  { unitId, stored }: { readonly unitId: string; readonly stored: readonly EarlierAward[] },
  candidates: readonly Candidate[],
  { lists, language }: Upload,
): Promise<[Candidate, Known][]> {
  const messages = oldRegisterMessages[language];
  const hasPeople = candidates.some(({ award }) => award.nomineeKind === "individual");
  const sharedNames = hasPeople ? await loadSharedNames(deps, unitId, stored) : [];
  // A row that was taken back by itself must not return with the same file. Those of a withdrawn list may.
  const standingIds = lists.filter(({ withdrawn }) => !withdrawn).map(({ id }) => id);
  const rejected = stored.filter(
    (entry) => isVoided(entry) && entry.listed && standingIds.includes(entry.listed.listId),
  );

  const findDuplicate = await createRowDuplicateFinder(deps, unitId);
  const accepted: Candidate[] = [];
  const findCause = ({ entry }: Candidate): Known | undefined => {
    if (entry.nomineeKind === "individual" && sharedNames.some((name) => isSameName(name, entry.nominee)))
      return { cause: messages.causes.namesakes, href: routes.unitEarlierAwards(unitId) };

    const duplicate = findDuplicate(entry, [...stored, ...accepted.map((one) => one.entry)]);
    const duplicateId = duplicate?.entry?.id;
    const repeated = accepted.find((one) => one.entry.id === duplicateId);
    if (repeated) return { cause: messages.repeats(repeated.row) };
    if (duplicate) {
      const loaded = stored.find(({ id, listed }) => id === duplicateId && listed);
      return { cause: messages.causes.recorded, href: duplicateId && routes.earlierAward(duplicateId), loaded };
    }

    // With the same award it would be a duplicate, unless another body issued it.
    const answeredOtherwise = stored.find(
      (one) => !isVoided(one) && isSameListedRow(one, entry) && one.award !== entry.award,
    );
    if (answeredOtherwise)
      return { cause: messages.causes["other-answer"], href: routes.earlierAward(answeredOtherwise.id) };

    const mistake = rejected.find((one) => hasSameFacts(one, entry));
    return mistake && { cause: messages.causes.rejected, href: routes.earlierAward(mistake.id) };
  };

  // A medal that was refused in one year must not make the next year's a repeat.
  const countDoubts = ({ row }: Candidate) => selectDoubts(row.remarks).length;
  const known: [Candidate, Known][] = [];
  for (const candidate of candidates.toSorted((one, other) => countDoubts(one) - countDoubts(other))) {
    const cause = findCause(candidate);
    if (cause) known.push([candidate, cause]);
    else accepted.push(candidate);
  }
  return known;
}

/** Lists the names that two people of a unit are known to have. */
async function loadSharedNames(deps: KnownDeps, unitId: string, entries: readonly EarlierAward[]): Promise<string[]> {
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
