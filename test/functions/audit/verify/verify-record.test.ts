// @module-tag premerge

import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { signingSeat } from "#schemas/work/obligation.ts";
import { anId } from "#test/support/a-session.ts";
import { startDecidedSeason } from "../decided-season-fixture.ts";

let season: Awaited<ReturnType<typeof startDecidedSeason>>;

beforeAll(async () => {
  season = await startDecidedSeason();
});
afterAll(async () => {
  await season.close();
  await season.remove();
});

describe("verification of an untouched season", () => {
  it.each(["01/2022", "01/QĐ-LMHTXVN/2022", anId("n", 1), anId("n", 3), anId("s", 1), "seats"])(
    "passes for %s",
    async (subject) => {
      const output = await season.verify(subject);
      expect("checks" in output && output.checks.filter((check) => check.differences.length > 0)).toEqual([]);
      expect(output.outcome).toBe("fits");
    },
  );
});

describe("tampering with a deciding role", () => {
  afterEach(() => season.restore());

  it("detects a role changed directly in the table", async () => {
    const name = `chairman#${signingSeat.organisationId}#2020-01-01#chu-tich`;
    await season.tamper("work", keys.organisationSeats(signingSeat.organisationId), (item) => ({
      ...item,
      [name]: { ...(item[name] as object), until: "2021-12-31" },
    }));
    expect(await season.findDifferences("seats")).toEqual([
      expect.stringContaining("chu-tich (chu-tich@vca.example): in the log, but not held"),
    ]);
  });

  it("detects a change to the holder's email address", async () => {
    const moved = { email: "ai@elsewhere.example" };
    await season.tamper("work", keys.person("chu-tich"), (item) => ({ ...item, ...moved }));
    expect(await season.findDifferences("seats")).toHaveLength(2);
  });

  it("detects a decision approved by a person without the role", async () => {
    await season.tamper("work", keys.decision(season.decisionId), (item) => {
      const approval = item["approval"] as object;
      return { ...item, approval: { ...approval, personId: "admin" } };
    });
    expect(await season.findDifferences()).toContain("admin did not hold the role according to the log");
  });
});
