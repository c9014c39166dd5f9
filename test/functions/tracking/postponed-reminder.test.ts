// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { handleBulkAction } from "#functions/desk/actions/handle-bulk-action.handler.ts";
import { remindHolder } from "#functions/desk/actions/remind-holder.handler.ts";
import { remindLateHolders } from "#functions/desk/actions/remind-late/remind-late.handler.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { sendMail } from "#functions/jobs/email/send-mail.handler.ts";
import { nominationFormId } from "#functions/nominations/stages/desk-actions.rules.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { type RealOutbox, startRealOutbox } from "#test/support/real-outbox.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const id = anId("n", 1);
const dailyLimit = 5;
let deps: Awaited<ReturnType<typeof deskFixture>>;
let outbox: RealOutbox;

/** A unit is late with its revision. Its reminder has no personal link, and so may wait. */
beforeEach(async () => {
  deps = await deskFixture();
  const before = await deps.nominate(1);
  const holder = { role: "officer", organisationId: before.ownerId } as const;
  const stage = { ...(await deps.stage(1)), kind: "revision", holder } as const;
  await deps.nominations.save({ before, after: { ...before, state: "returned", holder }, stage, events: [] });
  deps.setNow("2022-10-18T03:00:00.000Z");

  outbox = await startRealOutbox(deps, dailyLimit);
  Object.assign(deps, outbox.ports);
});
afterEach(async () => {
  await outbox.close();
  await deps.close();
});

async function spendQuota() {
  const to = { personId: "khac", name: "Khác", email: "khac@mau.example" };
  const mail = { kind: "notice" as const, to, subject: "Tin", text: "Tin.", html: "<p>Tin.</p>", about: [] };
  for (let number = 1; number < dailyLimit; number += 1)
    await deps.mailer.send({ ...mail, id: `other-mail-${number}` });
}

const post = (fields: Record<string, string>) =>
  aSignedInRequest(signedInAs("admin"), { method: "POST", params: { id }, form: new URLSearchParams(fields) });
const loadFormId = async () => nominationFormId(await deps.nomination(1));

async function open(path: string) {
  const { pathname, searchParams: query } = new URL(path, "https://site.invalid");
  const request = aSignedInRequest(signedInAs("admin"), { path, params: { id }, query });
  const show = { "/desk": showDesk, "/desk/remind": remindLateHolders }[pathname] ?? showDossier;
  return parsePage(await show(deps, request));
}

const follow = async ({ headers }: Reply) => (await open(String(headers?.["location"]))).text;

const remindFromTrace = async () => remindHolder(deps, post({ form: await loadFormId(), to: `/nominations/${id}` }));

describe.each([
  ["the trace", remindFromTrace],
  ["the holder's row", () => handleBulkAction(deps, post({ act: "remind", holder: "returned" }))],
  ["a selection", async () => handleBulkAction(deps, post({ act: "remind", n: `${id} ${await loadFormId()}` }))],
  ["the list of late holders", () => remindLateHolders(deps, post({ holder: "returned" }))],
])("the notice after a reminder from %s", (_place, remind) => {
  const waits = /(Hạn mức gửi thư sắp hết|Thư đang chờ gửi:).{0,120}[Vv]iệc gấp, xin gọi điện/u;

  it("says that it waits for the quota, and advises a call", async () => {
    await spendQuota();
    const text = await follow(await remind());
    expect(text).toMatch(waits);
    expect(text).not.toMatch(/đang được gửi|đi ngay|[Hh]ôm nay đã nhắc|Đã nhắc hôm nay|Đang gửi|\(đang gửi\)/u);
  });

  it("speaks of no wait if it has left", async () => {
    expect(await follow(await remind())).not.toMatch(/chờ gửi|[Hh]ạn mức/u);
    expect(outbox.sent).toHaveLength(1);
  });
});

it("does not say at a second press that the holder was reminded", async () => {
  // Before the deadline, this is not the last reminder.
  deps.setNow("2022-10-11T03:00:00.000Z");
  await spendQuota();
  await remindFromTrace();

  const text = await follow(await remindFromTrace());
  expect(text).toContain("Y Hoa: thư nhắc còn chờ gửi.");
  expect(text).not.toContain("Hôm nay đã nhắc rồi");
});

describe("while a reminder waits for the quota", () => {
  beforeEach(async () => {
    await spendQuota();
    await remindFromTrace();
  });

  it("the trace and its list of emails say so, also hours later", async () => {
    deps.setNow(addSeconds(deps.clock.now(), 5 * 3_600));
    await sendMail(deps);
    const { text } = await open(`/nominations/${id}`);
    expect(text).toContain("Thư nhắc hôm nay còn chờ gửi. Việc gấp, xin gọi điện.");
    expect(text).toMatch(/Thư gần nhất\s*Còn chờ, vì hạn mức gửi thư sắp hết/u);
    expect(text).toContain("(còn chờ gửi; việc gấp, xin gọi điện)");
  });

  it.each(["/desk", "/desk?holder=returned"])("%s says so", async (path) => {
    const { text } = await open(path);
    expect(text).toContain("Thư nhắc hôm nay còn chờ gửi");
    expect(text).not.toContain("Hôm nay đã nhắc rồi");
  });

  it("the trace gives the day on which it leaves at last", async () => {
    deps.setNow(addSeconds(deps.clock.now(), 25 * 3_600));
    await sendMail(deps);
    const { text } = await open(`/nominations/${id}`);
    expect(text).toMatch(/Thư báo việc này\s*19\/10\/2022/u);
    expect(text).not.toContain("chờ gửi");
  });
});
