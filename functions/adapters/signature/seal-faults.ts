import { BitString, fromBER } from "asn1js";
import { createPublicKey, type X509Certificate } from "node:crypto";
import { inflateSync } from "node:zlib";
import { Certificate } from "pkijs";
import type { SealCheck } from "../../ports/decisions.ts";
import { calling } from "../aws-failure.ts";
import { certificatesIn, isRoot, oid, trustFaults } from "./certificates.ts";
import { kmsSigner } from "./kms-signer.ts";
import type { SealFiles } from "./s3-seal.ts";

type Circumstances = {
  /** The public half of the key that signs, as SubjectPublicKeyInfo in DER. */
  readonly publicKey: Uint8Array;
  readonly at: Date;
  /** Whether a time authority is set. */
  readonly timed: boolean;
};

/** Holds the configured seal and certificate against the key in KMS that signs; it cannot sign itself. */
export const kmsSealCheck = (
  keyId: string,
  seal: () => Promise<SealFiles>,
  timed: boolean,
): SealCheck => {
  const signer = kmsSigner(keyId);
  return async (at) =>
    sealFaults(await seal(), {
      publicKey: await calling(signer.publicKey()),
      at: new Date(at),
      timed,
    });
};

/** What keeps an organisation's seal and certificate from being used, each as a line for an administrator. */
export const sealFaults = (files: SealFiles, { publicKey, at, timed }: Circumstances): string[] => [
  ...readable("certificate.pem", files.certificate, (chain) => [
    ...ownFaults(chain, publicKey),
    ...chainFaults(chain, at),
  ]),
  ...(files.seal
    ? pictureFaults("seal.png", files.seal, { width: 36, height: 36 })
    : ["seal.png is missing, or may not be read"]),
  ...(files.signature
    ? pictureFaults("signature.png", files.signature, { width: 48, height: 19 })
    : []),
  ...(timed
    ? readable("time-roots.pem", files.timeRoots, (roots) =>
        roots.every(isRoot) ? [] : ["time-roots.pem holds a certificate that is no root"],
      )
    : []),
];

const readable = (
  name: string,
  pem: Uint8Array | undefined,
  faults: (certificates: readonly X509Certificate[]) => string[],
): string[] => {
  if (!pem) return [`${name} is missing, or may not be read`];
  let certificates;
  try {
    certificates = certificatesIn(pem);
  } catch {
    return [`${name} holds a certificate that cannot be read`];
  }
  return certificates.length === 0 ? [`${name} holds no certificate`] : faults(certificates);
};

const ownFaults = ([own]: readonly X509Certificate[], publicKey: Uint8Array): string[] => {
  if (!own) return [];
  const key = createPublicKey({ key: Buffer.from(publicKey), format: "der", type: "spki" });
  const parsed = new Certificate({ schema: fromBER(Uint8Array.from(own.raw)).result });
  return [
    ...(own.publicKey.equals(key)
      ? []
      : [
          "the first certificate of certificate.pem belongs to another key than the one that signs",
        ]),
    ...(signsDocuments(parsed)
      ? []
      : ["the first certificate of certificate.pem is not for signing (key usage)"]),
  ];
};

/** Whether a certificate may vouch for documents: one without the extension is for everything. */
const signsDocuments = (certificate: Certificate): boolean => {
  const found = certificate.extensions?.find(({ extnID }) => extnID === oid.keyUsage);
  if (!found) return true;
  const bits = fromBER(found.extnValue.getValue()).result;
  // Digital signature and non-repudiation are the first two of the bits.
  return bits instanceof BitString && ((bits.valueBlock.valueHexView[0] ?? 0) & 0xc0) !== 0;
};

const chainFaults = (chain: readonly X509Certificate[], at: Date): string[] => {
  const roots = chain.slice(1).filter(isRoot);
  return roots.length === 0
    ? [
        "certificate.pem does not go up to a root: add the certificates above the organisation's own",
      ]
    : trustFaults(chain, { roots: roots.map(({ raw }) => raw), at });
};

/** The size that a picture has on paper, in millimetres. */
type OnPaper = { readonly width: number; readonly height: number };

const largest = 400 * 1024;
/** Pixels per millimetre: 200 to 1200 for each inch. */
const coarsest = 200 / 25.4;
const finest = 1200 / 25.4;

/** What keeps a picture from being printed at its size over text: form, size, transparency. */
const pictureFaults = (name: string, png: Uint8Array, paper: OnPaper): string[] => {
  const file = Buffer.from(png);
  if (!file.subarray(0, 8).equals(pngMark)) {
    return [`${name} is no PNG: export the picture (SVG too) as PNG with a transparent ground`];
  }
  if (file.length > largest) return [`${name} has ${file.length} bytes; ${largest} are the most`];
  const [width, height] = [file.readUInt32BE(16), file.readUInt32BE(20)];
  const [depth, colours, , , interlaced] = file.subarray(24, 29);
  if (depth !== 8 || colours !== 6 || interlaced !== 0) {
    return [`${name} must be RGBA with 8 bits for each and not interlaced`];
  }
  const ratio = (width / height) * (paper.height / paper.width);
  const density = width / paper.width;
  return [
    ...(ratio > 0.98 && ratio < 1.02
      ? []
      : [`${name} is ${width} × ${height}: on paper it is ${paper.width} × ${paper.height} mm`]),
    ...(density >= coarsest && density <= finest
      ? []
      : [`${name} is ${width} wide: from ${least(paper)} to ${most(paper)} print well`]),
    ...(hasClearCorners(file, width) ? [] : [`${name} has no transparent ground`]),
  ];
};

const pngMark = Buffer.from("89504e470d0a1a0a", "hex");
const least = ({ width }: OnPaper) => Math.ceil(width * coarsest);
const most = ({ width }: OnPaper) => Math.floor(width * finest);

/** The first row suffices: above it there is nothing that its bytes could be told by. */
const hasClearCorners = (file: Buffer, width: number): boolean => {
  let row;
  try {
    row = inflateSync(dataOf(file)).subarray(0, 1 + 4 * width);
  } catch {
    return false;
  }
  const [filter = 0] = row;
  const alpha: number[] = [];
  for (let at = 4; at < row.length; at += 4) {
    const left = alpha.at(-1) ?? 0;
    // With an empty row above, Paeth foretells the left byte and the average half of it.
    const foretold = filter === 1 || filter === 4 ? left : filter === 3 ? left >> 1 : 0;
    alpha.push(((row[at] ?? 0) + foretold) & 0xff);
  }
  return alpha.length === width && alpha[0] === 0 && alpha.at(-1) === 0;
};

const dataOf = (file: Buffer): Buffer => {
  const parts: Buffer[] = [];
  for (let at = 8; at + 12 <= file.length;) {
    const length = file.readUInt32BE(at);
    const type = file.toString("latin1", at + 4, at + 8);
    if (type === "IDAT") parts.push(file.subarray(at + 8, at + 8 + length));
    at += 12 + length;
  }
  return Buffer.concat(parts);
};
