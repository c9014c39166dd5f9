// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { nameStandIn } from "#functions/registry/seats/stand-in/name-stand-in.handler.ts";
import { withdrawProposal } from "#functions/registry/second-approval/withdraw-proposal.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { homeFixture } from "#test/functions/home/home-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { cutOff, sweepLater } from "#test/support/cut-off.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { seatChangeDriver } from "../registry/seat-change-fixture.ts";
import { play } from "./season-events.ts";

let deps: Awaited<ReturnType<typeof homeFixture>>;
beforeEach(async () => {
  deps = await homeFixture();
});
afterEach(() => deps.close());

async function passDays(...spans: readonly number[]) {
  for (const days of spans) {
    await play(deps, { act: "wait", days }, 0);
    expect((await sweepDeadlines(deps)).failed).toBe(0);
  }
}

const asAdministrator = () => aSignedInRequest(signedInAs("admin"), { params: { id: anId("n", 1) } });

describe("a decision that was agreed to, but could not be issued", () => {
  const cause = "Người ký đã đồng ý, nhưng hệ thống chưa ban hành được quyết định";
  const readPages = async () => [
    parsePage(await showDossier(deps, asAdministrator())).text,
    parsePage(await showDesk(deps, asAdministrator())).text,
    (await deps.home("admin")).text,
  ];

  beforeEach(async () => {
    await play(deps, { act: "sign" }, 1);
    const decision = await deps.decisions.find(anId("d", 1));
    await deps.decisions.save({ ...decision!, state: "approved" });
  });

  it("is blamed on the system, and no page seeks a stand-in", async () => {
    await passDays(15, 7);
    for (const text of await readPages()) {
      expect(text).toContain(cause);
      expect(text).not.toMatch(/chưa ký|ký thay|Cử người làm thay|[Xx]ử lý thay/u);
    }
  });

  it("is not passed on, so no email says that it is unsigned", async () => {
    await passDays(15, 7, 1);
    expect((await deps.nominations.find(anId("n", 1)))?.wait?.passedOn).toBeUndefined();
    expect(deps.mails.filter(({ text }) => /chưa\sđược\ský|ký\sthay/u.test(text))).toEqual([]);
  });

  it("does not tell the unit that the signature comes next", async () => {
    const request = aSignedInRequest(signedInAs("hoa"), { params: { id: anId("n", 1) } });
    const { text } = parsePage(await showDossier(deps, request));
    expect(text).toContain("Khi có kết quả hoặc cần bổ sung, hệ thống gửi thư báo.");
    expect(text).not.toContain("Bước tiếp theo");
  });

  it("keeps its cause after the signer has left", async () => {
    await play(deps, { act: "leave", personId: "chu-tich" }, 0);
    await passDays(15, 7);
    expect((await readPages())[0]).toContain(cause);
  });
});

describe("the home page of an administrator", () => {
  const standInRow = "Tìm người làm thay để ký: HTX Số 1.";

  it("lists a dossier once whose chairman is late", async () => {
    await play(deps, { act: "sign" }, 1);
    await passDays(15, 7);
    expect((await deps.rows("admin")).filter((row) => row.includes("HTX Số 1"))).toEqual([standInRow]);
  });

  it("still asks her to chase it while no other row covers it", async () => {
    await play(deps, { act: "sign" }, 1);
    await passDays(15);
    expect(await deps.rows("admin")).toContain("Đôn đốc nơi đang giữ: HTX Số 1.");
  });

  it("counts only the other late dossiers, with their own delay", async () => {
    await play(deps, { act: "sign" }, 1);
    await passDays(15, 7);
    await deps.waitAt(2, "province-review", { due: "2022-10-31T16:59:59.999Z" });
    const { text } = await deps.home("admin");
    expect(text).toContain(standInRow);
    expect(text).toMatch(/Đôn đốc nơi đang giữ: 1 hồ sơ Quá hạn 1 ngày/u);
  });

  it("lists a dossier once that has passed to her from the desk", async () => {
    await play(deps, { act: "arrive", stage: "appraisal" }, 1);
    await passDays(15, 7);
    expect((await deps.rows("admin")).filter((row) => row.includes("HTX Số 1"))).toHaveLength(1);
  });

  it("leaves the tasks of the daily email whole", async () => {
    await play(deps, { act: "sign" }, 1);
    await passDays(15, 7);
    const { rows } = await loadTasks(deps, signedInAs("admin"));
    expect(rows.map(({ kind }) => kind)).toEqual(expect.arrayContaining(["overdue", "standIn"]));
  });
});

describe("the proposal of the chairman's stand-in", () => {
  const deputy = { name: "Trần Thị Phó", email: "pho@vca.example", phone: "", from: "2022-10-12", until: "2022-11-30" };
  async function propose(by: string, fields: Partial<typeof deputy> = {}) {
    const form = new URLSearchParams({ ...deputy, seat: "chairman@lien-minh-htx-viet-nam", ...fields });
    const reply = await nameStandIn(deps, aSignedInRequest(signedInAs(by), { method: "POST", form }));
    return reply.headers?.["location"];
  }
  const openForm = async (by: string, query = "") =>
    parsePage(await nameStandIn(deps, aSignedInRequest(signedInAs(by), { query: new URLSearchParams(query) })));
  const findProposal = async () => (await deps.seatChanges.listPending())[0]!;
  const withdraw = (by: string, proposal: string, method: "GET" | "POST" = "POST") =>
    withdrawProposal(deps, aSignedInRequest(signedInAs(by), { method, params: { proposal } }));
  const resultsFor = (personId: string) =>
    deps.mails
      .filter(({ id, to }) => id.startsWith("proposal-result-") && to.personId === personId)
      .map(({ text }) => text.replaceAll(/\s+/gu, " "));

  async function proposeToCouncil() {
    await propose("admin");
    deps.setNow(addSeconds((await findProposal()).expires, 10 * 3_600));
    await sweepDeadlines(deps);
  }

  describe("while an administrator has the task to find one", () => {
    const days = { from: "2022-11-01" };
    const isAsked = async () => (await deps.rows("admin")).some((row) => row.startsWith("Tìm người làm thay"));
    beforeEach(async () => {
      await play(deps, { act: "sign" }, 1);
      await passDays(15, 7);
    });

    it("hides it until the proposal is refused", async () => {
      expect(await isAsked()).toBe(true);
      await propose("admin", days);
      expect(await isAsked()).toBe(false);
      await deps.seats.answer("chu-tich", "refused");
      expect(await isAsked()).toBe(true);
    });

    it("hides it until the proposal is withdrawn", async () => {
      await propose("admin", days);
      await withdraw("admin", (await findProposal()).id);
      expect(await isAsked()).toBe(true);
    });

    it("hides it until the proposal lapses", async () => {
      await propose("admin", days);
      deps.setNow((await findProposal()).expires);
      expect(await isAsked()).toBe(true);
    });

    it.each([
      ["2022-11-01", false],
      ["2022-11-28", true],
    ])("if the chairman proposes one from %s, she is asked: %s", async (from, expected) => {
      await propose("chu-tich", { from });
      expect([await deps.seatChanges.listPending(), await isAsked()]).toEqual([[expect.anything()], expected]);
    });
  });

  it("is listed on its proposer's form while it waits, and on nobody else's", async () => {
    await propose("admin");
    const { id } = await findProposal();
    const isListed = async (by: string) =>
      (await openForm(by)).links.some(({ href, text }) => href.endsWith(id) && text.includes(deputy.name));
    expect([await isListed("admin"), await isListed("desk")]).toEqual([true, false]);

    await withdraw("admin", id);
    expect(await isListed("admin")).toBe(false);
  });

  it("names those who may approve it to a chairman who made it", async () => {
    const location = await propose("chu-tich");
    const { id } = await findProposal();
    expect(location).toContain(id);
    expect(parsePage(await withdraw("chu-tich", id, "GET")).text).toContain("Những người trả lời được: Trần Quản");
  });

  it("is not made again on the next day", async () => {
    const location = await propose("admin");
    const asked = deps.seats.approversAsked();
    deps.setNow("2022-10-11T03:00:00.000Z");
    expect(await propose("admin")).toBe(location);
    expect(await deps.seatChanges.listPending()).toHaveLength(1);
    expect(deps.seats.approversAsked()).toEqual(asked);
  });

  it.each([{ until: "2022-11-29" }, { name: "Trần Thị Phố" }, { name: "Lê Khác", email: "khac@vca.example" }])(
    "does not stop another with %j",
    async (fields) => {
      await propose("admin");
      await propose("admin", fields);
      expect(await deps.seatChanges.listPending()).toHaveLength(2);
    },
  );

  it("can be made again once it is withdrawn", async () => {
    const location = await propose("admin");
    await withdraw("admin", (await findProposal()).id);
    expect(await propose("admin")).not.toBe(location);
  });

  it("tells the heads, the members and the proposer once that a member approved it", async () => {
    await proposeToCouncil();
    await deps.seats.answer("council-3", "agreed");
    await sweepLater(deps);

    for (const asked of ["chu-tich", "council-1", "council-2"])
      expect(resultsFor(asked)).toEqual([expect.stringMatching(/Ủy viên 3 đã đồng ý.*Không ai cần trả lời.*Thị Phó/u)]);
    expect(resultsFor("admin")).toEqual([expect.stringContaining("Ủy viên 3 đã đồng ý đề nghị dưới đây của ông/bà.")]);
  });

  it("tells the chairman of a refusal, and the proposer only in the refusal's own email", async () => {
    await proposeToCouncil();
    await deps.seats.answer("council-3", "refused");

    expect(resultsFor("chu-tich")).toEqual([expect.stringContaining("Ủy viên 3 không đồng ý")]);
    expect(resultsFor("admin")).toEqual([]);
    expect(deps.mails.filter(({ kind }) => kind === "seat-refused")).toMatchObject([{ to: { personId: "admin" } }]);
  });

  it("tells the chairman of a withdrawal before the council was asked, and no member", async () => {
    await propose("admin");
    await withdraw("admin", (await findProposal()).id);
    expect(resultsFor("chu-tich")).toEqual([expect.stringContaining("Trần Quản đã rút")]);
    expect(resultsFor("council-2")).toEqual([]);
  });

  it("tells the council's chair, who was asked in the absent chairman's place", async () => {
    await propose("admin");
    await deps.seats.answer("chu-tich", "agreed");
    expect(resultsFor("council-1")).toEqual([expect.stringContaining("Không ai cần trả lời nữa")]);
  });

  describe("whose first day has passed", () => {
    const remainingDays = /18\/10\/2022 – [^–]*30\/11\/2022/u;
    beforeEach(proposeToCouncil);

    it("is listed with the days that remain", async () => {
      expect((await openForm("admin")).text).toMatch(remainingDays);
    });

    it("is not made again for the days that remain", async () => {
      const { id } = await findProposal();
      expect(await propose("admin", { from: "2022-10-18" })).toContain(id);
    });

    it("is announced with the day of its approval as the first", async () => {
      await deps.seats.answer("council-3", "agreed");
      for (const told of ["admin", "chu-tich"])
        expect(resultsFor(told)).toEqual([expect.stringMatching(remainingDays)]);
    });
  });

  it("ends the advice to name a stand-in on the decision's page once it is approved", async () => {
    const readDecision = async () =>
      parsePage(await showDecision(deps, aSignedInRequest(signedInAs("desk"), { params: { id: anId("d", 1) } }))).text;
    await play(deps, { act: "sign" }, 1);
    await passDays(11, 4, 3, 4);
    await propose("admin", { from: "2022-11-01" });
    expect(await readDecision()).toContain("cử người ký thay");

    await deps.seats.answer("chu-tich", "agreed");
    expect(await readDecision()).toContain("Đã hết lượt nhắc qua thư; xin gọi điện cho người ký thay.");
  });

  it("lets the sweep tell the proposer if the answer died before its emails", async () => {
    await propose("admin");
    await cutOff(deps, "registry.saveEdit", (dying) => seatChangeDriver(dying).answer("chu-tich", "agreed"));
    expect(resultsFor("admin")).toEqual([]);
    await sweepLater(deps);
    expect(resultsFor("admin")).toHaveLength(1);
  });
});
