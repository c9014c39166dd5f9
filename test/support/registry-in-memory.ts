import type * as z from "zod";
import { inForce } from "../../schemas/values/dates.ts";
import type { Registry } from "../../functions/ports/registry.ts";
import { RegistryFile } from "../../schemas/registry-file.ts";

/** A registry that holds what a data file says; what is written to it is refused. */
export const registryInMemory = (content: z.input<typeof RegistryFile>): Registry => {
  const { organisations, people, roles, clusters, campaigns, seasons, pastAwards } =
    RegistryFile.parse(content);
  const refused = () => Promise.reject(new Error("this registry is for reading"));
  const withPeople = (found: typeof roles) =>
    found.flatMap((role) => {
      const person = people.find(({ id }) => id === role.personId);
      return person ? [{ person, role }] : [];
    });
  const officesOn = (day: string) =>
    roles.filter((seat) => seat.role !== "officer" && inForce(seat, day));
  return {
    organisation: (id) => Promise.resolve(organisations.find((one) => one.id === id)),
    organisations: (ids) => Promise.resolve(organisations.filter(({ id }) => ids.includes(id))),
    alliances: () =>
      Promise.resolve(organisations.filter(({ kind }) => kind === "provincial-alliance")),
    organisationsOf: (province, day) =>
      Promise.resolve(
        organisations.filter((one) => one.province === province && inForce(one, day)),
      ),
    organisationsFrom: refused,
    unitsIn: refused,
    unitsNamed: refused,
    twinOf: refused,
    everHeld: (role) => Promise.resolve(roles.some((one) => one.role === role)),
    officersNamed: refused,
    allianceOf: (province, day) =>
      Promise.resolve(
        organisations.find(
          (one) =>
            one.province === province && one.kind === "provincial-alliance" && inForce(one, day),
        ),
      ),
    person: (id) => Promise.resolve(people.find((one) => one.id === id)),
    people: (ids) => Promise.resolve(people.filter(({ id }) => ids.includes(id))),
    personByEmail: (email) => Promise.resolve(people.find((one) => one.email === email)),
    seatsFrom: (personId, day) =>
      Promise.resolve(
        roles.filter((role) => role.personId === personId && (role.until ?? day) >= day),
      ),
    seatsOf: (personId, day) =>
      Promise.resolve(roles.filter((seat) => seat.personId === personId && inForce(seat, day))),
    holdersOf: ({ role, organisationId }, day) =>
      Promise.resolve(
        withPeople(
          roles.filter(
            (seat) =>
              seat.role === role && seat.organisationId === organisationId && inForce(seat, day),
          ),
        ),
      ),
    holdersAt: (id, day) =>
      Promise.resolve(
        withPeople(roles.filter((seat) => seat.organisationId === id && inForce(seat, day))),
      ),
    seatsAt: (id) => Promise.resolve(roles.filter(({ organisationId }) => organisationId === id)),
    holdersOfRole: (role, day) =>
      Promise.resolve(withPeople(roles.filter((seat) => seat.role === role && inForce(seat, day)))),
    offices: (day) => Promise.resolve(officesOn(day)),
    holdersOfOffice: (day) => Promise.resolve(withPeople(officesOn(day))),
    cluster: (id, year) =>
      Promise.resolve(clusters.find((one) => one.id === id && one.year === year)),
    clusters: (year) => Promise.resolve(clusters.filter((one) => one.year === year)),
    scale: () => Promise.resolve(undefined),
    scales: () => Promise.resolve([]),
    keepScale: refused,
    useScale: refused,
    season: (id) => Promise.resolve(seasons.find((one) => one.id === id)),
    seasons: () => Promise.resolve(seasons),
    campaign: (id) => Promise.resolve(campaigns.find((one) => one.id === id)),
    campaignsOf: (of) =>
      Promise.resolve(campaigns.filter(({ id }) => of.some(({ campaignId }) => campaignId === id))),
    campaignYears: () => Promise.resolve([]),
    launch: refused,
    pledges: () => Promise.resolve([]),
    keepPledge: refused,
    pledgesIn: refused,
    pledgeSums: refused,
    pastAwards: (id) =>
      Promise.resolve(pastAwards.filter(({ organisationId }) => organisationId === id)),
    rememberAwards: refused,
    handOver: refused,
    endSeat: refused,
    joining: () => Promise.resolve([]),
    asking: refused,
    join: refused,
    keep: refused,
    merge: refused,
    unmerge: refused,
    regulations: () => Promise.resolve([]),
    regulate: refused,
    follow: refused,
    load: refused,
  };
};
