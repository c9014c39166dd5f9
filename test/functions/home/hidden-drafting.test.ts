// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { showHome } from "#functions/home/show-home.handler.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { sendDailyDigestNow } from "#functions/work/digest/send-daily-digest.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { pageReadBudget } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { homeFixture } from "./home-fixture.ts";

const meter = inProcessReadMeter();
let deps: Awaited<ReturnType<typeof homeFixture>>;

const listedCount = 110;
const later = "2022-10-28T16:59:59.999Z";

/** One unsigned decision lists more dossiers than the desk's queue holds. */
beforeEach(async () => {
  deps = await homeFixture(meter.through);
  for (let number = 1; number <= listedCount; number += 1)
    await deps.waitAt(number, "decision", { decisionId: anId("d", 1) });
  await deps.awaitSignature(1, "HTX Đã Trình", listedCount);
  deps.setNow("2022-10-10T02:00:00.000Z");
});
afterEach(() => deps.close());

const arriveLater = (number: number, overrides = {}) => deps.waitAt(number, "decision", { due: later, ...overrides });

it("asks the desk for nothing while the decision lists every dossier", async () => {
  const { text } = await deps.home("desk");
  expect(text).not.toContain("Lập quyết định");
  expect(text).not.toContain("chưa hiện ở đây");
});

it("asks the desk to draft for a dossier that arrives behind them", async () => {
  await arriveLater(200);
  expect(await deps.rows("desk")).toEqual([expect.stringMatching(/^Lập quyết định.*HTX Số 200/u)]);
});

it("asks for that draft in the daily email too", async () => {
  await arriveLater(200);
  await sendDailyDigestNow(deps, signedInAs("desk").person);
  expect(deps.mails.at(-1)?.text).toContain("HTX Số 200");
});

it("asks for that draft in another season, although older dossiers there have their decision", async () => {
  for (let number = 201; number <= 206; number += 1)
    await deps.waitAt(number, "decision", { seasonId: "dot-xuat", decisionId: anId("d", 201), due: later });
  await deps.awaitSignature(201, "HTX Đã Trình", 6);
  await arriveLater(207, { seasonId: "dot-xuat" });
  expect(await deps.rows("desk")).toEqual([expect.stringContaining("HTX Số 207")]);
});

it("asks the desk to draft again for the dossier of a cancelled decision", async () => {
  await arriveLater(200, { decisionId: anId("d", 200) });
  await deps.awaitSignature(200);
  await deps.decisions.save({ ...(await deps.decisions.find(anId("d", 200)))!, state: "cancelled" });
  expect(await deps.rows("desk")).toEqual([expect.stringContaining("HTX Số 200")]);
});

it("says that more waits if too many of the same day's dossiers follow it", async () => {
  await arriveLater(200, { since: "2022-10-09T18:00:00.000Z" });
  expect((await deps.home("desk")).text).toContain("chưa hiện ở đây");
});

it("keeps the desk's home page within its budget", async () => {
  for (let number = 200; number < 310; number += 1) await arriveLater(number);
  const request = aPageRequest({ path: "/" }, signedInAs("desk"));
  const reads = await meter.measure(() => withRequestCache(() => showHome(deps, request)));
  for (const figure of ["requests", "items", "kilobytes"] as const)
    expect(reads[figure], figure).toBeLessThanOrEqual(pageReadBudget[figure]);
});

it("asks for that draft although a dossier on hold is first in the queue", async () => {
  await deps.waitAt(199, "decision", { due: "2022-10-18T16:59:59.999Z", objected: deps.clock.now() });
  await arriveLater(200);
  expect(await deps.rows("desk")).toEqual([expect.stringMatching(/^Lập quyết định.*HTX Số 200/u)]);
});

it("says that more waits if it finds only a dossier on hold", async () => {
  await arriveLater(200, { since: "2022-10-09T18:00:00.000Z" });
  await arriveLater(201, { objected: deps.clock.now() });
  expect((await deps.home("desk")).text).toContain("chưa hiện ở đây");
});

it("asks for a later day's draft if the first day's cannot be found", async () => {
  await arriveLater(200, { since: "2022-10-09T18:00:00.000Z" });
  deps.setNow("2022-10-12T02:00:00.000Z");
  await arriveLater(201, { due: "2022-10-31T16:59:59.999Z" });
  expect(await deps.rows("desk")).toEqual([expect.stringMatching(/^Lập quyết định.*ít nhất 1/u)]);
});

it("does not say that nothing waits while a dossier is not shown", async () => {
  await arriveLater(200, { since: "2022-10-09T18:00:00.000Z" });
  expect((await deps.home("desk")).headings[0]).toBe("Có hồ sơ đang chờ");
});
