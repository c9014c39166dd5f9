import { verifySeats } from "../../../functions/audit/verify-seats.ts";
import { appointPerson } from "../../../functions/registry/appoint/appoint-person.ts";
import { correctPerson } from "../../../functions/registry/correct/correct-person.ts";
import { endRole } from "../../../functions/registry/end-role/end-role.ts";
import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "../../../schemas/registry-file.ts";
import type { Person, PersonRole, RoleName } from "../../../schemas/registry.ts";
import { visitBy } from "../../support/a-request.ts";
import type { StoredWorld } from "../../support/stored-fixture.ts";
import { changing } from "./a-registry.ts";

type Details = Pick<Person, "email" | "name">;

const reason = "Phân công mới";

/** Submits the registry's forms as the person with a given id. */
export const registryForms = (world: StoredWorld) => {
  const seats = changing(world);
  const post = async (
    by: string,
    params: Readonly<Record<string, string>>,
    fields: Readonly<Record<string, string>>,
  ) =>
    visitBy(await seats.viewer(by), {
      method: "POST",
      params,
      form: new URLSearchParams({ reason, ...fields }),
    });
  return {
    ...seats,
    handOver: async (by: string, role: RoleName, from: string, { name, email }: Details) =>
      seats.propose(await seats.viewer(by), role, { from, name, email, signsAs: "own" }),
    appoint: async (
      by: string,
      role: RoleName,
      { name, email }: Details,
      organisation: string = nationalAllianceId,
    ) => appointPerson(world)(await post(by, { organisation }, { role, name, email })),
    correct: async (by: string, person: string, change: Partial<Details>) => {
      const { name, email } = { ...(await world.registry.person(person))!, ...change };
      return correctPerson(world)(await post(by, { person }, { name, email }));
    },
    end: async (by: string, role: RoleName, from: string, until: string) =>
      endRole(world)(await post(by, { organisation: nationalAllianceId, role }, { from, until })),
    /** Gives a seat at the national alliance through a registry file. */
    loadSeat: (role: RoleName, person: Person, term: Pick<PersonRole, "from" | "until">) =>
      world.registry.load(
        RegistryFile.parse({
          people: [person],
          roles: [{ role, organisationId: nationalAllianceId, personId: person.id, ...term }],
        }),
      ),
    page: async (personId: string) => String((await seats.look(personId)).body),
    differences: async () => (await verifySeats(world)()).flatMap((check) => check.differences),
  };
};
