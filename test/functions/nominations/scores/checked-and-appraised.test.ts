import { afterAll, beforeAll, expect, it } from "vitest";
import { reviewDossier } from "../../../../functions/nominations/review/review-dossier.ts";
import { checkScores } from "../../../../functions/nominations/scores/check-scores.ts";
import { openScoredFile } from "../../../../functions/nominations/scores/open-scored-file.ts";
import { checkerOf } from "../../../../functions/nominations/scores/scores.rules.ts";
import { stillWanted } from "../../../../functions/desk/sweep/still-wanted.ts";
import { askingToCheck } from "../../../../functions/nominations/stages/ask-to-check.ts";
import { openStage } from "../../../../functions/nominations/stages/open-stage.ts";
import type { Nomination } from "../../../../schemas/nomination.ts";
import { reviewVisit, visitByLink } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { aWorld } from "../../../support/a-fixture.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { criteria } from "./a-scale.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
beforeAll(async () => {
  world = await deskWorld();
});
afterAll(() => world.close());

const own = { reached: "72", evidence: "Đăng ký kinh doanh" };
const sent: Partial<Nomination> = {
  award: "FLAG_VCA",
  seasonId: "nam-2022",
  scoreSheet: {
    at: "2022-10-09T03:00:00.000Z",
    lines: criteria.map((criterion) => ({ criterion, self: { ...own, points: criterion.most } })),
    check: { allianceId: "lm-gia-lai", due: "2022-10-17T16:59:59.999Z" },
  },
};
const points = (first: string, second: string, more: Readonly<Record<string, string>> = {}) => ({
  "points-thanh-lap-moi": first,
  "points-cung-co": second,
  ...more,
});
const check = async (number: number, fields?: Readonly<Record<string, string>>) => {
  const token = world.mailedTokens("scores", "binh", anId("n", number)).at(-1) ?? "";
  const { status, body } = await checkScores(world)(visitByLink("scores")(token, fields));
  return { status, page: String(body) };
};
/** The nomination comes before the desk, which answers. */
const appraise = async (number: number, fields?: Readonly<Record<string, string>>) => {
  const { status, body } = await reviewDossier(world)(
    reviewVisit(world.tokens("desk", number).at(-1)!, fields && { answer: "approve", ...fields }),
  );
  return { status, page: String(body) };
};
const toDesk = async (number: number) => {
  const id = anId("n", number);
  const before = await world.nomination(number);
  const after = { ...before, current: 1 };
  await world.nominations.save({ before, after, events: [] });
  await openStage(world)({ nominationId: id, current: 1, visit: 2, taskToken: `desk of ${id}` });
};

it("another alliance checks by link, the appraiser goes on from there, and what differs is explained", async () => {
  await world.nominate(1, sent);
  const asked = (await check(1)).page;
  expect(asked).toContain("Đăng ký kinh doanh");
  const province = await reviewDossier(world)(reviewVisit(world.tokens("lan", 1).at(-1)!));
  expect(String(province.body)).toContain("Kết quả: 72; Đăng ký kinh doanh");
  const [paper = ""] = /\/scores\/[\w-]{43}\/files\/f-\w+/.exec(asked) ?? [];
  const [, , token = "", , file = ""] = paper.split("/");
  const viewUrl = () => Promise.resolve("https://store/to-trinh");
  const open = openScoredFile(aWorld({ ...world, files: { viewUrl } }));
  expect(await open(visitByLink("scores")(token, undefined, { file }))).toMatchObject({
    headers: { location: "https://store/to-trinh" },
  });
  const silent = await check(1, points("45", "40"));
  expect([silent.status, silent.page.includes("Ghi lý do")]).toEqual([422, true]);
  // A browser would cut what is pasted at `maxlength`, and nobody would know.
  const pasted = "Đếm lại từng giấy đăng ký. ".repeat(400).trim();
  const long = await check(1, points("45", "40", { "reason-thanh-lap-moi": pasted }));
  expect([long.status, long.page.includes(pasted)]).toEqual([422, true]);
  expect(long.page).not.toMatch(/<textarea[^>]*maxlength/u);
  const why = { "reason-thanh-lap-moi": "Chỉ 54 HTX có đăng ký" };
  expect((await check(1, points("45", "40", why))).status).toBe(303);
  expect((await check(1, points("60", "40"))).page).toContain("Đã ghi kết quả kiểm tra chéo");

  await toDesk(1);
  expect((await appraise(1)).page).toMatch(/name="points-thanh-lap-moi"[^>]*value="45"/);
  // Whoever follows the unit against the check says why; whoever follows the check need not.
  expect((await appraise(1, points("60", "40"))).status).toBe(422);
  expect((await appraise(1, points("45", "38"))).status).toBe(303);
  expect(await world.nomination(1)).toMatchObject({
    appraisedScore: 83,
    ownScore: 100,
    scoreSheet: {
      lines: [
        { self: { points: 60 }, checked: { points: 45 }, appraised: { points: 45 } },
        { self: { points: 40 }, checked: { points: 40 }, appraised: { points: 38 } },
      ],
    },
  });
});

it("whoever has not checked is reminded once, on the working day before the last", async () => {
  world.setNow("2022-10-10T03:00:00.000Z");
  await world.nominate(3, sent);
  const mails = await askingToCheck(world)(await world.nomination(3));
  const [reminder, ...others] = mails.filter(({ notBefore }) => notBefore !== undefined);
  expect(others).toEqual([]);
  expect(reminder).toMatchObject({
    to: { personId: "binh" },
    notBefore: "2022-10-14T01:00:00.000Z",
  });
  const wanted = () => stillWanted(world)(reminder!);
  world.setNow("2022-10-14T02:00:00.000Z");
  expect(await wanted()).toBeDefined();
  expect((await check(3, points("60", "40"))).status).toBe(303);
  expect(await wanted()).toBeUndefined();
});

it("silence stops nothing: the appraiser begins with the unit's own points", async () => {
  await world.nominate(2, sent);
  world.setNow("2022-10-18T03:00:00.000Z");
  expect((await check(2)).status).toBe(410);
  await toDesk(2);
  expect((await appraise(2)).page).toMatch(/name="points-thanh-lap-moi"[^>]*value="60"/);
  expect((await appraise(2, { score: "90" })).status).toBe(400);
  expect((await appraise(2, points("60", "40"))).status).toBe(303);
  expect((await world.nomination(2)).appraisedScore).toBe(100);
});

it("no two alliances check each other", () => {
  for (const size of [1, 2, 3, 5, 8]) {
    const members = Array.from({ length: size }, (_, at) => `lm-${at}`);
    for (const one of members) {
      const checker = checkerOf(members, one);
      expect(checker === undefined).toBe(size < 3);
      if (checker !== undefined) expect(checkerOf(members, checker)).not.toBe(one);
    }
  }
});
