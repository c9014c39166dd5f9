import { createHash, X509Certificate } from "node:crypto";
import type { SignerInfo } from "pkijs";
import { reportHandledError } from "#functions/platform/report-failure.ts";
import { getCommonName, oid } from "./certificates.ts";
import { createDetachedCmsBuilder } from "./detached-cms.ts";
import { parseBer, toSignedData } from "./parse-ber.ts";
import { readTimeStamp, type TimeStamp } from "./read-time-stamp.ts";
import { parsePdfDate } from "./signature-facts.ts";
import {
  type Content,
  digestOf,
  encodeAttributeValue,
  isConfirmed,
  listCertificates,
  verifySigner,
} from "./verify-signer.ts";

/** The time stamp on a signature. `valid` covers its integrity only, not whether its authority is trusted. */
export type SignatureTimeStamp = Pick<TimeStamp, "valid" | "at" | "certificates"> & {
  readonly authority: string;
};

/** A certificate's common name and the SHA-256 hash of its DER public key. The name alone proves nothing. */
type Signatory = { readonly name: string; readonly publicKey: string };

/** The result of verifying a PDF's last signature offline. */
type SignatureCheck = {
  /**
   * The signed bytes are intact and were signed with the embedded certificate. Says nothing about trust in that
   * certificate.
   */
  readonly valid: boolean;
  /** The signed range covers the whole file except the signature itself. */
  readonly coversWholeFile: boolean;
  /** The SHA-256 hash of the whole file. */
  readonly digest: string;
  /** The signer according to the certificate. The caller must compare it with the expected signer. */
  readonly signer: Signatory | null;
  /** The signer's certificate, followed by its chain. */
  readonly certificates: readonly X509Certificate[];
  /** The signing time that the signer claims. */
  readonly at: string | undefined;
  readonly reason: string;
  /** The signature's time stamp, if it has one. */
  readonly stamp: SignatureTimeStamp | undefined;
};

/**
 * Verifies a PDF's last signature without trusting anything else in the file. If data was appended after signing,
 * `coversWholeFile` is false.
 */
export async function verifyPdfSignature(pdf: Uint8Array): Promise<SignatureCheck> {
  const digest = createHash("sha256").update(pdf).digest("hex");
  const range = findByteRanges(pdf).at(-1);
  const claims = range ? readSignatureFields(pdf, range) : { at: undefined, reason: "" };
  const invalidResult = {
    valid: false,
    coversWholeFile: false,
    digest,
    signer: null,
    certificates: [],
    ...claims,
    stamp: undefined,
  };

  if (!range) return invalidResult;
  const contents = Buffer.from(pdf.subarray(range.start, range.end)).toString("latin1");
  if (!/^<(?:[0-9a-f]{2})+>$/u.test(contents)) return invalidResult;

  try {
    const cms = await verifyCms(Buffer.from(contents.slice(1, -1), "hex"), listSignedParts(pdf, range));
    const { valid, certificates } = cms;
    return {
      valid,
      coversWholeFile: range.signedLength === pdf.length,
      digest,
      signer: describeSigner(certificates[0]),
      certificates,
      ...claims,
      stamp: cms.stamp && verifyTimeStamp(cms.signature, cms.stamp),
    };
  } catch (error) {
    // An unparsable signature counts as no signature.
    reportHandledError(error, "Parse signature");
    return invalidResult;
  }
}

/** Returns a certificate's subject name and key fingerprint. */
function describeSigner(certificate: X509Certificate): Signatory {
  // Avoid `toLegacyObject`: it crashes the process (Node 24.21) on a malformed key.
  const key = certificate.publicKey.export({ type: "spki", format: "der" });
  return {
    name: getCommonName(certificate),
    publicKey: createHash("sha256").update(key).digest("hex"),
  };
}

function verifyTimeStamp(signature: Uint8Array, token: Uint8Array): SignatureTimeStamp {
  const { valid, at, imprint, certificates } = readTimeStamp(token);
  const coversSignature = createHash("sha256").update(signature).digest().equals(imprint);
  const [authority] = certificates;
  return {
    valid: valid && coversSignature,
    at,
    certificates,
    authority: authority ? getCommonName(authority) : "",
  };
}

/** A signature's `ByteRange`: everything up to `signedLength` is signed, except the gap from `start` to `end`. */
export type SignedRange = {
  /** The gap that holds the signature, including its angle brackets. */
  readonly start: number;
  readonly end: number;
  /** The file's length when it was signed. */
  readonly signedLength: number;
};

export const listSignedParts = (pdf: Uint8Array, { start, end, signedLength }: SignedRange): Content => [
  pdf.subarray(0, start),
  pdf.subarray(end, signedLength),
];

/** Far more than a file may have. */
const maxRanges = 100;

/** Finds each `ByteRange`, ordered by how far it extends into the file. */
export function findByteRanges(pdf: Uint8Array): SignedRange[] {
  const text = Buffer.from(pdf.buffer, pdf.byteOffset, pdf.length).toString("latin1");
  // Signing software reserves room for the numbers, and pads them with spaces or leading zeros.
  const byteRangePattern = /\/ByteRange\s*\[\s*\+?0+\s+\+?(\d+)\s+\+?(\d+)\s+\+?(\d+)\s*\]/gu;
  return text
    .matchAll(byteRangePattern)
    .map(([, start, end, length]) => ({
      start: Number(start),
      end: Number(end),
      signedLength: Number(end) + Number(length),
    }))
    .filter(({ start, end, signedLength }) => start < end && signedLength <= pdf.length)
    .take(maxRanges)
    .toArray()
    .sort((a, b) => a.signedLength - b.signedLength);
}

/**
 * Reads the time and reason from the signature dictionary. A value that is not in this application's format is left
 * empty.
 */
function readSignatureFields(pdf: Uint8Array, { start, end }: SignedRange) {
  const file = Buffer.from(pdf.buffer, pdf.byteOffset, pdf.length);
  const from = Math.max(0, file.lastIndexOf(" obj", start, "latin1"));
  const to = file.indexOf("endobj", end, "latin1");
  const dictionary = file.toString("latin1", from, start) + file.toString("latin1", end, Math.max(to, end));
  const text = (key: string) => {
    const hex = new RegExp(`/${key}\\s*<feff((?:[0-9a-f]{4})*)>`, "iu").exec(dictionary)?.[1] ?? "";
    return Buffer.from(hex, "hex").swap16().toString("utf16le");
  };
  return {
    at: parsePdfDate(/\/M\s*\((D:[^()\\]+)\)/u.exec(dictionary)?.[1] ?? ""),
    reason: text("Reason"),
  };
}

/** The result of verifying a CMS signature, without checking trust. */
type CmsVerification = {
  readonly valid: boolean;
  /** The signer's certificate followed by its chain, as embedded in the CMS. */
  readonly certificates: readonly [X509Certificate, ...X509Certificate[]];
  /** The signature value, which is what a time stamp covers. */
  readonly signature: Uint8Array;
  /** The time stamp token, not yet verified. */
  readonly stamp: Uint8Array | undefined;
};

/**
 * Verifies a CMS signature that uses SHA-256. Throws if it cannot be parsed. The CMS must match this application's
 * encoding byte for byte, followed only by zeros, because a change to its unsigned parts would otherwise go undetected.
 */
async function verifyCms(padded: Uint8Array, content: Content): Promise<CmsVerification> {
  const parsed = parseBer(padded);
  const cms = padded.subarray(0, parsed.blockLength);
  const signed = toSignedData(parsed);
  const [info] = signed.signerInfos;
  const chain = listCertificates(signed).map((entry) => Buffer.from(entry.toSchema().toBER()));
  const [leaf, ...intermediates] = chain;
  if (!info?.signedAttrs || !leaf) throw new TypeError("CMS lacks signed attributes or a certificate");

  const certificate = new X509Certificate(leaf);
  const signature = Buffer.from(info.signature.getValue());
  const stamp = extractTimeStampToken(info);
  const rewritten = await createDetachedCmsBuilder(chain)(
    digestOf("sha256", content),
    () => Promise.resolve(signature),
    stamp && (() => Promise.resolve(stamp)),
  );
  const valid =
    Buffer.compare(rewritten, cms) === 0 &&
    padded.subarray(cms.length).every((byte) => byte === 0) &&
    isConfirmed(verifySigner(signed, content));
  const certificates = [certificate, ...intermediates.map((der) => new X509Certificate(der))] as const;
  return { valid, certificates, signature, stamp };
}

function extractTimeStampToken({ unsignedAttrs }: SignerInfo): Uint8Array | undefined {
  const attribute = unsignedAttrs?.attributes.find(({ type }) => type === oid.timeStampToken);
  const token: unknown = attribute?.values[0];
  return token === undefined ? undefined : encodeAttributeValue(token);
}
