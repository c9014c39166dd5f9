import { parse } from "node-html-parser";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { digest, keys } from "../../../functions/adapters/dynamodb/keys.ts";
import { composeDecision } from "../../../functions/decisions/compose-decision.ts";
import { shownDraft } from "../../../functions/decisions/sign/shown-draft.rules.ts";
import { verifyDecision } from "../../../functions/decisions/verify/verify-decision.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import type { Decision } from "../../../schemas/decision.ts";
import { anId } from "../../support/a-session.ts";
import { aVisit } from "../../support/a-request.ts";
import { aDecidedSeason } from "./a-decided-season.ts";

let season: Awaited<ReturnType<typeof aDecidedSeason>>;
beforeAll(async () => {
  season = await aDecidedSeason();
});
afterEach(() => season.putRight());
afterAll(async () => {
  await season.close();
  await season.remove();
});

const page = async () => {
  const params = { number: "1", year: "2022" };
  const reply = await verifyDecision(season.world)(aVisit({ path: "/verify/1/2022", params }));
  const main = parse(String(reply.body)).querySelector("main")!;
  return { title: main.querySelector(".notice h2")!.textContent, text: main.textContent };
};
const contradicted = "Hồ sơ trong hệ thống không khớp với quyết định đã ký";

/** Changes a decision as a forger would: whatever can be computed without a key is computed anew. */
const forge = async (change: (decision: Decision) => Partial<Decision>) => {
  const { world, decisionId, tamper } = season;
  const before = (await world.decisions.find(decisionId))!;
  const forged = { ...before, ...change(before) };
  const approval = forged.approval!;
  const paper = await composeDecision({ ...world, publicUrl: "" })(forged, {
    signer: approval,
    day: dayOf(approval.at),
    mode: "draft",
  });
  const draft = shownDraft(paper, digest).digest;
  await tamper("work", keys.decision(decisionId), (item) => ({
    ...item,
    ...forged,
    approval: { ...approval, draft },
  }));
};
const renamed = (decision: Decision, to: string): Pick<Decision, "awardees"> => ({
  awardees: decision.awardees.map((one, at) =>
    at === 0 ? { ...one, nominee: { ...one.nominee, name: to } } : one,
  ),
});

describe("a decision whose record was changed with every digest in it", () => {
  it("keeps its awardee's name on the page, and the proof tells both", async () => {
    await forge((decision) => renamed(decision, "HTX Kẻ Khác"));
    await season.tamper("work", keys.nomination(anId("n", 1)), (item) => ({
      ...item,
      nominee: { ...(item["nominee"] as object), name: "HTX Kẻ Khác" },
    }));
    const { title, text } = await page();
    expect(title).toBe(contradicted);
    expect(text).toContain("HTX số 1");
    expect(text).not.toContain("HTX Kẻ Khác");
    const found = await season.differences();
    expect(found.map((one) => one.split(":")[0])).toEqual([
      "awardees",
      "approval",
      `HTX Kẻ Khác (${anId("n", 1)})`,
      "01/QĐ-LMHTXVN, all that is told of it",
    ]);
    expect(found[0]).toMatch(/record says .*HTX Kẻ Khác.* but it is .*HTX số 1/);
  });

  it.each<[string, (decision: Decision) => Partial<Decision>, string]>([
    ["another award", () => ({ award: "MERIT_BCH" }), "award: the record says MERIT_BCH"],
    ["another year", () => ({ year: 2021 }), "year: the record says 2021"],
    ["another day", () => ({ date: "2022-10-21" }), "date: the record says 2022-10-21"],
    [
      "an awardee more",
      ({ awardees }) => ({
        awardees: [...awardees, { ...awardees[0]!, nominationId: anId("n", 3) }],
      }),
      "awardees: the record says ",
    ],
    ["an awardee less", ({ awardees }) => ({ awardees: awardees.slice(1) }), "awardees: "],
    [
      "awardees whose nominations were exchanged",
      ({ awardees: [one, two] }) => ({
        awardees: [
          { ...one!, nominationId: two!.nominationId },
          { ...two!, nominationId: one!.nominationId },
        ],
      }),
      "awardees: ",
    ],
    ["another tally", () => ({ tallyDigest: "a".repeat(64) }), "tally digest: "],
    [
      "another signer",
      ({ approval }) => ({ approval: { ...approval!, name: "Kẻ Khác" } }),
      "signer: the record says Kẻ Khác, but it is Nguyễn Văn Ký",
    ],
  ])("is seen with %s", async (_what, change, difference) => {
    await forge(change);
    expect((await season.differences()).some((one) => one.startsWith(difference))).toBe(true);
    expect((await page()).title).toBe(contradicted);
  });

  it("does not lose its award by a revocation that nobody signed", async () => {
    const mark = { by: anId("d", 99), act: "revoke", number: 9, date: "2022-10-21" } as const;
    const revoked = { ...mark, nominationIds: [anId("n", 1)], changes: [] };
    await season.tamper("work", keys.decision(season.decisionId), (item) => ({
      ...item,
      amendedBy: [revoked],
    }));
    const { title, text } = await page();
    expect(title).toBe(contradicted);
    expect(text).not.toContain("đã bị thu hồi");
  });

  it("is found though its record, or the way to it, is gone", async () => {
    await season.tamper("work", keys.issued(1, 2022), () => undefined);
    await season.tamper("work", keys.decision(season.decisionId), () => undefined);
    const { title, text } = await page();
    expect(title).toBe(contradicted);
    expect(text).toContain("HTX số 1");
    expect(await season.differences()).toEqual([
      "the record of 01/QĐ-LMHTXVN is not there, and the decision was issued",
    ]);
  });

  it("is not passed off as being issued still, and so with any list", async () => {
    await season.tamper("work", keys.decision(season.decisionId), ({ file: _file, ...item }) => ({
      ...item,
      state: "numbered",
    }));
    expect((await page()).text).toContain("HTX số 1");
  });

  it("is real as long as nobody touches it", async () => {
    expect((await page()).title).toBe("Quyết định này có thật");
    expect(await season.differences()).toEqual([]);
  });
});
