/** Recognises UTF-16 by its byte order mark, or by the zero bytes of spaces, digits and signs. */
export function detectUtf16(bytes: Uint8Array): "utf-16le" | "utf-16be" | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return "utf-16le";
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return "utf-16be";
  const start = bytes.subarray(0, 1024);
  const zeroShare = (parity: number): number =>
    start.filter((byte, index) => byte === 0 && index % 2 === parity).length / start.length;
  const [even, odd] = [zeroShare(0), zeroShare(1)];
  if (Math.abs(even - odd) > 0.15) return odd > even ? "utf-16le" : "utf-16be";
  return undefined;
}

/**
 * Decodes a file that an editor saved as UTF-8 or UTF-16, with or without a byte order mark. Invalid bytes become
 * U+FFFD.
 */
export const decodeUnicode = (bytes: Uint8Array): string =>
  new TextDecoder(detectUtf16(bytes) ?? "utf-8").decode(bytes);

/** Parses the decoded text of a JSON file. Throws `SyntaxError` if letters were lost in decoding. */
export function parseJsonFile(text: string): unknown {
  const invalidAt = text.indexOf("\uFFFD");
  if (invalidAt < 0) return JSON.parse(text);
  const line = text.slice(0, invalidAt).split("\n").length;
  throw new SyntaxError(`Line ${line} is neither UTF-8 nor UTF-16; save the file as UTF-8`);
}
