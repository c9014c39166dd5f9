import { afterEach, beforeEach, expect, it } from "vitest";
import { keys } from "../../../../functions/adapters/dynamodb/keys.ts";
import { buildSeatKey } from "../../../../functions/adapters/dynamodb/registry/registry-writes.ts";
import { dynamoWorkTable } from "../../../../functions/adapters/dynamodb/work-table.ts";
import { localConfig } from "../../../../infra/local/local-config.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import { signedInAs } from "../../../support/sample-registry.ts";
import { storedFixture } from "../../../support/stored-fixture.ts";

let deps: Awaited<ReturnType<typeof storedFixture>>;
beforeEach(async () => {
  deps = await storedFixture();
});
afterEach(() => deps.close());

const day = "2022-10-10";
const lookupResults = async () => [
  (await deps.registry.searchUnits("Kon Tum", day, "po ko")).total > 0,
  (await deps.registry.listNonOfficerHolders(day)).some(({ person }) => person.id === "admin"),
  (await deps.registry.listSeatsByPerson("admin", day)).length > 0,
  (await deps.registry.listSeatsByOrganisation("htx-po-ko")).length > 0,
];

it("entries stored in an older table layout are found again after the next registry load", async () => {
  const table = dynamoWorkTable(localConfig.tables.work);
  const [role] = signedInAs("admin").seats;
  await table.write([
    { remove: keys.registryLayout() },
    { remove: keys.unitName("Kon Tum", "htx-po-ko") },
    { remove: keys.personSeats("admin") },
    { remove: keys.organisationSeats("htx-po-ko") },
    {
      at: buildSeatKey(role!),
      set: { queuePK: "ROLE#administrator", queueSK: `${role!.organisationId}#admin` },
    },
  ]);
  expect(await lookupResults()).toEqual([false, false, false, false]);
  expect(await deps.registry.wasRoleEverHeld("administrator")).toBe(true);
  await deps.importRegistryFile(RegistryFile.parse({}));
  expect(await lookupResults()).toEqual([true, true, true, true]);
});
