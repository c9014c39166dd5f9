// @module-tag premerge

import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { listNominations } from "#functions/nominations/list/list-nominations.handler.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { searchDossiers } from "#functions/tracking/search/search-dossiers.handler.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import { aNominationInStage, stageRecordFor } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { pageReadBudget } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

const meter = inProcessReadMeter();
let deps: Awaited<ReturnType<typeof storedFixture>>;
beforeEach(async () => {
  deps = await storedFixture(undefined, meter.through);
});
afterEach(() => deps.close());

const since = "2022-09-01T03:00:00.000Z";
const reviewer = { role: "reviewer", organisationId: "lm-kon-tum" } as const;
const returned = { state: "returned", holder: { role: "officer", organisationId: "htx-kon-tum" } } as const;

/** Stores a dossier as it is after the province's answer, which is later than any before it. */
async function answer(number: number, overrides: Partial<Nomination> = {}): Promise<void> {
  deps.setNow(addSeconds(deps.clock.now(), 1));
  const id = anId("n", number);
  const before = await deps.nominations.find(id);
  const after = aNominationInStage(since, ["province-review", "appraisal"], {
    id,
    nominee: { kind: "individual", name: `Y Mai ${number}`, position: "Thủ kho", organisationId: "htx-kon-tum" },
    allianceId: reviewer.organisationId,
    holder: deskSeat,
    current: 1,
    visit: (before?.visit ?? 0) + 1,
    due: "2022-09-10T16:59:59.999Z",
    ...overrides,
  });
  const answeredBy = { kind: "person", personId: "lan", ...reviewer } as const;
  const stage = { ...stageRecordFor(after, "review"), holder: reviewer, answeredBy, answeredAt: deps.clock.now() };
  await deps.nominations.save({ ...(before && { before }), after, events: [], stage });
}

async function open(path = "/nominations") {
  const request = aSignedInRequest(signedInAs("lan"), { path, query: new URLSearchParams(path.split("?")[1]) });
  const pageContext = { ...request.pageContext, now: deps.clock.now() };
  const page = parsePage(await withRequestCache(() => listNominations(deps, { ...request, pageContext })));
  const numbers = page.links.flatMap(({ href }) => /\/n-(\d+)$/u.exec(href)?.[1] ?? []).map(Number);
  return { ...page, numbers, next: page.links.find(({ text }) => text === "Xem tiếp")?.href };
}

it("reaches each answered dossier once, with the held and returned ones on the first page", async () => {
  const interrupted: Partial<Nomination>[] = [
    returned,
    { ...returned, award: "FLAG_PROVINCE" },
    { objected: since },
    { refusal: { proposalId: anId("p", 1), at: since } },
    { frozen: { kind: "complaint", paper: "Đơn số 1", note: "Đang xác minh", at: since, by: "desk" } },
  ];
  const all = Array.from({ length: 300 }, (_, index) => index);
  for (const number of all) await answer(number, interrupted[number]);
  for (const number of [10, 60, 100]) await answer(number);

  const first = await open();
  expect(first.numbers.slice(0, 5).toSorted((a, b) => a - b)).toEqual([0, 1, 2, 3, 4]);
  expect(first.text).toContain("chỉ tính hồ sơ ở trang này");

  const listed = [...first.numbers];
  for (let page = first; page.next !== undefined;) {
    page = await open(page.next);
    listed.push(...page.numbers);
  }
  expect(listed.toSorted((a, b) => a - b)).toEqual(all);

  for (const path of ["/nominations", first.next]) {
    const reads = await meter.measure(() => open(path));
    for (const figure of ["requests", "items", "kilobytes"] as const)
      expect(reads[figure]).toBeLessThanOrEqual(pageReadBudget[figure]);
  }
});

it("keeps held and returned dossiers in one order, in whichever order the table returns their counters", async () => {
  await answer(1, { objected: since });
  await answer(2, returned);
  const counts = await deps.nominations.countOpen([reviewer]);
  const countOpen = vi.spyOn(deps.nominations, "countOpen");

  for (const order of [counts, counts.toReversed()]) {
    countOpen.mockResolvedValue(order);
    expect((await open()).numbers).toEqual([1, 2]);
  }
});

it("groups open dossiers by place and ended ones by outcome, with their totals", async () => {
  await answer(1, { state: "closed", ending: "decided" });
  await answer(2, returned);
  await answer(3, returned);

  const { text } = await open();
  expect(text).toMatch(
    /Không có hồ sơ nào đang chờ tỉnh.*chờ bổ sung \(2\).*Đã kết thúc Đã có quyết định khen thưởng \(1\)/u,
  );
  expect(text).not.toContain("ở trang này");
});

it("lists a resubmitted dossier only as waiting, and tags it when it is late", async () => {
  await answer(1, { holder: reviewer, current: 0 });
  expect(await open()).toMatchObject({
    numbers: [1],
    text: expect.stringMatching(/Đang chờ tỉnh thẩm định.*Quá hạn/u),
  });
});

it("leaves out another province's dossier, which its reviewer may no longer read", async () => {
  await answer(1, { ...returned, allianceId: "lm-gia-lai" });
  await answer(2, returned);
  expect((await open()).numbers).toEqual([2]);
});

it("restarts the list at a malformed cursor", async () => {
  await answer(1);
  expect((await open("/nominations?answered=%00x")).numbers).toEqual([1]);
});

it.each<[string, Partial<Nomination>]>([
  ["that the desk appraised", { allianceId: "lm-kon-tum" }],
  ["that ended before a merger", { allianceId: "former", province: "Sa Thầy", state: "closed", ending: "not-chosen" }],
])("points to the search, which finds a dossier %s", async (_, fields) => {
  const alliance = (await deps.registry.findOrganisation("lm-kon-tum"))!;
  const former = { ...alliance, id: "former", name: "Liên minh HTX Sa Thầy", province: "Sa Thầy", until: "2022-09-30" };
  await deps.registry.saveEdit(
    { organisations: [former, { ...alliance, predecessors: [former.id] }] },
    { kind: "corrected", actor: { kind: "system" }, facts: {} },
  );
  const nominee = { kind: "individual", name: "Y Mai", organisationId: "htx-po-ko" } as const;
  const after = aNominationInStage(since, ["province-review", "appraisal"], {
    nominee,
    holder: deskSeat,
    current: 1,
    ...fields,
  });
  await deps.nominations.save({ after, events: [] });

  expect((await open()).links).toContainEqual({ text: "tìm theo mã hồ sơ hoặc tên đơn vị", href: "/search" });
  const request = aSignedInRequest(signedInAs("lan"), { query: new URLSearchParams({ q: "HTX Pô Kô" }) });
  expect(parsePage(await searchDossiers(deps, request)).html).toContain(`/nominations/${after.id}`);
});
