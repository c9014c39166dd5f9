import { verifySeats } from "#functions/audit/verify/verify-seats.ts";
import { correctPerson } from "#functions/registry/people/correct-person.handler.ts";
import { appointPerson } from "#functions/registry/seats/appoint/appoint-person.handler.ts";
import { endRole } from "#functions/registry/seats/end-role/end-role.handler.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { Person, PersonRole, RoleName } from "#schemas/registry/registry.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import type { StoredFixture } from "#test/support/stored-fixture.ts";
import { seatChangeDriver } from "./seat-change-fixture.ts";

type Details = Pick<Person, "email" | "name">;

const reason = "Phân công mới";

/** Returns helpers that submit the registry's forms as the person with a given id. */
export const registryFormDriver = (deps: StoredFixture) => {
  const seats = seatChangeDriver(deps);
  const buildPost = async (
    by: string,
    params: Readonly<Record<string, string>>,
    fields: Readonly<Record<string, string>>,
  ) =>
    aSignedInRequest(await seats.viewer(by), {
      method: "POST",
      params,
      form: new URLSearchParams({ reason, ...fields }),
    });
  return {
    ...seats,
    handOver: async (by: string, role: RoleName, from: string, { name, email }: Details) =>
      seats.propose(await seats.viewer(by), role, { from, name, email, signsAs: "own" }),
    appoint: async (by: string, role: RoleName, { name, email }: Details, organisation: string = nationalAllianceId) =>
      appointPerson(deps, await buildPost(by, { organisation }, { role, name, email })),
    correct: async (by: string, person: string, change: Partial<Details & { phone: string }>) => {
      const { name, email } = { ...(await deps.registry.findPerson(person))!, ...change };
      return correctPerson(deps, await buildPost(by, { person }, { ...change, name, email }));
    },
    end: async (by: string, role: RoleName, from: string, until: string) =>
      endRole(deps, await buildPost(by, { organisation: nationalAllianceId, role }, { from, until })),
    /** Grants a seat at the national alliance through a registry file. */
    loadSeat: (role: RoleName, person: Person, term: Pick<PersonRole, "from" | "until">) =>
      deps.importRegistryFile(
        RegistryFile.parse({
          people: [person],
          roles: [{ role, organisationId: nationalAllianceId, personId: person.id, ...term }],
        }),
      ),
    proposalHtml: async (personId: string) => String((await seats.openProposal(personId)).body),
    seatLogDifferences: async () => (await verifySeats(deps)).flatMap((check) => check.differences),
  };
};
