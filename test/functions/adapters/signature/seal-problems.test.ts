import { describe, expect, it } from "vitest";
import type { SealFiles } from "#functions/adapters/signature/s3-seal.ts";
import { validateSealFiles } from "#functions/adapters/signature/validate-seal.ts";
import { aCertificateChain } from "#test/support/a-certificate-chain.ts";
import { aCertificate, anRsaKey, certificatesToPem, type TestCertificate } from "#test/support/a-certificate.ts";
import { aPicture, aSealPicture, aSignaturePicture } from "#test/support/a-picture.ts";
import { timestampCertificates } from "#test/support/a-time-authority.ts";

const { root, middle, own } = aCertificateChain();

const pem = (...chain: readonly TestCertificate[]) => Buffer.from(certificatesToPem(...chain.map(({ der }) => der)));

const transparent = () => [200, 16, 30, 0] as const;

const validFiles: SealFiles = {
  certificate: pem(own, middle, root),
  seal: aSealPicture(),
  signature: aSignaturePicture(),
  timeRoots: pem(timestampCertificates().root),
};

const at = new Date("2024-05-01T00:00:00Z");

const spki = ({ publicKey }: Pick<TestCertificate, "publicKey">) => publicKey.export({ type: "spki", format: "der" });

const findProblems = (change: Partial<SealFiles> = {}, options: { at?: Date; key?: TestCertificate } = {}) =>
  validateSealFiles(
    { ...validFiles, ...change },
    { publicKey: spki(options.key ?? own), at: options.at ?? at, hasTimeAuthority: true },
  );

describe("a valid seal configuration", () => {
  it("passes the key, chain, key usage, image and time checks", () => {
    expect(findProblems()).toEqual([]);
  });

  it("may omit the signature image, and the timestamp roots when no authority is configured", () => {
    const files = { ...validFiles, signature: undefined, timeRoots: undefined };
    expect(validateSealFiles(files, { publicKey: spki(own), at, hasTimeAuthority: false })).toEqual([]);
  });

  it("may list its issuer certificates in any order", () => {
    expect(findProblems({ certificate: pem(own, root, middle) })).toEqual([]);
  });
});

describe("an invalid seal configuration", () => {
  const key = anRsaKey();
  const chainWith = (overrides: object) =>
    pem(aCertificate({ name: "A", by: middle, key, ...overrides }), middle, root);
  const otherKeyPair = { ...own, ...key };
  it.each<[string, () => string[], string]>([
    ["has no certificate", () => findProblems({ certificate: undefined }), "certificate.pem is missing"],
    ["has an empty certificate file", () => findProblems({ certificate: Buffer.from("") }), "contains no certificate"],
    [
      "has a damaged certificate",
      () => findProblems({ certificate: Buffer.from(certificatesToPem(own.der.subarray(0, 90))) }),
      "cannot be read",
    ],
    ["is for another key", () => findProblems({}, { key: otherKeyPair }), "does not match the signing key"],
    ["lacks the root", () => findProblems({ certificate: pem(own, middle) }), "does not include a root"],
    ["lacks the intermediate certificate", () => findProblems({ certificate: pem(own, root) }), "is not trusted"],
    ["is self-signed", () => findProblems({ certificate: chainWith({ by: undefined }) }), "is not trusted"],
    ["has expired", () => findProblems({}, { at: new Date("2041-01-01T00:00:00Z") }), "expired at 2040-01-01"],
    ["is not valid yet", () => findProblems({}, { at: new Date("2019-01-01T00:00:00Z") }), "only from"],
    [
      "has the wrong key usage",
      () => findProblems({ certificate: chainWith({ use: 0x20 }) }, { key: otherKeyPair }),
      "not for signing (key usage)",
    ],
    ["has no seal", () => findProblems({ seal: undefined }), "seal.png is missing"],
    ["has an SVG seal", () => findProblems({ seal: Buffer.from("<svg/>") }), "is not a PNG"],
    ["is not round", () => findProblems({ seal: aPicture(426, 300, transparent) }), "36 × 36 mm"],
    ["has a low-resolution seal", () => findProblems({ seal: aSealPicture(100) }), "between 284 and 1700"],
    [
      "has a white background",
      () => findProblems({ seal: aPicture(426, 426, () => [255, 255, 255, 255]) }),
      "no transparent background",
    ],
    [
      "has a signature image with the wrong aspect ratio",
      () => findProblems({ signature: aPicture(400, 400, transparent) }),
      "48 × 19 mm",
    ],
    [
      "trusts a non-root timestamp certificate",
      () => findProblems({ timeRoots: pem(timestampCertificates().own) }),
      "that is not a root",
    ],
  ])("that %s is reported in one line", (_what, run, line) => {
    const lines = run();
    expect(
      lines.filter((problem) => problem.includes(line)),
      lines.join("\n"),
    ).toHaveLength(1);
  });
});
