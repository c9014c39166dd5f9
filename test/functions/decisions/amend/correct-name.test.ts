// @module-tag premerge

import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { buildQrCode } from "#functions/adapters/pdf/drawing/qr-code.ts";
import { correctName } from "#functions/decisions/amend/correct-name.ts";
import { spellingMessages } from "#functions/decisions/document/spelling.messages.ts";
import { draftDecision } from "#functions/decisions/draft/draft-decision.handler.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import { cancelUnsignedDecision } from "#functions/decisions/record/end-decision.ts";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import { showHome } from "#functions/home/show-home.handler.ts";
import { closeNomination } from "#functions/nomination-steps/close-nomination.handler.ts";
import { findRivals } from "#functions/nominations/eligibility/rivals.ts";
import { listNominations } from "#functions/nominations/list/list-nominations.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import type { Nomination, Nominee } from "#schemas/nominations/nomination.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { isTypoCorrection } from "#schemas/rules/decisions/typo.rules.ts";
import { aSignedInRequest, linkRequestBuilder } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { cutOff } from "#test/support/cut-off.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { decisionFixture } from "../decision-fixture.ts";

const { refusals, acknowledged } = spellingMessages.vi.typo;
const [typo, right] = ["Nguyễn Văn Kinh", "Nguyễn Văn Kính"];
const person = (name: string): Nominee => ({ kind: "individual", name, organisationId: "htx-po-ko" });

let deps: Awaited<ReturnType<typeof decisionFixture>>;
let nomination: Nomination;
let id: string;
let restore: () => void;

/** Submits a dossier as far as its claim on the award. */
async function nominate(name: string, overrides: Partial<Nomination> = {}) {
  const before = await deps.nominate({ nominee: person(name), ownerId: "htx-po-ko", ...overrides });
  const { freeClaim } = await findRivals(deps, before, "submitting");
  return deps.nominations.save({ before, after: before, events: [], exclusive: freeClaim });
}

beforeAll(async () => {
  deps = await decisionFixture();
  nomination = await nominate(typo, { allianceId: "lm-kon-tum" });
  ({ id } = await deps.draft([nomination]));
  await deps.nominations.save({ before: nomination, after: { ...nomination, decisionId: id }, events: [] });
  await requestSignature(deps, { decisionId: id, taskToken: "parked" });
  restore = deps.keep();
});
beforeEach(() => {
  restore();
});
afterAll(() => deps.close());

async function correct(name: string, viewer = signedInAs("desk")) {
  const query = new URLSearchParams({ nomination: nomination.id });
  const request = aSignedInRequest(viewer, {
    method: "POST",
    form: new URLSearchParams({ name, whose: "another" }),
    query,
  });
  return parsePage(await correctName(deps, { ...request, params: { id } }));
}

const openLink = async (fields?: Record<string, string>) =>
  parsePage(await signDecision(deps, linkRequestBuilder("sign")(deps.signToken(), fields)));
const sign = async () => openLink({ action: "sign", shown: (await openLink()).hidden("shown") });
const printedName = async (decisionId = id) => (await deps.getDecision(decisionId)).awardees[0]?.respelled?.line.name;
const isTaken = async (name: string) =>
  (await findRivals(deps, { ...nomination, id: anId("n", 99), nominee: person(name) }, "submitting")).duplicate !==
  undefined;

it("corrects the dossier and the draft together, even if its request dies", async () => {
  const query = new URLSearchParams({ nomination: nomination.id });
  const form = new URLSearchParams({ name: right, whose: "own" });
  const request = aSignedInRequest(signedInAs("desk"), { method: "POST", form, query, params: { id } });
  await cutOff(deps, "nominations.save", (dying) => correctName(dying, request));
  expect([(await deps.nominations.find(nomination.id))?.correctedName, await printedName()]).toEqual([right, right]);
});

it.each([
  ["Nguyen van Hoa", "Nguyễn Văn Hòa", true],
  ["Trần Thị Lna", "Trần Thị Lan", true],
  ["Lê Vă Hùg", "Lê Văn Hùng", true],
  ["Lê Văn Hùng", "Lê Văn Minh", false],
  ["Nguy?n Th? H??ng", "Nguyễn Thị Hương", true],
  ["Nguy?n Th? H??ng", "Nguy?n Th? H??ng", true],
  ["Nguy?n Th? H??ng", "Nguyễn Thị Lan", false],
  ["Nguyá»…n Thá»‹ HÆ°Æ¡ng", "Nguyễn Thị Hương", true],
  ["Nguyá»…n Thá»‹ HÆ°Æ¡ng", "Trần Thị Hương", false],
  ["NgÃ´ HÃ²a", "Ngô Hòa", true],
  ["T? h?p tác s? 1", "Tổ hợp tác số 2", false],
  ["???? ???", "Trần Lan", false],
  ["Tổ hợp tác số 1", "Tổ hợp tác số 2", false],
  ["Tổ hợp tác số 1", "Tổ hợp tác số 11", false],
  ["Tổ hợp tác", "Tổ hợp tác 2", false],
  ["Lê Hân", "Lê H<>n", false],
  ["Lê Hân", "Lê Hân 🙂", false],
  ["Lê Văn Hoa", "Lê Văn Нoа", false],
  ["Lê Văn Hoa", `Lê Văn Ho${"\u0301".repeat(60)}a`, false],
  ["Y Blo Nie", "Y Blơ\u0306 Niệ", true],
  ["H Len Niê", "H’Len Niê", true],
  ["Ha Ra Bích", "Ha-Ra Bích", true],
  ["HTX Chè & Cà phe", "HTX Chè & Cà phê", true],
  ["HTX Chè & Cà phê", "HTX Chè && Cà phê", false],
])("“%s” to “%s” corrects a typo: %s", (submitted, corrected, expected) => {
  expect(isTypoCorrection(submitted, corrected)).toBe(expected);
});

describe("a corrected name", () => {
  it("is signed after a warning that it may be another person", async () => {
    await correct(right);
    const { text } = await openLink();
    expect(text).toContain(`Hồ sơ ghi “${typo}”; quyết định in “${right}”. Đây có thể là một người`);
    expect(text).toContain(acknowledged(right));
    expect((await sign()).status).toBe(303);
  });

  it("is in the dossier's heading and history while the draft waits, and recuses nobody", async () => {
    await correct(right);
    const request = aSignedInRequest(signedInAs("hoa"), { params: { id: nomination.id } });
    const { html, text } = parsePage(await showDossier({ ...deps, drawCode: buildQrCode }, request));
    expect(/<h1.*?<\/h1>/u.exec(html)?.[0]).toContain(`${typo} (dự thảo quyết định sửa thành ${right})`);
    expect(text).toContain("Sửa cách viết tên trong dự thảo");
    expect((await deps.nominations.find(nomination.id))?.participants).toEqual([]);
  });

  it("is not signed by somebody who read the earlier draft", async () => {
    const shown = (await openLink()).hidden("shown");
    await correct(right);
    expect((await openLink({ action: "sign", shown })).status).toBe(409);
    expect((await deps.getDecision(id)).state).toBe("waiting");
  });

  it("is reported to the unit once", async () => {
    await correct(right);
    await correct(right);
    expect(deps.mails.filter(({ kind }) => kind === "name-corrected")).toMatchObject([
      { to: { personId: "hoa" }, subject: expect.stringContaining(right) as string },
    ]);
  });

  it("is found by the search", async () => {
    await correct("Nguyễn Văn Minh");
    expect((await deps.nominations.searchByNominee("Văn Minh", undefined)).items).toMatchObject([
      { id: nomination.id },
    ]);
  });

  it("claims the award under both names, and under the printed one after publication", async () => {
    await correct(right);
    expect([await isTaken(typo), await isTaken(right)]).toEqual([true, true]);
    await sign();
    await issueDecision(deps, { decisionId: id });
    await publishDecision(deps, { decisionId: id });
    const before = (await deps.nominations.find(nomination.id))!;
    await deps.nominations.save({ before, after: { ...before, state: "closed", ending: "decided" }, events: [] });
    expect([await isTaken(typo), await isTaken(right)]).toEqual([false, true]);
    expect(await deps.registry.listPastAwards("htx-po-ko")).toContainEqual(expect.objectContaining({ nominee: right }));
  });

  it("survives a redraft", async () => {
    await correct(right);
    await cancelUnsignedDecision(deps, id, { at: deps.clock.now(), why: "by-desk", by: { kind: "system" } });
    const next = anId("d", 90);
    const form = new URLSearchParams({ decision: next, season: "dot-xuat", award: nomination.award });
    await draftDecision(deps, aSignedInRequest(signedInAs("desk"), { method: "POST", form }));
    expect(await printedName(next)).toBe(right);
  });

  it("is named in the email that takes it back", async () => {
    await correct(right);
    await correct(typo);
    expect(deps.mails.at(-1)?.text.replaceAll(/\s+/gu, " ")).toContain(`từ “${right}” thành “${typo}”`);
  });

  it("can be taken back", async () => {
    await correct(right);
    await correct(typo);
    expect([await printedName(), await isTaken(right)]).toEqual([undefined, false]);
  });
});

describe("an award under a corrected name", () => {
  const asOfficer = () => aSignedInRequest(signedInAs("hoa"), { params: { id: nomination.id } });
  const readMails = (kind: string) => JSON.stringify(deps.mails.filter((mail) => mail.kind === kind));

  it.each([
    ["the officer's email", () => readMails("decided")],
    // The fixture names the unit after its nominee.
    ["the province's email", () => readMails("province-awarded").replaceAll(`${right}, ${typo}`, right)],
    ["the officer's home page", async () => parsePage(await showHome(deps, asOfficer())).text],
    ["the unit's list", async () => parsePage(await listNominations(deps, asOfficer())).text],
    [
      "its page's headings",
      async () =>
        parsePage(await showDossier({ ...deps, drawCode: buildQrCode }, asOfficer()))
          .html.match(/<(?:title|h1).*?<\//gu)
          ?.join(),
    ],
    [
      "the signer's home page",
      async () => parsePage(await showHome(deps, aSignedInRequest(signedInAs("chu-tich")))).text,
    ],
  ])("has the printed name in %s", async (_, read) => {
    await correct(right);
    await sign();
    await issueDecision(deps, { decisionId: id });
    await publishDecision(deps, { decisionId: id });
    await closeNomination(deps, { nominationId: nomination.id, outcome: { outcome: "advanced" } });
    const text = await read();
    expect(text).toContain(right);
    expect(text).not.toContain(typo);
  });
});

describe("a unit's own corrected name", () => {
  const corrected = "HTX Po Kô";
  let unit: Organisation;
  let nominee: Nominee;
  const save = (changes: Partial<Organisation>) =>
    deps.registry.saveEdit(
      { organisations: [{ ...unit, ...changes }] },
      { kind: "corrected", actor: { kind: "system" }, facts: {} },
    );
  let unitDossier: Nomination;
  let decisionId: string;
  const correctUnit = (name: string) => {
    const query = new URLSearchParams({ nomination: unitDossier.id });
    const post = { method: "POST", form: new URLSearchParams({ name }), query, params: { id: decisionId } } as const;
    return correctName(deps, aSignedInRequest(signedInAs("desk"), post));
  };
  beforeEach(async () => {
    unit = (await deps.registry.findOrganisation("htx-po-ko"))!;
    await save({ name: "HTX Pô Kô" });
    nominee = { kind: "collective", name: "HTX Pô Kô", organisationId: unit.id };
    unitDossier = await nominate("", { nominee });
    ({ id: decisionId } = await deps.draft([unitDossier]));
    await requestSignature(deps, { decisionId, taskToken: "parked" });
    expect((await correctUnit(corrected)).status).toBe(303);
  });

  it("does not let it submit for the award again", async () => {
    await sign();
    await issueDecision(deps, { decisionId });
    await publishDecision(deps, { decisionId });
    await closeNomination(deps, { nominationId: unitDossier.id, outcome: { outcome: "advanced" } });
    const { duplicate } = await findRivals(deps, { ...unitDossier, id: anId("n", 99) }, "submitting");
    expect(duplicate?.id).toBe(unitDossier.id);
  });

  it("gives way to a name that is registered before the signature", async () => {
    await save({ name: "HTX Đăk Hà", calledBefore: [nominee.name] });
    expect((await openLink()).text).not.toContain(corrected);
    expect(parsePage(await correctUnit("HTX Pô Ko")).text).toContain(refusals.registered);
    await sign();
    const [awardee] = (await deps.getDecision(decisionId)).awardees;
    expect([awardee?.respelled, awardee?.renamed?.name]).toEqual([undefined, "HTX Đăk Hà"]);
  });
});

describe("a medal that is recorded under the corrected name afterwards", () => {
  beforeEach(async () => {
    const award = "MEDAL_COOP";
    const before = (await deps.nominations.find(nomination.id))!;
    await deps.nominations.save({ before, after: { ...before, award }, events: [] });
    await correct(right);
    await deps.registry.recordAwards([{ organisationId: "htx-po-ko", nominee: right, award, year: 2015 }]);
  });

  it("stops the signature", async () => {
    const { status, text } = await sign();
    expect([status, (await deps.getDecision(id)).state]).toEqual([409, "waiting"]);
    expect(text).toContain("Đã được tặng năm 2015");
  });

  it("is named where the desk reads that the draft is blocked", async () => {
    await sign();
    const reply = await showDecision(deps, aSignedInRequest(signedInAs("desk"), { params: { id } }));
    expect(parsePage(reply).text).toContain(`Chưa đủ điều kiện ký: ${right}.`);
  });

  it.each([typo, "Nguyễn Văn Kình"])("no longer stops it once the name is %s", async (name) => {
    await sign();
    expect((await correct(name)).status).toBe(303);
    await sign();
    expect((await deps.getDecision(id)).approval).toBeDefined();
  });
});

describe("the desk cannot", () => {
  it("reach another name in small steps", async () => {
    await correct("Nguyễn Văn Tình");
    expect((await correct("Nguyễn Văn Tùng")).text).toContain(refusals.notATypo);
    expect(await printedName()).toBe("Nguyễn Văn Tình");
  });

  it("take the name of another nominee for the award", async () => {
    await nominate(right);
    expect((await correct(right)).text).toContain(refusals.rival);
    expect(await printedName()).toBeUndefined();
  });

  it("correct a name and sign it as one person", async () => {
    const { person: chairman } = signedInAs("chu-tich");
    const seats = signedInAs("desk").seats.map((seat) => ({ ...seat, personId: chairman.id }));
    expect((await correct(right, { person: chairman, seats })).text).toContain(refusals.signer);
    expect(await printedName()).toBeUndefined();
  });

  it("change a signed decision", async () => {
    await sign();
    const signed = await deps.getDecision(id);
    expect((await correct(right)).status).toBe(409);
    expect(await deps.getDecision(id)).toEqual(signed);
  });
});
