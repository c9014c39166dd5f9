import { constants, createHash, type KeyObject, publicDecrypt, verify, X509Certificate } from "node:crypto";
import { ObjectIdentifier, OctetString, Sequence } from "asn1js";
import { Certificate, IssuerAndSerialNumber, type SignedData, type SignerInfo } from "pkijs";
import type { SignatureDoubt } from "#schemas/documents/signature-check.ts";
import { hashNames, oid } from "./certificates.ts";

/** The signed bytes, in parts, so that a large file is not copied. */
export type Content = readonly Uint8Array[];

/**
 * With `digest-only` the content has the digest that the signature states, but the signature itself cannot be checked.
 * With `unsupported` nothing can.
 */
export type SignerCheck = { readonly doubt?: SignatureDoubt | undefined } & (
  | { readonly outcome: "signed"; readonly certificate: Certificate }
  | { readonly outcome: "digest-only" | "broken" | "unsupported" }
);

/** Most offices' tokens still sign with SHA-1. It reveals a change, but proves nothing, because it has collisions. */
export const signatureHashNames: ReadonlyMap<string, string> = new Map([...hashNames, ["1.3.14.3.2.26", "sha1"]]);

/** The arcs of PKCS #1 and of ANSI X9.62, which hold the identifiers of RSA and ECDSA, and OIW's RSA with SHA-1. */
const supportedAlgorithmArcs = ["1.2.840.113549.1.1.", "1.2.840.10045.", "1.3.14.3.2.29"];
const rsaPssOid = "1.2.840.113549.1.1.10";

/** Verifies the only signer of a CMS, with RSA or ECDSA. Throws if its certificate is malformed. */
export function verifySigner(signed: SignedData, content: Content): SignerCheck {
  const [signer, ...others] = signed.signerInfos;
  if (!signer || others.length > 0) return { outcome: "broken" };
  const { signedAttrs, digestAlgorithm, signatureAlgorithm } = signer;
  const hash = signatureHashNames.get(digestAlgorithm.algorithmId);
  if (hash === undefined) return { outcome: "unsupported" };
  if (signedAttrs && !statesDigest(signer, digestOf(hash, content))) return { outcome: "broken" };

  const certificate = listCertificates(signed).find((entry) => belongsToSigner(entry, signer));
  if (!certificate || !supportedAlgorithmArcs.some((arc) => signatureAlgorithm.algorithmId.startsWith(arc)))
    return { outcome: signedAttrs ? "digest-only" : "unsupported" };

  const message = signedAttrs ? new Uint8Array(signedAttrs.encodedValue) : Buffer.concat(content);
  const match = matchSignature(signer, toX509(certificate).publicKey, hash, message);
  if (match === "none") return { outcome: "broken" };
  if (hash === "sha1") return { outcome: "signed", certificate, doubt: "sha1" };
  return { outcome: "signed", certificate, doubt: match === "without-null" ? "nonstandard-encoding" : undefined };
}

/** Whether a signature verifies, and in a form that counts as proof. */
export const isConfirmed = ({ outcome, doubt }: SignerCheck): boolean => outcome === "signed" && doubt === undefined;

export const listCertificates = ({ certificates = [] }: SignedData): Certificate[] =>
  certificates.filter((entry) => entry instanceof Certificate);

function statesDigest({ signedAttrs }: SignerInfo, digest: Buffer): boolean {
  const claimed: unknown = signedAttrs?.attributes.find(({ type }) => type === oid.messageDigest)?.values[0];
  return claimed instanceof OctetString && digest.equals(new Uint8Array(claimed.getValue()));
}

/** Some tokens leave the NULL parameter out of RSA's DigestInfo, and OpenSSL rejects such a signature. */
function matchSignature(
  { signature, signatureAlgorithm, digestAlgorithm }: SignerInfo,
  key: KeyObject,
  hash: string,
  message: Uint8Array,
): "standard" | "without-null" | "none" {
  const value = Buffer.from(signature.getValue());
  const isPss = signatureAlgorithm.algorithmId === rsaPssOid;
  if (verify(hash, message, isPss ? { key, padding: constants.RSA_PKCS1_PSS_PADDING } : key, value)) return "standard";
  if (isPss || key.asymmetricKeyType !== "rsa") return "none";

  // The whole block is compared, because a lenient parser would admit forged signatures.
  const algorithm = new Sequence({ value: [new ObjectIdentifier({ value: digestAlgorithm.algorithmId })] });
  const digest = new OctetString({ valueHex: Uint8Array.from(digestOf(hash, [message])).buffer });
  const expected = new Uint8Array(new Sequence({ value: [algorithm, digest] }).toBER());
  return recoverBlock(key, value)?.equals(expected) === true ? "without-null" : "none";
}

function recoverBlock(key: KeyObject, signature: Buffer): Buffer | undefined {
  try {
    return publicDecrypt({ key, padding: constants.RSA_PKCS1_PADDING }, signature);
  } catch {
    // OpenSSL throws for wrong padding, which is a signature that does not verify.
    return undefined;
  }
}

export const digestOf = (hash: string, content: Content): Buffer =>
  content.reduce((state, part) => state.update(part), createHash(hash)).digest();

const subjectKeyIdentifierOid = "2.5.29.14";

/** A signer names its certificate by issuer and serial number, or by subject key identifier. */
export function belongsToSigner(certificate: Certificate, { sid }: SignerInfo): boolean {
  const id: unknown = sid;
  if (id instanceof IssuerAndSerialNumber)
    return certificate.issuer.isEqual(id.issuer) && certificate.serialNumber.isEqual(id.serialNumber);
  const keyId = certificate.extensions?.find(({ extnID }) => extnID === subjectKeyIdentifierOid);
  // Both values have a two-byte header with different tags.
  const claimed = Buffer.from(encodeAttributeValue(id)).subarray(2);
  return keyId !== undefined && claimed.equals(new Uint8Array(keyId.extnValue.getValue(), 2));
}

/** Converts a pkijs certificate to Node's type. */
export const toX509 = (certificate: Certificate): X509Certificate =>
  new X509Certificate(Buffer.from(certificate.toSchema().toBER()));

/** Encodes an attribute value as DER. pkijs returns these values untyped. */
export function encodeAttributeValue(value: unknown): Uint8Array {
  if (typeof value === "object" && value !== null && "toBER" in value) {
    const { toBER } = value;
    const bytes: unknown = typeof toBER === "function" ? toBER.call(value) : undefined;
    if (bytes instanceof ArrayBuffer) return new Uint8Array(bytes);
  }
  throw new TypeError("ASN.1 attribute has no encodable value");
}
