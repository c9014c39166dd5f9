import { createHash, verify, X509Certificate } from "node:crypto";
import { fromBER } from "asn1js";
import {
  Certificate,
  ContentInfo,
  ExtKeyUsage,
  IssuerAndSerialNumber,
  SignedData,
  type SignerInfo,
  TSTInfo,
} from "pkijs";
import { hashNames, oid } from "./certificates.ts";

/** A parsed RFC 3161 time stamp. The caller must check whether its authority is trusted. */
export type TimeStamp = {
  /** The time according to the authority's clock. */
  readonly at: Date;
  /** The SHA-256 hash of the time-stamped data. */
  readonly imprint: Uint8Array;
  readonly nonce: Uint8Array | undefined;
  /** The token is signed with its embedded certificate, which is for time stamping only. */
  readonly valid: boolean;
  /** The authority's certificate, followed by any others in the token. */
  readonly certificates: readonly X509Certificate[];
};

/** Parses an RFC 3161 time stamp token and verifies its signature. Throws if it is malformed. */
export function readTimeStamp(token: Uint8Array): TimeStamp {
  const content = new ContentInfo({ schema: fromBER(Uint8Array.from(token)).result });
  const signed = new SignedData({ schema: content.content });
  const [info, ...others] = signed.signerInfos;
  const inner = signed.encapContentInfo;
  if (!info || others.length > 0 || inner.eContentType !== oid.timeStampInfo || !inner.eContent) {
    throw new TypeError("Data is not an RFC 3161 time stamp token");
  }

  const body = new Uint8Array(inner.eContent.getValue());
  const tokenInfo = new TSTInfo({ schema: fromBER(body).result });
  const imprint = tokenInfo.messageImprint;
  if (imprint.hashAlgorithm.algorithmId !== oid.sha256) throw new TypeError("Time stamp imprint does not use SHA-256");

  const certificates = (signed.certificates ?? []).filter((entry) => entry instanceof Certificate);
  const signerCertificate = certificates.find((entry) => isSignerCertificate(entry, info));
  return {
    at: tokenInfo.genTime,
    imprint: new Uint8Array(imprint.hashedMessage.getValue()),
    nonce: tokenInfo.nonce && new Uint8Array(tokenInfo.nonce.valueBlock.valueHexView),
    valid:
      signerCertificate !== undefined &&
      isTimeStampingCertificate(signerCertificate) &&
      isSignatureValid(info, body, signerCertificate),
    certificates: [signerCertificate, ...certificates.filter((entry) => entry !== signerCertificate)]
      .filter((entry) => entry !== undefined)
      .map(asX509),
  };
}

const asX509 = (certificate: Certificate) => new X509Certificate(Buffer.from(certificate.toSchema().toBER()));

function isSignerCertificate(certificate: Certificate, { sid }: SignerInfo): boolean {
  const signerId: unknown = sid;
  return (
    signerId instanceof IssuerAndSerialNumber &&
    certificate.issuer.isEqual(signerId.issuer) &&
    certificate.serialNumber.isEqual(signerId.serialNumber)
  );
}

/** Returns whether a certificate's only extended key usage is time stamping, as RFC 3161 requires. */
function isTimeStampingCertificate(certificate: Certificate): boolean {
  const extension = certificate.extensions?.find(({ extnID }) => extnID === oid.extendedKeyUsage);
  if (extension?.critical !== true) return false;
  const usage = new ExtKeyUsage({ schema: fromBER(extension.extnValue.getValue()).result });
  return usage.keyPurposes.length === 1 && usage.keyPurposes[0] === oid.timeStamping;
}

/** Returns whether the signed attributes match the body and certificate, and were signed with the certificate's key. */
function isSignatureValid(info: SignerInfo, body: Uint8Array, signerCertificate: Certificate): boolean {
  const { signedAttrs, digestAlgorithm, signature } = info;
  const hash = hashNames.get(digestAlgorithm.algorithmId);
  if (!signedAttrs || hash === undefined) return false;
  const value = (type: string) => {
    const first: unknown = signedAttrs.attributes.find((entry) => entry.type === type)?.values[0];
    return first === undefined ? undefined : Buffer.from(encodeAttributeValue(first));
  };
  const claimedDigest = value(oid.messageDigest)?.subarray(-getHashBytes(hash));
  return (
    claimedDigest?.equals(createHash(hash).update(body).digest()) === true &&
    referencesCertificate(value, signerCertificate) &&
    verify(
      hash,
      new Uint8Array(signedAttrs.encodedValue),
      asX509(signerCertificate).publicKey,
      Buffer.from(signature.getValue()),
    )
  );
}

/** Encodes an attribute value as DER. pkijs returns these values untyped. */
export function encodeAttributeValue(value: unknown): Uint8Array {
  if (typeof value === "object" && value !== null && "toBER" in value) {
    const { toBER } = value;
    const bytes: unknown = typeof toBER === "function" ? toBER.call(value) : undefined;
    if (bytes instanceof ArrayBuffer) return new Uint8Array(bytes);
  }
  throw new TypeError("ASN.1 attribute has no encodable value");
}

/**
 * Checks the certificate's hash in the signed attributes, which prevents substituting another certificate for the same
 * key.
 */
function referencesCertificate(value: (type: string) => Buffer | undefined, signerCertificate: Certificate) {
  const der = Buffer.from(signerCertificate.toSchema().toBER());
  return [
    { type: oid.signingCertificateV2, hashes: ["sha256", "sha384", "sha512"] },
    { type: oid.signingCertificate, hashes: ["sha1"] },
  ].some((entry) =>
    entry.hashes.some((hash) => value(entry.type)?.includes(createHash(hash).update(der).digest()) === true),
  );
}

const getHashBytes = (hash: string) => Number(hash.slice(3)) / 8;
