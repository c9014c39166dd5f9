import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it } from "vitest";
import { keys } from "../../../../functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "../../../../functions/adapters/dynamodb/work-table.ts";
import { asOneVisit } from "../../../../functions/platform/once.ts";
import { listOrganisations } from "../../../../functions/registry/organisations/list-organisations.ts";
import { product } from "../../../../infra/local/product.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import { visitBy } from "../../../support/a-request.ts";
import { signedIn } from "../../../support/invented.ts";
import { nearMeter } from "../../../support/read-meter.ts";
import { storedWorld } from "../../../support/stored-fixture.ts";

let world: Awaited<ReturnType<typeof storedWorld>>;
const meter = nearMeter();

/** Every tenth asks in Kon Tum, all others elsewhere. */
const asking = Array.from({ length: 300 }, (_, at) => ({
  name: `HTX ${at}`,
  province: at % 10 === 5 ? "Kon Tum" : "Gia Lai",
}));
const namesIn = (province: string) =>
  asking.filter((one) => one.province === province).map(({ name }) => name);

beforeAll(async () => {
  world = await storedWorld(undefined, meter.through);
  for (const [number, { name, province }] of asking.entries()) {
    const at = new Date(Date.parse("2022-10-01T01:00:00.000Z") + number * 60_000).toISOString();
    await world.registry.join({
      id: `o-${number}`,
      kind: "cooperative",
      name,
      province,
      from: "2022-10-01",
      predecessors: [],
      sample: false,
      joining: {
        personId: "hoa",
        position: "Giám đốc",
        unit: name,
        version: 1,
        at,
        due: "2022-10-17T09:59:59.999Z",
      },
    });
  }
});
afterAll(() => world.close());

const look = async (who: string, query: string) => {
  const visit = visitBy(signedIn(who), { query: new URLSearchParams(query) });
  const { body } = await asOneVisit(() => listOrganisations(world)(visit));
  return parse(String(body)).querySelector("section[aria-labelledby=asking]");
};

/** Everybody who waits, as somebody finds them from one page to the next. */
const seenBy = async (who: string) => {
  const seen: string[] = [];
  for (let query: string | undefined = ""; query !== undefined;) {
    const section = await look(who, query);
    seen.push(...(section?.querySelectorAll("tbody th").map((name) => name.textContent) ?? []));
    const next = section
      ?.querySelectorAll("a")
      .find(({ textContent }) => textContent === "Những đơn vị đăng ký sau đó");
    query = next?.getAttribute("href")?.split(/[?#]/)[1]?.replaceAll("&amp;", "&");
  }
  return seen;
};

it("a keeper finds everybody who waits in the own province, and the desk all, the longest first", async () => {
  expect(await seenBy("lan")).toEqual(namesIn("Kon Tum"));
  expect(await seenBy("desk")).toEqual(asking.map(({ name }) => name));
});

it("a keeper reads nothing of those who wait elsewhere, and the desk a part at a time", async () => {
  for (const who of ["lan", "desk"])
    expect((await meter.measure(() => look(who, ""))).items).toBeLessThanOrEqual(50);
});

it("whoever waits goes with the province into the one in its place", async () => {
  const [first] = (await world.registry.asking(["Kon Tum"])).items;
  await world.registry.follow([{ ...first!, province: "Gia Lai" }]);
  expect((await seenBy("lan"))[0]).toBe(namesIn("Kon Tum")[1]);
  await world.registry.follow([first!]);
  expect(await seenBy("lan")).toEqual(namesIn("Kon Tum"));
});

it("whoever asked before provinces had lists of their own is found after the next loading", async () => {
  const table = dynamoWorkTable(product.tables.work);
  const place = { placePK: "BEFORE", placeSK: "BEFORE" };
  await table.write([
    { remove: keys.registryLayout() },
    { at: keys.organisation("o-5"), set: place },
  ]);
  expect(await seenBy("lan")).not.toContain("HTX 5");
  await world.registry.load(RegistryFile.parse({}));
  expect(await seenBy("lan")).toEqual(namesIn("Kon Tum"));
});
