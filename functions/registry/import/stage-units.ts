import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { TableNote } from "#schemas/documents/table.ts";
import type { RegistryImportChange, UnitWithOfficers } from "#schemas/registry/registry-sheet.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { hasNominationsInProgress } from "../organisations/managed-provinces.ts";
import { rolesAssignedMail } from "../people/people.mails.ts";
import { registryMessages } from "../registry.messages.ts";
import { checkSheetBlocs, summariseBlocs } from "./check-sheet-blocs.ts";
import { validateSheet, countSheetChanges, type RowChange } from "./check-sheet.rules.ts";
import type { IdentityQuestion } from "./identify-unit.rules.ts";
import { splitCellList, type SheetRow, type InvalidSheetCell } from "./read-sheet.rules.ts";
import { maxOfficersNotified } from "./sheet.messages.ts";

const maxPreviewNames = 20;

type StageUnitsDeps = Pick<
  Deps,
  | "clock"
  | "hasher"
  | "nominations"
  | "publicUrl"
  | "random"
  | "registry"
  | "registrySheets"
  | "seatChanges"
  | "sessions"
>;

type UploadedUnits = {
  readonly rows: readonly SheetRow[];
  readonly notes: readonly TableNote[];
  readonly year: number;
  /** The provinces that the uploader manages. */
  readonly provinces: readonly string[];
  readonly homeProvince: string | undefined;
  readonly answers: URLSearchParams;
};

type StageResult =
  | { readonly id: string }
  | {
      readonly wrong: readonly InvalidSheetCell[];
      readonly questions: readonly IdentityQuestion[];
    };

/** Validates a spreadsheet against the registry and stages its changes for the uploader to review. */
export async function stageUnits(
  deps: StageUnitsDeps,
  viewer: Viewer,
  { rows, notes, year, provinces, homeProvince, answers }: UploadedUnits,
): Promise<StageResult> {
  const { clock, hasher, registrySheets } = deps;
  const at = clock.now();
  const today = toLocalDate(at);

  // Read the log version first, so that any later registry change is detected when the import is committed.
  const { version: seen } = await deps.seatChanges.getLogHead();
  const id = deps.random.id("l");
  const units = await registrySheets.listUnits(provinces, today);
  const { people, formerOwners } = await loadListedPeople(deps, rows, units);
  const officeHolders = await deps.registry.listNonOfficerHolders(today);

  // Sequential ids, because adjacent rows are stored together and are written faster.
  const idPrefix = hasher(id).slice(0, 10);
  const idSequence = (kind: "o" | "p") => {
    let last = 0;
    return () => `${kind}-${idPrefix}${String((last += 1)).padStart(6, "0")}`;
  };
  const { wrong, changes, lines, questions } = validateSheet(rows, {
    officeHolderIds: new Set(officeHolders.map(({ person }) => person.id)),
    units,
    people,
    provinces,
    homeProvince,
    formerOwners,
    answers,
    hasher,
    today,
    kinds: registryMessages.vi.kinds,
    by: viewer.person.id,
    nextUnitId: idSequence("o"),
    personId: idSequence("p"),
  });

  const ended = changes.filter(({ effect }) => effect === "ended");
  const invalidCells = [...wrong, ...(await findBusyUnitCells(deps, ended))];
  const hasOpenQuestion = questions.some(({ answer }) => answer === undefined);
  if (invalidCells.length > 0 || hasOpenQuestion) return { wrong: invalidCells, questions };

  // Checked last, because a row that was left out would make its bloc look too small.
  const { blocs, wrong: blocCells, lines: moves } = await checkSheetBlocs(deps, changes, year);
  if (blocCells.length > 0) return { wrong: blocCells, questions };

  const counts = countSheetChanges(changes);
  const notifyOfficers = counts.officers <= maxOfficersNotified;
  const added = changes.filter(({ effect }) => effect === "added");
  const withoutOfficer = added.filter(({ officers }) => officers.length === 0);
  const listNames = (units: typeof changes): string[] =>
    units.slice(0, maxPreviewNames).map(({ organisation }) => organisation.name);

  await registrySheets.save(
    {
      id,
      at,
      seen,
      counts,
      withoutOfficer: withoutOfficer.length,
      addedNames: listNames(added),
      withoutOfficerNames: listNames(withoutOfficer),
      ...(notes.length > 0 && { notes }),
      ...(blocs.length > 0 && { blocs: await summariseBlocs(deps, blocs, changes) }),
      tells: notifyOfficers,
      by: viewer.person.id,
      provinces: [...new Set(changes.map(({ organisation }) => organisation.province))],
      ending: listNames(ended),
      endingIds: ended.map(({ organisation }) => organisation.id),
    },
    [
      ...changes
        .filter(({ effect }) => effect !== "unchanged")
        .map((change) => toSheetChange(change, notifyOfficers ? { day: today, publicUrl: deps.publicUrl } : undefined)),
      ...blocs.map((bloc) => ({
        organisations: [],
        people: [],
        roles: [],
        mails: [],
        clusters: [bloc],
      })),
    ],
    [...lines, ...moves],
  );
  return { id };
}

/** Loads the units' officers, and the present and former owners of each address in the rows. */
async function loadListedPeople(
  { registrySheets }: StageUnitsDeps,
  rows: readonly SheetRow[],
  units: readonly UnitWithOfficers[],
) {
  const people = new Map(units.flatMap(({ officers }) => officers.map((entry) => [entry.email.toLowerCase(), entry])));
  const sheetEmails = new Set(rows.flatMap(({ emails }) => splitCellList(emails.toLowerCase())));
  const unknownEmails = [...sheetEmails].filter((email) => !people.has(email));

  const others = await registrySheets.findPeopleByEmail(unknownEmails);
  for (const person of others) people.set(person.email.toLowerCase(), person);

  const formerOwners = await registrySheets.findFormerOwners(unknownEmails.filter((email) => !people.has(email)));
  return { people, formerOwners };
}

/** A unit cannot end while it has nominations in progress. */
async function findBusyUnitCells(deps: StageUnitsDeps, ended: readonly RowChange[]): Promise<InvalidSheetCell[]> {
  const busy = await mapInBatches(ended, ({ organisation }) => hasNominationsInProgress(deps, organisation.id));
  return ended.flatMap(({ until }, index) => (busy[index] === true ? [{ ...until, problem: "busy" as const }] : []));
}

const toSheetChange = (
  { organisation, effect, people, officers }: RowChange,
  mailContext: { readonly day: string; readonly publicUrl: string } | undefined,
): RegistryImportChange => ({
  organisations: [organisation],
  isNew: effect === "added",
  people: [...people],
  roles: officers.map(({ role }) => role),
  mails: officers.flatMap(({ person }) =>
    mailContext === undefined
      ? []
      : [rolesAssignedMail({ roles: ["officer"], organisation, next: person, ...mailContext })],
  ),
});
