import { describe, expect, it } from "vitest";
import { checkEligibility, type EligibilityInput } from "#functions/nominations/eligibility/eligibility.rules.ts";

const proposal: EligibilityInput = {
  season: {
    opens: "2022-09-01",
    closes: "2022-12-15",
    year: 2022,
    awards: ["MEDAL_COOP", "MERIT_CHAIR", "FIGHTER_SECTOR"],
  },
  campaign: { from: "2021-01-01", until: "2025-12-31" },
  award: "MEDAL_COOP",
  nominee: { kind: "individual" },
  pastAwards: [],
};
const pastMedal = {
  organisationId: "htx",
  award: "MEDAL_COOP",
  nominee: "NGUYỄN  THỊ HOA",
  year: 2019,
};

describe("the eligibility of a proposal", () => {
  it.each([
    ["on the first day of the season", proposal, "2022-09-01", []],
    ["on the last day of the season", proposal, "2022-12-15", []],
    ["the day before it opens", proposal, "2022-08-31", [{ kind: "season-not-open", opens: "2022-09-01" }]],
    ["the day after it closes", proposal, "2022-12-16", [{ kind: "season-closed", closes: "2022-12-15" }]],
    [
      "under a campaign that has ended",
      { ...proposal, campaign: { from: "2016-01-01", until: "2020-12-31" } },
      "2022-10-01",
      [{ kind: "campaign-not-in-force", until: "2020-12-31" }],
    ],
    [
      "the day after its campaign ended with the season",
      { ...proposal, campaign: { from: "2022-01-01", until: "2022-12-15" } },
      "2022-12-16",
      [{ kind: "season-closed", closes: "2022-12-15" }],
    ],
    [
      "under an unknown campaign",
      { ...proposal, campaign: undefined },
      "2022-10-01",
      [{ kind: "campaign-not-in-force" }],
    ],
    [
      "for an award that the season does not offer",
      { ...proposal, award: "WORKER_ADV" as const },
      "2022-10-01",
      [{ kind: "award-not-offered" }],
    ],
    [
      "of a collective for a medal",
      { ...proposal, nominee: { kind: "collective" as const } },
      "2022-10-01",
      [{ kind: "award-not-for-kind", nominee: "collective" }],
    ],
    [
      "of a nominee who already has the medal",
      { ...proposal, pastAwards: [pastMedal] },
      "2022-10-01",
      [{ kind: "granted-before", year: 2019 }],
    ],
    [
      "of a nominee who has another award",
      { ...proposal, pastAwards: [{ ...pastMedal, award: "MERIT_CHAIR" }] },
      "2022-10-01",
      [],
    ],
    [
      "for a certificate that was granted before, because it may be granted again",
      {
        ...proposal,
        award: "MERIT_CHAIR" as const,
        pastAwards: [{ ...pastMedal, award: "MERIT_CHAIR" }],
      },
      "2022-10-01",
      [],
    ],
    [
      "for a second certificate of merit in the same season",
      {
        ...proposal,
        award: "MERIT_CHAIR" as const,
        submittedAwards: ["MEDAL_COOP", "MERIT_BCH"] as const,
      },
      "2022-10-01",
      [{ kind: "merit-put-forward", award: "MERIT_BCH" }],
    ],
    [
      "for a medal beside a certificate of merit",
      { ...proposal, submittedAwards: ["MERIT_BCH"] as const },
      "2022-10-01",
      [],
    ],
  ])("%s", (_when, input, day, expected) => {
    expect(checkEligibility(input, day)).toEqual(expected);
  });

  it.each([
    ["the three years before", [2019, 2020, 2021], []],
    ["this year too, granted at the same time", [2020, 2021, 2022], []],
    ["years that the season looks back on", [2018, 2019, 2020], []],
    ["a year in between missing", [2018, 2019, 2021], [2020]],
    ["three years long ago", [2015, 2016, 2017], [2019, 2020, 2021]],
    ["nothing on record", [], [2019, 2020, 2021]],
  ])("for the sector's Emulation Fighter title, given grassroots titles: %s", (_which, awardedYears, missing) => {
    const pastAwards = awardedYears.map((year) => ({
      ...pastMedal,
      award: "FIGHTER_BASE",
      year,
    }));
    const sector = { ...proposal, award: "FIGHTER_SECTOR" as const };
    const years = { kind: "years-missing", award: "FIGHTER_BASE", years: missing };
    const day = "2022-10-01";
    expect(checkEligibility({ ...sector, pastAwards }, day)).toEqual(missing.length > 0 ? [years] : []);
    // Revoked awards do not count, and no history is required before a nominee is chosen.
    const revoked = pastAwards.map((one) => ({ ...one, revokedBy: "9/QĐ" }));
    expect(checkEligibility({ ...sector, pastAwards: revoked }, day)).toHaveLength(1);
    expect(checkEligibility({ ...sector, pastAwards: undefined }, day)).toEqual([]);
  });
});
