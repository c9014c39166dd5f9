import { BitString } from "asn1js";
import type { Certificate, RelativeDistinguishedNames } from "pkijs";
import type { SignerFacts } from "#schemas/documents/signed-copy-facts.ts";
import type { CertificateClaims } from "#schemas/submissions/submission-reference.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { oid } from "./certificates.ts";
import { parseBer } from "./parse-ber.ts";

/** Reads what a signer's certificate says about itself. Throws if it is malformed. */
export const describeCertificate = (certificate: Certificate): Omit<SignerFacts, "isConfirmed"> => ({
  claims: readClaims(certificate),
  validFrom: toDay(certificate.notBefore.value),
  allowsSigning: allowsSigning(certificate),
});

/** The first two bits of the key usage: digitalSignature and nonRepudiation. */
const signingBits = 0xc0;

function allowsSigning({ extensions = [] }: Certificate): boolean {
  const usage = extensions.find(({ extnID }) => extnID === oid.keyUsage);
  if (!usage) return true;
  const result = parseBer(new Uint8Array(usage.extnValue.getValue()));
  return result instanceof BitString && ((result.valueBlock.valueHexView[0] ?? 0) & signingBits) !== 0;
}

const readClaims = ({ subject, issuer, notAfter }: Certificate): CertificateClaims => ({
  name: readName(subject),
  issuer: readName(issuer),
  selfSigned: subject.isEqual(issuer),
  validUntil: toDay(notAfter.value),
});

/** A certificate that never expires ends on the last second of 9999, which is 10000 in Vietnam. */
const lastDayMs = Date.UTC(9999, 11, 31);
const toDay = (time: Date) => toLocalDate(new Date(Math.max(0, Math.min(time.getTime(), lastDayMs))).toISOString());

/** The claims are copied to every listed nomination. */
const maxNameChars = 200;

function readName({ typesAndValues }: RelativeDistinguishedNames): string {
  const attribute =
    typesAndValues.find(({ type }) => type === oid.commonName) ??
    typesAndValues.find(({ type }) => type === oid.organisation);
  const name: unknown = attribute?.value.valueBlock.value;
  return typeof name === "string" ? name.slice(0, maxNameChars) : "";
}
