import { createHash, type X509Certificate } from "node:crypto";
import { type Certificate, ExtKeyUsage, type SignerInfo, TSTInfo } from "pkijs";
import { oid } from "./certificates.ts";
import { parseBer, toSignedData } from "./parse-ber.ts";
import {
  belongsToSigner,
  encodeAttributeValue,
  isConfirmed,
  listCertificates,
  toX509,
  verifySigner,
} from "./verify-signer.ts";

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
  const signed = toSignedData(parseBer(token));
  const [info, ...others] = signed.signerInfos;
  const inner = signed.encapContentInfo;
  if (!info || others.length > 0 || inner.eContentType !== oid.timeStampInfo || !inner.eContent) {
    throw new TypeError("Data is not an RFC 3161 time stamp token");
  }

  const body = new Uint8Array(inner.eContent.getValue());
  const tokenInfo = new TSTInfo({ schema: parseBer(body) });
  const imprint = tokenInfo.messageImprint;
  if (imprint.hashAlgorithm.algorithmId !== oid.sha256) throw new TypeError("Time stamp imprint does not use SHA-256");

  const certificates = listCertificates(signed);
  const signerCertificate = certificates.find((entry) => belongsToSigner(entry, info));
  return {
    at: tokenInfo.genTime,
    imprint: new Uint8Array(imprint.hashedMessage.getValue()),
    nonce: tokenInfo.nonce && new Uint8Array(tokenInfo.nonce.valueBlock.valueHexView),
    valid:
      signerCertificate !== undefined &&
      isTimeStampingCertificate(signerCertificate) &&
      referencesCertificate(info, signerCertificate) &&
      isConfirmed(verifySigner(signed, [body])),
    certificates: [signerCertificate, ...certificates.filter((entry) => entry !== signerCertificate)]
      .filter((entry) => entry !== undefined)
      .map(toX509),
  };
}

/** Returns whether a certificate's only extended key usage is time stamping, as RFC 3161 requires. */
function isTimeStampingCertificate(certificate: Certificate): boolean {
  const extension = certificate.extensions?.find(({ extnID }) => extnID === oid.extendedKeyUsage);
  if (extension?.critical !== true) return false;
  const usage = new ExtKeyUsage({ schema: parseBer(extension.extnValue.valueBlock.valueHexView) });
  return usage.keyPurposes.length === 1 && usage.keyPurposes[0] === oid.timeStamping;
}

/**
 * Checks the certificate's hash in the signed attributes, which prevents substituting another certificate for the same
 * key.
 */
function referencesCertificate({ signedAttrs }: SignerInfo, signerCertificate: Certificate): boolean {
  const value = (type: string) => {
    const first: unknown = signedAttrs?.attributes.find((entry) => entry.type === type)?.values[0];
    return first === undefined ? undefined : Buffer.from(encodeAttributeValue(first));
  };
  const der = Buffer.from(signerCertificate.toSchema().toBER());
  return [
    { type: oid.signingCertificateV2, hashes: ["sha256", "sha384", "sha512"] },
    { type: oid.signingCertificate, hashes: ["sha1"] },
  ].some((entry) =>
    entry.hashes.some((hash) => value(entry.type)?.includes(createHash(hash).update(der).digest()) === true),
  );
}
