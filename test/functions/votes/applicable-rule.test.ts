import { describe, expect, it } from "vitest";
import { digest } from "../../../functions/adapters/dynamodb/keys.ts";
import {
  ruleFor,
  rulesForList,
  sessionRule,
} from "../../../functions/votes/applicable-rule.rules.ts";
import { openingDigest } from "../../../schemas/rules/session-digests.rules.ts";
import { Session } from "../../../schemas/session.ts";
import type { VoteRegulation } from "../../../schemas/vote-regulation.ts";
import { aSession } from "../../support/a-session.ts";

const council = { body: "council" } as const;
const cluster = { body: "cluster", clusterId: "tay-nguyen" } as const;
const twoThirds = { parts: 2, of: 3 };

/** The day before, the day and the day after each decree came into force. */
const days = [
  ["2017-09-30", "NĐ 91/2017/NĐ-CP"],
  ["2017-10-01", "NĐ 91/2017/NĐ-CP"],
  ["2017-10-02", "NĐ 91/2017/NĐ-CP"],
  ["2023-12-31", "NĐ 91/2017/NĐ-CP"],
  ["2024-01-01", "NĐ 98/2023/NĐ-CP"],
  ["2024-01-02", "NĐ 98/2023/NĐ-CP"],
  ["2025-06-30", "NĐ 98/2023/NĐ-CP"],
  ["2025-07-01", "NĐ 152/2025/NĐ-CP"],
  ["2025-07-02", "NĐ 152/2025/NĐ-CP"],
  ["2026-09-30", "NĐ 152/2025/NĐ-CP"],
  ["2026-10-01", "NĐ 368/2026/NĐ-CP"],
  ["2026-10-02", "NĐ 368/2026/NĐ-CP"],
] as const;

const expected = {
  "NĐ 91/2017/NĐ-CP": { flag: "majority", flagConfirmed: false, sectorConfirmed: true },
  "NĐ 98/2023/NĐ-CP": { flag: { percent: 80 }, flagConfirmed: true, sectorConfirmed: true },
  "NĐ 152/2025/NĐ-CP": { flag: { percent: 80 }, flagConfirmed: false, sectorConfirmed: false },
  "NĐ 368/2026/NĐ-CP": { flag: { percent: 80 }, flagConfirmed: false, sectorConfirmed: false },
};

describe.each(days)("on %s, under %s", (day, decree) => {
  it("the council votes on flags and grassroots titles as the decree says", () => {
    for (const award of ["FLAG_VCA", "FIGHTER_BASE"] as const) {
      const rule = ruleFor(council, award, day, []);
      expect(rule).toMatchObject({ decree, passing: expected[decree].flag });
      expect(rule.unconfirmed === undefined).toBe(expected[decree].flagConfirmed);
    }
  });

  it("the sector's title needs 90 per cent of all members", () => {
    const rule = ruleFor(council, "FIGHTER_SECTOR", day, []);
    expect(rule).toMatchObject({ decree, passing: { percent: 90 }, basis: "all-members" });
    expect(rule.unconfirmed === undefined).toBe(expected[decree].sectorConfirmed);
  });

  it("an award without a share in the decree needs a majority, unconfirmed", () => {
    const rule = ruleFor(council, "MEDAL_COOP", day, []);
    expect(rule).toMatchObject({ passing: "majority", basis: "without-recused" });
    expect(rule.unconfirmed).toBeDefined();
  });

  it("a cluster needs two thirds, unconfirmed", () => {
    const rule = ruleFor(cluster, "FLAG_VCA", day, []);
    expect(rule).toMatchObject({ passing: twoThirds, basis: "without-recused", absent: "counted" });
    expect(rule.unconfirmed).toBeDefined();
    expect(rule.womenFirst !== undefined).toBe(day >= "2025-07-01");
  });

  it("a session that stores no rules keeps the ones it was opened under", () => {
    expect(sessionRule({}, "FLAG_VCA", day)).toMatchObject({
      passing: { percent: 80 },
      basis: "without-recused",
      minBallots: 0,
    });
    expect(sessionRule({}, "FIGHTER_SECTOR", day).passing).toEqual({ percent: 90 });
    expect(sessionRule({}, "MERIT_BCH", day).passing).toBe("majority");
  });
});

it.each([council, cluster])(
  "the opening digest of a $body session survives storage and covers its rules",
  (body) => {
    const rules = rulesForList(body, [{ award: "FLAG_VCA" }], "2024-05-01", []);
    const opened = openingDigest(aSession({}, { rules }), digest);
    expect(openingDigest(Session.parse(aSession({}, { rules })), digest)).toBe(opened);
    expect(openingDigest(aSession(), digest)).not.toBe(opened);
  },
);

describe("an entered regulation", () => {
  const entered = (from: string, changes: VoteRegulation["changes"]): VoteRegulation => ({
    id: from,
    number: `${from}/QĐ-LMHTXVN`,
    issuer: "Liên minh",
    note: "-",
    from,
    changes,
    bodies: ["cluster", "council"],
    awards: ["FLAG_VCA"],
  });
  const share = entered("2024-05-01", { passing: { percent: 90 } });
  const quorum = entered("2024-06-01", { quorum: { parts: 3, of: 4 }, rounds: 1 });
  const usual = { quorum: twoThirds, rounds: 2 };

  it("changes what it names from its day on, until a later decree replaces it", () => {
    const on = (day: string) => ruleFor(council, "FLAG_VCA", day, [quorum, share]);
    expect(on("2024-04-30")).toMatchObject({ passing: { percent: 80 }, ...usual });
    for (const day of ["2024-05-01", "2024-05-02"]) {
      expect(on(day)).toMatchObject({
        ...usual,
        passing: { percent: 90 },
        source: share.number,
        citation: `Quyết định số ${share.number}`,
      });
    }
    expect(on("2024-06-01")).toMatchObject({ passing: { percent: 90 }, rounds: 1 });
    expect(on("2025-07-01")).toMatchObject({ passing: { percent: 80 }, ...usual });
    expect(ruleFor(council, "MERIT_BCH", "2024-06-01", [share, quorum])).toMatchObject(usual);
  });

  it("confirms a cluster's share, and outlasts a new decree there", () => {
    const rule = ruleFor(cluster, "FLAG_VCA", "2025-07-01", [share]);
    expect(rule.passing).toEqual({ percent: 90 });
    expect(rule.unconfirmed).toBeUndefined();
  });

  it("applies only to the clusters that it names", () => {
    const own: VoteRegulation = {
      ...share,
      bodies: ["cluster"],
      clusters: [{ id: "tay-nguyen", name: "Tây Nguyên" }],
    };
    const other = { body: "cluster", clusterId: "dong-nam-bo" } as const;
    expect(
      [cluster, other, council].map(
        (body) => ruleFor(body, "FLAG_VCA", "2024-05-01", [own]).passing,
      ),
    ).toEqual([{ percent: 90 }, twoThirds, { percent: 80 }]);
  });

  it("still applies to a session that stores it and no rules", () => {
    const rule = sessionRule({ regulations: [share] }, "FLAG_VCA", "2024-05-01");
    expect(rule.passing).toEqual({ percent: 90 });
  });
});
