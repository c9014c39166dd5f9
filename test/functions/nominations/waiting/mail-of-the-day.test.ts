import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { sweepDeadlines } from "../../../../functions/desk/sweep/sweep-deadlines.ts";
import { reviewDossier } from "../../../../functions/nominations/review/review-dossier.ts";
import { escalateStage } from "../../../../functions/nominations/stages/escalate-stage.ts";
import { showWaiting } from "../../../../functions/nominations/waiting/show-waiting.ts";
import { reviewVisit, visitByLink } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { freezeNow } from "../../../support/freezing.ts";
import { pageOf } from "../../../support/page-reader.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
beforeEach(async () => {
  world = await deskWorld();
});
afterEach(() => world.close());

const named = (number: number) => ({
  nominee: { kind: "collective", name: `HTX Số ${number}`, organisationId: "htx-po-ko" } as const,
});
const nominate = async (...numbers: readonly number[]) => {
  for (const number of numbers) await world.nominate(number, named(number));
};
const mails = (personId = "lan") => world.mails.filter(({ to }) => to.personId === personId);
const last = () => mails().at(-1)?.text.replaceAll(/\s+/g, " ") ?? "";
const at = async (moment: string) => {
  world.setNow(moment);
  await sweepDeadlines(world)();
};
const list = async (query = "") => {
  const token = world.mailedTokens("review", "lan").at(-1) ?? "";
  const visit = visitByLink("review")(token);
  return pageOf(await showWaiting(world)({ ...visit, query: new URLSearchParams(query) }));
};
const rows = async () =>
  (await list()).links.flatMap(({ text }) => (text.startsWith("HTX Số") ? [text] : []));
const approve = async (number: number) => {
  const address = world.tokens("lan", number).at(-1) ?? "";
  const { headers } = await reviewDossier(world)(reviewVisit(address, { answer: "approve" }));
  return headers?.["location"] ?? "";
};

describe("the mail of the day", () => {
  it("comes with the first dossier, once, and leads to all that come later", async () => {
    await nominate(1, 2, 3);
    expect(mails()).toHaveLength(1);
    expect(await rows()).toEqual(["HTX Số 1", "HTX Số 2", "HTX Số 3"]);
    await at("2022-10-10T08:00:00.000Z");
    expect(mails()).toHaveLength(1);
  });

  it("tells in the morning what came since, and nothing on days without news", async () => {
    await nominate(1);
    world.setNow("2022-10-10T04:00:00.000Z");
    await nominate(2);
    await at("2022-10-11T00:00:00.000Z");
    expect(mails()).toHaveLength(2);
    expect(last()).toContain("Mới: - HTX Số 2");
    expect(last()).not.toContain("HTX Số 1,");
    await at("2022-10-12T00:00:00.000Z");
    expect(mails()).toHaveLength(2);
    await at("2022-10-14T00:00:00.000Z");
    expect(last()).toContain("Hạn hôm nay hoặc ngày làm việc tới: - HTX Số 1");
    // Its workflow gives it more time, which moves nobody's day.
    world.setNow("2022-10-17T17:00:01.000Z");
    await escalateStage(world)({ nominationId: anId("n", 1), visit: 1 });
    await at("2022-10-18T00:00:00.000Z");
    expect(last()).toMatch(/Chậm, xin làm trước: - HTX Số 1[^-]* – hạn 17\/10\/2022/u);
    expect((await list()).text).toMatch(/hạn 17\/10\/2022\s*Quá hạn/u);
  });

  it.each([
    ["at night", "2022-10-10T13:00:00.000Z", "2022-10-11T00:00:00.000Z"],
    ["on a Sunday", "2022-10-16T03:00:00.000Z", "2022-10-17T00:00:00.000Z"],
    ["at Tết", "2023-01-24T03:00:00.000Z", "2023-01-27T00:00:00.000Z"],
  ])("does not come %s, but on the next working morning", async (_when, moment, morning) => {
    world.setNow(moment);
    await nominate(1);
    await at(moment);
    expect(mails()).toEqual([]);
    await at(morning);
    expect(mails()).toHaveLength(1);
  });

  it("ends with the work, and passes over what rests", async () => {
    await nominate(1, 2);
    await approve(1);
    await freezeNow(world, anId("n", 2));
    const before = mails().length;
    for (const day of [17, 18, 19, 20, 21]) await at(`2022-10-${day}T00:00:00.000Z`);
    expect(mails()).toHaveLength(before);
    await nominate(3);
    expect(last()).toContain("Có 1 hồ sơ chờ ý kiến");
  });
});

describe("the list behind it", () => {
  it("leads from each answer to the next review, and at the end back to itself", async () => {
    await nominate(1, 2, 3);
    const [, , , next] = (await approve(2)).split("/");
    expect(next).toBe(anId("n", 3));
    expect((await approve(3)).split("/")[3]).toBe(anId("n", 1));
    const end = await approve(1);
    expect(end).toMatch(/^\/review\/[\w-]{43}\?after=n-/);
    const page = await list(end.split("?")[1]);
    expect(page.headings).toEqual(["Đã ghi ý kiến của ông/bà", "Không còn hồ sơ nào chờ ông/bà"]);
  });

  it("says how many are left, and leaves one for later", async () => {
    await nominate(1, 2, 3);
    const place = await approve(1);
    expect(place).toMatch(/&left=2$/);
    const [token = ""] = world.mailedTokens("review", "lan");
    const past = (number: number) =>
      showWaiting(world)({
        ...visitByLink("review")(token),
        query: new URLSearchParams({ past: anId("n", number) }),
      });
    expect((await past(2)).headers?.["location"]).toContain(`/${anId("n", 3)}/`);
    expect((await past(3)).headers?.["location"]).toContain(`/${anId("n", 2)}/`);
    await freezeNow(world, anId("n", 2));
    expect((await past(3)).status).toBe(200);
    expect((await list()).headings).toEqual(["1 hồ sơ chờ ý kiến của ông/bà"]);
    await approve(3);
    expect((await list()).headings).toEqual(["Không còn hồ sơ nào chờ ông/bà"]);
  });

  it("opens nothing that waits elsewhere, nor all that waits by a link for one", async () => {
    await nominate(1);
    const [token = ""] = world.mailedTokens("review", "lan");
    await world.nominate(2, { holder: undefined, current: 1 });
    const [, ...place] = (world.tokens("desk", 2)[0] ?? "").split("/");
    const other = reviewVisit([token, ...place].join("/"), { answer: "approve", score: "90" });
    expect((await reviewDossier(world)(other)).status).toBe(410);
    const old = await world.tokenOf({
      purpose: "review",
      subjectId: anId("n", 1),
      occasion: 1,
      personId: "lan",
      role: "reviewer",
      organisationId: "lm-kon-tum",
      email: "lan@kontum.example",
      expires: "2023-10-10T03:00:00.000Z",
    });
    expect((await showWaiting(world)(visitByLink("review")(old))).status).toBe(410);
  });
});
