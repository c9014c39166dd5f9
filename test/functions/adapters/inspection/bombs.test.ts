// @module-tag long

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { constants, deflateRawSync, deflateSync } from "node:zlib";
import { afterAll, describe, expect, it } from "vitest";
import * as z from "zod";
import { FileInspection } from "#schemas/files/inspection.ts";
import { makePng } from "./make-images.ts";
import { makePdf, makeObjectStream, makeStream } from "./make-pdf.ts";
import { makeZip, wordParts } from "./make-zip.ts";

const megabyte = 2 ** 20;
const repeat = (text: string, count: number) => text.repeat(count);

/** Builds a deflate stream that expands to 10 GB by repeating one fully flushed block. */
const tenGigabytes = () => {
  const block = deflateRawSync(Buffer.alloc(64 * megabyte), {
    finishFlush: constants.Z_FULL_FLUSH,
  });
  return Buffer.concat([...Array<Buffer>(160).fill(block), deflateRawSync(Buffer.alloc(0))]);
};

/** An uncompressed part, so that only the tag count limit can reject it. */
const uncompressedPart = (data: string) => ({
  name: "word/a.xml",
  data,
  packed: deflateRawSync(data, { level: 0 }),
});
const bombs: Readonly<Record<string, () => Buffer>> = {
  "ten gigabytes in a Word file": () =>
    makeZip(wordParts([{ name: "word/a.emf", data: "", packed: tenGigabytes(), size: 1 }])),
  "ten gigabytes in a Word part that is read": () =>
    makeZip(wordParts([{ name: "word/a.xml", data: "", packed: tenGigabytes(), size: 1 }])),
  "a Word file of many million tags": () => makeZip(wordParts([uncompressedPart(repeat("<a/>", 4_500_000))])),
  "a Word file of one endless tag": () =>
    makeZip(wordParts([uncompressedPart(`<Relationship ${repeat("b=", 9 * megabyte)}/>`)])),
  "a Word file of one endless word": () =>
    makeZip(wordParts([uncompressedPart(`<fldSimple ${repeat("b", 18 * megabyte)}/>`)])),
  "a PDF of nine million numbers": () => makePdf({ 8: `[${repeat("1 ", 9 * megabyte)}]` }),
  "a PDF of two million dictionaries": () => makePdf({ 8: `[${repeat("<</a[]>>", 2 * megabyte)}]` }),
  "an object stream of many objects": () => {
    const objects = Object.fromEntries(Array.from({ length: 400_000 }, (_, index) => [index + 9, "()"]));
    return makePdf({ 8: makeObjectStream(objects) });
  },
  "a PDF with a thousand bombs": () => {
    const zeros = makeStream("/Filter /FlateDecode", deflateSync(Buffer.alloc(3 * megabyte)));
    return makePdf(Object.fromEntries(Array.from({ length: 1000 }, (_, index) => [index + 9, zeros])));
  },
  "a PDF with a thousand bombs whose checksums are wrong": () => {
    const packed = deflateSync(Buffer.alloc(7 * megabyte));
    const zeros = makeStream("/Filter /FlateDecode", packed.fill(1, packed.length - 4));
    return makePdf(Object.fromEntries(Array.from({ length: 1000 }, (_, index) => [index + 9, zeros])));
  },
  "a PDF with one number defined a million times": () => {
    const head = makePdf({ 1: "<< /Type /Catalog /Pages 2 0 R /OpenAction 9 0 R >>" });
    const many = repeat("9 0 obj<</S/GoTo/Next 9 0 R>>endobj\n", 500_000);
    return Buffer.concat([head.subarray(0, 15), Buffer.from(many), head.subarray(15)]);
  },
  "19 MB of opening brackets": () => Buffer.from(`%PDF-1.7\n1 0 obj ${repeat("[", 19 * megabyte)}%%EOF`),
  "19 MB of opening strings": () => Buffer.from(`%PDF-1.7\n1 0 obj ${repeat("(", 19 * megabyte)}%%EOF`),
  "19 MB of object headers": () => Buffer.from(`%PDF-1.7\n${repeat("1 0 obj\n", 2 * megabyte)}%%EOF`),
  "19 MB of unterminated streams": () => Buffer.from(`%PDF-1.7\n${repeat("1 0 obj<<>>stream ", megabyte)}%%EOF`),
  "a PNG of 64 million pixels": () => makePng(8000, 8000),
  "a PNG with more data than it declares": () => makePng(100, 100, Buffer.alloc(300 * megabyte)),
};

const Measurement = z.object({
  inspection: FileInspection,
  megabytes: z.number(),
});

describe("a file crafted to exhaust the inspector", () => {
  const folder = mkdtempSync(join(tmpdir(), "bombs-"));
  const script = join(import.meta.dirname, "measure-inspection.ts");

  afterAll(() => {
    rmSync(folder, { recursive: true });
  });

  it.each(Object.entries(bombs))("%s: inspected within 256 MB", (name, make) => {
    const file = join(folder, "bomb");
    writeFileSync(file, make());
    const isValid = name.endsWith("million pixels");
    const line = execFileSync(process.execPath, [script, file], { encoding: "utf8" });
    const { inspection, megabytes } = Measurement.parse(JSON.parse(line));
    expect(inspection.outcome).toBe(isValid ? "accepted" : "refused");
    expect(megabytes).toBeLessThan(256);
  });
});
