import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { keys } from "../../../functions/adapters/dynamodb/keys.ts";
import { signingSeat } from "../../../functions/decisions/ask-signer.ts";
import { aDecidedSeason } from "./a-decided-season.ts";
import { anId } from "../../support/a-session.ts";

let season: Awaited<ReturnType<typeof aDecidedSeason>>;

beforeAll(async () => {
  season = await aDecidedSeason();
});
afterAll(async () => {
  await season.close();
  await season.remove();
});

describe("a season that nobody touched", () => {
  it.each(["01/2022", "01/QĐ-LMHTXVN/2022", anId("n", 1), anId("n", 3), anId("s", 1), "seats"])(
    "fits when asked for %s",
    async (asked) => {
      const output = await season.verify(asked);
      expect(
        "checks" in output && output.checks.filter((one) => one.differences.length > 0),
      ).toEqual([]);
      expect(output.outcome).toBe("fits");
    },
  );
});

describe("a role that decides", () => {
  afterEach(() => season.putRight());

  it("that was written into the table for somebody else is seen", async () => {
    const name = `chairman#${signingSeat.organisationId}#2020-01-01#chu-tich`;
    await season.tamper("work", keys.seatsAt(signingSeat.organisationId), (item) => ({
      ...item,
      [name]: { ...(item[name] as object), until: "2021-12-31" },
    }));
    expect(await season.differences("seats")).toEqual([
      expect.stringContaining("chu-tich (chu-tich@vca.example): in the log, but not held"),
    ]);
  });

  it("whose holder was given another address is seen", async () => {
    const moved = { email: "ai@elsewhere.example" };
    await season.tamper("work", keys.person("chu-tich"), (item) => ({ ...item, ...moved }));
    expect(await season.differences("seats")).toHaveLength(2);
  });

  it("shows in a decision that was signed without it", async () => {
    await season.tamper("work", keys.decision(season.decisionId), (item) => {
      const approval = item["approval"] as object;
      return { ...item, approval: { ...approval, personId: "admin" } };
    });
    expect(await season.differences()).toContain("admin did not hold the seat by the log");
  });
});
