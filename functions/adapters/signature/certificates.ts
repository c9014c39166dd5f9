import { X509Certificate } from "node:crypto";
import { fromBER } from "asn1js";
import { Certificate } from "pkijs";

type TrustOptions = {
  /** The trusted root certificates, in DER. */
  readonly roots: readonly Uint8Array[];
  /** The time at which every certificate must be valid. */
  readonly at: Date;
};

/**
 * Validates the chain from the first certificate to a trusted root, using the others as intermediates. Returns error
 * messages; empty if the chain is valid.
 */
export function validateCertificateChain(
  [leaf, ...others]: readonly X509Certificate[],
  { roots, at }: TrustOptions,
): string[] {
  if (!leaf) return ["there is no certificate"];
  const trusted = roots.map((root) => new X509Certificate(root));
  const candidates = [...trusted, ...others];
  let current = leaf;
  for (let step = 0; step <= maxChainLength; step += 1) {
    const validityError = checkValidityPeriod(current, at);
    if (validityError !== undefined) return [validityError];
    if (trusted.some((root) => root.raw.equals(current.raw))) return [];
    const issuer = candidates.find((candidate) => candidate.ca && isIssuerOf(candidate, current));
    if (!issuer || issuer.raw.equals(current.raw)) {
      return [`the issuer of ${formatSubject(current)} is not trusted: ${oneLine(current.issuer)}`];
    }
    current = issuer;
  }
  return ["the certificate chain is circular or too long"];
}

const maxChainLength = 8;

/** Returns an error message if the certificate is not valid at the given time. */
function checkValidityPeriod(certificate: X509Certificate, at: Date): string | undefined {
  const [from, to] = [certificate.validFromDate, certificate.validToDate];
  if (at < from) return `${formatSubject(certificate)} is valid only from ${from.toISOString()}`;
  if (at > to) return `${formatSubject(certificate)} expired at ${to.toISOString()}`;
  return undefined;
}

const isIssuerOf = (issuer: X509Certificate, certificate: X509Certificate): boolean =>
  certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);

const formatSubject = ({ subject }: X509Certificate) => oneLine(subject);
const oneLine = (name: string) => name.replaceAll("\n", ", ");

/** Parses the certificates of a PEM file, in order. Throws if one is malformed. */
export function parsePemCertificates(pem: Uint8Array | undefined): X509Certificate[] {
  const text = Buffer.from(pem ?? []).toString("latin1");
  const pemPattern = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/gu;
  return [...text.matchAll(pemPattern)].map(([block]) => new X509Certificate(block));
}

/** Returns a certificate's common name verbatim. Node's `subject` string would escape special characters. */
export function getCommonName(certificate: X509Certificate): string {
  const { subject } = new Certificate({ schema: fromBER(Uint8Array.from(certificate.raw)).result });
  const attribute = subject.typesAndValues.find(({ type }) => type === oid.commonName);
  return attribute?.value.valueBlock.value ?? "";
}

/** Returns whether a certificate is self-signed. */
export const isRootCertificate = (certificate: X509Certificate): boolean =>
  certificate.checkIssued(certificate) && certificate.verify(certificate.publicKey);

/** The ASN.1 object identifiers used in certificates and signatures. */
export const oid = {
  commonName: "2.5.4.3",
  organisation: "2.5.4.10",
  country: "2.5.4.6",
  basicConstraints: "2.5.29.19",
  keyUsage: "2.5.29.15",
  sha256: "2.16.840.1.101.3.4.2.1",
  sha256WithRsa: "1.2.840.113549.1.1.11",
  rsa: "1.2.840.113549.1.1.1",
  data: "1.2.840.113549.1.7.1",
  signedData: "1.2.840.113549.1.7.2",
  contentType: "1.2.840.113549.1.9.3",
  messageDigest: "1.2.840.113549.1.9.4",
  signingCertificateV2: "1.2.840.113549.1.9.16.2.47",
  extendedKeyUsage: "2.5.29.37",
  signingCertificate: "1.2.840.113549.1.9.16.2.12",
  timeStamping: "1.3.6.1.5.5.7.3.8",
  timeStampToken: "1.2.840.113549.1.9.16.2.14",
  timeStampInfo: "1.2.840.113549.1.9.16.1.4",
} as const;

/** Node's name for each digest algorithm that is checked. SHA-1 is left out, because collisions can be computed. */
export const hashNames: ReadonlyMap<string, string> = new Map([
  [oid.sha256, "sha256"],
  ["2.16.840.1.101.3.4.2.2", "sha384"],
  ["2.16.840.1.101.3.4.2.3", "sha512"],
]);
