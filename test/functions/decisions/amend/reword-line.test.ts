// @module-tag premerge

import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { buildQrCode } from "#functions/adapters/pdf/drawing/qr-code.ts";
import { rewordMessages } from "#functions/decisions/amend/reword-line.messages.ts";
import { rewordLine } from "#functions/decisions/amend/reword-line.ts";
import { findSignedMismatches } from "#functions/decisions/archive/signed-record.rules.ts";
import { composeDecision } from "#functions/decisions/document/compose-decision.ts";
import { withoutRewording } from "#functions/decisions/document/reworded-line.rules.ts";
import { draftDecision } from "#functions/decisions/draft/draft-decision.handler.ts";
import { cancelUnsignedDecision } from "#functions/decisions/record/end-decision.ts";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { loadCurrentList } from "#functions/decisions/sign/approve-decision.ts";
import { buildSignatureRequestMails } from "#functions/decisions/sign/ask-signer.ts";
import { fingerprintDraft, serializeDraftFingerprint } from "#functions/decisions/sign/draft-fingerprint.rules.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import { concernMessages } from "#functions/nominations/concerns/concerns.messages.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import type { Nomination, Nominee } from "#schemas/nominations/nomination.ts";
import { signingSeat } from "#schemas/work/obligation.ts";
import { aSignedInRequest, linkRequestBuilder } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { decisionFixture } from "../decision-fixture.ts";

const { refusals } = rewordMessages.vi;
const [typed, spelledOut] = ["Phó CT HĐQT", "Phó Chủ tịch Hội đồng quản trị"];
const name = "Mai Xuân Thạch";
const person: Nominee = { kind: "individual", name, position: typed, organisationId: "htx-po-ko" };

let deps: Awaited<ReturnType<typeof decisionFixture>>;
let restore: () => void;
let nomination: Nomination;
let id: string;

beforeAll(async () => {
  deps = await decisionFixture();
  restore = deps.keep();
});
beforeEach(() => {
  restore();
});
afterAll(() => deps.close());

const nominate = (nominee: Nominee, overrides: Partial<Nomination> = {}) =>
  deps.nominate({
    nominee,
    ownerId: nominee.organisationId,
    allianceId: "lm-kon-tum",
    province: "Kon Tum",
    ...overrides,
  });

async function draft(nominee = person) {
  const before = await nominate(nominee);
  ({ id } = await deps.draft([before]));
  nomination = await deps.nominations.save({ before, after: { ...before, decisionId: id }, events: [] });
  await requestSignature(deps, { decisionId: id, taskToken: "parked" });
}

async function reword(fields?: Record<string, string>, viewer = signedInAs("desk")) {
  const query = new URLSearchParams({ nomination: nomination.id });
  const post = fields && ({ method: "POST", form: new URLSearchParams(fields) } as const);
  return parsePage(await rewordLine(deps, aSignedInRequest(viewer, { ...post, query, params: { id } })));
}

const openLink = async (fields?: Record<string, string>, host = deps) =>
  parsePage(await signDecision(host, linkRequestBuilder("sign")(deps.signToken(), fields)));
const sign = async () => openLink({ action: "sign", shown: (await openLink()).hidden("shown") });
const getRewording = async (decisionId = id) => (await deps.getDecision(decisionId)).awardees[0]?.reworded;

/** Signs, and composes the line from what the approval stored, as verification does. */
async function signLine() {
  expect((await sign()).status).toBe(303);
  const signed = { ...(await deps.getDecision(id)), number: 1, date: "2022-11-10" };
  const options = { signer: signed.approval!, day: signed.date };
  const shown = await composeDecision(deps, signed, { ...options, mode: "draft" });
  expect(fingerprintDraft(shown, deps.hasher).digest).toBe(signed.approval?.draft);
  const { record, ...paper } = await composeDecision(deps, signed, { ...options, mode: "mock" });
  expect(findSignedMismatches(signed, { ...paper, number: 1, date: signed.date, record: record! })).toEqual([]);
  return record!.awardees[0]!;
}

describe("a reworded post", () => {
  beforeEach(() => draft());

  it("is offered in the awardee's row", async () => {
    const { html } = parsePage(await showDecision(deps, aSignedInRequest(signedInAs("desk"), { params: { id } })));
    expect(html).toContain(`/amend/post?nomination=${nomination.id}`);
  });

  it("is signed after the signer has seen both wordings, and leaves the dossier as it was", async () => {
    await reword({ position: spelledOut });
    expect((await openLink()).text).toMatch(
      new RegExp(`Theo hồ sơ: “${name}, ${typed}, .*“${name}, ${spelledOut}, `, "u"),
    );
    expect((await signLine()).kind).toBe(spelledOut);
    expect((await deps.nominations.find(nomination.id))?.nominee).toEqual(person);
  });

  it("is not signed by somebody who read the earlier draft", async () => {
    const shown = (await openLink()).hidden("shown");
    await reword({ position: spelledOut });
    expect((await openLink({ action: "sign", shown })).status).toBe(409);
  });

  it("is in the dossier's history once, if it is sent twice", async () => {
    await reword({ position: spelledOut });
    await reword({ position: spelledOut });
    const request = aSignedInRequest(signedInAs("hoa"), { params: { id: nomination.id } });
    const { text } = parsePage(await showDossier({ ...deps, drawCode: buildQrCode }, request));
    expect(text.split(`Nay: ${name}, ${spelledOut}`)).toHaveLength(2);
  });

  it("survives a redraft", async () => {
    await reword({ position: spelledOut });
    await cancelUnsignedDecision(deps, id, { at: deps.clock.now(), why: "by-desk", by: { kind: "system" } });
    const next = anId("d", 90);
    const form = new URLSearchParams({ decision: next, season: "dot-xuat", award: nomination.award });
    await draftDecision(deps, aSignedInRequest(signedInAs("desk"), { method: "POST", form }));
    expect(await getRewording(next)).toMatchObject({ position: spelledOut, by: [{ role: "desk" }] });
  });

  it("is printed by a draft of an earlier release", async () => {
    await deps.decisions.save({ ...(await deps.getDecision(id)), usesWordingRules: undefined });
    await reword({ position: spelledOut });
    expect((await signLine()).kind).toBe(spelledOut);
  });

  it("can be taken back", async () => {
    await reword({ position: spelledOut });
    await reword({ position: typed });
    expect(await getRewording()).toBeUndefined();
  });

  it.each([
    ["Phó Giám đốc", refusals.newWord],
    ["Chủ tịch Hội đồng quản trị", refusals.rank],
  ])("cannot become %s in a second step", async (position, refusal) => {
    await reword({ position: spelledOut });
    expect((await reword({ position })).text).toContain(refusal);
    expect((await getRewording())?.position).toBe(spelledOut);
  });

  it("cannot change a signed decision", async () => {
    await sign();
    const signed = await deps.getDecision(id);
    expect((await reword({ position: spelledOut })).status).toBe(409);
    expect(await deps.getDecision(id)).toEqual(signed);
  });
});

describe("the author of a rewording", () => {
  beforeEach(() => draft());

  const deputy = { id: "pho-chu-tich", name: "Trần Thị Phó", email: "pho@vca.example" };
  const atDesk = (editor: typeof deputy) => ({
    person: editor,
    seats: signedInAs("desk").seats.map((seat) => ({ ...seat, personId: editor.id })),
  });

  async function appointDeputy() {
    const own = { ...signingSeat, personId: "chu-tich", from: "2020-01-01", until: "2022-11-09" };
    await deps.registry.handOverSeat(
      own,
      { ...signingSeat, personId: deputy.id, from: "2022-11-10", signsAs: "deputy" },
      deputy,
    );
    // She gets a link as long as the draft does not name her as an author.
    const stored = await deps.getDecision(id);
    const unedited = { ...stored, awardees: stored.awardees.map(withoutRewording) };
    await deps.mailer.send(...(await buildSignatureRequestMails(deps, unedited, true)));
  }

  it("cannot be the only signer", async () => {
    expect((await reword({ position: spelledOut }, atDesk(signedInAs("chu-tich").person))).text).toContain(
      refusals.signer,
    );
    expect(await getRewording()).toBeUndefined();
  });

  describe("who later signs as a deputy, after a colleague's further edit,", () => {
    beforeEach(async () => {
      await reword({ position: "Phó Chủ tịch HĐQT" }, atDesk(deputy));
      await reword({ position: spelledOut });
      await appointDeputy();
    });

    it.each(["mock", "external"] as const)("cannot approve it in the mode %s", async (mode) => {
      // Her page has no form, so the fingerprint is computed as a forged request would.
      const { decision } = await loadCurrentList(deps, await deps.getDecision(id));
      const signer = { name: deputy.name, signsAs: "deputy" } as const;
      const paper = await composeDecision(deps, decision, { signer, day: "2022-11-10", mode: "draft" });
      const shown = serializeDraftFingerprint(fingerprintDraft(paper, deps.hasher));
      const { status, text } = await openLink({ action: "sign", shown }, { ...deps, mode });
      expect([status, text.toLowerCase().includes(concernMessages.vi.kinds["signer-conflict"])]).toEqual([409, true]);
      expect((await deps.getDecision(id)).approval).toBeUndefined();
    });

    it("signs once the submitted wording is back", async () => {
      await reword({ position: typed });
      expect((await signLine()).kind).toBe(typed);
    });
  });
});

describe.each([
  [
    "a marked dossier",
    () => nominate({ ...person, position: "Thủ quỹ", namesake: "Thủ quỹ" }, { award: "MEDAL_COOP" }),
  ],
  ["an old dossier without a mark", () => nominate({ ...person, position: "Thủ quỹ" })],
  [
    "an award on record",
    () =>
      deps.registry.recordAwards([
        { organisationId: person.organisationId, nominee: name, namesake: "Thủ quỹ", award: "MEDAL_COOP", year: 2015 },
      ]),
  ],
])("a namesake with %s", (_, addNamesake) => {
  beforeEach(() => draft());

  it("is mentioned before the desk types", async () => {
    expect((await reword()).text).not.toContain(refusals.namesake);
    await addNamesake();
    expect((await reword()).text).toContain(refusals.namesake);
  });

  it("stops a rewording", async () => {
    await addNamesake();
    const { status, text } = await reword({ position: spelledOut });
    expect([status, text.includes(refusals.namesake)]).toEqual([422, true]);
    expect(await getRewording()).toBeUndefined();
  });

  it("who appears afterwards brings the submitted post back, which the signer must read", async () => {
    await reword({ position: spelledOut });
    const shown = (await openLink()).hidden("shown");
    await addNamesake();
    const { status, text } = await openLink({ action: "sign", shown });
    expect([status, text.includes(concernMessages.vi.droppedRewording)]).toEqual([409, true]);
    expect((await signLine()).kind).toBe(typed);
  });
});

it("takes the same person's dossier for another award for no namesake", async () => {
  await draft();
  await nominate({ ...person, position: "Giám đốc" }, { award: "MEDAL_COOP" });
  expect((await reword({ position: spelledOut })).status).toBe(303);
});

describe("the alliance", () => {
  const position = "Phó Giám đốc, Sở Công Thương";
  const outsider = { ...person, position, organisationId: "lm-kon-tum" };
  const office = { kind: "collective", name: "Sở Công Thương", organisationId: "lm-kon-tum" } as const;

  it.each([outsider, office])("is left out of the line of $name, which the signer sees", async (nominee) => {
    await draft(nominee);
    await reword({ position, omitsAlliance: "yes" });
    expect((await openLink()).text).toMatch(/Theo hồ sơ: “[^”]*Thương, Liên minh.*“[^”]*Thương, tỉnh Kon Tum”/u);
    expect((await signLine()).place).toBe("tỉnh Kon Tum");
  });

  it("leaves the province once in a post that ends with its rank", async () => {
    await draft({ ...outsider, position: "Phó Chủ tịch UBND tỉnh" });
    await reword({ position: "Phó Chủ tịch UBND tỉnh", omitsAlliance: "yes" });
    const { kind, place } = await signLine();
    expect([kind, place]).toEqual(["Phó Chủ tịch UBND tỉnh Kon Tum", undefined]);
  });

  it.each([
    ["Hội Nông dân tỉnh", "Hội Nông dân tỉnh Kon Tum", undefined],
    ["Sở Công Thương", "Sở Công Thương", "tỉnh Kon Tum"],
    ["Hội Nông dân thành phố", "Hội Nông dân thành phố", "tỉnh Kon Tum"],
  ])("leaves the province once in the line of the collective %s", async (submitted, name, place) => {
    await draft({ ...office, name: submitted });
    await reword({ omitsAlliance: "yes" });
    const line = await signLine();
    expect([line.name, line.place]).toEqual([name, place]);
  });

  it("comes back when the desk clears the box", async () => {
    await draft(office);
    await reword({ omitsAlliance: "yes" });
    expect((await reword()).html).toMatch(/<input[^>]*name="omitsAlliance"[^>]*checked/u);
    await reword({});
    expect((await signLine()).place).toMatch(/^Liên minh/u);
  });

  it("stays in the line of a namesake", async () => {
    await draft({ ...outsider, namesake: position });
    expect((await reword({ position, omitsAlliance: "yes" })).text).toContain(refusals.namesake);
    expect(await getRewording()).toBeUndefined();
  });

  it.each([
    ["Phó Chủ tịch Liên minh HTX tỉnh", { position: "Phó Chủ tịch", omitsAlliance: "yes" }],
    ["Phó Chủ tịch Liên minh HTX tỉnh Kon Tum", { position: "Phó Chủ tịch tỉnh Kon Tum" }],
  ])("stays in the line of its own %s", async (ownPost, fields) => {
    await draft({ ...outsider, position: ownPost });
    const { status, text } = await reword(fields);
    expect([status, text.includes(refusals.ownStaff)]).toEqual([422, true]);
    expect(await getRewording()).toBeUndefined();
  });

  it("is printed in full once the desk removes its short name from a post", async () => {
    await draft({ ...outsider, position: "Chuyên viên LMHTX tỉnh Kon Tum" });
    await reword({ position: "Chuyên viên" });
    expect(await signLine()).toMatchObject({ kind: "Chuyên viên", place: "Liên minh HTX tỉnh Kon Tum" });
  });

  it("can be left out where a list only added it after an outsider's post", async () => {
    await draft({ ...outsider, position: `${position}, Liên minh HTX tỉnh Kon Tum` });
    await reword({ position: `${position} tỉnh Kon Tum` });
    expect((await getRewording())?.position).toBe(`${position} tỉnh Kon Tum`);
  });

  it.each([
    [office, true],
    [{ ...office, name: "Tổ sấy", organisationId: "htx-po-ko" }, false],
  ])("is the only reason to offer the form for a collective: %o", async (nominee, isOffered) => {
    await draft(nominee);
    const { html } = parsePage(await showDecision(deps, aSignedInRequest(signedInAs("desk"), { params: { id } })));
    expect(html.includes("/amend/post?")).toBe(isOffered);
  });

  it("is the only unit that can be left out", async () => {
    await draft();
    await reword({ position: typed, omitsAlliance: "yes" });
    expect(await getRewording()).toBeUndefined();
  });
});

describe("Ông or Bà", () => {
  const readText = async () => (await openLink()).text;

  it("stands before the name in the text, but not in the record", async () => {
    await draft({ ...person, salutation: "Ông" });
    expect(await readText()).toContain(`Ông ${name}, ${typed}`);
    expect((await signLine()).name).toBe(name);
  });

  it("is not guessed", async () => {
    await draft({ ...person, name: "Lê Thị Lan" });
    expect(await readText()).toContain("cho Lê Thị Lan,");
  });

  it("is not added to a draft of an earlier release", async () => {
    await draft({ ...person, salutation: "Ông" });
    await deps.decisions.save({ ...(await deps.getDecision(id)), usesWordingRules: undefined });
    expect(await readText()).toContain(`cho ${name},`);
  });
});
