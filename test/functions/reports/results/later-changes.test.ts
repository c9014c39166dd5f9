// @module-tag premerge

import { strFromU8, unzipSync } from "fflate";
import { parse } from "node-html-parser";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { clusterAfterMergers } from "#functions/registry/merge/mergers.rules.ts";
import { buildResultsReport } from "#functions/reports/results/results.rules.ts";
import type { Amendment, Decision } from "#schemas/decision.ts";
import { type Cluster, Organisation } from "#schemas/registry/registry.ts";
import { GrantSum } from "#schemas/report-sums.ts";
import { successorsOn } from "#schemas/rules/registry/successors.rules.ts";
import { anId } from "#test/support/a-session.ts";
import type { StoredFixture } from "#test/support/stored-fixture.ts";
import { fixtureFor2021, grant, nominations, readDocxParagraphs, requestResults } from "./results-fixture.ts";

describe("a report whose awards are amended", () => {
  let deps: StoredFixture;
  let original: Decision;
  const honoured = nominations.filter(({ award }) => award === "MERIT_CHAIR").slice(0, 3);
  beforeAll(async () => {
    deps = await fixtureFor2021();
    original = await grant(deps, honoured, { id: anId("d", 1), date: "2021-05-04" });
  });
  afterAll(() => deps.close());

  const amend = (index: number, date: string, amendment: Pick<Amendment, "act" | "changes">) =>
    grant(deps, [honoured[index]!], {
      id: anId("d", 10 + index),
      date,
      amends: {
        ...amendment,
        decisionId: original.id,
        number: original.number!,
        date: original.date!,
        lines: [{ name: `Người thứ ${index}` }],
        whole: false,
        subject: "-",
        reason: "-",
        basis: "-",
        askedBy: "-",
      },
    });
  const readAllForms = async (query: string): Promise<string[]> => {
    const { body: sheet } = await requestResults(deps, query, { file: "sheet.xlsx" });
    if (typeof sheet === "string") throw new Error("no file");
    return [
      parse(String((await requestResults(deps, query)).body)).textContent,
      Object.values(unzipSync(sheet))
        .map((part) => strFromU8(part))
        .join(""),
      (await readDocxParagraphs(deps, query)).join("\n"),
    ];
  };

  it("says on the page, in the sheet and in the Word file what changed after the period", async () => {
    await amend(0, "2021-06-30", { act: "revoke", changes: [] });
    deps.setNow("2021-07-05T02:00:00.000Z");
    for (const text of await readAllForms("year=2021&part=H1")) expect(text).not.toContain("Thay đổi");

    await amend(1, "2021-09-01", { act: "revoke", changes: [] });
    const change = { nominationId: anId("n", 1), part: "name", from: "Lê A", to: "Lê Á" } as const;
    await amend(2, "2022-01-10", { act: "correct", changes: [change] });
    deps.setNow("2022-01-20T02:00:00.000Z");
    for (const text of await readAllForms("year=2021&part=H1")) {
      expect(text).toContain("kỳ có 2 khen thưởng; sau đó 1 khen thưởng bị thu hồi, nên báo cáo này tính 1.");
      expect(text).toContain(
        "Quyết định số 03/QĐ-LMHTXVN, đối với Quyết định số 01/QĐ-LMHTXVN, ngày 04/05/2021: Người thứ 1.",
      );
      expect(text).toContain("“Lê A” thành “Lê Á”");
      expect(text).not.toContain("Người thứ 0");
    }
    for (const text of await readAllForms("year=2021&part=year")) {
      expect(text).toContain("Tổng số khen thưởng không đổi.");
      expect(text).not.toContain("Người thứ 1");
    }
  });
});

describe("a report across a merger of provinces from two clusters", () => {
  const anAlliance = (id: string, province: string, rest: object) =>
    Organisation.parse({
      id,
      province,
      name: id,
      kind: "provincial-alliance",
      from: "2010-01-01",
      ...rest,
    });
  const alliances = [
    anAlliance("kon-tum", "Kon Tum", { until: "2025-06-30" }),
    anAlliance("quang-ngai", "Quảng Ngãi", { until: "2025-06-30" }),
    anAlliance("moi", "Quảng Ngãi", {
      from: "2025-07-01",
      predecessors: ["kon-tum", "quang-ngai"],
    }),
  ];
  const before: Cluster[] = [
    { id: "a", name: "Tây Nguyên", year: 2025, members: ["kon-tum"], leader: "kon-tum" },
    { id: "b", name: "Duyên hải", year: 2025, members: ["quang-ngai"], leader: "quang-ngai" },
  ];
  const after = before.map((cluster) => clusterAfterMergers(cluster, successorsOn(alliances, "2025-07-01")));
  const granted = [
    { half: "2025-H1", province: "Kon Tum", collective: 1 },
    { half: "2025-H1", province: "Quảng Ngãi", collective: 2 },
    { half: "2025-H2", province: "Quảng Ngãi", collective: 4 },
  ].map((sum) => GrantSum.parse({ seasonId: "nam", award: "FLAG_VCA", ...sum }));
  const report = (part: "H1" | "H2" | "year", clusters: Cluster[]) =>
    buildResultsReport({
      period: { year: 2025, part },
      today: "2026-01-15",
      alliances,
      clusters,
      seasons: [],
      granted: granted.filter(({ half }) => part === "year" || half.endsWith(part)),
      dealtWith: [],
      decisions: [],
    });

  it.each([
    ["before", before],
    ["after", after],
  ])("counts each award under one cluster in every period, %s the sweep moves the members", (_, clusters) => {
    const counts = (part: "H1" | "H2" | "year") =>
      Object.fromEntries(report(part, clusters).clusters.map(({ name, collectives }) => [name, collectives]));
    expect(counts("H1")).toEqual({ "Tây Nguyên": 1, "Duyên hải": 2 });
    expect(counts("H2")).toEqual({ "Duyên hải": 4 });
    expect(counts("year")).toEqual({ "Tây Nguyên": 1, "Duyên hải": 6 });
  });

  it("names the merger", () => {
    expect(report("H1", after).changes).toEqual([
      { kind: "merger", date: "2025-07-01", from: ["Kon Tum", "Quảng Ngãi"], into: "Quảng Ngãi" },
    ]);
  });
});
