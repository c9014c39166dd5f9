import type * as z from "zod";
import type { Registry } from "#functions/ports/registry/registry.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { isInForce } from "#schemas/values/dates.ts";

/** Creates a read-only in-memory registry from the contents of a data file. Writes are rejected. */
export const registryInMemory = (content: z.input<typeof RegistryFile>): Registry => {
  const { organisations, people, roles, clusters, campaigns, seasons, pastAwards } = RegistryFile.parse(content);
  const unsupported = () => Promise.reject(new Error("this registry is for reading"));
  const withPeople = (found: typeof roles) =>
    found.flatMap((role) => {
      const person = people.find(({ id }) => id === role.personId);
      return person ? [{ person, role }] : [];
    });
  const officesOn = (day: string) => roles.filter((seat) => seat.role !== "officer" && isInForce(seat, day));
  return {
    findOrganisation: (id) => Promise.resolve(organisations.find((item) => item.id === id)),
    findOrganisations: (ids) => Promise.resolve(organisations.filter(({ id }) => ids.includes(id))),
    listAlliances: () => Promise.resolve(organisations.filter(({ kind }) => kind === "provincial-alliance")),
    listOrganisations: (province, day) =>
      Promise.resolve(organisations.filter((item) => item.province === province && isInForce(item, day))),
    listOrganisationsPage: unsupported,
    countCooperatives: unsupported,
    searchUnits: unsupported,
    listSimilarUnits: unsupported,
    searchHolders: unsupported,
    searchByPhone: unsupported,
    searchAllUnits: unsupported,
    lookUpUnits: unsupported,
    listFirstSeatsByRole: unsupported,
    findAllianceByProvince: (province, day) =>
      Promise.resolve(
        organisations.find(
          (item) => item.province === province && item.kind === "provincial-alliance" && isInForce(item, day),
        ),
      ),
    findPerson: (id) => Promise.resolve(people.find((item) => item.id === id)),
    findPeople: (ids) => Promise.resolve(people.filter(({ id }) => ids.includes(id))),
    findPersonByEmail: (email) => Promise.resolve(people.find((item) => item.email === email)),
    findLastOwnerOfEmail: (email) => Promise.resolve(people.find((item) => item.email === email)),
    listCurrentAndFutureSeats: (personId, day) =>
      Promise.resolve(roles.filter((role) => role.personId === personId && (role.until ?? day) >= day)),
    listSeatsByPerson: (personId, day) =>
      Promise.resolve(roles.filter((seat) => seat.personId === personId && isInForce(seat, day))),
    listSeatHolders: ({ role, organisationId }, day) =>
      Promise.resolve(
        withPeople(
          roles.filter((seat) => seat.role === role && seat.organisationId === organisationId && isInForce(seat, day)),
        ),
      ),
    listHoldersByOrganisation: (id, day) =>
      Promise.resolve(withPeople(roles.filter((seat) => seat.organisationId === id && isInForce(seat, day)))),
    listSeatsByOrganisation: (id) => Promise.resolve(roles.filter(({ organisationId }) => organisationId === id)),
    listHoldersByRole: (role, day) =>
      Promise.resolve(withPeople(roles.filter((seat) => seat.role === role && isInForce(seat, day)))),
    listNonOfficerSeats: (day) => Promise.resolve(officesOn(day)),
    listNonOfficerHolders: (day, isWanted = () => true) => Promise.resolve(withPeople(officesOn(day).filter(isWanted))),
    findCluster: (id, year) => Promise.resolve(clusters.find((item) => item.id === id && item.year === year)),
    listClusters: (year, allianceId) =>
      Promise.resolve(clusters.filter((item) => item.year === year && item.allianceId === allianceId)),
    findScale: () => Promise.resolve(undefined),
    listScales: () => Promise.resolve([]),
    saveScale: unsupported,
    markScaleUsed: unsupported,
    findSeason: (id) => Promise.resolve(seasons.find((item) => item.id === id)),
    listSeasons: (allianceId) => Promise.resolve(seasons.filter((item) => item.allianceId === allianceId)),
    listProvincialSeasonsClosing: unsupported,
    findCampaign: (id) => Promise.resolve(campaigns.find((item) => item.id === id)),
    findSeasonCampaign: ({ campaignId }) => Promise.resolve(campaigns.find(({ id }) => id === campaignId)),
    findCampaignsForSeasons: (of) =>
      Promise.resolve(campaigns.filter(({ id }) => of.some(({ campaignId }) => campaignId === id))),
    findCampaignYear: () => Promise.resolve(undefined),
    listCampaignYears: () => Promise.resolve([]),
    launchCampaignYear: unsupported,
    findPledges: () => Promise.resolve([]),
    savePledge: unsupported,
    movePledge: unsupported,
    listPledgesByAlliance: unsupported,
    listPledgeSums: unsupported,
    listPastAwards: (id) => Promise.resolve(pastAwards.filter(({ organisationId }) => organisationId === id)),
    listUncountedEntries: () => Promise.resolve([]),
    recordAwards: unsupported,
    handOverSeat: unsupported,
    endSeat: unsupported,
    listOpenJoinRequests: () => Promise.resolve([]),
    listUnansweredJoinRequests: unsupported,
    saveJoinRequest: unsupported,
    saveEdit: unsupported,
    mergeAlliances: unsupported,
    cancelMerger: unsupported,
    listRegulations: () => Promise.resolve([]),
    saveRegulation: unsupported,
    listLegalChanges: () => Promise.resolve([]),
    saveLegalChange: unsupported,
    saveMergerEffects: unsupported,
  };
};
