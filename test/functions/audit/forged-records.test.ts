// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { sha256Hex, keys } from "#functions/adapters/dynamodb/keys.ts";
import { composeDecision } from "#functions/decisions/document/compose-decision.ts";
import { fingerprintDraft } from "#functions/decisions/sign/draft-fingerprint.rules.ts";
import { verifyDecision } from "#functions/decisions/verify/verify-decision.handler.ts";
import type { Decision } from "#schemas/decision.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { startDecidedSeason } from "./decided-season-fixture.ts";

let season: Awaited<ReturnType<typeof startDecidedSeason>>;
beforeAll(async () => {
  season = await startDecidedSeason();
});
afterEach(() => season.restore());
afterAll(async () => {
  await season.close();
  await season.remove();
});

const loadPage = async () => {
  const params = { number: "1", year: "2022" };
  const reply = await verifyDecision(season.deps, aPageRequest({ path: "/verify/1/2022", params }));
  const main = parse(String(reply.body)).querySelector("main")!;
  return { title: main.querySelector(".notice h2")!.textContent, text: main.textContent };
};
const mismatchTitle = "Hồ sơ trong hệ thống không khớp với quyết định đã ký";

/** Changes a decision's record and recomputes everything that needs no signing key. */
const forge = async (change: (decision: Decision) => Partial<Decision>) => {
  const { deps, decisionId, tamper } = season;
  const before = (await deps.decisions.find(decisionId))!;
  const forged = { ...before, ...change(before) };
  const approval = forged.approval!;
  const paper = await composeDecision({ ...deps, publicUrl: "" }, forged, {
    signer: approval,
    day: toLocalDate(approval.at),
    mode: "draft",
  });
  const draft = fingerprintDraft(paper, sha256Hex).digest;
  await tamper("work", keys.decision(decisionId), (item) => ({
    ...item,
    ...forged,
    approval: { ...approval, draft },
  }));
};
const renamed = (decision: Decision, to: string): Pick<Decision, "awardees"> => ({
  awardees: decision.awardees.map((entry, index) =>
    index === 0 ? { ...entry, nominee: { ...entry.nominee, name: to } } : entry,
  ),
});

describe("a decision record forged with recomputed digests", () => {
  it("still shows the signed awardee on the page, and the audit reports both names", async () => {
    await forge((decision) => renamed(decision, "HTX Kẻ Khác"));
    await season.tamper("work", keys.nomination(anId("n", 1)), (item) => ({
      ...item,
      nominee: { ...(item["nominee"] as object), name: "HTX Kẻ Khác" },
    }));
    const { title, text } = await loadPage();
    expect(title).toBe(mismatchTitle);
    expect(text).toContain("HTX số 1");
    expect(text).not.toContain("HTX Kẻ Khác");
    const found = await season.findDifferences();
    expect(found.map((entry) => entry.split(":")[0])).toEqual([
      "awardees",
      "approval",
      `HTX Kẻ Khác (${anId("n", 1)})`,
      "01/QĐ-LMHTXVN, full record",
    ]);
    expect(found[0]).toMatch(/record says .*HTX Kẻ Khác.* but it is .*HTX số 1/);
  });

  it.each<[string, (decision: Decision) => Partial<Decision>, string]>([
    ["another award", () => ({ award: "MERIT_BCH" }), "award: the record says MERIT_BCH"],
    ["another year", () => ({ year: 2021 }), "year: the record says 2021"],
    ["another day", () => ({ date: "2022-10-21" }), "date: the record says 2022-10-21"],
    [
      "an added awardee",
      ({ awardees }) => ({
        awardees: [...awardees, { ...awardees[0]!, nominationId: anId("n", 3) }],
      }),
      "awardees: the record says ",
    ],
    ["a removed awardee", ({ awardees }) => ({ awardees: awardees.slice(1) }), "awardees: "],
    [
      "awardees whose nominations were exchanged",
      ({ awardees: [entry, second] }) => ({
        awardees: [
          { ...entry!, nominationId: second!.nominationId },
          { ...second!, nominationId: entry!.nominationId },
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
  ])("is detected with %s", async (_what, change, difference) => {
    await forge(change);
    expect((await season.findDifferences()).some((entry) => entry.startsWith(difference))).toBe(true);
    expect((await loadPage()).title).toBe(mismatchTitle);
  });

  it("is not shown as revoked by an unsigned revocation", async () => {
    const mark = { by: anId("d", 99), act: "revoke", number: 9, date: "2022-10-21" } as const;
    const revoked = { ...mark, nominationIds: [anId("n", 1)], changes: [] };
    await season.tamper("work", keys.decision(season.decisionId), (item) => ({
      ...item,
      amendedBy: [revoked],
    }));
    const { title, text } = await loadPage();
    expect(title).toBe(mismatchTitle);
    expect(text).not.toContain("đã bị thu hồi");
  });

  it("is still found from its signed file when the record and its index entry are deleted", async () => {
    await season.tamper("work", keys.issuedNumber(1, 2022), () => undefined);
    await season.tamper("work", keys.decision(season.decisionId), () => undefined);
    const { title, text } = await loadPage();
    expect(title).toBe("Quyết định này do Liên minh HTX Việt Nam ban hành");
    expect(text).toContain("Hồ sơ xét của quyết định hiện không có trong hệ thống");
    expect(text).toContain("HTX số 1");
    expect(await season.findDifferences()).toEqual([
      "the decision was issued, but the record of 01/QĐ-LMHTXVN is missing",
    ]);
  });

  it("still shows its awardees when the record is reset to an unissued state", async () => {
    await season.tamper("work", keys.decision(season.decisionId), ({ file: _file, ...item }) => ({
      ...item,
      state: "numbered",
    }));
    expect((await loadPage()).text).toContain("HTX số 1");
  });

  it("is shown as genuine when nothing was changed", async () => {
    expect((await loadPage()).title).toBe("Quyết định này do Liên minh HTX Việt Nam ban hành");
    expect(await season.findDifferences()).toEqual([]);
  });
});
