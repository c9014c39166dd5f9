import { OctetString } from "asn1js";
import { type SignedData, TSTInfo } from "pkijs";
import { InvalidFile } from "../inspection/invalid-file.ts";
import { oid } from "./certificates.ts";
import { parseBer, toSignedData } from "./parse-ber.ts";
import { type Content, digestOf, signatureHashNames, type SignerCheck, verifySigner } from "./verify-signer.ts";

/** `time-stamp` is an intact document time stamp, which names no signer. */
export type ForeignCmsResult = SignerCheck | (Pick<SignerCheck, "doubt"> & { readonly outcome: "time-stamp" });

/**
 * Verifies a CMS signature that any software made over `content`, with RSA or ECDSA. Unlike the check of our own
 * signatures, it accepts any attributes and order of certificates.
 */
export function verifyForeignCms(der: Uint8Array, content: Content): ForeignCmsResult {
  try {
    const result = parseBer(der);
    // The format `adbe.x509.rsa_sha1` holds a bare signature value.
    if (result instanceof OctetString) return { outcome: "unsupported" };
    const signed = toSignedData(result);
    const { eContentType, eContent } = signed.encapContentInfo;
    const inner = new Uint8Array(eContent?.getValue() ?? new ArrayBuffer());
    if (eContentType === oid.timeStampInfo) return verifyTimeStamp(signed, inner, content);
    return inner.length > 0 ? verifyCarriedHash(signed, inner, content) : verifySigner(signed, content);
  } catch (error) {
    if (error instanceof InvalidFile) return { outcome: "unsupported" };
    // The parsers throw plain errors for malformed input, which is a signature that does not verify.
    return { outcome: "broken" };
  }
}

function verifyTimeStamp(signed: SignedData, body: Uint8Array<ArrayBuffer>, content: Content): ForeignCmsResult {
  const { hashAlgorithm, hashedMessage } = new TSTInfo({ schema: parseBer(body) }).messageImprint;
  const hash = signatureHashNames.get(hashAlgorithm.algorithmId);
  if (hash === undefined) return { outcome: "unsupported" };
  if (!digestOf(hash, content).equals(new Uint8Array(hashedMessage.getValue()))) return { outcome: "broken" };

  const { outcome, doubt } = verifySigner(signed, [body]);
  return { outcome: outcome === "signed" ? "time-stamp" : outcome, doubt: hash === "sha1" ? "sha1" : doubt };
}

/** The format `adbe.pkcs7.sha1` signs a SHA-1 hash that it carries. */
function verifyCarriedHash(signed: SignedData, carried: Uint8Array, content: Content): ForeignCmsResult {
  if (!digestOf("sha1", content).equals(carried)) return { outcome: "broken" };
  return { ...verifySigner(signed, [carried]), doubt: "sha1" };
}
