// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, expect, it } from "vitest";
import { writeWorkbook } from "#functions/adapters/spreadsheets/write-workbook.ts";
import { handleBulkAction } from "#functions/desk/actions/handle-bulk-action.handler.ts";
import { remindLateHolders } from "#functions/desk/actions/remind-late/remind-late.handler.ts";
import { downloadDesk } from "#functions/desk/board/download-desk.handler.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { appointPerson } from "#functions/registry/seats/appoint/appoint-person.handler.ts";
import { handOverSeat } from "#functions/registry/seats/hand-over/hand-over-seat.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aPerson } from "#test/support/a-person.ts";
import { aNominationAtDispatch, aProvincialSeason, provincialRegistry } from "#test/support/a-provincial-season.ts";
import { anId } from "#test/support/a-session.ts";
import { listBoardNominees, openBoardPages } from "#test/support/board-pages.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { konTumAlliance, visitNational, visitProvince } from "#test/support/one-province.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { pageReadBudget } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { readDownloadTurn, readTraceTurn } from "#test/support/stated-turns.ts";
import { realStores } from "#test/support/stored-fixture.ts";

const meter = inProcessReadMeter();
let deps: Awaited<ReturnType<typeof deskFixture>>;
const withoutDesk = RegistryFile.parse({
  ...provincialRegistry,
  roles: provincialRegistry.roles.filter(({ role }) => role !== "desk"),
});
const names = ["HTX Chờ Duyệt", "HTX Chờ Khối", "HTX Chờ Sửa", "HTX Chờ Trình"];
const unit = { role: "officer", organisationId: "htx-po-ko" } as const;
const routeOf = (...stages: StageName[]) => stages.map((name) => ({ name, secondsToAnswer: 1 }));
const called = (name: string) => ({ nominee: { kind: "collective", name, organisationId: "htx-po-ko" } }) as const;

/** All are due on Monday 17/10/2022. */
async function store(number: number, overrides: Partial<Nomination>) {
  const dates = { since: deps.clock.now(), due: "2022-10-17T16:59:59.999Z" };
  const after = aNominationAtDispatch({ id: anId("n", number), ...dates, ...overrides });
  await deps.nominations.save({ after, events: [] });
}

beforeEach(async () => {
  deps = await deskFixture(withoutDesk, meter.through);
  const route = routeOf("province-review", "dispatch");
  await deps.nominate(1, { ...called(names[0]!), seasonId: aProvincialSeason().id, award: "MERIT_PROVINCE", route });
  const bloc = { award: "FLAG_PROVINCE", route: routeOf("province-review", "cluster-vote", "dispatch") } as const;
  await store(2, { ...called(names[1]!), ...bloc, clusterId: "khoi-1", holder: unit });
  await store(3, { ...called(names[2]!), state: "returned", current: 0, holder: unit });
  await store(4, called(names[3]!));
  deps.setNow("2022-10-18T03:00:00.000Z");
});
afterEach(() => deps.close());

const openBoard = async (query = "") => parsePage(await showDesk(deps, visitProvince("admin", { query })));

it("says only on a national board that it leaves out the provinces' own dossiers", async () => {
  const note = "đợt xét riêng của các tỉnh chỉ hiện ở đây khi bị vướng";
  expect(parsePage(await showDesk(deps, visitNational("admin"))).text).toContain(note);
  expect((await openBoard()).text).not.toContain(note);
});

it("shows the province's dossiers at every stage", async () => {
  const pages = await openBoardPages(async (path) => (await openBoard(path.split("?")[1])).html);
  expect(listBoardNominees(pages).toSorted()).toEqual(names);
  expect(pages[0]?.text).toContain("Khối chưa bình xét");
  expect(pages[0]?.text).not.toContain("chưa có ai phụ trách");
  expect(listBoardNominees([parse((await openBoard("holder=returned")).html)])).toEqual(["HTX Chờ Sửa"]);
});

it("leaves them off a national board", async () => {
  expect(parsePage(await showDesk(deps, visitNational("admin"))).text).toContain("Không có hồ sơ nào đang xét");
});

it("offers the province's season as a filter", async () => {
  expect((await openBoard()).html).toContain(`<option value="${aProvincialSeason().id}"`);
});

it("has them in the download", async () => {
  const request = visitProvince("admin", { query: "as=csv" });
  const { body } = await downloadDesk({ ...deps, makeWorkbook: writeWorkbook }, request);
  for (const name of names) expect(new TextDecoder().decode(body as Uint8Array)).toContain(name);
});

it("reminds the late reviewer with the board's button", async () => {
  expect((await openBoard()).html).toContain('name="holder" value="reviewer@lm-kon-tum"');
  const form = { act: "remind", holder: "reviewer@lm-kon-tum" };
  const { headers } = await handleBulkAction(deps, visitProvince("admin", { form }));
  expect(headers?.["location"]).toBe("/desk?said=reminded");
  expect(deps.mails.at(-1)).toMatchObject({ kind: "reminder", to: { personId: "lan" } });
});

it("lists the province's late holders for the reminder to all", async () => {
  const { text } = parsePage(await remindLateHolders(deps, visitProvince("admin")));
  for (const holder of ["Kon Tum", "Chờ bổ sung", "HTX Pô Kô"]) expect(text).toContain(holder);
});

it("offers another reviewer, and no hand-over to a desk that does not exist, once the reminders are used up", async () => {
  deps.setNow("2022-11-15T03:00:00.000Z");
  const { text } = await openBoard();
  expect(text).toContain("Ghi thêm người thẩm định");
  expect(text).not.toContain("Chuyển nơi khác thẩm định");
});

it("stays within a page's requests", async () => {
  const stores = { ...deps, ...realStores(deps.clock) };
  for (const query of ["", "holder=returned", "holder=reviewer@lm-kon-tum"]) {
    const request = visitProvince("admin", { query });
    const reads = await meter.measure(async () => {
      await withRequestCache(() => showDesk(stores, request));
    });
    expect(reads.requests, query).toBeLessThanOrEqual(pageReadBudget.requests);
  }
});

it.each([
  ["0912 345 678", 'href="tel:'],
  ["", "Ghi số điện thoại"],
])("offers the next remedy once a reviewer with the number %j was added", async (phone, remedy) => {
  deps.setNow("2022-11-15T03:00:00.000Z");
  const form = { role: "reviewer", name: "Y Mai", email: "mai@kontum.example", phone };
  await appointPerson(deps, visitProvince("admin", { params: { organisation: "lm-kon-tum" }, form }));
  const dossier = parsePage(await showDossier(deps, visitProvince("admin", { params: { id: anId("n", 1) } })));
  for (const { html } of [await openBoard(), dossier]) {
    expect(html).not.toContain("Ghi thêm người thẩm định");
    expect(html).toContain(remedy);
  }
});

it("folds the punctual dossiers for a phone only while another is stalled", async () => {
  await store(5, { ...called("HTX Đúng Hạn"), due: "2022-12-01T16:59:59.999Z" });
  const findFold = async () => parse((await openBoard()).html).querySelector(".phone-fold");
  expect((await findFold())?.text).toContain("HTX Đúng Hạn");
  deps.setNow("2022-10-11T03:00:00.000Z");
  expect(await findFold()).toBeNull();
});

it("places a dossier that waits for the administrator in the province, not at the national Alliance", async () => {
  const holder = { role: "administrator", organisationId: nationalAllianceId } as const;
  await store(5, {
    award: "FLAG_PROVINCE",
    route: routeOf("province-review", "cluster-vote"),
    holder,
    reference: "22-0005",
  });

  const page = parsePage(await showDossier(deps, visitProvince("admin", { params: { id: anId("n", 5) } })));
  const { body } = await downloadDesk(
    { ...deps, makeWorkbook: writeWorkbook },
    visitProvince("admin", { query: "as=csv" }),
  );
  const inProvince = { organisation: konTumAlliance.name };
  expect(readTraceTurn(parse(page.html))).toMatchObject(inProvince);
  expect(readDownloadTurn(new TextDecoder().decode(body as Uint8Array), "22-0005")).toMatchObject(inProvince);
});

it("counts a bloc leader's successor among those whom it offers to remind", async () => {
  const due = "2022-11-04T16:59:59.999Z";
  await store(5, { ...called("HTX Sửa Muộn"), state: "returned", current: 0, holder: unit, due });
  deps.setNow("2022-11-07T03:00:00.000Z");
  const offersReminder = async () => (await openBoard()).html.includes('href="/desk/remind');
  expect(await offersReminder()).toBe(false);

  const [holding] = await deps.registry.listSeatHolders(unit, "2022-11-07");
  const by = { actor: { kind: "system" }, givenBy: [], occasion: "1", signsAs: undefined } as const;
  await handOverSeat(deps, { holding: holding!, next: aPerson("moi"), ...by });

  expect(await offersReminder()).toBe(true);
});
