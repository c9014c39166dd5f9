import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { describeProvinceAwards } from "#functions/home/sent.rules.ts";
import { showHome } from "#functions/home/show-home.handler.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { homeFixture } from "./home-fixture.ts";

let deps: Awaited<ReturnType<typeof homeFixture>>;

const award = (number: number, overrides: Partial<Nomination> = {}) =>
  deps.nominations.save({
    after: aDraft({
      id: anId("n", number),
      award: "MEDAL_COOP",
      nominee: { kind: "individual", name: `Người ${number}`, organisationId: "htx-po-ko", position: "Giám đốc" },
      state: "closed",
      ending: "decided",
      since: deps.clock.now(),
      decisionId: anId("d", 1),
      decisionNumber: "01/QĐ-LMHTXVN",
      ...overrides,
    }),
    events: [],
  });

beforeAll(async () => {
  deps = await homeFixture();
  await award(1);
  await award(2);
  await award(3, { award: "MERIT_CHAIR", decisionId: anId("d", 2), decisionNumber: "02/QĐ-LMHTXVN" });
});
afterAll(() => deps.close());

const openHome = async (personId = "hoa") =>
  parse(String((await showHome(deps, aPageRequest({ path: "/" }, signedInAs(personId)))).body));

it("shows the officer each new award once, its people and its certificates", async () => {
  const home = await openHome();
  expect(home.querySelector(".ceremony .over + *")?.text).toBe("03 cá nhân được khen thưởng");
  const medal = home.querySelectorAll(".ceremony section").find(({ text }) => text.includes("Kỷ niệm chương"))!;
  expect(
    medal
      .querySelectorAll("a")
      .map((link) => link.getAttribute("href"))
      .toSorted(),
  ).toEqual([
    `/decisions/${anId("d", 1)}/certificates.pdf`,
    `/nominations/${anId("n", 1)}`,
    `/nominations/${anId("n", 2)}`,
  ]);
  expect(home.querySelector(".home-sent")).toBeNull();
  expect((await openHome("khac")).querySelector(".ceremony")).toBeNull();
});

it("names the winner of a unit's only new award", async () => {
  onTestFinished(deps.keep());
  const now = deps.clock.now();
  onTestFinished(() => {
    deps.setNow(now);
  });
  deps.setNow("2022-12-01T03:00:00.000Z");
  await award(6);
  expect((await openHome()).querySelector(".ceremony .over + *")?.text).toBe("Người 6 được khen thưởng");
});

it("tells a province who won, and marks a list of names that goes on", () => {
  const won = ["HTX A", "HTX B", "HTX C"].map((name) =>
    aDraft({ decisionId: anId("d", 1), nominee: { kind: "collective", name, organisationId: "htx-po-ko" } }),
  );
  expect(describeProvinceAwards(won.slice(0, 1), "vi")[0]?.title).toMatch(/^HTX A$/u);
  expect(describeProvinceAwards(won, "vi")[0]?.title).toMatch(/^HTX A, HTX B…$/u);
});

it("puts even an unhurried task above the awards", async () => {
  onTestFinished(deps.keep());
  await deps.nominations.save({ after: aDraft({ id: anId("n", 9) }), events: [] });
  const home = await openHome();
  expect(home.querySelectorAll(".home-tasks, .ceremony").map(({ classNames }) => classNames)).toEqual([
    "home-tasks",
    "ceremony",
  ]);
  expect(home.querySelectorAll("h1")).toHaveLength(1);
});

it("lists an old award and a revoked one among the other dossiers", async () => {
  onTestFinished(deps.keep());
  await award(4, { since: "2022-09-09T00:00:00.000Z" });
  await award(5, { amended: { act: "revoke", number: "03/QĐ-LMHTXVN", date: "2022-10-10" } });
  const home = await openHome();
  expect(home.querySelector(".ceremony .over + *")?.text).toBe("03 cá nhân được khen thưởng");
  expect(
    home
      .querySelectorAll(".home-sent dd")
      .map(({ text }) => text)
      .toSorted(),
  ).toEqual(["Khen thưởng đã bị thu hồi.", "Đã có quyết định khen thưởng."]);
});

it("folds all after six names, and gives no total when the unit's list is cut", async () => {
  onTestFinished(deps.keep());
  await mapInBatches(
    Array.from({ length: 55 }, (_, index) => index + 10),
    (number) => award(number),
  );
  const home = await openHome();
  expect(home.querySelector(".ceremony .over + *")?.text).toBe("Đơn vị có khen thưởng mới");
  const medal = home.querySelectorAll(".ceremony section").find(({ text }) => text.includes("Kỷ niệm chương"))!;
  expect(medal.querySelectorAll("li").length - medal.querySelectorAll("details li").length).toBe(6);
  expect(home.querySelector('.ceremony a[href="/nominations"]')).not.toBeNull();
});
