import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { writeWorkbook } from "../../../functions/adapters/spreadsheets/write-workbook.ts";
import { gatherDecision } from "../../../functions/decisions/draft/draft-decision.ts";
import { downloadDesk } from "../../../functions/desk/board/download-desk.ts";
import { showDesk } from "../../../functions/desk/board/show-desk.ts";
import { helpSeveral } from "../../../functions/desk/several/help-several.ts";
import { remind } from "../../../functions/desk/remind.ts";
import { recordBounce } from "../../../functions/desk/sweep/record-bounce.ts";
import { sweepDeadlines } from "../../../functions/desk/sweep/sweep-deadlines.ts";
import { escalateStage } from "../../../functions/nominations/stages/escalate-stage.ts";
import { plainText } from "../../../schemas/values/plain-text.ts";
import { reviewDossier } from "../../../functions/nominations/review/review-dossier.ts";
import { aViewer, reviewVisit, visitBy } from "../../support/a-request.ts";
import { anId } from "../../support/a-session.ts";
import { deskWorld } from "../../support/desk-fixture.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;

beforeEach(async () => {
  world = await deskWorld();
  await world.nominate(1); // Opened on Monday 10/10/2022, due on Monday 17/10.
});
afterEach(() => world.close());

const viewer = async () => ({
  ...aViewer(),
  seats: await world.registry.seatsOf("desk", "2022-10-10"),
});
const sweepAt = async (now: string) => {
  world.setNow(now);
  return sweepDeadlines(world)();
};
const stalls = async () => (await world.stalls.worst(10)).items.map(({ kind }) => kind);
const board = async (query = "") =>
  String(
    (await showDesk(world)(visitBy(await viewer(), { query: new URLSearchParams(query) }))).body,
  );

describe("the sweep notes why a nomination does not move", () => {
  it("when it is overdue, and no more when it was answered", async () => {
    await sweepAt("2022-10-14T03:00:00.000Z");
    expect(await stalls()).toEqual([]);
    await sweepAt("2022-10-18T03:00:00.000Z");
    expect(await stalls()).toEqual(["overdue"]);
    expect(await board()).toContain("Quá hạn trả lời");
    await reviewDossier(world)(reviewVisit(world.tokens("lan").at(-1)!, { answer: "approve" }));
    expect(await board()).toContain("Không có hồ sơ nào đang vướng");
    await sweepAt("2022-10-18T04:00:00.000Z");
    expect(await stalls()).toEqual([]);
  });

  it("when mails come back, since the first that did after the last that arrived", async () => {
    const remindAt = async (now: string) => {
      world.setNow(now);
      const one = [await world.nomination(1)];
      const seat = (await viewer()).seats[0]!;
      expect((await remind(world)(one, seat)).count).toBe(1);
      return world.mails.findLast(({ to }) => to.personId === "lan")!.id;
    };
    await remindAt("2022-10-11T03:00:00.000Z");
    const lost = await remindAt("2022-10-12T03:00:00.000Z");
    await recordBounce(world)({ mailId: lost });
    await recordBounce(world)({ mailId: await remindAt("2022-10-13T03:00:00.000Z") });
    await sweepAt("2022-10-13T05:00:00.000Z");
    expect(await world.stalls.all()).toMatchObject([
      { kind: "unreached", since: "2022-10-12T03:00:00.000Z" },
    ]);
  });

  it("and it is found by the name of whoever has it, in whole words", async () => {
    const none = "Không có hồ sơ nào khớp";
    const { name } = (await world.registry.person("lan"))!;
    const [last = ""] = plainText(name).split(" ").slice(-1);
    expect(await board(`name=${plainText(name)}`)).toContain("HTX Pô Kô");
    expect(await board(`name=${last}`)).not.toContain(none);
    expect(await board(`name=${last.slice(0, -1)}`)).toContain(none);
  });

  it("and the list tells it of each row, narrowed too, as do its files", async () => {
    await sweepAt("2022-10-18T03:00:00.000Z");
    const why = "Quá hạn trả lời từ 17/10/2022";
    const query = new URLSearchParams("province=kon tum&as=csv");
    const download = downloadDesk({ ...world, makeWorkbook: writeWorkbook });
    const asFile = async () =>
      new TextDecoder().decode(
        (await download(visitBy(await viewer(), { query }))).body as Uint8Array,
      );
    expect(await asFile()).toContain(`,${why}\r\n`);
    world.setNow("2022-10-14T03:00:00.000Z");
    const [stall] = await world.stalls.all();
    const { nominationId } = stall!;
    await world.stalls.note([{ nominationId, stall: { ...stall!, kind: "begun" } }]);
    const begun = "Đã bắt đầu làm rồi dừng lại từ 17/10/2022";
    expect(await board("province=kon tum")).toContain(begun);
    expect(await asFile()).toContain(begun);
    await reviewDossier(world)(reviewVisit(world.tokens("lan").at(-1)!, { answer: "approve" }));
    expect(await asFile()).not.toContain(begun);
  });
});

it("stays on the list of what is overdue when its workflow gives it more time", async () => {
  world.setNow("2022-10-17T17:00:01.000Z");
  await escalateStage(world)({ nominationId: anId("n", 1), visit: 1 });
  const narrowed = await board("overdue=yes");
  for (const text of ["HTX Pô Kô", "lưu dấu trang"]) expect(narrowed).toContain(text);
  await sweepAt("2022-10-18T03:00:00.000Z");
  expect(await board()).toContain("Quá hạn trả lời");
  const told = world.mails.findLast(({ to }) => to.personId === "desk")?.text ?? "";
  expect(told).toContain("1 hồ sơ quá hạn ở nơi khác");
});

describe("a decision that nobody has drawn up", () => {
  it("is with the desk until then, and afterwards the chairman has all his time", async () => {
    await world.nominate(3, { route: [{ name: "decision", secondsToAnswer: 1 }] });
    await sweepAt("2022-10-26T03:00:00.000Z");
    const row = (page: string) => page.split("</tr>").find((one) => one.includes(anId("n", 3)))!;
    const stalled = row(await board());
    expect(stalled).toContain("Quá hạn trả lời");
    expect(stalled).toContain('href="/decisions?season=dot-xuat"');
    expect(stalled).toContain("Lập quyết định");
    const signer = "Nguyễn Văn Ký";
    expect(stalled).not.toContain(signer);
    const id = anId("d", 3);
    await gatherDecision(world)({
      id,
      seasonId: "dot-xuat",
      award: "MERIT_CHAIR",
      actor: { kind: "system" },
    });
    const { due } = await world.nomination(3);
    expect([due, (await world.stage(3)).due]).toEqual(
      Array(2).fill((await world.decisions.find(id))!.due),
    );
    await sweepAt("2022-10-28T03:00:00.000Z");
    expect((await world.stalls.all()).map(({ nominationId }) => nominationId)).toEqual([
      anId("n", 1),
    ]);
    expect(row(await board())).toContain(signer);
  });
});

describe("several nominations are helped at once", () => {
  const several = async (
    method: "GET" | "POST",
    fields: readonly (readonly [string, string])[],
  ) => {
    const query = new URLSearchParams(
      fields.map(([name, value]): [string, string] => [name, value]),
    );
    const visit = visitBy(await viewer(), { path: "/desk/several" });
    const given = method === "GET" ? { query } : { form: query };
    return helpSeveral(world)({ ...visit, method, ...given });
  };
  const ids = () => [1, 2].map((number) => ["n", anId("n", number)] as const);
  /** What the preview carries along for those who are on it. */
  const shown = async () =>
    [...String((await several("GET", ids())).body).matchAll(/name="n" value="([^"]+)"/g)].map(
      ([, value = ""]) => ["n", value] as const,
    );

  beforeEach(async () => {
    await world.nominate(2, {
      nominee: { ...(await world.nomination(1)).nominee, name: "HTX Hai" },
    });
  });

  it("after a page that says who gets what, and sends nothing yet", async () => {
    const page = String((await several("GET", ids())).body);
    expect(page).toContain("Xử lý 2 hồ sơ cùng lúc");
    expect(page).toMatch(/nhận thư nhắc về 2 hồ sơ/);
    expect(page).toMatch(/HTX Hai<\/a><span class="facts">Bằng khen của Chủ tịch/);
    expect(page).toContain("Giao 2 hồ sơ cho nơi khác thẩm định");
    expect(page).not.toContain("chạy tiếp từ bước");
    expect(world.tokens("lan", 1)).toHaveLength(1);
  });

  it("unless none of them is there any more", async () => {
    expect((await several("GET", [["n", anId("n", 99)]])).headers).toEqual({
      location: "/desk?said=changed",
    });
  });

  it("by a reminder, once, however often the page is sent", async () => {
    const fields = [...(await shown()), ["act", "remind"] as const];
    const first = await several("POST", fields);
    expect(first.headers).toMatchObject({ location: "/desk?said=several&done=2&left=0" });
    const again = await several("POST", fields);
    expect(again.headers).toMatchObject({ location: "/desk?said=several&done=0&left=2" });
    expect(world.mails.filter(({ kind }) => kind === "reminder")).toHaveLength(1);
  });

  it("by giving them to one other seat, for a reason", async () => {
    const chosen = [...(await shown()), ["act", "reassign"] as const];
    const asked = await several("POST", chosen);
    expect([asked.status, String(asked.body)]).toEqual([200, expect.stringContaining('name="to"')]);
    const refused = await several("POST", [...chosen, ["to", ""]]);
    expect([refused.status, String(refused.body)]).toEqual([
      422,
      expect.stringContaining("Ghi lý do giao"),
    ]);
    const to = ["to", "desk@lien-minh-htx-viet-nam"] as const;
    await several("POST", [...chosen, to, ["reason", "Đi công tác."]]);
    for (const number of [1, 2])
      expect((await world.nomination(number)).holder).toMatchObject({ role: "desk" });
  });

  it("or says that none was chosen", async () => {
    expect((await several("GET", [])).headers).toMatchObject({ location: "/desk?said=none" });
    expect(await board("said=none")).toContain("Chưa chọn hồ sơ nào");
  });
});
