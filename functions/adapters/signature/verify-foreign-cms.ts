import { constants, createHash, verify, X509Certificate } from "node:crypto";
import { fromBER, OctetString } from "asn1js";
import { Certificate, ContentInfo, IssuerAndSerialNumber, SignedData, type SignerInfo, TSTInfo } from "pkijs";
import { hashNames, oid } from "./certificates.ts";
import { encodeAttributeValue } from "./read-time-stamp.ts";

/** `time-stamp` is an intact document time stamp, which names no signer. */
export type ForeignCmsResult =
  | { readonly outcome: "signed"; readonly certificate: Certificate }
  | { readonly outcome: "time-stamp" | "broken" | "unsupported" };

/** The arcs of PKCS #1 and of ANSI X9.62, which hold the identifiers of RSA and ECDSA. */
const supportedAlgorithmArcs = ["1.2.840.113549.1.1.", "1.2.840.10045."];
const rsaPssOid = "1.2.840.113549.1.1.10";

/**
 * Verifies a detached CMS signature that any software made over `content`, with RSA or ECDSA and with SHA-256 or
 * longer. Unlike the check of our own signatures, it accepts any attributes and order of certificates.
 */
export function verifyForeignCms(der: Uint8Array, content: Uint8Array): ForeignCmsResult {
  try {
    const { result } = fromBER(Uint8Array.from(der));
    // The format `adbe.x509.rsa_sha1` holds a bare signature value.
    if (result instanceof OctetString) return { outcome: "unsupported" };
    const signed = new SignedData({ schema: new ContentInfo({ schema: result }).content });
    const { eContentType, eContent } = signed.encapContentInfo;
    const inner = new Uint8Array(eContent?.getValue() ?? new ArrayBuffer());
    if (eContentType === oid.timeStampInfo) return verifyTimeStamp(signed, inner, content);
    // The format `adbe.pkcs7.sha1` signs a SHA-1 hash that it carries.
    return inner.length > 0 ? { outcome: "unsupported" } : verifySigner(signed, content);
  } catch {
    // The parsers throw plain errors for malformed input, which is a signature that does not verify.
    return { outcome: "broken" };
  }
}

function verifyTimeStamp(signed: SignedData, body: Uint8Array<ArrayBuffer>, content: Uint8Array): ForeignCmsResult {
  const { hashAlgorithm, hashedMessage } = new TSTInfo({ schema: fromBER(body).result }).messageImprint;
  const hash = hashNames.get(hashAlgorithm.algorithmId);
  if (hash === undefined) return { outcome: "unsupported" };
  if (!createHash(hash).update(content).digest().equals(new Uint8Array(hashedMessage.getValue())))
    return { outcome: "broken" };
  const { outcome } = verifySigner(signed, body);
  return { outcome: outcome === "signed" ? "time-stamp" : outcome };
}

function verifySigner(signed: SignedData, content: Uint8Array): ForeignCmsResult {
  const [signer, ...others] = signed.signerInfos;
  const certificate = (signed.certificates ?? [])
    .filter((entry) => entry instanceof Certificate)
    .find((entry) => signer && belongsToSigner(entry, signer));
  if (!signer || others.length > 0) return { outcome: "broken" };
  const hash = hashNames.get(signer.digestAlgorithm.algorithmId);
  if (hash === undefined) return { outcome: "unsupported" };

  const { signedAttrs } = signer;
  if (signedAttrs) {
    const attribute = signedAttrs.attributes.find(({ type }) => type === oid.messageDigest);
    const claimed: unknown = attribute?.values[0];
    const digest = createHash(hash).update(content).digest();
    if (!(claimed instanceof OctetString) || !digest.equals(new Uint8Array(claimed.getValue())))
      return { outcome: "broken" };
  }
  const { algorithmId } = signer.signatureAlgorithm;
  if (!certificate || !supportedAlgorithmArcs.some((arc) => algorithmId.startsWith(arc)))
    return { outcome: "unsupported" };
  const key = toX509(certificate).publicKey;
  const isPss = algorithmId === rsaPssOid;
  const isValid = verify(
    hash,
    signedAttrs ? new Uint8Array(signedAttrs.encodedValue) : content,
    isPss ? { key, padding: constants.RSA_PKCS1_PSS_PADDING } : key,
    Buffer.from(signer.signature.getValue()),
  );
  return isValid ? { outcome: "signed", certificate } : { outcome: "broken" };
}

const subjectKeyIdentifierOid = "2.5.29.14";

/** A signer names its certificate by issuer and serial number, or by subject key identifier. */
function belongsToSigner(certificate: Certificate, { sid }: SignerInfo): boolean {
  const id: unknown = sid;
  if (id instanceof IssuerAndSerialNumber)
    return certificate.issuer.isEqual(id.issuer) && certificate.serialNumber.isEqual(id.serialNumber);
  const keyId = certificate.extensions?.find(({ extnID }) => extnID === subjectKeyIdentifierOid);
  // Both values have a two-byte header with different tags.
  const claimed = Buffer.from(encodeAttributeValue(id)).subarray(2);
  return keyId !== undefined && claimed.equals(new Uint8Array(keyId.extnValue.getValue(), 2));
}

/** Converts a pkijs certificate to Node's type. */
const toX509 = (certificate: Certificate): X509Certificate =>
  new X509Certificate(Buffer.from(certificate.toSchema().toBER()));
