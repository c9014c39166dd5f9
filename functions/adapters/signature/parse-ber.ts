import { type AsnType, fromBER } from "asn1js";
import { ContentInfo, SignedData } from "pkijs";
import { InvalidFile } from "../inspection/invalid-file.ts";

/** Acrobat embeds the issuer's revocation list, whose entries take up to eight nodes each. A node costs about 1 KB. */
const maxNodes = 100_000;
const maxBytes = 2 * 2 ** 20;

/** Parses a stranger's ASN.1. Throws `InvalidFile` if it is too large, and `TypeError` if it is malformed. */
export function parseBer(bytes: Uint8Array): AsnType {
  assertWithinLimits(bytes);
  const { offset, result } = fromBER(Uint8Array.from(bytes), { maxNodes, parseEmbedded: false });
  if (offset < 0) throw new TypeError(`Malformed ASN.1: ${result.error}`);
  return result;
}

export const toSignedData = (cms: AsnType): SignedData =>
  new SignedData({ schema: new ContentInfo({ schema: cms }).content });

const constructedBit = 0x20;
const longTagBits = 0x1f;
const endOfContentsTag = 0;
/** OBJECT IDENTIFIER and RELATIVE-OID. asn1js makes an object of each arc, but counts only the whole as a node. */
const identifierTags: ReadonlySet<number> = new Set([6, 13]);

function assertWithinLimits(bytes: Uint8Array): void {
  const outer = readHeader(bytes, 0);
  // Zeros pad a signature to the size of its slot.
  const end = outer.length === 0 ? bytes.length : Math.min(outer.contentStart + outer.length, bytes.length);

  let nodes = 0;
  for (let offset = 0; offset < end;) {
    const { tag, contentStart, length } = readHeader(bytes, offset);
    offset = tag & constructedBit ? contentStart : contentStart + length;
    if (tag === endOfContentsTag) continue;

    // The three bytes of a revocation entry's identifier add nothing.
    nodes += identifierTags.has(tag) ? Math.max(length - 2, 1) : 1;
    if (offset > bytes.length || (tag & longTagBits) === longTagBits) throw new TypeError("Malformed ASN.1");
    if (nodes > maxNodes || offset > maxBytes) throw new InvalidFile("decompression-bomb", "signature");
  }
}

/** An indefinite length is returned as zero. */
function readHeader(bytes: Uint8Array, offset: number) {
  const tag = bytes[offset] ?? 0;
  const first = bytes[offset + 1] ?? 0;
  if (first < 0x80) return { tag, contentStart: offset + 2, length: first };

  const contentStart = offset + 2 + (first - 0x80);
  const length = bytes.subarray(offset + 2, contentStart).reduce((sum, byte) => sum * 256 + byte, 0);
  return { tag, contentStart, length };
}
