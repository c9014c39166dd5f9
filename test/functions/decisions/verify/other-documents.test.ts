// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { indexRendered } from "#functions/adapters/index-rendered.ts";
import { buildCertificatesDocument } from "#functions/decisions/document/certificates-document.rules.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { compareUploadedFile } from "#functions/decisions/verify/compare-file.handler.ts";
import { verifyDecision } from "#functions/decisions/verify/verify-decision.handler.ts";
import type { Reply } from "#functions/platform/reply.ts";
import type { Decision } from "#schemas/decision.ts";
import type { LetterDocument } from "#schemas/documents/letter-document.ts";
import { describeDocumentData } from "#schemas/rules/decisions/produced-document.rules.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { anApproval, decisionFixture } from "../decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
let decision: Decision;
let forPeople: Decision;
const issue = async (nominees: number) => {
  const { id } = await deps.createApproved(nominees);
  await issueDecision(deps, { decisionId: id });
  return deps.getDecision(id);
};
beforeAll(async () => {
  deps = await decisionFixture();
  decision = await issue(2);
  const people = [
    { name: "Lê Văn An" },
    { name: "Tô Ngọc Lan", salutation: "Bà" },
    { name: "Trần Minh Anh" },
    { name: "Bà Y Hoa" },
  ] as const;
  const nominations = [];
  for (const person of people) {
    const nominee = { ...person, kind: "individual", organisationId: "htx-quy-anh" } as const;
    nominations.push(await deps.nominate({ nominee }));
  }
  const draft = await deps.draft(nominations);
  await deps.decisions.save({
    ...draft,
    state: "approved",
    approval: anApproval(deps.clock.now()),
  });
  await issueDecision(deps, { decisionId: draft.id });
  forPeople = await deps.getDecision(draft.id);
  deps.setNow("2023-02-01T03:00:00.000Z");
  await issue(1);
});
afterAll(() => deps.close());

const headers = { "sec-fetch-site": "same-origin" };
const paramsOf = (path: string): Record<string, string> => {
  const [, , number, year = ""] = path.split("/");
  return number === undefined ? {} : { number, year };
};
const get = (url: string): Promise<Reply> => {
  const [path = "", query] = url.split("?");
  return verifyDecision(
    deps,
    aPageRequest({ path, params: paramsOf(path), query: new URLSearchParams(query), headers }),
  );
};
const upload = async (bytes: Uint8Array, path = "/verify"): Promise<string> => {
  let reply = await compareUploadedFile(deps, {
    ...aPageRequest({ path, params: paramsOf(path), headers, method: "POST" }),
    readUpload: () => Promise.resolve({ outcome: "read", bytes, fields: new URLSearchParams() }),
  });
  while (reply.status === 303) reply = await get(reply.headers!["location"]!);
  return parse(String(reply.body)).querySelector("main .notice")!.textContent;
};
const indexed = <Content>(render: (content: Content) => Promise<Uint8Array>) =>
  indexRendered<Content>(() => deps.issued, describeDocumentData, render);
const certificates = (of: Decision, only?: string) =>
  buildCertificatesDocument(
    {
      decision: of,
      season: { kind: "ad-hoc" },
      organisations: [],
      mode: "mock",
      publicUrl: deps.publicUrl,
    },
    only,
  )!;
const aLetter = (kind: string): LetterDocument => ({
  issuer: ["HTX Kín"],
  number: null,
  place: "Kon Tum",
  date: null,
  kind,
  subject: "Điều không công khai",
  bases: [],
  parts: [{ paragraphs: ["Điều không công khai"] }],
  recipients: ["Lưu"],
  signature: { title: "GIÁM ĐỐC", name: "" },
});

describe("uploading a document that is not a decision", () => {
  it("recognises certificates, singly and as a batch, on the form and on the decision's page", async () => {
    const draw = indexed(deps.drawCertificates);
    const single = await draw(certificates(decision, decision.awardees[1]!.nominationId));
    const batch = await draw(certificates(decision));
    for (const path of ["/verify", "/verify/1/2022"]) {
      expect(await upload(single, path)).toMatch(
        /^Đúng là tệp do hệ thống lập: bằng.*gồm 1 bản.*tệp khớp với quyết định/su,
      );
      expect(await upload(batch, path)).toContain("gồm 2 bản, theo Quyết định số 01/QĐ-LMHTXVN");
    }
  });

  it("matches people's certificates despite their forms of address", async () => {
    const text = await upload(await indexed(deps.drawCertificates)(certificates(forPeople)));
    expect(text).toMatch(/gồm 4 bản.*tệp khớp với quyết định/su);
  });

  it("does not vouch for a certificate printed from a changed row", async () => {
    const awardees = decision.awardees.map((one) => ({
      ...one,
      nominee: { ...one.nominee, name: "HTX Kẻ Khác" },
    }));
    const text = await upload(await indexed(deps.drawCertificates)(certificates({ ...decision, awardees })));
    expect(text).toContain("không khớp với quyết định đã ký");
    expect(text).not.toContain("Kẻ Khác");
  });

  it.each([
    ["TỜ TRÌNH", "tờ trình đề nghị khen thưởng"],
    ["BÁO CÁO THÀNH TÍCH", "báo cáo thành tích"],
    ["THÔNG BÁO", "thông báo"],
    ["CÔNG VĂN", "văn bản"],
  ])("names the kind of a %s and nothing of its content, also before it is on record", async (kind, name) => {
    const older = await upload(await deps.drawLetter(aLetter(kind)));
    expect(older).toContain(`Tệp tự ghi là ${name};`);
    const text = await upload(await indexed(deps.drawLetter)(aLetter(kind)));
    expect(text).toContain(`Đúng là tệp do hệ thống lập: ${name}`);
    expect(older + text).not.toMatch(/không công khai|HTX Kín|giả/u);
  });

  it("denies only that a province's decision is a national one", async () => {
    expect(await upload(await indexed(deps.drawLetter)(aLetter("QUYẾT ĐỊNH")))).toContain(
      "không phải quyết định khen thưởng của Liên minh Hợp tác xã Việt Nam.",
    );
  });

  it("describes a province's submission by its kind alone", () => {
    const submission = {
      issuer: ["LIÊN MINH HTX"],
      number: 12,
      date: "2022-10-10",
      paragraphs: [],
    };
    expect(describeDocumentData(submission)).toEqual({ kind: "submission" });
  });

  it("does not call an unknown file fake", async () => {
    for (const path of ["/verify", "/verify/1/2022"])
      expect(await upload(Buffer.from("%PDF-1.7 bản quét"), path)).not.toContain("giả");
  });
});

describe("a number without a year", () => {
  const search = (number: string) => get(`/verify?${new URLSearchParams({ number, year: "" }).toString()}`);

  it("leads to the only decision that has it", async () => {
    expect((await search("Số: 2/QĐ-LMHTXVN")).headers?.["location"]).toBe("/verify/2/2022");
    expect((await search("9")).status).toBe(404);
  });

  it("offers the years if several have it", async () => {
    const links = parse(String((await search("01/QĐ-LMHTXVN")).body)).querySelectorAll("main .acts a.button");
    expect(links.map((link) => link.getAttribute("href"))).toEqual(["/verify/1/2023", "/verify/1/2022"]);
  });
});
