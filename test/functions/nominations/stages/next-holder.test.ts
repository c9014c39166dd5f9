import { describe, expect, it } from "vitest";
import { determineNextHolder } from "#functions/nominations/stages/next-holder.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { nominationsInMemory } from "#test/support/officer-fixture.ts";
import { registryInMemory } from "#test/support/registry-in-memory.ts";

const from = "2020-01-01";
const now = "2022-10-03T02:00:00.000Z";
const reviewerOf = (organisationId: string): Seat => ({ role: "reviewer", organisationId });

const registry = registryInMemory({
  organisations: [],
  people: [
    { id: "minh", name: "Y Minh", email: "minh@kontum.example" },
    { id: "binh", name: "Rơ Châm Bình", email: "binh@gialai.example" },
  ],
  roles: [
    { ...reviewerOf("lm-kon-tum"), personId: "minh", from },
    { ...reviewerOf("lm-gia-lai"), personId: "binh", from },
  ],
  clusters: [
    {
      id: "tay-nguyen",
      name: "Tây Nguyên",
      year: 2022,
      members: ["lm-kon-tum", "lm-gia-lai"],
      leader: "lm-gia-lai",
    },
  ],
  campaigns: [{ id: "phong-trao", name: "Phong trào", from }],
  seasons: [
    {
      id: "nam-2022",
      name: "Năm 2022",
      kind: "annual",
      year: 2022,
      campaignId: "phong-trao",
      opens: "2022-09-01",
      closes: "2022-12-15",
      awards: ["FLAG_VCA"],
    },
  ],
  pastAwards: [],
});

const findNext = (stage: StageName, nomination: Nomination, nominations = nominationsInMemory()) =>
  determineNextHolder({ clock: { now: () => now }, nominations, registry }, nomination, stage);

/**
 * Returns the province-review holder of a dossier resubmitted after the given stage record returned
 * it.
 */
const holderAfterReturn = async (returned: Partial<StageRecord>) => {
  const nominations = nominationsInMemory();
  const nomination = await nominations.save({
    after: aDraft({ state: "returned", visit: 2 }),
    events: [],
    stage: {
      nominationId: aDraft().id,
      visit: 1,
      kind: "review",
      stage: "province-review",
      holder: reviewerOf("lm-kon-tum"),
      openedAt: now,
      due: now,
      escalations: 0,
      answer: { outcome: "returned", reasons: [{ reason: "Thiếu chữ ký" }] },
      version: 0,
      ...returned,
    },
  });
  return (await findNext("province-review", nomination, nominations)).holder;
};

describe("the next holder of a nomination", () => {
  it.each<[StageName, Seat, string]>([
    ["province-review", reviewerOf("lm-kon-tum"), "2022-10-10"],
    ["cluster-vote", { role: "cluster-voter", organisationId: "lm-gia-lai" }, "2023-01-13"],
    ["appraisal", { role: "desk", organisationId: nationalAllianceId }, "2022-10-31"],
    ["council-vote", { role: "desk", organisationId: nationalAllianceId }, "2022-10-31"],
    ["decision", { role: "chairman", organisationId: nationalAllianceId }, "2022-10-17"],
  ])("is, at %s, the seat that acts or opens the session", async (stage, holder, day) => {
    expect(await findNext(stage, aDraft())).toMatchObject({ holder, due: `${day}T16:59:59.999Z` });
  });

  it("is the desk for a cluster vote while the alliance has no cluster", async () => {
    const { holder } = await findNext("cluster-vote", aDraft({ allianceId: "lm-ha-noi" }));
    expect(holder).toEqual({ role: "desk", organisationId: nationalAllianceId });
  });

  it("is the seat that returned the dossier, once it is resubmitted", async () => {
    expect(await holderAfterReturn({})).toEqual(reviewerOf("lm-kon-tum"));
  });

  it("is the returning seat also when the desk had reassigned the review to it", async () => {
    const holder = reviewerOf("lm-gia-lai");
    expect(await holderAfterReturn({ holder })).toEqual(holder);
  });

  it.each<[string, Partial<StageRecord>]>([
    ["the returning seat is vacant", { holder: reviewerOf("lm-khong-ai") }],
    ["it came back from another stage", { stage: "appraisal", holder: reviewerOf("lm-gia-lai") }],
    ["a vote returned it", { kind: "vote", holder: reviewerOf("lm-gia-lai") }],
    ["it was not returned", { answer: { outcome: "advanced" }, holder: reviewerOf("lm-gia-lai") }],
  ])("is the usual seat again when %s", async (_why, returned) => {
    expect(await holderAfterReturn(returned)).toEqual(reviewerOf("lm-kon-tum"));
  });
});
