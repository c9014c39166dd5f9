// @module-tag premerge

import { OctetString } from "asn1js";
import { PDFName } from "pdf-lib";
import { describe, expect, it } from "vitest";
import { drawSubmission } from "#functions/adapters/pdf/draw-submission.ts";
import { checkSignedCopy } from "#functions/adapters/signature/check-signed-copy.ts";
import { aSubmissionDocument } from "#test/support/a-submission.ts";
import { addDocumentTimeStamp } from "#test/support/a-time-authority.ts";
import {
  addValidationData,
  aRetypedDecision,
  aScan,
  editPage,
  overwriteName,
} from "../../decisions/external/papers.ts";
import { findProblem, judgeCopy } from "./judge-copy.ts";
import {
  addField,
  anAppearance,
  compress,
  editLastAnnotation,
  flipByte,
  saveAgain,
  signWithToken,
} from "./office-signing.ts";

type Step = (pdf: Uint8Array) => Promise<Uint8Array> | Uint8Array;

const at = "2026-02-05T03:00:00.000Z";
const drawn = Uint8Array.from(await drawSubmission(aSubmissionDocument()));

async function apply(steps: readonly Step[], start: Uint8Array = drawn): Promise<Uint8Array> {
  let pdf = start;
  for (const step of steps) pdf = await step(pdf);
  return pdf;
}
const check = async (steps: readonly Step[], start?: Uint8Array) =>
  judgeCopy({ signed: await apply(steps, start), drawn, at });

const sha1: Step = (pdf) => signWithToken(pdf);
const sha256: Step = (pdf) => signWithToken(pdf, { hash: "sha256" });
const withoutNull: Step = (pdf) => signWithToken(pdf, { hash: "sha256", parameters: [] });
const carriedHash: Step = (pdf) => signWithToken(pdf, { carriesHash: true });
const field: Step = (pdf) => addField(pdf);
const emptyField: Step = (pdf) => addField(pdf, { depth: 0 });
const paintField: Step = (pdf) =>
  editLastAnnotation(pdf, (annotation, page) => {
    annotation.set(PDFName.of("AP"), anAppearance(page, 2));
  });
const addNote: Step = (pdf) =>
  editPage(pdf, ({ doc: { context }, node }) => {
    node.addAnnot(context.register(context.obj({ Subtype: "FreeText", Rect: [90, 395, 250, 415] })));
  });
const times = (count: number, step: Step) => Array.from({ length: count }, () => step);

describe("an intact paper", () => {
  it.each<[string, Step[], string[]]>([
    ["signed for head, seal, number and day", [field, sha256, field, sha1, field, sha1, field, sha1], ["sha1"]],
    ["in the format adbe.pkcs7.sha1", [carriedHash], ["sha1"]],
    ["without the NULL in its DigestInfo", [withoutNull], ["nonstandard-encoding"]],
    ["saved again", [field, sha256, saveAgain], ["saved-again"]],
    ["with validation data", [sha256, addValidationData], ["saved-again"]],
    ["saved again after SHA-1", [sha1, saveAgain], ["sha1", "saved-again"]],
    [
      "with deeply nested appearances",
      [(pdf) => addField(pdf, { depth: 7 }), sha1, saveAgain],
      ["sha1", "saved-again"],
    ],
    ["with a field that waits for the next signer", [sha1, emptyField, emptyField, sha1], ["sha1"]],
    ["with 16 signatures", times(16, sha1), ["sha1"]],
  ])("%s is not confirmed, and has no certificates", async (_how, steps, doubts) => {
    expect(await check(steps)).toEqual({ outcome: "unconfirmed", doubts });
  });

  it("lists a certificate once, however often it signed", async () => {
    expect(await check(times(3, sha256))).toMatchObject({ outcome: "verified", certificates: [{ name: "Văn thư" }] });
  });

  it("is another document if it was made from Word or scanned", async () => {
    expect(await check([sha256], await aScan())).toEqual({ outcome: "other-document", doubts: ["not-compared"] });
    expect(await check([field, sha256, field, sha1], await aRetypedDecision())).toEqual({
      outcome: "other-document",
      doubts: ["not-compared", "sha1"],
    });
  });

  it("may have a form that uses the page's own resources, and a page without content", async () => {
    const converted = await editPage(await aRetypedDecision(), ({ doc, node }) => {
      const resources = doc.context.register(node.Resources()!);
      node.set(PDFName.of("Resources"), resources);
      node.newXObject("Group", doc.context.register(doc.context.stream("", { Subtype: "Form", Resources: resources })));
      doc.addPage();
    });
    expect(findProblem(await apply([sha1, sha1], converted))).toBeUndefined();
  });

  it("is refused if its SHA-1 certificate has expired", async () => {
    const expired: Step = (pdf) => signWithToken(pdf, { certificate: { to: "2026-02-04T03:00:00Z" } });
    expect(await check([sha256, expired])).toEqual({ outcome: "certificate-period" });
  });

  it("is the unsigned original if it has only a time stamp", async () => {
    expect(await check([(pdf) => addDocumentTimeStamp(pdf, "sha256")])).toEqual({ outcome: "original" });
  });
});

describe.each([
  ["the drawn paper", drawn],
  ["a PDF from Word", await aRetypedDecision()],
])("%s has a problem, for a province and for the national desk", (_what, start) => {
  const garbage = [new OctetString({ valueHex: new ArrayBuffer(4) })];
  const moveField: Step = (pdf) =>
    editLastAnnotation(pdf, (annotation, { doc }) => {
      annotation.set(PDFName.of("Rect"), doc.context.obj([90, 295, 250, 315]));
    });
  const hideNote: Step = (pdf) =>
    editLastAnnotation(pdf, (annotation, { doc }) => {
      annotation.set(PDFName.of("F"), doc.context.obj(2));
    });
  const repeatField: Step = (pdf) =>
    editLastAnnotation(pdf, (annotation, { doc, node }) => {
      node.addAnnot(doc.context.register(annotation.clone()));
    });
  const addPage: Step = (pdf) => editPage(pdf, ({ doc }) => doc.addPage());
  const cutPage: Step = (pdf) =>
    editPage(pdf, (page) => {
      const { width, height } = page.getCropBox();
      page.node.set(PDFName.of("CropBox"), page.doc.context.obj([0, 0, width, height]));
      page.node.set(PDFName.of("MediaBox"), page.doc.context.obj([0, 500, width, height]));
    });
  const whitenField: Step = (pdf) =>
    editLastAnnotation(pdf, (annotation, { doc }) => {
      annotation.set(PDFName.of("MK"), doc.context.obj({ BG: [1, 1, 1] }));
    });
  const largeField: Step = (pdf) => addField(pdf, { rect: [0, 0, 595, 600] });

  it.each<[string, Step[], string]>([
    ["a byte changed under SHA-1", [sha1, flipByte], "broken"],
    ["a byte changed under adbe.pkcs7.sha1", [carriedHash, flipByte], "broken"],
    ["a byte changed without the NULL", [withoutNull, flipByte], "broken"],
    ["a byte changed before the second signature", [sha1, flipByte, sha256], "broken"],
    ["other bytes in place of the NULL", [(pdf) => signWithToken(pdf, { parameters: garbage })], "broken"],
    ["compressed between two signatures", [sha256, compress, sha256], "hidden-signature"],
    ["compressed after its only signature", [sha256, compress], "hidden-signature"],
    ["painted over after the last signature", [sha1, overwriteName], "edited"],
    ["painted over between two signatures", [sha256, overwriteName, sha256], "edited"],
    ["given a note", [sha1, addNote], "edited"],
    ["with a note that was hidden", [emptyField, addNote, sha1, hideNote, sha1], "edited"],
    ["given another page", [sha1, addPage, sha1], "edited"],
    ["with the lower part of a page cut off", [sha1, cutPage], "edited"],
    [
      "given an unsigned, white field between two signatures",
      [sha1, emptyField, emptyField, whitenField, sha1],
      "edited",
    ],
    ["given an unsigned field after the last signature", [sha256, field], "edited"],
    ["given an empty field after the last signature", [sha256, emptyField], "edited"],
    ["given an unsigned, painted field between two signatures", [sha256, emptyField, field, sha256], "edited"],
    ["with a signature's picture replaced", [field, sha256, paintField], "edited"],
    ["with a signature's picture moved by the next signer", [field, sha256, moveField, sha256], "edited"],
    ["with a signature's picture repeated by the next signer", [field, sha256, repeatField, sha256], "edited"],
    ["with a later signature that covers the page", [sha256, largeField, sha256], "edited"],
    ["with a hash that cannot be checked", [(pdf) => signWithToken(pdf, { hash: "md5" })], "unsupported"],
    ["with 17 signatures", times(17, sha1), "unsupported"],
  ])("%s", async (_how, steps, problem) => {
    const signed = await apply(steps, start);
    expect(judgeCopy({ signed, drawn, at })).toEqual({ outcome: problem });
    expect(checkSignedCopy({ signed, drawn, isBlank: true })).toMatchObject({ problem });
  });
});

it("lets the national clerk type the number after a signer whose software wrapped the page's content", async () => {
  const typeNumber: Step = (pdf) =>
    editPage(pdf, (page) => {
      page.drawText("47", { x: 120, y: 745, size: 12 });
    });
  const signed = await apply([field, sha1, typeNumber, sha1]);
  expect(findProblem(signed, { isBlank: true })).toBeUndefined();
  expect(findProblem(signed)).toBe("edited");
});

it("still verifies a compressed signature in a paper that was filed with it", async () => {
  const signed = await apply([sha256, compress, sha256]);
  expect(judgeCopy({ signed, drawn, at, isFiled: true })).toMatchObject({ outcome: "verified" });
});
