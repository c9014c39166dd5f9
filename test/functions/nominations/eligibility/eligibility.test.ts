// The expected values come from functions/nominations/README.md, unless a title names another page.

import { describe, expect, it } from "vitest";
import {
  checkEligibility,
  type EligibilityInput,
  findReusingYear,
  offersAward,
  unitObstacles,
} from "#functions/nominations/eligibility/eligibility.rules.ts";

const season: EligibilityInput["season"] = {
  opens: "2022-09-01",
  closes: "2022-12-15",
  year: 2022,
  awards: ["MEDAL_COOP", "MERIT_CHAIR", "MEDAL_COOP_PAPER", "FIGHTER_SECTOR"],
};

/** Checks a person's nomination for the medal, with some changes. */
function check(changes: Partial<EligibilityInput>, day = "2022-10-01") {
  const campaign = { from: "2021-01-01", until: "2025-12-31" };
  const nominee = { kind: "individual" } as const;
  return checkEligibility({ season, campaign, award: "MEDAL_COOP", nominee, pastAwards: [], ...changes }, day);
}

const granted = (award: string, year: number) => ({ organisationId: "htx", nominee: "Nguyễn Thị Hoa", award, year });
const titles = (years: readonly number[]) => years.map((year) => granted("FIGHTER_BASE", year));

describe("Nominating, and Campaigns: a dossier is submitted", () => {
  const closed = { kind: "season-closed", closes: "2022-12-15" };
  const endingOn = (until: string) => ({ campaign: { from: "2021-01-01", until } });

  it.each<[string, Partial<EligibilityInput>, string, object[]]>([
    ["the day before the season", {}, "2022-08-31", [{ kind: "season-not-open", opens: "2022-09-01" }]],
    ["on its first day", {}, "2022-09-01", []],
    ["on its last day", {}, "2022-12-15", []],
    ["the day after", {}, "2022-12-16", [closed]],
    ["on the later last day of a paper dossier", { lastDay: "2022-12-29" }, "2022-12-29", []],
    ["the day after that", { lastDay: "2022-12-29" }, "2022-12-30", [closed]],
    ["on the campaign's last day", endingOn("2022-10-01"), "2022-10-01", []],
    [
      "the day after the campaign",
      endingOn("2022-10-01"),
      "2022-10-02",
      [{ kind: "campaign-not-in-force", until: "2022-10-01" }],
    ],
    ["the day after both ended together", endingOn("2022-12-15"), "2022-12-16", [closed]],
    ["under an unknown campaign", { campaign: undefined }, "2022-10-01", [{ kind: "campaign-not-in-force" }]],
    [
      "in a province's season, which needs none",
      { season: { ...season, allianceId: "lm" }, campaign: undefined },
      "2022-10-01",
      [],
    ],
    ["in a removed season", { season: { ...season, removed: true } }, "2022-10-01", [{ kind: "award-not-offered" }]],
  ])("%s", (_case, changes, day, obstacles) => {
    expect(check(changes, day)).toStrictEqual(obstacles);
  });

  it.each([
    [undefined, []],
    ["2022-10-02", []],
    ["2022-10-01", []],
    ["2022-09-30", [{ kind: "unit-ended", until: "2022-09-30" }]],
  ])("on 1 October by a unit whose last day is %s", (until, obstacles) => {
    expect(unitObstacles({ until }, "2022-10-01")).toEqual(obstacles);
  });

  it.each([
    ["MEDAL_COOP", undefined, true],
    ["WORKER_ADV", undefined, false],
    ["MEDAL_COOP", true, false],
  ] as const)("for %s (season removed: %s), which is on offer: %s", (award, removed, isOffered) => {
    expect(offersAward({ ...season, removed }, award)).toBe(isOffered);
  });
});

describe("One dossier per nominee and award", () => {
  const medal = granted("MEDAL_COOP", 2019);
  const certificate = granted("MERIT_CHAIR", 2019);
  const grantedBefore = { kind: "granted-before", year: 2019 };

  it.each<[string, Partial<EligibilityInput>, object[]]>([
    ["an award that the season does not offer", { award: "WORKER_ADV" }, [{ kind: "award-not-offered" }]],
    [
      "a medal for a collective",
      { nominee: { kind: "collective" } },
      [{ kind: "award-not-for-kind", nominee: "collective" }],
    ],
    ["a second medal", { pastAwards: [certificate, medal] }, [grantedBefore]],
    ["a second medal, asked for on paper", { award: "MEDAL_COOP_PAPER", pastAwards: [medal] }, [grantedBefore]],
    ["a medal after a revoked one", { pastAwards: [{ ...medal, revokedBy: "9/QĐ" }] }, []],
    ["a medal after a certificate", { pastAwards: [certificate] }, []],
    ["a certificate after an earlier one", { award: "MERIT_CHAIR", pastAwards: [certificate] }, []],
    [
      "both national certificates in one season",
      { award: "MERIT_CHAIR", submittedAwards: ["MEDAL_COOP", "MERIT_BCH"] },
      [{ kind: "merit-put-forward", award: "MERIT_BCH" }],
    ],
    ["a medal beside a certificate", { submittedAwards: ["MERIT_BCH"] }, []],
  ])("%s", (_case, changes, obstacles) => {
    expect(check(changes)).toEqual(obstacles);
  });
});

describe("the sector title of 2022 needs three consecutive grassroots titles (Law 06/2022, Article 22)", () => {
  const missing = (...years: number[]) => [{ kind: "years-missing", award: "FIGHTER_BASE", years }];

  it.each<[string, EligibilityInput["pastAwards"], object[]]>([
    ["the three years before", titles([2019, 2020, 2021]), []],
    ["this year's too, granted at the same time", titles([2020, 2021, 2022]), []],
    ["years that the season looks back on", titles([2018, 2019, 2020]), []],
    ["one year too early", titles([2017, 2018, 2019]), missing(2020)],
    ["a gap", titles([2018, 2019, 2021]), missing(2020)],
    ["none", [], missing(2019, 2020, 2021)],
    ["another award in one year", [...titles([2019, 2021]), granted("WORKER_ADV", 2020)], missing(2020)],
    [
      "a revoked one",
      [...titles([2019, 2021]), { ...granted("FIGHTER_BASE", 2020), revokedBy: "9/QĐ" }],
      missing(2020),
    ],
    ["no nominee is chosen yet", undefined, []],
  ])("%s", (_case, pastAwards, obstacles) => {
    expect(check({ award: "FIGHTER_SECTOR", pastAwards })).toEqual(obstacles);
  });

  it.each([
    [[2018, 2019, 2020], 2020, 2020],
    [[2018, 2019, 2020, 2021, 2022], 2020, 2020],
    [[2017, 2018, 2019, 2020, 2021], 2020, 2020],
    [[2017, 2018, 2019, 2020, 2021, 2022], 2020, undefined],
    [[2016, 2017, 2018, 2019, 2020, 2021], 2018, undefined],
    [[2019, 2020, 2021], 2015, undefined],
    [[2019, 2020, 2021], 2022, undefined],
    [[2019, 2020], 2020, undefined],
  ])("with titles for %j and the sector title of %i, it reuses those of %s (Article 5)", (years, year, reused) => {
    const history = [...titles(years), granted("FIGHTER_SECTOR", year)];
    expect(findReusingYear("FIGHTER_SECTOR", history, 2022)).toBe(reused);
  });

  it("an award that rests on no titles reuses none", () => {
    expect(findReusingYear("MERIT_CHAIR", [granted("MERIT_CHAIR", 2021)], 2022)).toBeUndefined();
  });
});
