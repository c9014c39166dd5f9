import { describe, expect, it } from "vitest";
import { AwardsResponse, listAwards } from "#functions/api/list-awards.ts";
import { listSeasons, SeasonsResponse } from "#functions/api/list-seasons.ts";
import type { Operation } from "#functions/api/operation.ts";
import { nationalAwardCodes } from "#schemas/catalogue/awards.ts";
import { officerFixture } from "#test/support/officer-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const callOperation = async (operation: Operation, params = {}) => {
  const viewer = () => Promise.resolve(signedInAs("hoa"));
  const result = await operation.serve({ params, viewer });
  return result.outcome === "answered" ? result.answer : result;
};

describe("the awards API", () => {
  const deps = officerFixture();
  const ruleOn = async (code: string, params: object) => {
    const { awards } = AwardsResponse.parse(await callOperation(listAwards(deps), params));
    return awards.find((award) => award.code === code)?.voteRule;
  };

  it("lists every award in both languages with its documents and routes", async () => {
    const { awards, papers, stages } = AwardsResponse.parse(await callOperation(listAwards(deps)));
    expect(awards.map(({ code }) => code)).toEqual(nationalAwardCodes);
    expect(awards[0]).toMatchObject({
      code: "FLAG_VCA",
      name: { en: expect.stringContaining("Flag") as string },
      routes: {
        annual: ["province-review", "cluster-vote", "appraisal", "council-vote", "decision"],
      },
      perCluster: true,
    });
    const knownCodes = new Set(papers.map(({ code }) => code));
    for (const { required, optional } of awards) {
      for (const paper of [...required, ...optional]) expect(knownCodes).toContain(paper);
    }
    expect(stages.map(({ code }) => code)).toContain("council-vote");
  });

  it.each([
    { day: "2022-10-10", award: "FLAG_VCA", passing: "majority", decree: "NĐ 91/2017/NĐ-CP" },
    { day: "2023-12-31", award: "FLAG_VCA", passing: "majority", decree: "NĐ 91/2017/NĐ-CP" },
    {
      day: "2024-01-01",
      award: "FIGHTER_SECTOR",
      passing: { percent: 90 },
      decree: "NĐ 98/2023/NĐ-CP",
    },
    { day: "2026-01-01", award: "MERIT_CHAIR", passing: "majority", decree: "NĐ 152/2025/NĐ-CP" },
  ])("returns the voting rule for $award on $day", async ({ day, award, passing, decree }) => {
    expect(await ruleOn(award, { day })).toMatchObject({ passing, decree });
  });

  it("defaults to today's date", async () => {
    deps.setNow("2025-08-01T02:00:00.000Z");
    expect(await ruleOn("FLAG_VCA", {})).toMatchObject({ decree: "NĐ 152/2025/NĐ-CP" });
  });
});

describe("the seasons API", () => {
  it("reports whether each season accepts nominations today", async () => {
    const deps = officerFixture();
    const loadOpenFlags = async () =>
      SeasonsResponse.parse(await callOperation(listSeasons(deps))).items.map((season) => season.open);
    expect(await loadOpenFlags()).toEqual([true]);
    deps.setNow("2022-12-15T16:59:59.000Z");
    expect(await loadOpenFlags()).toEqual([true]);
    deps.setNow("2022-12-15T17:00:00.000Z");
    expect(await loadOpenFlags()).toEqual([false]);
  });
});
