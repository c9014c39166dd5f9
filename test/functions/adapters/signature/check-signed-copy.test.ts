// @module-tag premerge

import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PDFDocument } from "pdf-lib";
import { describe, expect, it } from "vitest";
import { drawSubmission } from "#functions/adapters/pdf/draw-submission.ts";
import { findByteRanges } from "#functions/adapters/signature/check-signature.ts";
import { addSignaturePlaceholder } from "#functions/adapters/signature/signature-placeholder.ts";
import { aCertificate, aKey, anRsaKey, certificatesToPem, privateKeyToPem } from "#test/support/a-certificate.ts";
import { aSubmissionDocument, signAsProvince } from "#test/support/a-submission.ts";
import { addDocumentTimeStamp } from "#test/support/a-time-authority.ts";
import { aScan } from "../../decisions/external/papers.ts";
import { judgeCopy } from "./judge-copy.ts";

const at = "2026-02-05T03:00:00.000Z";
const drawn = Uint8Array.from(await drawSubmission(aSubmissionDocument()));
const check = (signed: Uint8Array) => judgeCopy({ signed, drawn, at });
const outcomeOf = async (signed: Promise<Uint8Array> | Uint8Array) => check(await signed).outcome;

const edit = async (pdf: Uint8Array, change: (document: PDFDocument) => void, append = false) => {
  const document = await PDFDocument.load(pdf, { forIncrementalUpdate: append });
  change(document);
  return document.save();
};
const addName = (document: PDFDocument) => {
  document.getPage(1).drawText("03 Another cooperative", { x: 90, y: 300 });
};

describe("a signed copy of a drawn document", () => {
  it("verifies with the signer's and the organisation's signature, and stays unchanged", async () => {
    const signed = await signAsProvince(await signAsProvince(drawn), { name: "Liên minh" });
    const before = Buffer.from(signed);
    const claims = { issuer: "CA Thử nghiệm", selfSigned: false, validUntil: "2040-01-01" };
    expect(check(signed)).toEqual({
      outcome: "verified",
      certificates: [
        { name: "Trần Thị Bình", ...claims },
        { name: "Liên minh", ...claims },
      ],
    });
    expect(before.equals(signed)).toBe(true);
  });

  it("verifies if the signing software rewrote the file", async () => {
    const rewritten = await (await PDFDocument.load(drawn)).save({ useObjectStreams: false });
    expect(await outcomeOf(signAsProvince(rewritten))).toBe("verified");
    expect(await outcomeOf(rewritten)).toBe("original");
  });

  it("tells a scan from the unsigned original", async () => {
    expect(await outcomeOf(aScan())).toBe("unsigned");
    expect(await outcomeOf(edit(drawn, addName))).toBe("unsigned");
    expect(await outcomeOf(drawn)).toBe("original");
  });

  it("is broken by one changed byte of the document or of the signature", async () => {
    const signed = Buffer.from(await signAsProvince(drawn));
    for (const position of [200, findByteRanges(signed)[0]!.end - 10]) {
      const changed = Buffer.from(signed);
      changed[position] = changed[position] === 0x31 ? 0x32 : 0x31;
      expect(await outcomeOf(changed)).toBe("broken");
    }
  });

  it.each([
    ["sha256", "verified"],
    ["sha384", "verified"],
    ["sha512", "verified"],
    ["sha1", "unconfirmed"],
  ] as const)("with a document time stamp that uses %s is %s", async (hash, outcome) => {
    expect(await outcomeOf(addDocumentTimeStamp(await signAsProvince(drawn), hash))).toBe(outcome);
  });

  it("is broken if its time stamp is for other data", async () => {
    const timestamped = addDocumentTimeStamp(await signAsProvince(drawn), "sha512", { imprint: new Uint8Array(64) });
    expect(await outcomeOf(timestamped)).toBe("broken");
  });

  it("is unsupported, not broken, if it names a signature algorithm that is not checked", async () => {
    const signed = Buffer.from(await signAsProvince(drawn));
    // The last identifier in the arc of PKCS #1 is the signer's algorithm. This moves it to an unassigned arc.
    signed.write("2a864886f70d0163", signed.lastIndexOf("2a864886f70d0101", undefined, "latin1"), "latin1");
    expect(await outcomeOf(signed)).toBe("unsupported");
  });

  it("is refused if a page was changed after the last signature", async () => {
    expect(await outcomeOf(edit(await signAsProvince(drawn), addName, true))).toBe("edited");
  });

  it("is refused if it is another document, even one that begins with the drawn bytes", async () => {
    const other = await drawSubmission(aSubmissionDocument({ number: 8 }));
    expect(await outcomeOf(signAsProvince(other))).toBe("other-document");
    const extended = await edit(drawn, addName, true);
    expect(Buffer.from(extended).subarray(0, drawn.length).equals(drawn)).toBe(true);
    expect(await outcomeOf(signAsProvince(extended))).toBe("other-document");
  });

  it.each([
    ["a small signature field", { Subtype: "Widget", FT: "Sig", Rect: [330, 200, 520, 290] }, "verified"],
    ["a signature field over the text", { Subtype: "Widget", FT: "Sig", Rect: [0, 0, 595, 600] }, "other-document"],
    ["a note", { Subtype: "FreeText", Rect: [90, 300, 200, 320] }, "other-document"],
  ])("with %s", async (_what, annotation, outcome) => {
    const annotated = await edit(drawn, (document) => {
      document.getPage(0).node.addAnnot(document.context.register(document.context.obj(annotation)));
    });
    expect(await outcomeOf(signAsProvince(annotated))).toBe(outcome);
  });

  it.each([
    [{ to: "2026-02-04T03:00:00Z" }, "certificate-period"],
    [{ to: at }, "verified"],
    [{ from: at }, "verified"],
    [{ from: "2026-02-06T03:00:00Z" }, "certificate-period"],
    [{ use: 0x20 }, "certificate-usage"],
  ])("with the certificate %j is %s", async (certificate, outcome) => {
    expect(await outcomeOf(signAsProvince(drawn, certificate))).toBe(outcome);
  });
});

describe.skipIf(spawnSync("openssl", ["version"]).status !== 0)("a signature by OpenSSL", () => {
  const rsa = anRsaKey();

  const signWithOpenSsl = async (key: typeof rsa, options: readonly string[], digits = 1) => {
    const metadata = { at, reason: "", name: "" };
    const { bytes, contentsRange } = await addSignaturePlaceholder(drawn, metadata, 4096);
    const { start, end } = contentsRange;
    const range = [0, start, end, bytes.length - end].map((n) => String(n).padStart(digits, "0"));
    const rangeAt = Buffer.from(bytes).indexOf(`[ 0 ${start} `);
    bytes.set(Buffer.from(`[ ${range.join(" ")}]`.padEnd(38)), rangeAt);
    const folder = mkdtempSync(join(tmpdir(), "suy-ton-cms-"));
    const pem = join(folder, "signer.pem");
    const { der, privateKey } = aCertificate({ name: "Lê Tự Ký", key });
    writeFileSync(pem, certificatesToPem(der) + privateKeyToPem(privateKey));
    const input = Buffer.concat([bytes.subarray(0, start), bytes.subarray(end)]);
    const command = ["cms", "-sign", "-binary", "-outform", "DER", "-signer", pem, ...options];
    const cms = execFileSync("openssl", command, { input });
    rmSync(folder, { recursive: true });
    bytes.set(Buffer.from(cms.toString("hex").toUpperCase()), start + 1);
    return bytes;
  };

  it.each([
    ["RSA with a signing time", rsa, ["-md", "sha256"]],
    ["RSA without signed attributes", rsa, ["-md", "sha512", "-noattr"]],
    ["RSA-PSS", rsa, ["-md", "sha256", "-keyopt", "rsa_padding_mode:pss"]],
    ["ECDSA", aKey(), ["-md", "sha384"]],
  ])("verifies as %s, and is marked as self-signed", async (_what, key, options) => {
    expect(check(await signWithOpenSsl(key, options))).toMatchObject({
      outcome: "verified",
      certificates: [{ name: "Lê Tự Ký", selfSigned: true }],
    });
  });

  it("verifies if its byte range is padded with zeros", async () => {
    const signed = await signWithOpenSsl(rsa, ["-md", "sha256"], 8);
    expect(Buffer.from(signed).includes("/ByteRange [ 00000000 000")).toBe(true);
    expect(await outcomeOf(signed)).toBe("verified");
  });

  it("is not confirmed with SHA-1", async () => {
    expect(await outcomeOf(signWithOpenSsl(rsa, ["-md", "sha1"]))).toBe("unconfirmed");
  });
});
