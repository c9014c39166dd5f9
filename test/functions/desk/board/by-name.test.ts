import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it } from "vitest";
import { keys } from "../../../../functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "../../../../functions/adapters/dynamodb/work-table.ts";
import { showDesk } from "../../../../functions/desk/board/show-desk.ts";
import { asOneVisit } from "../../../../functions/platform/once.ts";
import { product } from "../../../../infra/local/product.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import { visitBy } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { signedIn } from "../../../support/invented.ts";
import { storeMany } from "../../../support/many-records.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
const many = 600;
const called = (name: string) => ({
  nominee: { kind: "collective" as const, name, organisationId: "htx-po-ko" },
});

beforeAll(async () => {
  world = await deskWorld();
  await world.nominate(1, called("HTX Nông nghiệp Măng Đen"));
  storeMany(world.databaseFile, many);
  // What came last is due last.
  world.setNow("2022-10-20T03:00:00.000Z");
  await world.nominate(2, called("Hợp tác xã Nông nghiệp Nam Yang"));
});
afterAll(() => world.close());

/** The nominees on a page of the desk, and where it goes on. */
const look = async (query: string) => {
  const visit = visitBy(signedIn("desk"), { path: "/desk", query: new URLSearchParams(query) });
  const page = parse(String((await asOneVisit(() => showDesk(world)(visit))).body));
  const links = page.querySelectorAll("tbody th a");
  const next = page.querySelectorAll("main a").find((link) => link.textContent === "Xem tiếp");
  return {
    names: links.map(({ textContent }) => textContent),
    addresses: links.map((link) => link.getAttribute("href")),
    next: next?.getAttribute("href")?.split("?")[1]?.replaceAll("&amp;", "&"),
  };
};

it("whoever is due after hundreds of others is found at once by the end of the name", async () => {
  for (const name of ["nam yang", "HTX Nông nghiệp Nam Yang"])
    expect((await look(`name=${encodeURIComponent(name)}`)).names).toEqual([
      "Hợp tác xã Nông nghiệp Nam Yang",
    ]);
});

it("all of a common name are found once, page by page", async () => {
  const seen: (string | undefined)[] = [];
  for (let query: string | undefined = "name=mang+den"; query !== undefined;) {
    const { addresses, next } = await look(query);
    seen.push(...addresses);
    query = next;
  }
  expect([seen.length, new Set(seen).size]).toEqual([many + 1, many + 1]);
});

it("a nomination of before names had a list is found after the next loading, and a closed one is not", async () => {
  const table = dynamoWorkTable(product.tables.work);
  const row = keys.nominated((await world.nomination(2)).seasonId, anId("n", 2));
  await table.write([
    { remove: keys.registryLayout() },
    { at: row, set: { queuePK: "BEFORE", queueSK: "BEFORE" } },
  ]);
  expect((await look("name=nam+yang")).names).toEqual([]);
  await world.registry.load(RegistryFile.parse({}));
  expect((await look("name=nam+yang")).names).toHaveLength(1);
  const before = await world.nomination(2);
  const { holder: _nobody, ...open } = before;
  const after = { ...open, state: "closed", ending: "withdrawn" } as const;
  await world.nominations.save({ before, after, events: [] });
  expect((await look("name=nam+yang")).names).toEqual([]);
});
