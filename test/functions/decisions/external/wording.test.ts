// @module-tag premerge

import { PDFDocument } from "pdf-lib";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { buildQrCode } from "#functions/adapters/pdf/drawing/qr-code.ts";
import { startAmendment } from "#functions/decisions/amend/start-amendment.ts";
import { composeDecision } from "#functions/decisions/document/compose-decision.ts";
import { legalTermsOn } from "#functions/decisions/document/legal-terms.rules.ts";
import { addToDecision } from "#functions/nominations/documents/decision-copy.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { catalogueRegister } from "#schemas/law/legal-register.rules.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { officeFixture } from "./office-fixture.ts";
import { aScan } from "./papers.ts";

let deps: Awaited<ReturnType<typeof officeFixture>>;
let restore: () => void;
beforeAll(async () => {
  deps = await officeFixture();
  deps.setNow("2027-01-20T03:00:00.000Z");
  restore = deps.keep();
});
beforeEach(() => {
  restore();
});
afterAll(() => deps.close());

async function publish() {
  const nominee = {
    kind: "collective",
    name: "Hợp tác xã Nông nghiệp Công bằng Pô Kô",
    organisationId: "htx-quy-anh",
  } as const;
  const nomination = await deps.nominate({ nominee });
  const office = await deps.approve(await deps.draft([nomination]));
  await office.send(await aScan(), "12");
  await office.publish();
  return { id: office.id, nominationId: nomination.id };
}

describe("a statute that the desk entered with the voting rules", () => {
  const statute: VoteRegulation = {
    id: "45-qd",
    number: "45/QĐ-LMHTXVN",
    issuer: "Liên minh Hợp tác xã Việt Nam",
    date: "2026-11-05",
    subject: "Về việc ban hành Quy chế Thi đua, khen thưởng",
    from: "2026-12-01",
    note: "-",
    bodies: ["council"],
    awards: ["MERIT_BCH"],
    changes: { rounds: 1 },
  };
  const enter = () => deps.registry.saveRegulation(statute, { actor: { kind: "system" }, facts: {} });
  const listStatutes = (bases: readonly string[] = []) =>
    bases.flatMap((line) => /\d+(?=\/QĐ-LMHTXVN)/u.exec(line) ?? []);

  it("is cited by a new approval in place of the one of 2019", async () => {
    await enter();
    const drawn = await (await deps.approve()).download("12");
    expect(listStatutes(deps.extractDecisionData(drawn)?.bases)).toEqual(["45"]);
  });

  it("leaves a decision that awaits its paper unchanged", async () => {
    const office = await deps.approve();
    const before = await office.download("12");
    await enter();
    expect((await office.draw("12")).status).toBe(303);
    expect(Buffer.compare(await office.download("12"), before)).toBe(0);
  });

  it.each<[Partial<VoteRegulation>, string]>([
    [{ subject: "Quy chế bình xét thi đua", awards: ["FLAG_VCA"] }, "45"],
    [{ subject: "Quy chế bình xét thi đua" }, "429"],
    [{ subject: "Sửa đổi Quy chế Thi đua, khen thưởng" }, "429"],
    [{ subject: "Quy chế hoạt động của Hội đồng Thi đua - Khen thưởng", awards: ["FLAG_VCA"] }, "429"],
    [{ clusters: [{ id: "tay-nguyen", name: "Tây Nguyên" }] }, "429"],
    [{ from: "2027-01-21" }, "429"],
    [{ date: "2018-01-01" }, "429"],
  ])("with %j lets a flag's decision cite %s", (change, cited) => {
    const { bases } = legalTermsOn("FLAG_VCA", "2027-01-20", catalogueRegister, [{ ...statute, ...change }]);
    expect(listStatutes(bases)).toEqual([cited]);
  });
});

describe("the correction of one name", () => {
  async function draftCorrection() {
    const { id: original, nominationId } = await publish();
    const id = anId("d", 900);
    await startAmendment(deps, {
      id,
      original,
      act: "correct",
      nominationIds: [],
      changes: [{ nominationId, part: "name", to: "Hợp tác xã Nông nghiệp Công bằng Pô Cô" }],
      reason: "Ghi sai tên hợp tác xã.",
      basis: "khoản 3 Điều 18 Nghị định số 30/2020/NĐ-CP",
      askedBy: "Liên minh Hợp tác xã tỉnh Lâm Đồng",
    });
    return deps.getDecision(id);
  }

  it("fits on one page with its signature", async () => {
    const drawn = await (await deps.approve(await draftCorrection())).download("13");
    expect((await PDFDocument.load(drawn)).getPageCount()).toBe(1);
  });

  it("keeps its longer wording if it was drafted under data format 7", async () => {
    const { amends, ...draft } = await draftCorrection();
    const options = { signer: { name: "Nguyễn Văn Ký" }, day: "2027-01-20", mode: "draft" } as const;
    const paper = await composeDecision(deps, { ...draft, amends: { ...amends!, citesBriefly: undefined } }, options);
    expect(JSON.stringify(paper).split("12/QĐ-LMHTXVN ngày 20 tháng 01 năm 2027 của Ban Chấp hành")).toHaveLength(5);
    expect(paper.bases.at(-2)).toBe("Xét đề nghị của Liên minh Hợp tác xã tỉnh Lâm Đồng");
  });
});

it("the dossier's page says why the certificate has no signature or seal", async () => {
  const { nominationId: id } = await publish();
  const before = (await deps.nominations.find(id))!;
  await deps.nominations.save({ before, after: { ...before, state: "closed", ending: "decided" }, events: [] });
  const request = { ...aSignedInRequest(signedInAs("desk")), params: { id } };
  const { text } = parsePage(await showDossier({ ...deps, drawCode: buildQrCode }, request));
  expect(text).toContain("Bản in để trống chữ ký và con dấu");
});

it("the email about the publication names the chairman as the approver", async () => {
  await publish();
  const { text } = deps.mails.findLast(({ kind, to }) => kind === "decided" && to.personId === "chu-tich")!;
  expect(text).toContain("Người đồng ý ban hành");
  expect(text).not.toMatch(/người ký/iu);
});

it.each([
  ["unknown-type", "Xin quét tất cả các trang thành một tệp PDF."],
  ["legacy-word", "Xin quét tất cả các trang thành một tệp PDF."],
  ["damaged", "Tệp bị hỏng, không mở được. Xin quét lại"],
  ["encrypted", "Bỏ mật khẩu"],
] as const)("the desk is not advised to send Word or a photo after an upload refused as %s", async (reason, advice) => {
  const office = await deps.approve();
  await addToDecision(deps, {
    id: anId("f", 1),
    nominationId: office.id,
    slot: "evidence",
    name: "da-ky",
    size: 10,
    receivedAt: deps.clock.now(),
    state: "refused",
    reason,
    details: [],
  });
  const { text } = await office.desk();
  expect(text).toContain(advice);
  expect(text).not.toContain(".docx");
});
