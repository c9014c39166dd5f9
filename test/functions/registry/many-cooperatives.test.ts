import { parse } from "node-html-parser";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { admitLate } from "../../../functions/campaigns/late/admit-late.ts";
import { asOneVisit } from "../../../functions/platform/once.ts";
import type { Reply } from "../../../functions/platform/reply.ts";
import { answerAsKeeper } from "../../../functions/registry/admit/answer-as-keeper.ts";
import { appointPerson } from "../../../functions/registry/appoint/appoint-person.ts";
import { keepCluster } from "../../../functions/registry/cluster/keep-cluster.ts";
import { correctPerson } from "../../../functions/registry/correct/correct-person.ts";
import { handOverRole } from "../../../functions/registry/hand-over/hand-over-role.ts";
import { askToJoin } from "../../../functions/registry/join/ask-to-join.ts";
import { showSeatLog } from "../../../functions/registry/log/show-seat-log.ts";
import { mergeAlliances } from "../../../functions/registry/merge/merge-alliances.ts";
import { keepOrganisation } from "../../../functions/registry/organisations/keep-organisation.ts";
import { listOrganisations } from "../../../functions/registry/organisations/list-organisations.ts";
import { enterRegulation } from "../../../functions/registry/regulate/enter-regulation.ts";
import { openSeason } from "../../../functions/registry/season/open-season.ts";
import { showRegistry } from "../../../functions/registry/show/show-registry.ts";
import { RegistryFile } from "../../../schemas/registry-file.ts";
import { aVisit, visitBy } from "../../support/a-request.ts";
import { signedIn } from "../../support/invented.ts";
import { nearMeter, type Reads } from "../../support/read-meter.ts";
import { expectChain } from "../../support/reads-at-any-size.ts";
import { storedWorld } from "../../support/stored-fixture.ts";
import { listsOf } from "./sheet/a-list.ts";

let world: Awaited<ReturnType<typeof storedWorld>>;
const meter = nearMeter();

beforeAll(async () => {
  world = await storedWorld(undefined, meter.through);
  const year = { campaignId: "phong-trao", name: "Phong trào", year: 2022, pledge: "Cam kết." };
  await world.registry.launch(
    { ...year, id: campaign, until: "2022-12-01", openedAt: world.clock.now() },
    undefined,
    { actor: { kind: "system" }, facts: {} },
  );
});
afterAll(() => world.close());

const many = 3000;
const four = (at: number) => String(at).padStart(4, "0");
const from = "2020-01-01";

/** Cooperatives of Kon Tum with an officer each, as a registry file brings them. */
const cooperatives = (first: number, count: number) => {
  const numbers = Array.from({ length: count }, (_, at) => four(first + at));
  return RegistryFile.parse({
    organisations: numbers.map((at) => ({
      id: `htx-${at}`,
      kind: "cooperative",
      name: `HTX Măng Đen ${at}`,
      from,
      province: "Kon Tum",
    })),
    people: numbers.map((at) => ({
      id: `y-${at}`,
      name: `Y ${at} Lụa`,
      email: `y${at}@mang-den.example`,
    })),
    roles: numbers.map((at) => ({
      role: "officer",
      organisationId: `htx-${at}`,
      personId: `y-${at}`,
      from,
    })),
  });
};

const pages = {
  registry: (query = "") => look(showRegistry(world), query),
  list: (query = "") => look(listOrganisations(world), query),
};
const look = async (
  page: ReturnType<typeof showRegistry>,
  query: string,
): Promise<ReturnType<typeof parse>> => {
  const reply = await page(
    visitBy(signedIn("admin"), { query: new URLSearchParams(`province=Kon+Tum&${query}`) }),
  );
  return parse(String(reply.body));
};

const campaign = "c-0000000000000001";
const late = (search: string) =>
  admitLate(world)(
    visitBy(signedIn("desk"), {
      params: { campaign },
      query: new URLSearchParams(`q=${search}`),
    }),
  );

const admin = (more: Parameters<typeof visitBy>[1]) => visitBy(signedIn("admin"), more);
const organisation = "htx-0007";

/** Every page of the registry that is looked at, and how it is found. */
const looks = (
  lists: ReturnType<typeof listsOf>,
): Readonly<Record<string, () => Promise<unknown>>> => ({
  registry: () => showRegistry(world)(visitBy(signedIn("desk"))),
  "registry, an officer": () => pages.registry("q=Y+0007+L%E1%BB%A5a"),
  "registry, officers of one name": () => pages.registry("q=lua"),
  list: () => pages.list(),
  "list, by name": () => pages.list("q=den+0007"),
  "list, of many": () => pages.list("q=mang+den"),
  unit: () => keepOrganisation(world)(admin({ params: { organisation } })),
  "new unit": () => keepOrganisation(world)(admin({ params: { organisation: "new" } })),
  "a unit's people": () => appointPerson(world)(admin({ params: { organisation } })),
  officer: () => correctPerson(world)(admin({ params: { person: "y-0007" } })),
  "who decides": () => correctPerson(world)(admin({ params: { person: "chu-tich" } })),
  "hand over": () => handOverRole(world)(admin({ params: { role: "officer", organisation } })),
  log: () => showSeatLog(world)(admin({})),
  cluster: () => keepCluster(world)(admin({ params: { year: "2022", cluster: "tay-nguyen" } })),
  season: () => openSeason(world)(admin({ query: new URLSearchParams("like=") })),
  merger: () => mergeAlliances(world)(admin({})),
  "rule of votes": () => enterRegulation(world)(admin({})),
  "admit late, a unit": () => late("HTX+Mang+Den+0007"),
  "admit late, an officer of a common name": () => late("lua"),
  sheet: () => lists.page("admin"),
  join: () => askToJoin(world)(aVisit()),
});

/** What each page asks of the database. */
const reads = async (): Promise<Readonly<Record<string, Reads>>> => {
  const found: Record<string, Reads> = {};
  for (const [name, look] of Object.entries(looks(listsOf(world))))
    found[name] = await meter.measure(() => asOneVisit(look));
  return found;
};

/** Of the twelve requests and four turns of a page; to know its visitor takes one of each. */
const most = { requests: 9, chain: 3, items: 350 };
const longerChains = {
  "list, by name": 4,
  "list, of many": 4,
  "admit late, a unit": 4,
  "a unit's request": 5,
};

describe("the registry's pages, whatever the number of cooperatives", () => {
  it("ask the database as often with thousands as with ten, and seldom", async () => {
    await world.registry.load(cooperatives(0, 10));
    const few = await reads();
    await world.registry.load(cooperatives(10, many - 10));
    for (const [name, { requests, chain, items }] of Object.entries(await reads())) {
      expect([name, requests, chain]).toEqual([name, few[name]?.requests, few[name]?.chain]);
      expect(requests, name).toBeLessThanOrEqual(most.requests);
      expectChain(name, chain, most.chain, longerChains);
      expect(items, name).toBeLessThanOrEqual(most.items);
    }
  }, 60_000);

  it("look up whether a unit is on record by its name, not through all of them", async () => {
    const asked = {
      personId: "y-mai",
      unit: "HTX Mang Den 0007",
      position: "Giám đốc",
      version: 1,
    };
    const [at, due] = ["2022-10-10T01:00:00.000Z", "2022-10-17T09:59:59.999Z"];
    const [unit] = cooperatives(7, 1).organisations;
    await world.registry.join(
      { ...unit!, id: "htx-moi", name: asked.unit, joining: { ...asked, at, due, twin: unit!.id } },
      { people: [{ id: "y-mai", name: "Y Mai", email: "mai@mang-den.example" }] },
    );
    const form = new URLSearchParams({
      kind: "cooperative",
      name: "Hợp tác xã Măng Đen 0007",
      province: "Kon Tum",
      reason: "Bổ sung danh sách",
    });
    const pages = {
      "a unit's request": () =>
        answerAsKeeper(world)(admin({ params: { organisation: "htx-moi" } })),
      "entering a unit": () => keepOrganisation(world)(admin({ method: "POST", form })),
    };
    for (const [name, page] of Object.entries(pages)) {
      let reply: Reply | undefined;
      const reads = await meter.measure(async () => {
        reply = await asOneVisit(page);
      });
      expect(String(reply?.body)).toMatch(/htx-0007|HTX Măng Đen 0007/);
      expect(reads.items).toBeLessThanOrEqual(50);
      expectChain(name, reads.chain, most.chain, longerChains);
    }
  });

  it("find an officer by the name, the unit or the address", async () => {
    for (const search of ["0123 lua", "HTX mang den 0123", "y0123@mang-den.example"]) {
      const found = (await pages.registry(`role=officer&q=${encodeURIComponent(search)}`))
        .querySelectorAll("section[aria-labelledby=roles] tbody tr")
        .map((row) => row.textContent);
      expect(found).toEqual([expect.stringContaining("HTX Măng Đen 0123")]);
    }
  });

  it("say where more fit than they show, and find each by more of the name", async () => {
    const others = (page: ReturnType<typeof parse>) =>
      page.querySelectorAll("main p[role=status]").map(({ textContent }) => textContent);
    const list = await pages.list("q=mang+den");
    expect(list.querySelector("caption:not(.hidden)")?.textContent).toMatch(/^\d+ trong số 3000 /);
    expect(others(list)).toEqual([expect.stringContaining("gõ thêm tên")]);
    const officers = await pages.registry("role=officer&q=lua");
    expect(others(officers)).toEqual([expect.stringContaining("gõ thêm phần trước của tên")]);
    const units = parse(String((await late("lua")).body));
    expect(others(units)).toEqual([expect.stringContaining("gõ thêm phần trước của tên")]);

    const name = encodeURIComponent("Hợp tác xã Măng Đen 2345");
    const found = [await pages.list(`q=${name}`), await pages.registry(`role=officer&q=${name}`)];
    for (const page of found) {
      const rows = page.querySelectorAll("table").at(-1)?.querySelectorAll("tbody th");
      expect(rows?.map(({ textContent }) => textContent)).toEqual(["HTX Măng Đen 2345"]);
      expect(others(page)).toEqual([]);
    }
    // Whose whole name is the end of thousands of others.
    const short = { id: "lua", name: "Lụa", email: "lua@mang-den.example" };
    const role = { role: "officer", organisationId: "htx-po-ko", personId: "lua", from };
    await world.registry.load(RegistryFile.parse({ people: [short], roles: [role] }));
    expect((await pages.registry("role=officer&q=lua")).textContent).toContain(short.email);
  });

  it("list every unit once, page by page, in the order of names", async () => {
    const seen: string[] = [];
    for (let query: string | undefined = ""; query !== undefined;) {
      const page: ReturnType<typeof parse> = await pages.list(query);
      seen.push(...page.querySelectorAll("tbody th").map((name) => name.textContent));
      const next = page
        .querySelectorAll("main a")
        .find((link) => link.textContent === "Các đơn vị tiếp theo");
      query = next?.getAttribute("href")?.split("?")[1]?.replaceAll("&amp;", "&");
    }
    const ours = seen.filter((name) => name.includes("Măng Đen"));
    expect(ours).toEqual(Array.from({ length: many }, (_, at) => `HTX Măng Đen ${four(at)}`));
  });
});
