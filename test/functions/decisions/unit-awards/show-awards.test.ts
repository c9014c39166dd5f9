import { parse } from "node-html-parser";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { buildQrCode } from "#functions/adapters/pdf/drawing/qr-code.ts";
import { indexOlderDecisions } from "#functions/audit/index-older-decisions.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { showAwards } from "#functions/decisions/unit-awards/show-awards.handler.ts";
import { loadDecisionVerification } from "#functions/decisions/verify/verification.ts";
import type { IssuedDocument } from "#schemas/decision.ts";
import type { Language } from "#schemas/primitives.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { registryInMemory } from "#test/support/registry-in-memory.ts";
import { anApproval, decisionFixture } from "../decision-fixture.ts";

const cooperative = { kind: "cooperative", province: "Kon Tum", from: "2010-01-01" } as const;
const registryFile = RegistryFile.parse({
  organisations: [
    { ...cooperative, id: "htx-cu", name: "HTX Cũ", until: "2020-12-31" },
    {
      ...cooperative,
      id: "htx-moi",
      name: "HTX Mới",
      from: "2021-01-01",
      predecessors: ["htx-cu"],
      place: "xã Đắk Hà, tỉnh Kon Tum",
      registrationNumber: "6100 123 456",
    },
  ],
  pastAwards: [
    { organisationId: "htx-cu", award: "MERIT_CHAIR", nominee: "HTX Cũ", year: 2019 },
    { organisationId: "htx-moi", award: "MERIT_BCH", nominee: "Y Mẫu", year: 2021 },
    {
      organisationId: "htx-moi",
      award: "MERIT_CHAIR",
      nominee: "HTX Mới",
      year: 2021,
      citation: "77/QĐ-LMHTXVN, 2021-05-04",
      revokedBy: "80/QĐ-LMHTXVN",
    },
  ],
});
const registry = registryInMemory(registryFile);

let stored: Awaited<ReturnType<typeof decisionFixture>>;
let decisionId: string;

// The decision is of data format 3: its file has no unit ids, and it is indexed afterwards. Its row
// is missing from the registry.
beforeAll(async () => {
  stored = await decisionFixture();
  await stored.importRegistryFile(RegistryFile.parse({ pastAwards: registryFile.pastAwards }));
  const nominee = { kind: "collective", name: "HTX Mới", organisationId: "htx-moi" } as const;
  const draft = await stored.draft([await stored.nominate({ nominee })]);
  decisionId = draft.id;
  await stored.decisions.save({
    ...draft,
    state: "approved",
    approval: anApproval(stored.clock.now()),
  });
  const drawDecision: typeof stored.drawDecision = (paper) => {
    const older: IssuedDocument = structuredClone(paper);
    for (const line of older.record!.awardees) delete line.organisationId;
    return stored.drawDecision(older);
  };
  await issueDecision({ ...stored, drawDecision, mode: "configured" }, { decisionId });
  stored.lockedTexts.clear();
  await indexOlderDecisions(stored);
});
afterAll(() => stored.close());

const showPage = async (unit: string, language: Language = "vi") => {
  const deps = {
    ...stored,
    registry,
    clock: { now: () => "2023-02-01T02:00:00.000Z" },
    drawCode: buildQrCode,
  };
  const request = aPageRequest({ path: `/units/${unit}/awards`, params: { unit } });
  const reply = await showAwards(
    { ...deps, publicUrl: "https://khen.example" },
    { ...request, pageContext: { ...request.pageContext, language } },
  );
  return parse(String(reply.body));
};

describe("the public awards page of a unit", () => {
  it("puts no Vietnamese date into an English sentence", async () => {
    expect((await showPage("htx-cu", "en")).textContent).toMatch(/as of 01\/02\/2023\..*after 31\/12\/2020\./su);
  });

  it("lists awards under all of the unit's names, newest first, without those of individuals", async () => {
    const page = await showPage("htx-moi");
    const rows = page.querySelectorAll("tbody tr").map((row) => row.textContent);
    expect(rows.map((row) => /20\d\d/u.exec(row.replace(/.*Bằng khen|.*Cờ/u, ""))?.[0])).toEqual([
      "2022",
      "2021",
      "2019",
    ]);
    expect(rows[2]).toContain("Tên khi được tặng: HTX Cũ");
    expect(page.textContent).not.toContain("Y Mẫu");
    expect(page.textContent).toContain("Gồm cả khen thưởng khi còn là HTX Cũ.");
  });

  it("labels the year and the decision, which on a phone may follow a revocation's number", async () => {
    const cells = (await showPage("htx-moi")).querySelectorAll("tbody td").slice(0, 2);
    expect(cells.map((cell) => cell.attributes["data-label"])).toEqual(["Năm", "Quyết định"]);
  });

  it("links to decisions that can be verified here and counts only signed awards", async () => {
    const page = await showPage("htx-moi");
    expect(page.querySelectorAll("tbody a").map((link) => link.getAttribute("href"))).toEqual(["/verify/1/2022"]);
    expect(page.textContent).toContain("được khen thưởng 1 lần");
    expect(page.querySelectorAll("[aria-labelledby=unsigned] tbody tr")).toHaveLength(2);
    expect(page.textContent).toContain("Đã bị thu hồi theo Quyết định số 80/QĐ-LMHTXVN");
  });

  it("shows the address and registration number, since units can share a name", async () => {
    const { textContent } = await showPage("htx-moi");
    expect(textContent).toContain("xã Đắk Hà, tỉnh Kon Tum");
    expect(textContent).toContain("6100 123 456");
    expect((await showPage("htx-cu")).textContent).toContain("Địa chỉKon Tum");
  });

  it("drops an older decision's award whose stored unit was changed", async () => {
    const verify = () => loadDecisionVerification({ ...stored, registry }, 1, 2022);
    const save = async (organisationId: string) => {
      const decision = await stored.getDecision(decisionId);
      const awardees = decision.awardees.map((one) => ({
        ...one,
        nominee: { ...one.nominee, organisationId },
      }));
      await stored.decisions.save({ ...decision, awardees });
    };
    await save("htx-cu");
    expect(await verify()).toMatchObject({ proof: "contradicted", units: [undefined] });
    expect((await showPage("htx-moi")).querySelectorAll("tbody a")).toEqual([]);
    await save("htx-moi");
    expect(await verify()).toMatchObject({ proof: "confirmed", units: ["htx-moi"] });
  });

  it("is not found for an unknown unit", async () => {
    await expect(showPage("htx-khac")).rejects.toMatchObject({ name: "NotFound" });
    await expect(showPage("../x")).rejects.toMatchObject({ name: "NotFound" });
  });
});
