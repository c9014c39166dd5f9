import { afterAll, beforeAll, expect, it } from "vitest";
import { keyWaitingAwards } from "#functions/adapters/dynamodb/migrations/papers/key-waiting-awards.ts";
import { entryKeys } from "#functions/adapters/dynamodb/registry/entry-keys.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { showHome } from "#functions/home/show-home.handler.ts";
import { maxRows } from "#functions/work/records/query-lists.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { scanFromStart } from "#test/support/scan-from-start.ts";
import { homeFixture } from "./home-fixture.ts";

let deps: Awaited<ReturnType<typeof homeFixture>>;

const [ofKonTum, ofDesk] = [100, 101];

/** Gia Lai's reviewer has entered more than a home page reads. Kon Tum's entry and the desk's come after them. */
beforeAll(async () => {
  deps = await homeFixture();
  const unit = { id: "htx-gia-lai", kind: "cooperative", name: "HTX Mẫu", province: "Gia Lai", from: "2000-01-01" };
  await deps.importRegistryFile(RegistryFile.parse({ organisations: [unit] }));
  const entered = { by: signedInAs("binh").person, at: deps.clock.now() };
  for (let number = 1; number <= maxRows.earlierAwards + 1; number += 1)
    await deps.enterEarlierAward(number, { organisationId: unit.id, entered });
  await deps.enterEarlierAward(ofKonTum);
  await deps.enterEarlierAward(ofDesk, { organisationId: nationalAllianceId });
});
afterAll(() => deps.close());

const openHome = async (personId: string) =>
  parsePage(await showHome(deps, aPageRequest({ path: "/" }, signedInAs(personId))));
const listEntryLinks = async (personId: string) => [
  ...new Set((await openHome(personId)).links.map(({ href }) => href).filter((href) => href.includes("awards/"))),
];

it.each([
  ["lan", ofKonTum],
  ["desk", ofDesk],
])("shows %s her own entry, however many wait in another province", async (personId, number) => {
  expect(await listEntryLinks(personId)).toEqual([`/earlier-awards/${anId("e", number)}`]);
});

it("leads a reviewer to those of her own province that her home page has not read", async () => {
  const { text, links } = await openHome("binh");
  expect(text).toContain("Có thể có việc chờ ông/bà");
  expect(links.map(({ href }) => href)).toContain("/earlier-awards");
});

it("says nothing of them to somebody who confirms none", async () => {
  expect((await openHome("hoa")).text).not.toContain("chờ xác nhận");
});

it("finds an entry of format 20 after the migration", async () => {
  const table = dynamoWorkTable(localConfig.tables.work);
  const id = anId("e", ofKonTum);
  await table.write([{ put: { ...entryKeys.earlierAward("htx-po-ko", id), ...(await deps.earlierAwards.find(id)) } }]);
  expect(await listEntryLinks("lan")).toEqual([]);

  await keyWaitingAwards({ table, scanner: scanFromStart() });
  expect(await listEntryLinks("lan")).toEqual([`/earlier-awards/${id}`]);
});
