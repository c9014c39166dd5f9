import { createPublicKey, type X509Certificate } from "node:crypto";
import { inflateSync } from "node:zlib";
import { BitString, fromBER } from "asn1js";
import { Certificate } from "pkijs";
import type { SealCheck } from "#functions/ports/decisions.ts";
import { callAws } from "../aws-errors.ts";
import { parsePemCertificates, isRootCertificate, oid, validateCertificateChain } from "./certificates.ts";
import { kmsSigner } from "./kms-signer.ts";
import type { SealFiles } from "./s3-seal.ts";

type SealCheckContext = {
  /** The signing key's public key, as a DER SubjectPublicKeyInfo. */
  readonly publicKey: Uint8Array;
  readonly at: Date;
  /** Whether a time-stamping authority is configured. */
  readonly hasTimeAuthority: boolean;
};

/**
 * Creates the check of the configured seal and certificate against the KMS signing key. Needs no permission to sign.
 */
export function kmsSealCheck(keyId: string, seal: () => Promise<SealFiles>, hasTimeAuthority: boolean): SealCheck {
  const signer = kmsSigner(keyId);
  return async (at) =>
    validateSealFiles(await seal(), {
      publicKey: await callAws(signer.publicKey()),
      at: new Date(at),
      hasTimeAuthority,
    });
}

/** Validates the organisation's seal images and certificates. Returns error messages for an administrator. */
export const validateSealFiles = (
  files: SealFiles,
  { publicKey, at, hasTimeAuthority }: SealCheckContext,
): string[] => [
  ...validatePemFile("certificate.pem", files.certificate, (chain) => [
    ...validateLeafCertificate(chain, publicKey),
    ...validateChain(chain, at),
  ]),
  ...(files.seal
    ? validateImage("seal.png", files.seal, { width: 36, height: 36 })
    : ["seal.png is missing or not readable"]),
  ...(files.signature ? validateImage("signature.png", files.signature, { width: 48, height: 19 }) : []),
  ...(hasTimeAuthority
    ? validatePemFile("time-roots.pem", files.timeRoots, (roots) =>
        roots.every(isRootCertificate) ? [] : ["time-roots.pem contains a certificate that is not a root"],
      )
    : []),
];

function validatePemFile(
  name: string,
  pem: Uint8Array | undefined,
  validate: (certificates: readonly X509Certificate[]) => string[],
): string[] {
  if (!pem) return [`${name} is missing or not readable`];
  let certificates;
  try {
    certificates = parsePemCertificates(pem);
  } catch {
    return [`${name} contains a certificate that cannot be read`];
  }
  return certificates.length === 0 ? [`${name} contains no certificate`] : validate(certificates);
}

function validateLeafCertificate([leaf]: readonly X509Certificate[], publicKey: Uint8Array): string[] {
  if (!leaf) return [];
  const key = createPublicKey({ key: Buffer.from(publicKey), format: "der", type: "spki" });
  const parsed = new Certificate({ schema: fromBER(Uint8Array.from(leaf.raw)).result });
  return [
    ...(leaf.publicKey.equals(key) ? [] : ["the first certificate in certificate.pem does not match the signing key"]),
    ...(canSignDocuments(parsed) ? [] : ["the first certificate in certificate.pem is not for signing (key usage)"]),
  ];
}

/** Returns whether the key usage allows signing documents. A certificate without the extension allows any use. */
function canSignDocuments(certificate: Certificate): boolean {
  const extension = certificate.extensions?.find(({ extnID }) => extnID === oid.keyUsage);
  if (!extension) return true;
  const bits = fromBER(extension.extnValue.getValue()).result;
  // The first two bits are digitalSignature and nonRepudiation.
  return bits instanceof BitString && ((bits.valueBlock.valueHexView[0] ?? 0) & 0xc0) !== 0;
}

function validateChain(chain: readonly X509Certificate[], at: Date): string[] {
  const roots = chain.slice(1).filter(isRootCertificate);
  return roots.length === 0
    ? ["certificate.pem does not include a root: append the full certificate chain"]
    : validateCertificateChain(chain, { roots: roots.map(({ raw }) => raw), at });
}

/** An image's printed size, in millimetres. */
type PrintedSize = { readonly width: number; readonly height: number };

const maxImageBytes = 400 * 1024;
/** Allowed resolution: 200 to 1200 dpi. */
const minPixelsPerMm = 200 / 25.4;
const maxPixelsPerMm = 1200 / 25.4;

/** Validates an image's format, aspect ratio, resolution and transparency. */
function validateImage(name: string, png: Uint8Array, printedSize: PrintedSize): string[] {
  const file = Buffer.from(png);
  if (!file.subarray(0, 8).equals(pngSignature)) {
    return [`${name} is not a PNG: export the image as a PNG with a transparent background`];
  }
  if (file.length > maxImageBytes) return [`${name} is ${file.length} bytes; the maximum is ${maxImageBytes}`];

  const [width, height] = [file.readUInt32BE(16), file.readUInt32BE(20)];
  const [depth, colours, , , interlaced] = file.subarray(24, 29);
  if (depth !== 8 || colours !== 6 || interlaced !== 0) {
    return [`${name} must be RGBA with 8 bits per channel and not interlaced`];
  }

  return [
    ...validateShape(name, width, height, printedSize),
    ...validateResolution(name, width, printedSize),
    ...(hasTransparentCorners(file, width) ? [] : [`${name} has no transparent background`]),
  ];
}

function validateShape(name: string, width: number, height: number, printedSize: PrintedSize): string[] {
  const stretch = (width / height) * (printedSize.height / printedSize.width);
  if (stretch > 0.98 && stretch < 1.02) return [];
  return [
    `${name} is ${width} × ${height} pixels, which does not match its printed shape of ${printedSize.width} × ${printedSize.height} mm`,
  ];
}

function validateResolution(name: string, width: number, printedSize: PrintedSize): string[] {
  const pixelsPerMm = width / printedSize.width;
  if (pixelsPerMm >= minPixelsPerMm && pixelsPerMm <= maxPixelsPerMm) return [];
  return [
    `${name} is ${width} pixels wide; it must be between ${minPixelWidth(printedSize)} and ${maxPixelWidth(printedSize)}`,
  ];
}

const pngSignature = Buffer.from("89504e470d0a1a0a", "hex");
const minPixelWidth = ({ width }: PrintedSize) => Math.ceil(width * minPixelsPerMm);
const maxPixelWidth = ({ width }: PrintedSize) => Math.floor(width * maxPixelsPerMm);

/** Checks only the top corners, because the first row can be decoded without any other. */
function hasTransparentCorners(file: Buffer, width: number): boolean {
  let row;
  try {
    row = inflateSync(extractImageData(file)).subarray(0, 1 + 4 * width);
  } catch {
    return false;
  }

  const [filter = 0] = row;
  const alpha: number[] = [];
  for (let offset = 4; offset < row.length; offset += 4) {
    const predicted = predictInFirstRow(filter, alpha.at(-1) ?? 0);
    alpha.push(((row[offset] ?? 0) + predicted) & 0xff);
  }
  return alpha.length === width && alpha[0] === 0 && alpha.at(-1) === 0;
}

const pngFilters = { sub: 1, average: 3, paeth: 4 };

/** With no row above, the Paeth filter predicts the left byte, and the Average filter half of it. */
function predictInFirstRow(filter: number, left: number): number {
  if (filter === pngFilters.sub || filter === pngFilters.paeth) return left;
  return filter === pngFilters.average ? left >> 1 : 0;
}

function extractImageData(file: Buffer): Buffer {
  const parts: Buffer[] = [];
  for (let offset = 8; offset + 12 <= file.length;) {
    const length = file.readUInt32BE(offset);
    const type = file.toString("latin1", offset + 4, offset + 8);
    if (type === "IDAT") parts.push(file.subarray(offset + 8, offset + 8 + length));
    offset += 12 + length;
  }
  return Buffer.concat(parts);
}
