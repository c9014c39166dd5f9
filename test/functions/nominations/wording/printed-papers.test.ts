// @module-tag premerge
import { parse } from "node-html-parser";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { readSignedFile } from "#functions/decisions/archive/archived-decisions.ts";
import { findSignedMismatches, type SignedDocument } from "#functions/decisions/archive/signed-record.rules.ts";
import { buildCertificatesDocument } from "#functions/decisions/document/certificates-document.rules.ts";
import { composeIssuedDecision } from "#functions/decisions/document/compose-decision.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import { formatNomineeLine } from "#functions/nominations/letters/submission-letter.rules.ts";
import { loadPrintedLines } from "#functions/nominations/submit/load-printed-lines.ts";
import { PrintedLines } from "#functions/nominations/submit/printed-lines.page.tsx";
import { buildCommendationDocuments } from "#functions/submissions/draw/commendation-document.rules.ts";
import type { Decision } from "#schemas/decision.ts";
import { linkRequestBuilder } from "#test/support/a-request.ts";
import { officerRoutes } from "#test/support/officer-routes.ts";
import { renderPage } from "#test/support/render-component.tsx";
import { decisionFixture } from "../../decisions/decision-fixture.ts";
import { aPerson as aRow, peopleListDriver } from "../people-list/people-list-fixture.ts";
import { aPerson, aTeam } from "./sample-units.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeAll(async () => {
  deps = await decisionFixture();
});
afterAll(() => deps.close());
beforeEach(() => deps.keep());

const organisationId = "htx-quy-anh";
const typed = [
  { nominee: { ...aTeam("tổ đan số 2"), organisationId } },
  { nominee: { ...aPerson("giám đốc HTX.", "lê văn ba"), organisationId }, merit: "- Có sáng kiến./" },
];
const address = "thành phố Bảo Lộc, tỉnh Lâm Đồng";
const tidied = [
  { name: "Tổ đan số 2", about: `HTX đan len Quý Anh, ${address}` },
  { name: "Ông Lê Văn Ba", about: `Giám đốc, HTX đan len Quý Anh, ${address}`, merit: "Có sáng kiến" },
];
const loadUnit = async () => (await deps.registry.findOrganisation(organisationId))!;

async function draft(changes: Partial<Decision> = {}): Promise<Decision> {
  const nominations = [];
  for (const line of typed) nominations.push(await deps.nominate(line));
  const stored = await deps.draft(nominations);
  const awardees = stored.awardees.map((awardee, index) => ({
    ...awardee,
    ...typed[index],
    organisationName: "HTX đan len Quý Anh",
  }));
  return deps.decisions.save({ ...stored, awardees, ...changes });
}

/** Signs and issues a draft, and checks the stored decision against its file. */
async function issue({ id }: Decision) {
  await requestSignature(deps, { decisionId: id, taskToken: "parked" });
  const open = (fields?: Record<string, string>) =>
    signDecision(deps, linkRequestBuilder("sign")(deps.signToken(), fields));
  const shown = parse((await open()).body)
    .querySelector("[name=shown]")
    .getAttribute("value");
  expect((await open({ action: "sign", shown })).status).toBe(303);
  await issueDecision(deps, { decisionId: id });

  const decision = await deps.getDecision(id);
  const { paper } = (await readSignedFile(deps, decision.file!))!;
  const facts = {
    decision,
    season: { kind: "ad-hoc" },
    organisations: [await loadUnit()],
    mode: "mock",
    publicUrl: "",
  };
  const holders = buildCertificatesDocument(facts).holders.map(({ rollNumber: _rollNumber, ...holder }) => holder);
  return { decision, paper, holders, mismatches: findSignedMismatches(decision, paper as SignedDocument) };
}

describe("a decision", () => {
  it("prints a new draft by the rules, keeps what was typed, and agrees with its file", async () => {
    const { decision, holders, mismatches } = await issue(await draft());

    expect(holders).toEqual(tidied);
    expect(decision.awardees).toMatchObject(typed);
    expect(mismatches).toEqual([]);
  });

  it("addresses a woman whose family name is Ông, unless an earlier release signed it", async () => {
    const { awardees, ...stored } = await draft();
    const nominee = { ...awardees[1]!.nominee, name: "Ông Mỹ Linh", salutation: "Bà" } as const;
    const { decision, paper, holders, mismatches } = await issue(
      await deps.decisions.save({ ...stored, awardees: [{ ...awardees[1]!, nominee }] }),
    );
    expect(JSON.stringify(paper.articles)).toContain("cho Bà Ông Mỹ Linh");
    expect([holders[0]?.name, mismatches]).toEqual(["Bà Ông Mỹ Linh", []]);
    expect((await composeIssuedDecision(deps, decision, true))?.articles).toEqual(paper.articles);

    const earlier = decision.awardees.map(({ hasFamilyNameOng: _flag, ...awardee }) => awardee);
    const composed = await composeIssuedDecision(deps, { ...decision, awardees: earlier }, true);
    expect(JSON.stringify(composed?.articles)).toContain("cho Ông Mỹ Linh");
  });

  it("prints an earlier release's draft as typed, and agrees with its file", async () => {
    const { holders, mismatches } = await issue(await draft({ usesWordingRules: undefined }));

    expect(holders).toEqual([
      { name: "tổ đan số 2", about: address },
      { name: "Ông lê văn ba", about: `giám đốc HTX., HTX đan len Quý Anh, ${address}`, merit: "- Có sáng kiến./" },
    ]);
    expect(mismatches).toEqual([]);
  });
});

it("words a commendation and a unit's letter alike", async () => {
  const [owner, alliance] = await deps.registry.findOrganisations([organisationId, "lm-lam-dong"]);
  const { certificates } = buildCommendationDocuments({
    alliance,
    season: { kind: "annual", year: 2022 },
    nominations: typed.map((line) => ({ ...line, award: "COMMENDATION" })),
    organisations: [owner],
    number: 1,
    date: "2022-11-10",
    signer: { name: "Y Lan", signsAs: "own" },
  });
  const nomination = { ...typed[1], allianceId: alliance.id, province: alliance.province };

  expect(certificates.holders).toMatchObject(tidied);
  expect(formatNomineeLine({ nomination, owner, alliance: alliance.name })).toBe(`Lê Văn Ba, ${tidied[1].about}`);
});

describe("the officer", () => {
  it.each(["MERIT_CHAIR", "COMMENDATION"] as const)("is shown the lines that %s prints", async (award) => {
    expect(await loadPrintedLines(deps, { award, owner: await loadUnit() }, typed)).toEqual(tidied);
  });

  it("is shown a province that has become a city", async () => {
    const alliance = {
      ...(await deps.registry.findOrganisation("lm-dak-lak")),
      name: "Liên minh HTX thành phố Đắk Lắk",
    };
    await deps.registry.saveEdit(
      { organisations: [alliance] },
      { kind: "corrected", actor: { kind: "system" }, facts: {} },
    );
    const owner = await deps.registry.findOrganisation("htx-dak-lak");
    const nominee = { ...aPerson("Kế toán"), organisationId: owner.id };

    const [line] = await loadPrintedLines(deps, { award: "MERIT_CHAIR", owner }, [{ nominee }]);

    expect(line.about).toBe("Kế toán, HTX dak-lak, thành phố Đắk Lắk");
  });

  it("sees the line before she submits a dossier", async () => {
    const nominee = { ...aPerson("thủ kho HTX"), organisationId: "htx-po-ko" };
    const { ask } = await officerRoutes({ award: "MERIT_CHAIR", nominee });

    expect((await ask("submit")).text).toContain("Thủ kho, HTX Pô Kô, tỉnh Kon Tum");
  });

  it.each([
    ["lm-kon-tum", true],
    ["htx-po-ko", false],
  ])("is told how to leave her alliance out of an outsider's line: %s", async (id, isTold) => {
    const owner = await deps.registry.findOrganisation(id);
    const html = renderPage(PrintedLines, { lines: tidied, owner });

    expect([html.includes("ngoài Liên minh"), html.includes("báo Liên minh")]).toEqual([isTold, !isTold]);
  });

  it("sees everybody's line on a list, before and after its drafts are made", async () => {
    const lists = peopleListDriver(deps);
    const rows = Array.from({ length: 13 }, (_, index) => ({ ...aRow(index), position: `tổ trưởng tổ ${index}.` }));
    const { location } = await lists.upload("hoa", rows);

    const checked = await lists.request("hoa", location);
    await lists.request("hoa", location, {});
    const drafted = await lists.request("hoa", location);

    for (const { text } of [checked, drafted]) expect(text).toContain("Tổ trưởng tổ 12, HTX Pô Kô, tỉnh Kon Tum");
  });
});
