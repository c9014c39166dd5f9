// @module-tag premerge

import { PDFDocument } from "mupdf";
import { describe, expect, it } from "vitest";
import { appendObjects, makePdf, makeStream } from "../inspection/make-pdf.ts";
import { findProblem, judgeCopy } from "./judge-copy.ts";
import { appendSignature, flipByte } from "./office-signing.ts";

const aPage = (contents: number) => `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents ${contents} 0 R >>`;
const drawn = makePdf({
  3: aPage(4),
  4: makeStream("", Buffer.from("0 0 9 9 re f")),
  5: makeStream("", Buffer.from("0 0 99 99 re f")),
});
const judge = (signed: Uint8Array) => judgeCopy({ signed, drawn, at: "2022-10-03T02:00:00.000Z" });

function encrypt(cipher: string, options = "compress"): Buffer {
  const saved = new PDFDocument(drawn).saveToBuffer(`encrypt=${cipher},owner-password=owner,${options}`);
  return Buffer.from(saved.asUint8Array());
}

describe.each(["rc4-128", "aes-128", "aes-256"])("a signed PDF that restricts editing with %s", (cipher) => {
  const signed = appendSignature(encrypt(cipher), 50);

  it("is verified as the drawn paper, also with a second signature", () => {
    expect(judge(signed).outcome).toBe("verified");
    expect(judge(appendSignature(signed, 51)).outcome).toBe("verified");
  });

  it("is not confirmed if it was saved again", () => {
    expect(judge(appendObjects(signed, { 3: aPage(4) }))).toEqual({ outcome: "unconfirmed", doubts: ["saved-again"] });
  });

  it("is refused if a byte or a page changed after signing", () => {
    expect(findProblem(flipByte(signed))).toBe("broken");
    expect(findProblem(appendObjects(signed, { 3: aPage(5) }))).toBe("edited");
    expect(findProblem(appendSignature(signed, 51, { 3: aPage(5) }))).toBe("edited");
  });

  it("is refused if an update ends the encryption", () => {
    const updated = appendObjects(signed, { 3: aPage(4) });
    updated.write("/Ignored", updated.indexOf("/Encrypt", signed.length));
    expect(findProblem(updated)).toBe("edited");
  });
});

it("calls a signed PDF that needs a password unsupported", () => {
  expect(findProblem(appendSignature(encrypt("aes-256", "user-password=user"), 50))).toBe("unsupported");
});
