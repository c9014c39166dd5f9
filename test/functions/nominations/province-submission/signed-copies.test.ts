// @module-tag premerge

import { jsx } from "hono/jsx";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { inspectFile } from "#functions/adapters/inspection/inspect-file.ts";
import { verifySubmissions } from "#functions/audit/verify/verify-submissions.ts";
import { checkFile } from "#functions/nominations/documents/check-file.handler.ts";
import { describeFileRefusal } from "#functions/nominations/documents/refusals.messages.ts";
import { signatureDoubtMessages } from "#functions/nominations/dossier/signature-check.messages.ts";
import { submissionFactMessages } from "#functions/nominations/dossier/submission-facts.messages.ts";
import { ProvinceSubmissionFiles } from "#functions/nominations/dossier/view/dossier-parts.page.tsx";
import { pinUploads } from "#functions/nominations/province-submission/province-submission.rules.ts";
import { getSubmissionMessages } from "#functions/nominations/province-submission/submission.messages.ts";
import type { Slot } from "#schemas/catalogue/documents/slots.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { renderComponent } from "#test/support/render-component.tsx";
import { compress, flipByte, saveAgain, signWithToken } from "../../adapters/signature/office-signing.ts";
import { aRetypedDecision, aScan, overwriteName } from "../../decisions/external/papers.ts";
import { type SubmissionFixture, submissionFixture } from "./submission-fixture.ts";

const nominationId = anId("n", 1);
const { problems, issue } = getSubmissionMessages("vi");
const doubtTexts = signatureDoubtMessages.vi;

let deps: SubmissionFixture;
let id: string;
let drawn: Uint8Array;
beforeEach(async () => {
  deps = await submissionFixture();
  const nomination = await deps.saveAtDispatch({ id: nominationId });
  id = await deps.drawProposal("lan", nomination, { number: "7", addressee: "Chủ tịch tỉnh" });
  drawn = deps.objects.get((await find()).drawn.key)!;
  const [scan] = await deps.submissions.listFiles(id);
  await deps.request("lan", id, { fields: { remove: scan!.id } });
});
afterEach(() => deps.close());

const find = async () => (await deps.submissions.find(id))!;
const open = async () => parsePage(await deps.request("lan", id));
const file = async (how: string) => parsePage(await deps.request("lan", id, { fields: { how } }));
const sign = (pdf: Uint8Array) => signWithToken(pdf, { hash: "sha256" });

function upload(bytes: Uint8Array, slot: Slot = "submission-letter", name = "da-ky.pdf") {
  return receive(`incoming/${id}/${slot}/${deps.random.id("f")}`, bytes, name);
}

function receive(key: string, bytes: Uint8Array, name: string) {
  const download = () => Promise.resolve({ bytes, name, declaredType: "" });
  const checkDeps = { ...deps, inspector: inspectFile, files: { ...deps.files, download } };
  return checkFile(checkDeps, { bucket: "uploads", key, versionId: "v1" });
}

async function verify() {
  const nomination = (await deps.nominations.find(nominationId))!;
  const events = await deps.nominations.listEvents(nominationId);
  return verifySubmissions(deps, [{ nomination, events, dossiers: [], files: [], stages: [] }]);
}

describe("an intact paper that is not confirmed", () => {
  it.each<[string, string, () => Promise<Uint8Array>[], (keyof typeof doubtTexts)[]]>([
    ["with SHA-1", "digital", () => [signWithToken(drawn)], ["sha1"]],
    ["with SHA-1, under the second choice", "scan", () => [signWithToken(drawn)], ["sha1"]],
    ["saved again", "digital", () => [sign(drawn).then(saveAgain)], ["saved-again"]],
    ["made from Word", "scan", () => [aRetypedDecision().then(signWithToken)], ["not-compared", "sha1"]],
    ["scanned in two files, one with a digital seal", "scan", () => [aScan("1"), aScan().then(sign)], ["not-compared"]],
  ])("%s is filed, described and verified", async (_what, how, make, doubts) => {
    for (const bytes of await Promise.all(make())) await upload(bytes);
    const before = await open();
    expect(before.text).toContain(doubtTexts.canFile);
    expect((await file(how)).status).toBe(303);
    expect((await find()).issue).toMatchObject({ certificates: [], doubts });

    const nomination = await deps.nominations.find(nominationId);
    const inDossier = renderComponent(jsx(ProvinceSubmissionFiles, { nomination, at: "" }));
    for (const text of [before.text, (await open()).text, inDossier]) {
      for (const key of ["lead", ...doubts] as const) expect(text).toContain(doubtTexts[key]);
      expect(text.includes(doubtTexts.drawnPages)).toBe(!doubts.includes("not-compared"));
      expect(text).not.toContain(submissionFactMessages.vi.scan);
    }
    expect(await verify()).toEqual([{ checked: expect.stringContaining("not confirmed"), differences: [] }]);
  });

  it("is refused under the first choice if it is another file, and the message names the second", async () => {
    await upload(await sign(await aRetypedDecision()));
    const { status, text } = await withoutWrites(deps, () => file("digital"));
    expect([status, text]).toEqual([422, expect.stringContaining(problems["other-document"])]);
    expect(issue.ways.scan).toContain(/“(.+)”/u.exec(problems["other-document"])![1]);
  });
});

it("stores no doubts about a scan without a digital signature", async () => {
  await upload(await aScan());
  await file("scan");
  expect((await find()).issue).not.toHaveProperty("doubts");
  expect((await open()).text).toContain(submissionFactMessages.vi.scan);
});

it.each([
  ["changed after signing", () => aScan().then(sign).then(flipByte)],
  ["the unsigned original", () => Promise.resolve(drawn)],
])("replaces only the one of several files that is %s", async (_what, make) => {
  await upload(await aScan("1"), "submission-letter", "trang-1.pdf");
  await upload(await make(), "submission-letter", "trang-2.pdf");
  const page = await open();
  expect(page.text).toContain("trang-2.pdf: ");

  await receive(page.hidden("key"), await aScan("2"), "trang-2-moi.pdf");
  await file("scan");
  expect((await find()).issue?.signed.map(({ name }) => name)).toEqual(["trang-1.pdf", "trang-2-moi.pdf"]);
});

describe("a paper that was changed after signing", () => {
  it.each([
    ["broken", () => signWithToken(drawn).then(flipByte)],
    ["edited", () => sign(drawn).then(overwriteName).then(sign)],
    ["hidden-signature", () => sign(drawn).then(compress).then(sign)],
  ] as const)("is refused as %s under either choice, also among several files", async (fault, make) => {
    const expectRefusal = async (message: string) => {
      for (const how of ["digital", "scan"]) {
        const { status, text } = await withoutWrites(deps, () => file(how));
        expect([status, text]).toEqual([422, expect.stringContaining(message)]);
      }
    };
    await upload(await make());
    await expectRefusal(problems[fault]);
    await upload(await aScan(), "submission-letter", "trang-2.pdf");
    await expectRefusal(`da-ky.pdf: ${problems[fault]}`);
  });

  it.each(["minutes", "evidence"] as const)("is refused on arrival as %s, unlike an intact one", async (slot) => {
    if (slot === "evidence") {
      await upload(await aScan());
      await file("scan");
    }
    const signed = await signWithToken(await aRetypedDecision());
    expect(await upload(await overwriteName(signed), slot)).toEqual({ outcome: "refused" });
    expect((await open()).text).toContain(describeFileRefusal("changed-after-signing", "vi").why);
    expect(await upload(signed, slot)).toEqual({ outcome: "accepted" });
  });

  it("passes verification if an earlier release filed it as intact", async () => {
    await upload(await sign(await compress(await sign(drawn))));
    const earlierIssue = {
      at: deps.clock.now(),
      by: { kind: "system" as const },
      through: "session" as const,
      signed: pinUploads(await deps.submissions.listFiles(id), "signed"),
      certificates: [{ name: "Văn thư", issuer: "CA Thử nghiệm", selfSigned: false, validUntil: "2040-01-01" }],
      minutes: [],
    };
    await deps.submissions.save({ ...(await find()), issue: earlierIssue, state: "issuing" });
    await file("digital");
    expect(await verify()).toEqual([{ checked: expect.stringContaining("verified again"), differences: [] }]);
  });
});
