import { createHash, type X509Certificate } from "node:crypto";
import { BitString, Integer, Null, fromBER } from "asn1js";
import {
  AlgorithmIdentifier,
  BasicConstraints,
  Certificate,
  Extension,
  PublicKeyInfo,
  RelativeDistinguishedNames,
  Time,
} from "pkijs";
import { encodeSubject } from "./certificate-request.ts";
import { getCommonName, oid } from "./certificates.ts";
import type { DigestSigner } from "./kms-signer.ts";

const commonName = "MẪU – Liên minh Hợp tác xã Việt Nam (không có giá trị pháp lý)";

const cache = new Map<string, Promise<Uint8Array>>();

/**
 * Returns a self-signed sample certificate whose name says that it has no legal force. It is deterministic and cached
 * per key.
 */
export async function getSampleCertificate(signer: DigestSigner): Promise<Uint8Array> {
  const publicKey = await signer.publicKey();
  const digest = createHash("sha256").update(publicKey).digest();
  const key = digest.toString("hex");
  const certificate = cache.get(key) ?? issueCertificate(signer, publicKey, digest);
  cache.set(key, certificate);
  // Do not cache a failure.
  certificate.catch(() => cache.delete(key));
  return certificate;
}

/** Returns whether a certificate has the name of this application's sample certificate. */
export const isSampleCertificate = (certificate: X509Certificate): boolean => getCommonName(certificate) === commonName;

async function issueCertificate(
  signer: DigestSigner,
  publicKey: Uint8Array,
  keyDigest: Uint8Array,
): Promise<Uint8Array> {
  const certificate = new Certificate();
  certificate.version = 2;
  certificate.serialNumber = new Integer({ valueHex: deriveSerialNumber(keyDigest) });
  certificate.issuer = buildSampleName();
  certificate.subject = buildSampleName();
  certificate.notBefore = new Time({ value: new Date("2020-01-01T00:00:00Z") });
  certificate.notAfter = new Time({ value: new Date("2049-12-31T23:59:59Z") });
  certificate.subjectPublicKeyInfo = new PublicKeyInfo({
    schema: fromBER(Uint8Array.from(publicKey)).result,
  });
  certificate.extensions = buildExtensions();
  const algorithm = new AlgorithmIdentifier({
    algorithmId: oid.sha256WithRsa,
    algorithmParams: new Null(),
  });
  certificate.signature = algorithm;
  certificate.signatureAlgorithm = algorithm;

  const signed = new Uint8Array(certificate.encodeTBS().toBER());
  const signature = await signer.sign(createHash("sha256").update(signed).digest());
  certificate.signatureValue = new BitString({ valueHex: Uint8Array.from(signature).buffer });
  return new Uint8Array(certificate.toSchema(true).toBER());
}

/** Encoded and then parsed, because pkijs would merge all parts of a constructed name into one RDN. */
function buildSampleName() {
  const name = encodeSubject("Liên minh Hợp tác xã Việt Nam", commonName);
  return new RelativeDistinguishedNames({ schema: fromBER(name.toBER()).result });
}

/** Derives a 16-byte serial number with no leading zero and no sign bit. */
function deriveSerialNumber(digest: Uint8Array): ArrayBuffer {
  const serial = Uint8Array.from(digest.subarray(0, 16));
  serial[0] = ((serial[0] ?? 0) & 0x3f) | 0x40;
  return serial.buffer;
}

const buildExtensions = () => [
  new Extension({
    extnID: oid.basicConstraints,
    critical: true,
    extnValue: new BasicConstraints({ cA: false }).toSchema().toBER(),
  }),
  new Extension({
    extnID: oid.keyUsage,
    critical: true,
    // The first two bits: digitalSignature and nonRepudiation.
    extnValue: new BitString({ valueHex: new Uint8Array([0xc0]).buffer, unusedBits: 6 }).toBER(),
  }),
];
