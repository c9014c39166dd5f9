import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { inspectFile } from "../../../../functions/adapters/inspection/inspect-file.ts";
import { recordBounce } from "../../../../functions/desk/sweep/record-bounce.ts";
import { describeNomination } from "../../../../functions/nominations/describe/describe-nomination.ts";
import { showNomination } from "../../../../functions/nominations/follow/show-nomination.ts";
import { collectFiles } from "../../../../functions/nominations/papers/collect-files.ts";
import { askHead } from "../../../../functions/nominations/report/ask-head.ts";
import { confirmReport } from "../../../../functions/nominations/report/confirm-report.ts";
import { headErrors } from "../../../../functions/nominations/report/read-head.rules.ts";
import type { Organisation } from "../../../../schemas/registry.ts";
import { aDraft } from "../../../support/a-nomination.ts";
import { visitBy, visitByLink } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { signedIn } from "../../../support/invented.ts";
import { filesOnPaper } from "../../../support/officer-fixture.ts";
import { pageOf } from "../../../support/page-reader.ts";
import { scoreSelf } from "../../../../functions/nominations/scores/score-self.ts";
import { criteria, giveScale } from "../scores/a-scale.ts";

const id = anId("n", 1);
const there = `/nominations/${id}`;

const theWorld = async () => {
  const world = await deskWorld();
  await world.nominations.save({ after: aDraft({ id }), events: [] });
  return Object.assign(world, { files: filesOnPaper(), inspector: inspectFile });
};

let world: Awaited<ReturnType<typeof theWorld>>;
beforeEach(async () => {
  world = await theWorld();
});
afterEach(() => world.close());

type Page =
  | typeof askHead
  | typeof collectFiles
  | typeof describeNomination
  | typeof scoreSelf
  | typeof showNomination;
const ask = async (
  page: Page,
  fields?: Record<string, string>,
  { who = "hoa", path = there }: { who?: string; path?: string } = {},
) =>
  pageOf(
    await page(world)(
      visitBy(signedIn(who), {
        method: fields ? "POST" : "GET",
        params: { id },
        path,
        form: new URLSearchParams(fields),
      }),
    ),
  );
const answers = {
  about: "Trồng cà phê từ 2015.",
  achievements: "Xuất 18 tấn.",
  methods: "Tưới nhỏ giọt.",
  members: "35",
  "members-before": "30",
  revenue: "3.200",
};
const seenOn = ({ html }: { readonly html: string }) =>
  /name="seen" value="(\w+)"/u.exec(html)?.[1] ?? "";
const shownOn = ({ html }: { readonly html: string }) =>
  /name="shown" value="(\d+)"/u.exec(html)?.[1] ?? "";
const papers = async () =>
  (await world.nominations.files(id)).filter(
    ({ slot, removed }) => !removed && ["achievement-report", "submission-letter"].includes(slot),
  );
const director = { who: "other", headName: "A Khai", headEmail: "khai@htx.example" };
const byLink = visitByLink("report");
const open = async (token: string, fields?: Record<string, string>) =>
  pageOf(await confirmReport(world)(byLink(token, fields)));
const tokens = () => world.mailedTokens("report");

it("has no mail sent for a unit that nobody has confirmed yet", () => {
  const waiting = { joining: {} as NonNullable<Organisation["joining"]> };
  const typed = { who: "other", name: "A Khai", email: "khai@htx.example" } as const;
  const { person } = signedIn("hoa");
  expect(headErrors(typed, person, waiting)).toEqual([{ field: "who", word: "unlisted" }]);
  expect(headErrors(typed, person, {})).toEqual([]);
  expect(headErrors({ ...typed, who: "me" }, person, waiting)).toEqual([]);
});

describe("the report and the letter of a unit", () => {
  it("say what is missing until the questions are answered", async () => {
    await ask(describeNomination, { achievements: "Xuất 18 tấn." });
    const page = await ask(askHead);
    expect(page.links.map(({ href }) => href)).toContain(`${there}/details?part=figures#revenue`);
    const goOn = page.links.find(({ text }) => text === "Trả lời tiếp");
    expect(goOn?.href).toContain(`${there}/details?part=`);
    expect(page.html).not.toContain('name="seen"');
    expect((await ask(askHead, { who: "me", seen: "x" })).status).toBe(200);
    expect(await papers()).toEqual([]);
  });

  it("enter the dossier when an officer who is the head confirms them, once", async () => {
    await ask(describeNomination, answers);
    const fields = { who: "me", seen: seenOn(await ask(askHead)) };
    expect((await ask(askHead, fields)).location).toBe(`${there}?said=confirmed`);
    const made = await papers();
    expect(made.map(({ slot }) => slot).toSorted()).toEqual([
      "achievement-report",
      "submission-letter",
    ]);
    await ask(askHead, fields);
    expect(await papers()).toEqual(made);
    expect(world.files.kept).toHaveLength(2);
  });

  it("are asked for once by one form, and the officer learns of a mail that came back", async () => {
    await ask(describeNomination, answers);
    const shown = shownOn(await ask(askHead));
    await ask(askHead, { ...director, shown });
    await ask(askHead, { ...director, shown });
    expect(tokens()).toHaveLength(1);
    await recordBounce(world)({
      mailId: world.mails.at(-1)?.id ?? "",
    });
    expect((await ask(askHead)).statuses.join()).toContain("khai@htx.example không tới nơi");
  });

  it("are confirmed by the head, who reads them by a mailed link, and the officer is told", async () => {
    await ask(describeNomination, answers);
    expect((await ask(askHead, director)).location).toBe(`${there}?said=headAsked`);
    expect((await ask(showNomination)).text).toContain("Đang chờ A Khai xác nhận");
    const [token = ""] = tokens();
    const before = await world.nomination(1);
    const lines = criteria.map((criterion) => ({
      criterion,
      self: { points: criterion.most, reached: "72", evidence: "" },
    }));
    const scoreSheet = { at: world.clock.now(), lines };
    await world.nominations.save({ before, after: { ...before, scoreSheet }, events: [] });
    const page = await open(token);
    expect(page.text).toContain("Doanh thu (triệu đồng)");
    expect(page.text).toContain("Tổng số điểm: 100 trên 100.");
    for (const { text } of [page, await ask(showNomination)]) {
      expect(text).toContain("Củng cố hợp tác xã yếu");
      expect(text, "nobody can have been asked yet").not.toContain("Không có liên minh nào");
    }
    expect(await papers(), "a link that is opened changes nothing").toEqual([]);
    await open(token, { seen: seenOn(page) });
    const done = await open(token);
    expect(done.statuses.join()).toContain("Đã xác nhận");
    expect(await papers()).toMatchObject([
      { confirmed: { by: "A Khai", email: "khai@htx.example" } },
      { confirmed: { by: "A Khai", email: "khai@htx.example" } },
    ]);
    expect(world.mails.at(-1)).toMatchObject({ kind: "report-confirmed", to: { personId: "hoa" } });
  });

  it("wait for the points that a cluster asks for, and leave the dossier when these change", async () => {
    await giveScale(world);
    await ask(describeNomination, answers);
    const early = await ask(askHead);
    expect(early.statuses.join()).toContain("Còn phải tự chấm điểm");
    expect(early.text).not.toContain("Ai đứng đầu");
    await ask(askHead, director);
    expect(tokens(), "nobody confirms a report without them").toEqual([]);
    const points = { "points-thanh-lap-moi": "55", "points-cung-co": "35" };
    await ask(scoreSelf, points);
    await ask(askHead, director);
    const [token = ""] = tokens();
    const page = await open(token);
    expect(page.text).toContain("Tổng số điểm: 90 trên 100.");
    await open(token, { seen: seenOn(page) });
    expect(await papers()).toHaveLength(2);
    await ask(scoreSelf, points);
    expect(await papers(), "the same points change nothing").toHaveLength(2);
    await ask(scoreSelf, { ...points, "points-cung-co": "40" });
    expect(await papers()).toEqual([]);
  });

  it("leave the dossier when the text is changed, and a word on the old text does not count", async () => {
    await ask(describeNomination, answers);
    await ask(askHead, director);
    const [token = ""] = tokens();
    const seen = seenOn(await open(token));
    await open(token, { seen });
    await ask(describeNomination, { methods: "Tưới nhỏ giọt, 12 ha." });
    expect(await papers()).toEqual([]);
    expect((await ask(askHead)).statuses.join()).toContain("Cần xác nhận lại");
    expect((await open(token, { seen })).status).toBe(409);
    expect(await papers()).toEqual([]);
    const again = await open(token);
    await open(token, { seen: seenOn(again) });
    expect(await papers()).toHaveLength(2);
  });

  it("are nobody's to confirm after a change until somebody is asked again", async () => {
    await ask(describeNomination, answers);
    await ask(askHead, director);
    const [token = ""] = tokens();
    expect((await ask(collectFiles)).text).toContain("Đang chờ A Khai xác nhận");
    await open(token, { seen: seenOn(await open(token)) });
    await ask(describeNomination, { methods: "Tưới nhỏ giọt, 12 ha." });
    for (const page of [showNomination, collectFiles]) {
      const { text } = await ask(page);
      expect(text).toContain("Cần xác nhận lại");
      expect(text).not.toContain("Đang chờ");
    }
    await ask(askHead, { ...director, shown: shownOn(await ask(askHead)) });
    expect(tokens()).toHaveLength(2);
    expect((await ask(showNomination)).text).toContain("Đang chờ A Khai xác nhận");
    expect((await ask(askHead)).statuses.join()).toMatch(/^Đang chờ A Khai xác nhận/u);
  });

  it("come back to be mended in the text, and are confirmed anew", async () => {
    await ask(describeNomination, answers);
    await ask(askHead, { who: "me", seen: seenOn(await ask(askHead)) });
    const before = await world.nomination(1);
    const returned = {
      ...before,
      state: "returned" as const,
      since: world.clock.now(),
      dossierVersion: 1,
      returnReasons: [{ slot: "achievement-report" as const, reason: "Chưa nêu cách làm." }],
    };
    await world.nominations.save({ before, after: returned, events: [] });
    const next = async () =>
      (await ask(showNomination)).links.find(({ text }) => text === "Làm tiếp");
    expect((await next())?.href).toBe(`${there}/details`);
    expect((await ask(describeNomination)).statuses.join()).toContain("Chưa nêu cách làm.");
    world.setNow("2022-10-11T03:00:00.000Z");
    await ask(describeNomination, { methods: "Tưới nhỏ giọt cho 12 ha." });
    expect((await next())?.href).toBe(`${there}/report`);
    await ask(askHead, { who: "me", seen: seenOn(await ask(askHead)) });
    expect((await next())?.href).toBe(`${there}/files#minutes`);
  });

  it("take no second word from whoever asked for it, nor from a head who was replaced", async () => {
    await ask(describeNomination, answers);
    const { name, email } = signedIn("hoa").person;
    for (const own of [{ headName: name }, { headEmail: email }]) {
      expect((await ask(askHead, { ...director, ...own })).status).toBe(422);
    }
    await ask(askHead, director);
    const [old = ""] = tokens();
    await ask(askHead, { who: "other", headName: "Y Blan", headEmail: "blan@htx.example" });
    expect((await open(old)).status).toBe(410);
    expect((await open(tokens().at(-1) ?? "")).status).toBe(200);
  });

  it("can be signed by hand instead, and are shown to nobody else", async () => {
    await ask(describeNomination, answers);
    const print = (who: string) =>
      askHead(world)(
        visitBy(signedIn(who), {
          params: { id },
          query: new URLSearchParams("print=achievement-report"),
        }),
      );
    const pdf = await print("hoa");
    expect(Buffer.from(pdf.body).subarray(0, 5).toString()).toBe("%PDF-");
    await expect(print("khac")).rejects.toMatchObject({ name: "NotFound" });
    await expect(ask(askHead, undefined, { who: "lan" })).rejects.toMatchObject({
      name: "NotFound",
    });
  });
});
