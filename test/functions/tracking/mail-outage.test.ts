// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { handleBulkAction } from "#functions/desk/actions/handle-bulk-action.handler.ts";
import { remindHolder } from "#functions/desk/actions/remind-holder.handler.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { recordBounce } from "#functions/jobs/email/record-bounce.handler.ts";
import { sendMail } from "#functions/jobs/email/send-mail.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { nominationFormId } from "#functions/nominations/stages/desk-actions.rules.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { sendDailyDigestNow, sendDailyDigestsForHeldMails } from "#functions/work/digest/send-daily-digest.ts";
import { buildStall } from "#functions/work/stalls/stall.rules.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { type RealOutbox, startRealOutbox } from "#test/support/real-outbox.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
let outbox: RealOutbox;

beforeEach(async () => {
  deps = await deskFixture();
  outbox = await startRealOutbox(deps);
  Object.assign(deps, outbox.ports);
  // Each failed attempt is logged.
  vi.spyOn(console, "log").mockReturnValue();
  vi.spyOn(console, "error").mockReturnValue();
});
afterEach(async () => {
  vi.restoreAllMocks();
  await outbox.close();
  await deps.close();
});

const id = anId("n", 1);
const monday = "2022-10-10T03:00:00.000Z";
const goToDay = (day: number, hours = 0) => {
  deps.setNow(addSeconds(monday, day * 86_400 + hours * 3_600));
};
const lan = signedInAs("lan").person;
const correctAddress = "Sửa địa chỉ thư";

async function readPages(who = "admin") {
  const viewer = signedInAs(who);
  const dossier = parse(String((await showDossier(deps, aSignedInRequest(viewer, { params: { id } }))).body));
  const rows = dossier.querySelectorAll(".trace dl > div");
  const lastMail = rows.find(({ text }) => text.startsWith("Thư gần nhất"))?.querySelector("dd")?.text;
  const board = who === "admin" ? parsePage(await showDesk(deps, aSignedInRequest(viewer))).text : "";
  return { dossier, trace: dossier.querySelector(".trace")!.text, lastMail, board };
}

const aMail = (personId: string, fields: Partial<Mail> = {}): Mail => ({
  id: `mail-for-${personId}`,
  kind: "daily",
  to: { personId, name: personId, email: `${personId}@mau.example` },
  subject: "Việc riêng của người nhận",
  text: "Nội dung riêng.",
  html: "<p>Nội dung riêng.</p>",
  about: [personId],
  ...fields,
});

/** The review opens before working hours, so no digest announces it. */
async function nominateUnannounced() {
  goToDay(0, -6);
  const before = await deps.nominate(1);
  const submitted = { kind: "submitted", at: before.since, actor: { kind: "system" }, facts: {} } as const;
  await deps.nominations.save({ before, after: before, events: [submitted] });
  goToDay(0);
}

describe("the holder's emails", () => {
  it("are listed for the desk without a digest's subject, and the row says when the last one left", async () => {
    await nominateUnannounced();
    expect((await readPages()).lastMail).toBe("Chưa có thư nào từ khi nhận việc này");

    await deps.mailer.send(aMail("lan"));
    const { dossier, lastMail } = await readPages();
    expect(lastMail).toMatch(/^Đã gửi ngày 10\/10/u);
    expect(dossier.text).toContain("Thư hằng ngày (đã gửi)");
    expect(dossier.text).not.toContain("Việc riêng");
  });

  it("are hidden from the unit", async () => {
    await deps.nominate(1);
    const { dossier, lastMail } = await readPages("hoa");
    expect([lastMail, dossier.text.includes("Gửi thư cho")]).toEqual([undefined, false]);
  });

  it.each(["ballot-receipt", "ballot-reminder", "mandate-ended"] as const)("never include a %s", async (kind) => {
    await nominateUnannounced();
    await deps.mailer.send(aMail("lan", { kind }));
    const { dossier, lastMail } = await readPages();
    expect([lastMail, dossier.text.includes("Gửi thư cho")]).toEqual(["Chưa có thư nào từ khi nhận việc này", false]);
  });

  it("leave out those from before the work arrived", async () => {
    goToDay(-1);
    await deps.mailer.send(aMail("lan"));
    await nominateUnannounced();
    expect((await readPages()).lastMail).toMatch(/^Chưa có thư nào/u);
  });

  it("offer to correct the address after a bounce", async () => {
    await deps.nominate(1);
    await recordBounce(deps, { mailId: outbox.sent[0]!.id });
    const { trace, board, lastMail } = await readPages();
    expect(lastMail).toMatch(/^Gửi ngày 10\/10.*bị trả lại/u);
    for (const page of [trace, board]) expect(page).toContain(correctAddress);
  });
});

describe("a reminder from another dossier of the same holder", () => {
  async function remindOfOther() {
    const other = (await deps.nominations.find(anId("n", 2)))!;
    const form = new URLSearchParams({ form: nominationFormId(other) });
    await remindHolder(deps, aSignedInRequest(signedInAs("admin"), { method: "POST", params: { id: other.id }, form }));
  }

  beforeEach(async () => {
    await nominateUnannounced();
    goToDay(0, -6);
    await deps.nominate(2);
    goToDay(0);
    await remindOfOther();
  });

  it("is listed without its subject", async () => {
    const { dossier, trace, lastMail } = await readPages();
    expect(trace).toContain("Hôm nay đã nhắc rồi");
    expect(lastMail).toMatch(/^Đã gửi ngày 10\/10/u);
    expect(dossier.text).not.toContain(outbox.sent.at(-1)!.subject);
  });

  it("counts if only its second attempt left", async () => {
    await recordBounce(deps, { mailId: outbox.sent.at(-1)!.id });
    goToDay(0, 1);
    await remindOfOther();

    const { trace, lastMail } = await readPages();
    expect(trace).toContain("Hôm nay đã nhắc rồi");
    expect(lastMail).toMatch(/^Đã gửi ngày 10\/10/u);
  });
});

describe("while no email leaves", () => {
  beforeEach(() => {
    outbox.service.isDown = true;
  });

  /** Each day's digest replaces the one before. */
  async function queueDigests(days: readonly number[]) {
    await deps.nominate(1);
    for (const day of days) {
      goToDay(day);
      await sendDailyDigestNow(deps, lan);
      goToDay(day, 0.1);
      await sendMail(deps);
    }
  }

  it("pages advise a call, and neither blame the address nor call the reminders used up", async () => {
    await queueDigests([7, 14, 18]);
    const { trace, board, lastMail } = await readPages();
    expect(lastMail).toMatch(/^Chưa đi được, còn chờ ở phía hệ thống từ 10\/10/u);
    for (const page of [trace, board]) {
      expect(page).toContain("báo người vận hành");
      expect(page).not.toMatch(/địa chỉ thư|hết lượt nhắc/u);
    }
  });

  it("the same reminders would be used up if they had left", async () => {
    outbox.service.isDown = false;
    await queueDigests([7, 14, 18]);
    const { trace, board } = await readPages();
    for (const page of [trace, board]) expect(page).toContain("hết lượt nhắc");
  });

  it("the stall dates from the first unsent email", async () => {
    await queueDigests([1, 2, 3]);
    goToDay(3, 0.2);
    await sweepDeadlines(deps);
    expect(await deps.stalls.listAll()).toMatchObject([{ kind: "unreached", mail: "waiting", since: monday }]);
  });

  it("the row later says when the email should have left", async () => {
    await queueDigests([1, 2]);
    outbox.service.isDown = false;
    goToDay(3);
    await sendMail(deps);
    expect(outbox.sent.filter(({ to }) => to === lan.email)).toHaveLength(1);
    expect((await readPages()).lastMail).toMatch(/^Đã gửi ngày 13\/10.*lẽ ra phải gửi từ 10\/10/u);
  });

  it("an email that expires is said never to have left, until a later one does", async () => {
    await nominateUnannounced();
    await deps.mailer.send(aMail("lan"));
    goToDay(15);
    await sendMail(deps);
    const { trace, board, lastMail } = await readPages();
    expect(lastMail).toMatch(/^Chưa từng được gửi đi.*10\/10/u);
    for (const page of [trace, board]) {
      expect(page).toContain("chưa từng được gửi đi");
      expect(page).not.toMatch(/địa chỉ thư|kiểm tra địa chỉ|bị trả lại|hết lượt nhắc/u);
    }

    outbox.service.isDown = false;
    goToDay(16);
    await sendDailyDigestNow(deps, lan);
    expect((await readPages()).trace).not.toContain("Thư chưa tới");
  });

  async function remindFromTrace() {
    const form = new URLSearchParams({ form: nominationFormId((await deps.nominations.find(id))!) });
    return remindHolder(deps, aSignedInRequest(signedInAs("admin"), { method: "POST", params: { id }, form }));
  }

  function remindFromBoard() {
    const form = new URLSearchParams({ act: "remind", holder: "reviewer@lm-kon-tum" });
    return handleBulkAction(deps, aSignedInRequest(signedInAs("admin"), { method: "POST", form }));
  }

  it.each([
    ["trace", remindFromTrace],
    ["board", remindFromBoard],
  ] as const)("a holder whose last reminder expired can be reminded once more from the %s", async (page, remind) => {
    await nominateUnannounced();
    goToDay(14);
    await deps.mailer.send(aMail("lan"));
    goToDay(29);
    await sendMail(deps);
    outbox.service.isDown = false;
    expect((await readPages())[page]).toContain("Nhắc lại");

    await remind();
    goToDay(30);
    await deps.mailRecords.resolveBounces();
    await remind();
    expect(outbox.sent.filter(({ to }) => to === lan.email)).toHaveLength(1);
    expect((await readPages())[page]).toContain("hết lượt nhắc");
  });

  it("an old form queues no further reminder, and does not say that the others have left", async () => {
    await queueDigests([7, 14, 18]);
    const query = new URL(String((await remindFromTrace()).headers?.["location"]), "http://x").searchParams;
    const { text } = parsePage(
      await showDossier(deps, aSignedInRequest(signedInAs("admin"), { params: { id }, query })),
    );
    expect(text).toMatch(/Không gửi thêm.*thư chưa đi được/su);
    expect(text).not.toMatch(/hết (\d )?lượt nhắc/u);
  });

  it("a bounce beside an older waiting email offers only the bounced address", async () => {
    const people = [{ id: "minh", name: "A Minh", email: "minh@kon-tum.example" }];
    const roles = [{ role: "reviewer", organisationId: "lm-kon-tum", personId: "minh", from: "2021-01-01" }];
    await deps.importRegistryFile(RegistryFile.parse({ people, roles }));
    await nominateUnannounced();
    await deps.mailer.send(aMail("lan"));
    goToDay(1);
    await deps.mailer.send(aMail("minh"));
    await recordBounce(deps, { mailId: "mail-for-minh" });

    const { dossier, board, lastMail } = await readPages();
    const link = dossier.querySelectorAll("a").find(({ text }) => text.includes(correctAddress));
    expect(link?.attributes["href"]).toContain("/minh");
    expect(lastMail).toMatch(/Y Lan: Chưa đi được/u);
    expect(lastMail).toMatch(/A Minh: .*bị trả lại/u);
    expect(board).toContain(correctAddress);
    expect(board).toContain("Thư gửi lan chưa đi được");
  });

  it("a stall of data format 16, which names a person without a reason, blames no address", async () => {
    const nomination = await deps.nominate(1);
    const stall = buildStall(nomination, "unreached", monday, { names: [lan.name], personId: lan.id });
    await deps.stalls.saveMany([{ nominationId: id, stall }]);
    // The page reads only the latest undelivered emails, and hers is not among them.
    const listLatestUndelivered = () => Promise.resolve({ undelivered: new Map(), isCut: true });
    Object.assign(deps, { mailRecords: { ...deps.mailRecords, listLatestUndelivered } });

    const { trace } = await readPages();
    expect(trace).toContain("Xin gọi điện cho người chưa nhận được thư");
    expect(trace).not.toContain(correctAddress);
  });

  it.each([10, 20])("a held notice arrives once after %i days", async (days) => {
    await deps.mailer.send(aMail("admin", { kind: "notice", about: [], mayWait: true }));
    for (let day = 0; day <= days + 1; day += 1) {
      outbox.service.isDown = day < days;
      goToDay(day);
      await sendDailyDigestsForHeldMails(deps, () => false);
      goToDay(day, 2);
      await sendMail(deps);
    }
    expect(outbox.sent.filter(({ body }) => body.includes("Nội dung riêng"))).toHaveLength(1);
  });
});
