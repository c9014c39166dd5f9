import { afterEach, beforeEach, expect, it } from "vitest";
import { forceClaims } from "#functions/adapters/dynamodb/indexes/claims.ts";
import { buildPersonWrites } from "#functions/adapters/dynamodb/registry/registry-writes.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { correctPerson } from "#functions/registry/people/correct-person.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { registrySheetDriver } from "./registry-sheet-fixture.ts";

const shared = "chung@example.org";
const other = "khac@example.org";
let deps: Awaited<ReturnType<typeof deskFixture>>;

beforeEach(async () => {
  deps = await deskFixture();
});
afterEach(() => deps.close());

const person = (id: string, email: string = shared): Person => ({ id, name: "Y Mai", email });
const load = (...people: Person[]): Promise<void> => deps.importRegistryFile(RegistryFile.parse({ people }));
const listHolders = async (email: string = shared): Promise<string[]> =>
  (await deps.registrySheets.findPeopleByEmail([email])).map(({ id }) => id);

it("refuses a file that gives a person's address to another id, and writes nothing", async () => {
  await deps.holdIndexes();
  await load(person("mot"));
  const logHead = await deps.seatChanges.getLogHead();
  await expect(load(person("ba", other), person("hai", "Chung@example.org"))).rejects.toMatchObject({
    name: "InvalidInput",
    message: expect.stringMatching(/"hai".+"mot"/u) as string,
  });
  expect([await listHolders(), await listHolders(other)]).toEqual([["mot"], []]);
  expect(await deps.seatChanges.getLogHead()).toEqual(logHead);
});

it("refuses an address that another person of the file keeps", async () => {
  await load(person("mot"), person("hai", other));
  await expect(load(person("mot"), person("hai"))).rejects.toThrow('of "mot"');
});

it("refuses an address of a sheet that is confirmed but not yet written", async () => {
  const lists = registrySheetDriver(deps);
  const unit = { name: "HTX Nam Yang", place: "xã A", officers: "Y Lụa", emails: shared };
  await lists.review("lan", (await lists.upload("lan", [unit])).path, "Rà soát");
  await expect(load(person("hai"))).rejects.toThrow("the email address of");
});

it("passes an address on if the file also changes the holder's", async () => {
  await load(person("mot"));
  await load(person("hai"), person("mot", other));
  expect([await listHolders(), await listHolders(other)]).toEqual([["hai"], ["mot"]]);
  await load(person("mot"), person("hai", other));
  expect([await listHolders(), await listHolders(other)]).toEqual([["mot"], ["hai"]]);
});

it("loads people who have shared an address since an earlier release, but adds no third", async () => {
  const pair = [person("mot"), person("hai")];
  await dynamoWorkTable(localConfig.tables.work).write(forceClaims(pair.flatMap(buildPersonWrites)));
  await load(...pair);
  await load(person("mot", shared.toUpperCase()));
  expect(await listHolders()).toEqual(["hai", "mot"]);
  await expect(load(person("mot", other), person("ba"))).rejects.toThrow(/"ba".+"hai"/u);
});

it("loads a file again after the pages gave one of its addresses to somebody else", async () => {
  const { name, email } = signedInAs("hoa").person;
  const form = new URLSearchParams({ name, email: other, reason: "Đổi hộp thư" });
  await correctPerson(deps, aSignedInRequest(signedInAs("admin"), { method: "POST", params: { person: "hoa" }, form }));
  await load(person("hai", email));
  await deps.importRegistryFile(sampleRegistry);
  expect([await listHolders(email), await listHolders(other)]).toEqual([["hai"], ["hoa"]]);
});
