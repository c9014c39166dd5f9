import { afterEach, beforeEach, expect, it } from "vitest";
import { keys } from "../../../../functions/adapters/dynamodb/keys.ts";
import { keyOfRole } from "../../../../functions/adapters/dynamodb/registry/registry-writes.ts";
import { dynamoWorkTable } from "../../../../functions/adapters/dynamodb/work-table.ts";
import { product } from "../../../../infra/local/product.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import { signedIn } from "../../../support/invented.ts";
import { storedWorld } from "../../../support/stored-fixture.ts";

let world: Awaited<ReturnType<typeof storedWorld>>;
beforeEach(async () => {
  world = await storedWorld();
});
afterEach(() => world.close());

const day = "2022-10-10";
const found = async () => [
  (await world.registry.unitsNamed("Kon Tum", day, "po ko")).all > 0,
  (await world.registry.holdersOfOffice(day)).some(({ person }) => person.id === "admin"),
  (await world.registry.seatsOf("admin", day)).length > 0,
  (await world.registry.seatsAt("htx-po-ko")).length > 0,
];

it("whoever was on record before the store kept the registry otherwise is found after the next loading", async () => {
  const table = dynamoWorkTable(product.tables.work);
  const [role] = signedIn("admin").seats;
  await table.write([
    { remove: keys.registryLayout() },
    { remove: keys.unitName("Kon Tum", "htx-po-ko") },
    { remove: keys.seatsOf("admin") },
    { remove: keys.seatsAt("htx-po-ko") },
    {
      at: keyOfRole(role!),
      set: { queuePK: "ROLE#administrator", queueSK: `${role!.organisationId}#admin` },
    },
  ]);
  expect(await found()).toEqual([false, false, false, false]);
  expect(await world.registry.everHeld("administrator")).toBe(true);
  await world.registry.load(RegistryFile.parse({}));
  expect(await found()).toEqual([true, true, true, true]);
});
