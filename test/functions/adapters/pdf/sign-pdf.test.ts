// @module-tag premerge

import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import { verifyPdfSignature } from "#functions/adapters/signature/check-signature.ts";
import { signPdf } from "#functions/adapters/signature/kms-decision-signer.ts";
import { getSampleCertificate } from "#functions/adapters/signature/mock-certificate.ts";
import { createInMemorySigner } from "./in-memory-signer.ts";
import { flagDecision } from "./sample-decisions.ts";

const signer = createInMemorySigner();
const signatureInfo = {
  at: "2023-01-08T03:04:05.000Z",
  reason: "Ban hành Quyết định số 05/QĐ-LMHTXVN",
  name: "Liên minh Hợp tác xã Việt Nam",
};
const hasOpenssl = spawnSync("openssl", ["version"]).status === 0;
const folder = mkdtempSync(join(tmpdir(), "signature-"));

/** Splits a signed PDF into the signed bytes and the signature, using its ByteRange. */
const splitSignature = (pdf: Uint8Array) => {
  const file = Buffer.from(pdf);
  const range = /\/ByteRange \[ 0 (\d+) (\d+) (\d+) +\]/u.exec(file.toString("latin1"));
  const [start = 0, end = 0, length = 0] = range?.slice(1).map(Number) ?? [];
  return {
    content: Buffer.concat([file.subarray(0, start), file.subarray(end, end + length)]),
    signature: Buffer.from(file.subarray(start + 1, end - 1).toString("latin1"), "hex"),
  };
};

const pem = (der: Uint8Array) =>
  `-----BEGIN CERTIFICATE-----\n${Buffer.from(der).toString("base64")}\n-----END CERTIFICATE-----\n`;

const verifyWithOpenssl = async (pdf: Uint8Array) => {
  const { content, signature } = splitSignature(pdf);
  const [cms, data, ca] = ["cms.der", "content.bin", "ca.pem"].map((name) => join(folder, name));
  writeFileSync(cms!, signature);
  writeFileSync(data!, content);
  writeFileSync(ca!, pem(await getSampleCertificate(signer)));
  return spawnSync("openssl", [
    "cms",
    "-verify",
    "-cades",
    "-binary",
    "-inform",
    "DER",
    "-purpose",
    "any",
    "-in",
    cms!,
    "-content",
    data!,
    "-CAfile",
    ca!,
    "-out",
    join(folder, "out"),
  ]);
};

describe("a signed decision", () => {
  let pdf: Uint8Array;
  let signed: Uint8Array;

  beforeAll(async () => {
    pdf = await drawDecision(flagDecision());
    signed = await signPdf({ pdf, signer, ...signatureInfo });
  });
  afterAll(() => {
    rmSync(folder, { recursive: true });
  });

  it("starts with the bytes of the unsigned file", () => {
    expect(Buffer.compare(signed.subarray(0, pdf.length), pdf)).toBe(0);
  });

  it("is byte-identical when signed again with the same key", async () => {
    expect(Buffer.compare(await signPdf({ pdf, signer, ...signatureInfo }), signed)).toBe(0);
  });

  it("is valid, covers the whole file and names its certificate as a sample", async () => {
    expect(await verifyPdfSignature(signed)).toMatchObject({
      valid: true,
      coversWholeFile: true,
      signer: { name: "MẪU – Liên minh Hợp tác xã Việt Nam (không có giá trị pháp lý)" },
    });
  });

  it.runIf(hasOpenssl)("is accepted by openssl as CAdES", async () => {
    const { status, stderr } = await verifyWithOpenssl(signed);
    expect(stderr.toString()).toContain("Verification successful");
    expect(status).toBe(0);
  });

  it.runIf(hasOpenssl)("is rejected by openssl after one byte is changed", async () => {
    const changed = Buffer.from(signed);
    changed[5_000]! ^= 1;
    expect((await verifyWithOpenssl(changed)).status).not.toBe(0);
  });

  it("fails verification after a byte is changed anywhere, including in the signature", async () => {
    const { signer: own } = await verifyPdfSignature(signed);
    const step = (offset: number) => (offset < pdf.length ? 2003 : 67);
    for (let offset = 3; offset < signed.length; offset += step(offset)) {
      const changed = Buffer.from(signed);
      changed[offset]! ^= 1;
      const { valid, coversWholeFile, signer: reportedSigner } = await verifyPdfSignature(changed);
      expect(valid && coversWholeFile && reportedSigner?.publicKey === own?.publicKey).toBe(false);
    }
  });

  it("is invalid, without throwing, when the certificate's key is malformed", async () => {
    const text = Buffer.from(signed).toString("latin1");
    const rsa = Buffer.from("06092a864886f70d010101", "hex").toString("hex");
    const key = text.indexOf(rsa, pdf.length);
    expect(key).toBeGreaterThan(pdf.length);
    for (let offset = key - 20; offset < key + 80; offset++) {
      const changed = Buffer.from(signed);
      changed[offset] = changed[offset] === 0x30 ? 0x31 : 0x30;
      expect((await verifyPdfSignature(changed)).valid).toBe(false);
    }
  });

  it("is no longer fully covered after data is appended", async () => {
    const update = Buffer.from("\n40 0 obj\n<<>>\nendobj\nxref\n0 0\ntrailer\n<<>>\n%%EOF\n");
    expect(await verifyPdfSignature(Buffer.concat([signed, update]))).toMatchObject({
      valid: true,
      coversWholeFile: false,
    });
  });

  it("reports the new key after a second signature and keeps the first as a valid prefix", async () => {
    const otherSigner = createInMemorySigner();
    const twice = await signPdf({ pdf: signed, signer: otherSigner, ...signatureInfo });
    const [first, second] = [await verifyPdfSignature(signed), await verifyPdfSignature(twice)];
    expect(second).toMatchObject({ valid: true, coversWholeFile: true });
    expect(second.signer?.publicKey).not.toBe(first.signer?.publicKey);
    expect(second.digest).not.toBe(first.digest);
    expect(await verifyPdfSignature(twice.subarray(0, signed.length))).toEqual(first);
  });

  it("is invalid when the ByteRange gap contains more than the signature", async () => {
    const text = Buffer.from(signed).toString("latin1");
    const wider = text.replace(
      /\/ByteRange \[ 0 (\d+)/u,
      (_all, start: string) => `/ByteRange [ 0 ${Number(start) - 10}`,
    );
    expect((await verifyPdfSignature(Buffer.from(wider, "latin1"))).valid).toBe(false);
  });

  it("cannot be produced with a certificate for another key", async () => {
    const other = await getSampleCertificate(createInMemorySigner());
    const mixed = { ...signer, certificate: () => Promise.resolve([other]) };
    await expect(signPdf({ pdf, signer: mixed, ...signatureInfo })).rejects.toThrow("another key");
  });

  it("embeds the supplied certificate chain", async () => {
    const own = await getSampleCertificate(signer);
    const issuerCertificate = await getSampleCertificate(createInMemorySigner());
    const chained = { ...signer, certificate: () => Promise.resolve([own, issuerCertificate]) };
    const file = await signPdf({ pdf, signer: chained, ...signatureInfo });
    expect(await verifyPdfSignature(file)).toMatchObject({ valid: true, coversWholeFile: true });
    expect(splitSignature(file).signature.includes(Buffer.from(issuerCertificate))).toBe(true);
  });

  it("gets an invisible signature field if it has none", async () => {
    const draft = await drawDecision(flagDecision({ mode: "draft", number: null, date: null }));
    const file = await signPdf({ pdf: draft, signer, ...signatureInfo });
    expect(await verifyPdfSignature(file)).toMatchObject({ valid: true, coversWholeFile: true });
  });
});

describe("input without a valid signature", () => {
  it.each([
    ["an empty file", ""],
    ["an unsigned file", "%PDF-1.7\n%%EOF"],
    ["a range outside the file", "%PDF-1.7 /ByteRange [0 10 20 9999999999] <00>"],
    ["a range around nonsense", "/ByteRange [0 30 40 10]        <00000000>          "],
  ])("%s is reported as invalid and not covered", async (_, text) => {
    expect(await verifyPdfSignature(Buffer.from(text))).toMatchObject({
      valid: false,
      coversWholeFile: false,
      signer: null,
    });
  });
});

describe("the sample certificate", () => {
  it("depends only on the key", async () => {
    const [first, second] = await Promise.all([getSampleCertificate({ ...signer }), getSampleCertificate(signer)]);
    expect(Buffer.compare(first, second)).toBe(0);
    expect(Buffer.compare(first, await getSampleCertificate(createInMemorySigner()))).not.toBe(0);
  });
});
