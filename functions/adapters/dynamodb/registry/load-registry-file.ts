import * as z from "zod";
import { InvalidInput } from "#functions/platform/pure/errors.ts";
import { mapInBatches, splitIntoBatches } from "#functions/platform/pure/map-in-batches.ts";
import { readGuard } from "#functions/platform/request-cache.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { RegistryImporter } from "#functions/ports/registry/registry.ts";
import type { Clock } from "#functions/ports/system.ts";
import { fairnessRules } from "#schemas/catalogue/reports/fairness-rules.ts";
import { Objection } from "#schemas/nominations/objection.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { registryLayoutVersion, type RegistryFile } from "#schemas/registry/registry-file.ts";
import { Organisation, Person, PersonRole, RoleName } from "#schemas/registry/registry.ts";
import { isListedOrganisation } from "#schemas/rules/registry/join-status.rules.ts";
import {
  mergeLoadedDecisionMaker,
  mergeLoadedPerson,
  mergeLoadedRole,
} from "#schemas/rules/registry/merge-loaded.rules.ts";
import { isDecidingRole } from "#schemas/rules/registry/seat-log.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { RecordSigning } from "../../kms/kms-record-signing.ts";
import { signLoadedAwards } from "../awards/dynamo-imported-awards.ts";
import { indexPartitions } from "../index-partitions.ts";
import { forceClaims } from "../indexes/claims.ts";
import { type ItemKey, keys } from "../keys.ts";
import { buildMiddleNameWrites, buildPersonNameKeys } from "../nominations/name-index.ts";
import { buildObjectionWrite } from "../publications.ts";
import { indexEditedUnits } from "../search/unit-lookups.ts";
import { buildImportEvent, writeWithSeatLog } from "../seats/dynamo-seat-log.ts";
import { loadSeatEvents, loadSeatLogHead } from "../seats/seat-log-reads.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";
import { emptyRegistryFile, keepFormerFacts, keepPhonesAndAffiliations, registryBatchSize } from "./edited-rows.ts";
import { keepCouncilDays, saveLoadedCouncilDays } from "./loaded-council-days.ts";
import { linkMergedUnits } from "./merged-units.ts";
import { buildUnitNameWrites, buildReindexWrite } from "./organisation-writes.ts";
import { rebuildAwardSums, rebuildGrantSums, rebuildNominationSums } from "./rebuild-sums.ts";
import {
  buildPastAwardWrite,
  buildSeatListWrites,
  buildSeatKey,
  buildSeatIndexKeys,
  buildRegistryWrites,
} from "./registry-writes.ts";
import { findTakenAddresses } from "./taken-addresses.ts";

/** `keptHere` flags a row that was edited in the web UI, which a data file must not overwrite. */
const EditFlagRow = z.object({ PK: z.string(), SK: z.string(), keptHere: z.boolean().optional() });

/**
 * Creates the function that imports a registry data file, preserving edits made since the file was written. `access`
 * signs its awards.
 */
export function createRegistryImporter(table: WorkTable, clock: Clock, access: RecordSigning): RegistryImporter {
  // After a concurrent change to the registry, starting again preserves that change.
  return (file) => retryOnConflict(() => importFile(table, clock, access, file));
}

async function importFile(table: WorkTable, clock: Clock, access: RecordSigning, loaded: RegistryFile): Promise<void> {
  const before = await readGuard(() => loadSeatLogHead(table));
  const file = {
    ...(await applyLaterChanges(table, loaded, toLocalDate(clock.now()))),
    seasons: await keepCouncilDays(table, loaded.seasons),
    pastAwards: await signLoadedAwards(table, access, loaded.pastAwards),
  };
  await assertAddressesFree(table, file.people);

  const isOutdated = (await table.get(RegistryLayoutRow, keys.registryLayout()))?.layout !== registryLayoutVersion;
  const migrationWrites = isOutdated ? await buildMigrationWrites(table) : [];
  const years = isOutdated ? reportedYears(clock) : [];
  const writes = [
    ...(await buildUneditedWrites(table, await keepFormerFacts(table, file, clock.now()))),
    ...(await rebuildAwardSums(table, file, years)),
    // Last, so that an interrupted load rebuilds the indexes and sums again.
    ...(isOutdated ? [{ put: { ...keys.registryLayout(), layout: registryLayoutVersion } }] : []),
  ];

  const event = await buildImportEvent(table, file, clock.now());
  if (event) await writeWithSeatLog(table, () => Promise.resolve({ event, writes: [] }));

  const version = event ? nextSeatLogVersion(before.version) : before.version;
  const when = version === 0 ? "absent" : { version };
  // Migrated rows may also be in the file, and a transaction cannot include a row twice.
  for (const batch of [migrationWrites, writes].map(forceClaims).flatMap(toBatches)) {
    await table.write([{ check: keys.seatLogHead(), when }, ...batch]);
  }
  await saveLoadedCouncilDays(table, loaded.seasons, clock.now());

  // An edit in the web UI may have kept the file's row out.
  const unitKeys = file.organisations.map(({ id }) => keys.organisation(id));
  const units = await table.getMany(Organisation, unitKeys);
  await indexEditedUnits(table, units);
  await linkMergedUnits(table, units);
}

/** The first event also writes the log's initial event. */
function nextSeatLogVersion(version: number): number {
  return version === 0 ? 2 : version + 1;
}

/** Checks only new and changed addresses, because earlier releases may have stored duplicates. */
async function assertAddressesFree(table: WorkTable, people: readonly Person[]): Promise<void> {
  const stored = await table.getMany(
    Person,
    people.map(({ id }) => keys.person(id)),
  );
  const before = new Map(stored.map(({ id, email }) => [id, email.toLowerCase()]));
  const changed = people.filter(({ id, email }) => before.get(id) !== email.toLowerCase());
  const changedIds = new Set(changed.map(({ id }) => id));
  const taken = (await findTakenAddresses(table, changed)).find(({ holder }) => !changedIds.has(holder.id));
  if (!taken) return;
  throw new InvalidInput(
    `The registry file gives "${taken.person.id}" the email address of "${taken.holder.id}": use that id, or change one of the two addresses`,
  );
}

const toBatches = (writes: readonly TableWrite[]): TableWrite[][] => splitIntoBatches(writes, registryBatchSize);

/** Builds the writes for a data file, skipping organisations, clusters and seasons that were edited in the web UI. */
async function buildUneditedWrites(table: WorkTable, file: RegistryFile): Promise<TableWrite[]> {
  const { people, roles, pastAwards, ...others } = file;
  const writes = buildRegistryWrites({ ...emptyRegistryFile, ...others }).filter((write) => "put" in write);
  const keyOf = ({ PK, SK }: ItemKey) => ({ PK, SK });
  const stored = await table.getMany(
    EditFlagRow,
    writes.map(({ put }) => keyOf(put)),
  );
  const editedKeys = new Set(stored.filter(({ keptHere }) => keptHere).map((row) => canonicalJson(keyOf(row))));

  const awardUnitIds = new Set(pastAwards.map(({ organisationId }) => organisationId));
  const units = new Map(
    [
      ...(await table.getMany(Organisation, [...awardUnitIds].map(keys.organisation))),
      ...file.organisations.filter(({ id }) => !editedKeys.has(canonicalJson(keys.organisation(id)))),
    ].map((unit) => [unit.id, unit]),
  );

  return [
    ...writes.filter(({ put }) => !editedKeys.has(canonicalJson(keyOf(put)))),
    ...buildRegistryWrites({ ...emptyRegistryFile, people, roles }),
    ...pastAwards.map((award) => buildPastAwardWrite(award, units.get(award.organisationId))),
  ];
}

/** Returns the years that reports can cover, including the earlier years used for comparison. */
function reportedYears(clock: Clock): number[] {
  const first = fairnessRules.firstYear - fairnessRules.restYears;
  const last = Number(clock.now().slice(0, 4));
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

const RegistryLayoutRow = z.object({ layout: z.int() });

/**
 * Builds the writes that migrate stored rows to the current registry layout. Empty if they are up to date. A row that
 * an index still misses has just been written in the current layout.
 */
async function buildMigrationWrites(table: WorkTable): Promise<TableWrite[]> {
  const alliances = await table.queryTracked(Organisation, {
    index: "byQueue",
    partition: indexPartitions.queueOfAlliances(),
  });
  const provinces = [...new Set(alliances.map(({ province }) => province))];
  const units = await mapInBatches(provinces, (province) =>
    table.queryAllLagging(Organisation, {
      index: "byPlace",
      partition: indexPartitions.placeOfProvince(province),
      isRechecked: true,
    }),
  );

  const rolePartitions = new Set(
    RoleName.options.flatMap((role) => [indexPartitions.queueOfRole(role), indexPartitions.queueOfLegacyRole(role)]),
  );
  const roles = await mapInBatches([...rolePartitions], (partition) =>
    table.queryAllLagging(PersonRole, { index: "byQueue", partition, isRechecked: true }),
  );
  const people = await table.getMany(
    Person,
    [...new Set(roles.flat().map(({ personId }) => personId))].map(keys.person),
  );

  const joinRequests = await table.queryTracked(Organisation, {
    index: "byDue",
    partition: indexPartitions.dueOf("UNITS"),
  });
  const objections = await table.queryAllLagging(Objection, {
    index: "byHolder",
    partition: indexPartitions.holderOfLegacyObjections(),
    isRechecked: true,
  });

  return [
    ...objections.map(buildObjectionWrite),
    ...units.flat().flatMap(buildUnitNameWrites),
    ...[...units.flat(), ...joinRequests.filter((unit) => !isListedOrganisation(unit))].map((unit) =>
      buildReindexWrite(unit),
    ),
    ...people.map((person): TableWrite => ({
      at: keys.person(person.id),
      set: buildPersonNameKeys(person),
    })),
    ...people.flatMap(buildMiddleNameWrites),
    ...roles
      .flat()
      .flatMap((role): TableWrite[] => [
        { at: buildSeatKey(role), set: buildSeatIndexKeys(role) },
        ...buildSeatListWrites(role),
      ]),
    ...(await rebuildNominationSums(table)),
    ...(await rebuildGrantSums(table)),
  ];
}

/** Merges later changes to people and roles into a data file. */
async function applyLaterChanges(table: WorkTable, file: RegistryFile, today: LocalDate): Promise<RegistryFile> {
  const { people, roles } = file;
  if (people.length + roles.length === 0) return file;

  const [log, knownRoles, knownPeople] = await Promise.all([
    loadSeatEvents(table),
    table.getMany(PersonRole, roles.map(buildSeatKey)),
    table.getMany(
      Person,
      people.map(({ id }) => keys.person(id)),
    ),
  ]);

  const storedRoles = new Map(knownRoles.map((row) => [canonicalJson(buildSeatKey(row)), row]));
  const findStoredRole = (row: PersonRole) => storedRoles.get(canonicalJson(buildSeatKey(row)));
  const deciding = new Set(
    roles.filter(({ role, until = today }) => isDecidingRole(role) && until >= today).map(({ personId }) => personId),
  );
  return {
    ...file,
    people: keepPhonesAndAffiliations(people, knownPeople).map((row) =>
      (deciding.has(row.id) ? mergeLoadedDecisionMaker : mergeLoadedPerson)(row, log),
    ),
    roles: roles.map((row) => mergeLoadedRole(row, findStoredRole(row), log)),
  };
}
