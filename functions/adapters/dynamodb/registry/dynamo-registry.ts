import { splitIntoBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Registry } from "#functions/ports/registry/registry.ts";
import type { Clock } from "#functions/ports/system.ts";
import { Organisation, Person, PersonRole, type SeatHolder } from "#schemas/registry/registry.ts";
import { cooperativeKinds } from "#schemas/rules/award-history.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { isCurrentOrFuture, isInForce } from "#schemas/values/dates.ts";
import { compareNames } from "#schemas/values/name-order.ts";
import { createSeatTermMethods } from "../awards/dynamo-holdings.ts";
import { createPastAwardMethods } from "../awards/dynamo-past-awards.ts";
import { indexPartitions } from "../index-partitions.ts";
import { forceClaims } from "../indexes/claims.ts";
import { type ItemKey, keys } from "../keys.ts";
import { buildOutboxWrites } from "../messaging/mail-outbox.ts";
import { buildSubmitCountCheck } from "../nominations/submit-counts.ts";
import { createPledgeMethods } from "../pledges/dynamo-pledges.ts";
import { buildRefusedPledgeWrites } from "../pledges/pledge-writes.ts";
import { createPhoneSearch } from "../search/phone-index.ts";
import { indexEditedUnits } from "../search/unit-lookups.ts";
import { createUnitSearch } from "../search/unit-search.ts";
import { buildProposalWrites } from "../seats/dynamo-seat-changes.ts";
import { withEditedSeats, writeWithSeatLog } from "../seats/dynamo-seat-log.ts";
import { buildJoinRequestWrites, createJoinRequestMethods } from "../seats/join-requests.ts";
import { withVacatedMailbox } from "../seats/mailbox-writes.ts";
import { findPredecessors, withPassedMailbox } from "../seats/passed-mailboxes.ts";
import { searchSeatsByName, searchUnitsByName } from "../seats/search-seats.ts";
import type { WorkTable } from "../work-table.ts";
import { createLegalChangeMethods } from "./dynamo-legal-changes.ts";
import { createMergerMethods } from "./dynamo-mergers.ts";
import { createRegulationMethods } from "./dynamo-regulations.ts";
import { createScaleMethods } from "./dynamo-scales.ts";
import { createSeasonMethods } from "./dynamo-seasons.ts";
import { registryBatchSize, buildEditedRowWrites, keepFormerFacts, findEditedProvinces } from "./edited-rows.ts";
import { buildMergerEffectWrites } from "./organisation-writes.ts";
import { findLastOwner, findPeopleByEmail } from "./people-by-email.ts";
import { buildPhoneWrite, withPhoneChange } from "./phone-changes.ts";
import { buildRoleQuery, SeatListRow } from "./registry-writes.ts";
import { createUnitNameMethods, listProvinceUnits } from "./unit-names.ts";

const pageSize = 100;

/** Creates the DynamoDB registry of organisations, people, seats, clusters and seasons. */
export function dynamoRegistry(table: WorkTable, clock: Clock): Registry {
  const findPerson = (id: string) => table.get(Person, keys.person(id));

  const findPeople = (ids: readonly string[]) => table.getMany(Person, [...new Set(ids)].map(keys.person));

  const findOrganisations = (ids: readonly string[]) =>
    table.getMany(Organisation, [...new Set(ids)].map(keys.organisation));

  const findPersonByEmail = async (email: string) => (await findPeopleByEmail(table, [email])).at(0);

  const attachPeople = async (roles: readonly PersonRole[], known: readonly Person[] = []): Promise<SeatHolder[]> => {
    const byId = new Map(known.map((entry) => [entry.id, entry]));
    const missingIds = roles.map(({ personId }) => personId).filter((id) => !byId.has(id));
    for (const entry of await findPeople(missingIds)) byId.set(entry.id, entry);
    return roles.flatMap((role) => {
      const holder = byId.get(role.personId);
      return holder ? [{ person: holder, role }] : [];
    });
  };

  const loadSeats = async (key: ItemKey) => (await table.get(SeatListRow, key)) ?? [];
  const listSeatsByOrganisation = (organisationId: string) => loadSeats(keys.organisationSeats(organisationId));

  const listHolders = async (organisationId: string, isWanted: (seat: PersonRole) => boolean) =>
    attachPeople((await listSeatsByOrganisation(organisationId)).filter(isWanted));

  const listSeatsByPerson = async (personId: string, day: string) =>
    (await loadSeats(keys.personSeats(personId))).filter((seat) => isInForce(seat, day));

  const listSeatsByRole = async (role: PersonRole["role"], day: string) =>
    (await table.queryTracked(PersonRole, buildRoleQuery(role))).filter((seat) => isInForce(seat, day));
  const listNonOfficerSeats = async (day: string) => {
    const query = {
      index: "byQueue" as const,
      partition: indexPartitions.queueOfRole("administrator"),
    };
    return (await table.queryTracked(PersonRole, query)).filter((seat) => isInForce(seat, day));
  };

  return {
    findOrganisation: (id) => table.get(Organisation, keys.organisation(id)),
    findOrganisations,
    listAlliances: async () => {
      const partition = indexPartitions.queueOfAlliances();
      const alliances = await table.queryTracked(Organisation, { index: "byQueue", partition });
      return alliances.toSorted((a, b) => compareNames(a.province, b.province));
    },
    listOrganisations: (province, day, options) => listProvinceUnits(table, province, day, options),
    listOrganisationsPage: async (province, day, cursor) => {
      const page = await table.queryLagging(Organisation, {
        index: "byPlace",
        partition: indexPartitions.placeOfProvince(province),
        limit: pageSize,
        cursor,
      });
      return { ...page, items: page.items.filter((entry) => isInForce(entry, day)) };
    },
    countCooperatives: async (province, day) => {
      const query = {
        index: "byPlace",
        partition: indexPartitions.placeOfProvince(province),
        where: [{ attribute: "kind", anyOf: cooperativeKinds }],
        inForceOn: day,
      } as const;
      return (await table.count(query)).matched;
    },
    ...createUnitNameMethods(table),
    findAllianceByProvince: async (province, day) => {
      const alliances = await table.queryTracked(Organisation, {
        index: "byPlace",
        partition: indexPartitions.placeOfProvince(province),
        prefix: "provincial-alliance#",
      });
      return alliances.find((alliance) => isInForce(alliance, day));
    },
    findPerson,
    findPeople,
    findPersonByEmail,
    findLastOwnerOfEmail: (email) => findLastOwner(table, email),
    listSeatsByPerson,
    listTermsByPerson: (personId) => loadSeats(keys.personSeats(personId)),
    listCurrentAndFutureSeats: async (personId, day) =>
      (await loadSeats(keys.personSeats(personId))).filter((seat) => isCurrentOrFuture(seat, day)),
    listSeatHolders: ({ role, organisationId }, day) =>
      listHolders(organisationId, (seat) => seat.role === role && isInForce(seat, day)),
    listHoldersByOrganisation: (id, day) => listHolders(id, (seat) => isInForce(seat, day)),
    listSeatsByOrganisation,
    lookUpUnits: createUnitSearch(table),
    searchByPhone: createPhoneSearch(table),
    searchAllUnits: (name, where) => searchUnitsByName(table, name, where),
    listFirstSeatsByRole: async (role, limit) =>
      (await table.queryLagging(PersonRole, { ...buildRoleQuery(role), limit })).items,
    listSeatsByRole,
    listHoldersByRole: async (role, day) => attachPeople(await listSeatsByRole(role, day)),
    listNonOfficerSeats,
    listStandIns: async (day) => {
      const query = { partition: indexPartitions.holderOfStandIns(), prefix: day, throughPrefix: "9" };
      return (await table.queryAllLagging(PersonRole, { index: "byHolder", ...query })).filter((seat) =>
        isInForce(seat, day),
      );
    },
    listNonOfficerHolders: async (day, isWanted = () => true) =>
      attachPeople((await listNonOfficerSeats(day)).filter(isWanted)),
    searchHolders: async (name, day, { where = "end", role } = {}) => {
      const emailMatch = name.includes("@") ? await findPersonByEmail(name.trim()) : undefined;
      const {
        seats,
        people,
        more: hasMore,
      } = emailMatch
        ? { seats: await listSeatsByPerson(emailMatch.id, day), people: [emailMatch], more: false }
        : await searchSeatsByName(table, name, where);
      const held = seats.filter((entry) => entry.role === (role ?? entry.role) && isInForce(entry, day));
      const uniqueSeats = [...new Map(held.map((entry) => [canonicalJson(entry), entry])).values()];
      return { holders: await attachPeople(uniqueSeats, people), hasMore };
    },
    ...createSeasonMethods(table),
    ...createJoinRequestMethods(table),
    saveJoinRequest: async (unit, { mails = [], people = [], refusedPledges = [], ...rows } = {}) => {
      const at = clock.now();
      const predecessors = await findPredecessors(table, people);
      const applicants = people.map((person) => withPassedMailbox(person, predecessors, at));

      await table.write([
        ...buildJoinRequestWrites(unit),
        ...buildEditedRowWrites({ ...rows, people: applicants }),
        ...refusedPledges.flatMap((pledge) => buildRefusedPledgeWrites(pledge)),
        ...buildOutboxWrites(mails, at),
      ]);
    },
    savePhone: (personId, phone) => table.write([buildPhoneWrite({ personId, phone })]),
    saveEdit: async (
      rows,
      {
        mails = [],
        answeredRequest,
        proposal,
        precondition,
        seenSubmitCount,
        followUp,
        phoneChange,
        mailbox,
        ...context
      },
    ) => {
      await writeWithSeatLog(
        table,
        async () => {
          const at = clock.now();
          const [event, editedRows] = await Promise.all([
            withEditedSeats(table, { ...context, at }, rows),
            keepFormerFacts(table, rows, at, mailbox),
          ]);
          // Before the edit, because the search ignores a name that the unit does not have.
          await indexEditedUnits(table, rows.organisations);
          return withVacatedMailbox(table, mailbox, {
            event,
            followUp,
            writes: [
              ...buildJoinRequestWrites(answeredRequest),
              ...buildEditedRowWrites({ ...editedRows, people: withPhoneChange(editedRows.people ?? [], phoneChange) }),
              ...(seenSubmitCount ? [buildSubmitCountCheck(seenSubmitCount)] : []),
              ...buildProposalWrites(proposal),
              ...buildOutboxWrites(mails, at),
            ],
          });
        },
        precondition,
        await findEditedProvinces(table, rows),
      );
    },
    saveMergerEffects: async (organisations) => {
      const writes = forceClaims(organisations.flatMap(buildMergerEffectWrites));
      for (const batch of splitIntoBatches(writes, registryBatchSize)) await table.write(batch);
    },
    ...createPastAwardMethods(table),
    ...createPledgeMethods(table, clock),
    ...createRegulationMethods(table, clock),
    ...createLegalChangeMethods(table),
    ...createScaleMethods(table, clock),
    ...createSeatTermMethods(table, clock),
    ...createMergerMethods(table, clock),
  };
}
