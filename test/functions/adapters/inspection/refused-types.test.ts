import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { inspectFile } from "#functions/adapters/inspection/inspect-file.ts";
import { FileInspection, mediaTypes } from "#schemas/files/inspection.ts";
import { makeJpeg, makePng } from "./make-images.ts";
import { makePdf } from "./make-pdf.ts";
import { makeZip, wordParts } from "./make-zip.ts";

const inspect = (bytes: Uint8Array | string, declaredType: string) =>
  inspectFile({ bytes: Buffer.from(bytes as string), declaredType });
const refused = (reason: string, ...details: string[]) => ({
  outcome: "refused",
  reason,
  ...(details.length > 0 && { details }),
});

const html = "\n<!DOCTYPE html><html><script>alert(1)</script></html>";
const svg = '<?xml version="1.0"?><svg xmlns="http://www.w3.org/2000/svg" onload="alert(1)"/>';

describe("file type detection by content", () => {
  it.each([
    ["an empty file", "", mediaTypes.pdf, refused("empty")],
    ["HTML named .pdf", html, mediaTypes.pdf, refused("type-mismatch", "html")],
    [
      "a web page in one file, named .doc",
      Buffer.from('MIME-Version: 1.0\r\nContent-Type: multipart/related; boundary="a"\r\n\r\n--a\r\n'),
      mediaTypes.doc,
      refused("type-mismatch", "mhtml"),
    ],
    ["HTML declared as HTML", html, "text/html", refused("unknown-type", "html")],
    ["SVG", svg, "image/svg+xml", refused("unknown-type", "svg")],
    ["SVG named .png", svg, mediaTypes.png, refused("type-mismatch", "svg")],
    ["a GIF", "GIF89a......", "image/gif", refused("unknown-type", "gif")],
    ["plain text", "xin chào", "text/plain", refused("unknown-type")],
    ["unreadable bytes sent as a PDF", "xin chào", mediaTypes.pdf, refused("damaged")],
    ["a PDF after HTML", `x${html}${makePdf().toString("latin1")}`, "", refused("polyglot", "trailing-data")],
    ["a ZIP", makeZip([{ name: "a.txt", data: "a" }]), "", refused("unknown-type", "zip")],
    [
      "a spreadsheet",
      makeZip(wordParts([], "openxmlformats-officedocument.spreadsheetml.sheet.main")),
      "",
      refused("unknown-type", "xlsx"),
    ],
  ])("rejects %s", async (_what, bytes, declared, expected) => {
    expect(await inspect(bytes, declared)).toEqual(expected);
  });

  it("rejects an oversized file before reading it", async () => {
    const limits = { bytes: 10 };
    expect(await inspectFile({ bytes: makePdf(), declaredType: "", limits })).toEqual(refused("too-large"));
  });

  it("rejects a file whose inspection costs too much CPU time", async () => {
    const limits = { cpuMs: 0 };
    expect(await inspectFile({ bytes: makePng(9, 9), declaredType: "", limits })).toEqual(refused("timed-out"));
  });
});

describe("rejects a polyglot file", () => {
  const zip = makeZip([{ name: "a.txt", data: "a" }]);
  const pdf = makePdf();

  it.each([
    ["a ZIP after a PDF", Buffer.concat([pdf, zip]), refused("polyglot", "zip")],
    ["HTML after a PDF", Buffer.concat([pdf, Buffer.from(html)]), refused("polyglot", "trailing-data")],
    ["a ZIP after a JPEG", Buffer.concat([makeJpeg(), zip]), refused("polyglot", "zip")],
    ["a PDF after a JPEG", Buffer.concat([makeJpeg(), pdf]), refused("polyglot", "pdf")],
    ["HTML after a JPEG", Buffer.concat([makeJpeg(), Buffer.from(html)]), refused("polyglot", "trailing-data")],
    ["HTML after a PNG", Buffer.concat([makePng(3, 3), Buffer.from(html)]), refused("polyglot", "trailing-data")],
    ["a ZIP after a PNG", Buffer.concat([makePng(3, 3), zip]), refused("polyglot", "zip")],
    ["a Word file before other bytes", Buffer.concat([makeZip(wordParts()), pdf]), refused("polyglot", "pdf")],
    [
      "a Word file before a long tail",
      Buffer.concat([makeZip(wordParts()), Buffer.alloc(2000, "x")]),
      refused("polyglot", "trailing-data"),
    ],
  ])("%s", async (_what, bytes, expected) => {
    expect(await inspect(bytes, "")).toEqual(expected);
  });

  it("a ZIP whose comment is a PDF's EOF marker, so that both formats share the same bytes", async () => {
    const inside = makePdf().subarray(0, -6);
    const joined = Buffer.concat([inside, zip, Buffer.from("\n%%EOF\n")]);
    const end = joined.lastIndexOf("PK\x05\x06");
    joined.writeUInt16LE(joined.length - end - 22, end + 20);
    expect(await inspect(joined, mediaTypes.pdf)).toEqual(refused("polyglot", "zip"));
  });
});

describe("fuzzing", () => {
  const seeds = [makePdf(), makeZip(wordParts()), makeJpeg(), makePng(9, 9)];

  it("returns a well-formed result for random, truncated and altered bytes", async () => {
    const altered = fc
      .record({
        seed: fc.constantFrom(...seeds),
        cut: fc.nat(400),
        edits: fc.array(fc.tuple(fc.nat(400), fc.nat(255)), { maxLength: 4 }),
      })
      .map(({ seed, cut, edits }) => {
        const bytes = Buffer.from(seed.subarray(0, seed.length - (cut % seed.length)));
        for (const [index, byte] of edits) bytes[index % bytes.length] = byte;
        return bytes;
      });
    await fc.assert(
      fc.property(fc.oneof(altered, fc.uint8Array()), async (bytes) => {
        expect(FileInspection.safeParse(await inspect(bytes, "")).success).toBe(true);
      }),
      { numRuns: 500 },
    );
  });

  it("never accepts a truncated file", async () => {
    for (const seed of seeds)
      for (let length = 0; length < seed.length - 1; length += 3)
        expect(await inspect(seed.subarray(0, length), "")).toMatchObject({ outcome: "refused" });
  });
});
