import { constants, createHash, verify, X509Certificate } from "node:crypto";
import { fromBER, OctetString } from "asn1js";
import { Certificate, ContentInfo, IssuerAndSerialNumber, SignedData, type SignerInfo } from "pkijs";
import { oid } from "./certificates.ts";
import { encodeAttributeValue, readTimeStamp } from "./read-time-stamp.ts";

/** `time-stamp` is an intact document time stamp, which names no signer. */
export type ForeignCmsResult =
  | { readonly outcome: "signed"; readonly certificate: Certificate }
  | { readonly outcome: "time-stamp" | "broken" | "unsupported" };

/** SHA-1 is left out, because collisions can be computed. */
const hashNames: ReadonlyMap<string, string> = new Map([
  [oid.sha256, "sha256"],
  ["2.16.840.1.101.3.4.2.2", "sha384"],
  ["2.16.840.1.101.3.4.2.3", "sha512"],
]);
const rsaPssOid = "1.2.840.113549.1.1.10";

/**
 * Verifies a detached CMS signature that any software made over `content`, with RSA or ECDSA.
 * Unlike the check of our own signatures, it accepts any attributes and order of certificates.
 */
export const verifyForeignCms = (der: Uint8Array, content: Uint8Array): ForeignCmsResult => {
  try {
    const info = new ContentInfo({ schema: fromBER(Uint8Array.from(der)).result });
    const signed = new SignedData({ schema: info.content });
    if (signed.encapContentInfo.eContentType === oid.timeStampInfo) {
      const { valid, imprint } = readTimeStamp(der);
      const isIntact = valid && createHash("sha256").update(content).digest().equals(imprint);
      return { outcome: isIntact ? "time-stamp" : "broken" };
    }
    return verifySigner(signed, content);
  } catch {
    // The parsers throw plain errors for malformed input, which is a signature that does not verify.
    return { outcome: "broken" };
  }
};

const verifySigner = (signed: SignedData, content: Uint8Array): ForeignCmsResult => {
  const [signer, ...others] = signed.signerInfos;
  const certificate = (signed.certificates ?? [])
    .filter((entry) => entry instanceof Certificate)
    .find((entry) => signer && belongsToSigner(entry, signer));
  if (!signer || others.length > 0 || !certificate) return { outcome: "broken" };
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
  const key = toX509(certificate).publicKey;
  const isPss = signer.signatureAlgorithm.algorithmId === rsaPssOid;
  const isValid = verify(
    hash,
    signedAttrs ? new Uint8Array(signedAttrs.encodedValue) : content,
    isPss ? { key, padding: constants.RSA_PKCS1_PSS_PADDING } : key,
    Buffer.from(signer.signature.getValue()),
  );
  return isValid ? { outcome: "signed", certificate } : { outcome: "broken" };
};

const subjectKeyIdentifierOid = "2.5.29.14";

/** A signer names its certificate by issuer and serial number, or by subject key identifier. */
const belongsToSigner = (certificate: Certificate, { sid }: SignerInfo): boolean => {
  const id: unknown = sid;
  if (id instanceof IssuerAndSerialNumber)
    return certificate.issuer.isEqual(id.issuer) && certificate.serialNumber.isEqual(id.serialNumber);
  const keyId = certificate.extensions?.find(({ extnID }) => extnID === subjectKeyIdentifierOid);
  // Both values have a two-byte header with different tags.
  const claimed = Buffer.from(encodeAttributeValue(id)).subarray(2);
  return keyId !== undefined && claimed.equals(new Uint8Array(keyId.extnValue.getValue(), 2));
};

/** Converts a pkijs certificate to Node's type. */
const toX509 = (certificate: Certificate): X509Certificate =>
  new X509Certificate(Buffer.from(certificate.toSchema().toBER()));
