// @module-tag long

import * as fc from "fast-check";
import { unzipSync, zipSync } from "fflate";
import { expect, it } from "vitest";
import { openCompoundFile } from "#functions/adapters/inspection/doc/compound-file.ts";
import { inspectDoc } from "#functions/adapters/inspection/doc/inspect-doc.ts";
import { inspectFile } from "#functions/adapters/inspection/inspect-file.ts";
import { createInspectionBudget, defaultInspectionLimits } from "#functions/adapters/inspection/inspection-budget.ts";
import { InvalidFile } from "#functions/adapters/inspection/invalid-file.ts";
import { extractWordText } from "#functions/adapters/inspection/word/word-text.ts";
import { readZipEntries, readZipEntry } from "#functions/adapters/inspection/zip-entries.ts";
import { findByteRanges } from "#functions/adapters/signature/check-signature.ts";
import { checkSignedCopy } from "#functions/adapters/signature/check-signed-copy.ts";
import { peopleTable } from "#functions/nominations/people-list/people-sheet.rules.ts";
import { SignedCopyFacts } from "#schemas/documents/signed-copy-facts.ts";
import { FileInspection } from "#schemas/files/inspection.ts";
import { aSheet, uploadTable, writeSheets } from "#test/functions/platform/tables/upload-table.ts";
import { sampleDoc } from "./inspection/doc/doc-content.ts";
import { type Entry, makeCompoundFile } from "./inspection/doc/make-compound-file.ts";
import { makeDoc, makeDocStreams, modifier } from "./inspection/doc/make-doc.ts";
import { makeJpeg, makePng } from "./inspection/make-images.ts";
import { makeObjectStream, makePdf, makeStream } from "./inspection/make-pdf.ts";
import { makeZip, wordParts } from "./inspection/make-zip.ts";
import { addField, saveAgain, signWithToken } from "./signature/office-signing.ts";

/** Set `FUZZ_SECONDS=10` to run each property for that long with a new seed, and print the counts. */
const seconds = Number(process.env["FUZZ_SECONDS"] ?? 0);

/** Checks a property, whose `run` asserts and returns the outcome to count. */
const property = <Input>(name: string, input: fc.Arbitrary<Input>, run: (input: Input) => Promise<string> | string) => {
  it(name, { timeout: 60_000 + seconds * 1_000 }, async () => {
    const counts: Record<string, number> = {};
    const counted = fc.property(input, async (value) => {
      const outcome = await run(value);
      counts[outcome] = (counts[outcome] ?? 0) + 1;
    });
    const long = { numRuns: 10 ** 9, plugins: [fc.interruptAfterTimeLimit(seconds * 1_000)] };
    await fc.assert(counted, seconds > 0 ? long : { numRuns: 100, seed: 26 });
    if (seconds > 0) process.stdout.write(`${name}: ${JSON.stringify(counts)}\n`);
  });
};

const tokens = ["<", ">", '"', "&", "\n", ";", "-1", "999999999", "1e999", "[", "<<", "(", " 0 R", "\0"];
const edits = fc.array(
  fc.record({
    at: fc.noBias(fc.nat()),
    removed: fc.nat(6),
    added: fc.oneof(fc.uint8Array({ maxLength: 4 }), fc.constantFrom(...tokens.map((token) => Buffer.from(token)))),
    overwrite: fc.boolean(),
  }),
  { minLength: 1, maxLength: 3 },
);

const mutated = (bytes: Uint8Array): fc.Arbitrary<Uint8Array> =>
  edits.map((all) =>
    all.reduce((current, { at, removed, added, overwrite }) => {
      const from = at % (current.length + 1);
      const rest = current.subarray(from + (overwrite ? added.length : removed));
      return Buffer.concat([current.subarray(0, from), added, rest]);
    }, bytes),
  );

/** Damages the archive itself, or one part inside a valid archive. */
const mutatedArchive = (bytes: Uint8Array, read: RegExp): fc.Arbitrary<Uint8Array> => {
  const parts = Object.fromEntries(Object.entries(unzipSync(bytes)).filter(([name]) => read.test(name)));
  return fc.oneof(
    mutated(bytes),
    ...Object.entries(parts).map(([name, part]) =>
      mutated(part).map((changed) => zipSync({ ...parts, [name]: changed }, { level: 0 })),
    ),
  );
};

const heads = peopleTable.needed.map((column) => peopleTable.headings[column].title);
const cell = fc
  .string({ unit: fc.constantFrom(...Array.from('aễĐ 1,;|\t\n"<&')), maxLength: 12 })
  .map((text) => `Lê ${text}a`);
const records = fc.array(fc.tuple(cell, cell, cell), { minLength: 1, maxLength: 5 });
const toCsv = (rows: readonly (readonly string[])[], separator: string): string =>
  rows.map((row) => row.map((text) => `"${text.replaceAll('"', '""')}"`).join(separator)).join("\n");

property(
  "a table is read unchanged in any format, separator and encoding",
  fc.tuple(records, fc.constantFrom(",", ";", "\t", "|", "xlsx"), fc.constantFrom("utf8", "utf16le")),
  async ([rows, format, encoding]) => {
    const all = [["Danh sách; đợt 1, 2022"], heads, ...rows];
    const file =
      format === "xlsx" ? writeSheets({ A: aSheet(all) }) : Buffer.from(`\uFEFF${toCsv(all, format)}`, encoding);
    const table = await uploadTable(file, peopleTable);
    expect(table.outcome === "read" && table.rows.map(({ text }) => peopleTable.needed.map(text))).toEqual(rows);
    return table.outcome;
  },
);

property(
  "a ZIP archive gives back its entries",
  fc.dictionary(fc.stringMatching(/^[a-z]{1,8}\.xml$/u), fc.uint8Array(), { minKeys: 1 }),
  (parts) => {
    const budget = createInspectionBudget(defaultInspectionLimits);
    const entries = readZipEntries(Buffer.from(zipSync(parts)), budget);
    const read = entries.map((entry) => [entry.name, new Uint8Array(readZipEntry(entry, budget))]);
    expect(read).toEqual(Object.entries(parts));
    return "read";
  },
);

const person = ["Lê Thị Hà", "Kế toán", "Tốt"];
const formatted = ["Y Hoa", { t: "n", v: 43800, z: "mm/yyyy" }, { t: "n", v: 0.5, z: "0.0%" }];
const workbook = writeSheets({ A: aSheet([heads, person, formatted, ["Cộng"]], ["A4:C4"]) });

property(
  "a damaged table is read or refused",
  fc.oneof(
    mutatedArchive(workbook, /^xl\/(?!theme|metadata)/u),
    mutated(Buffer.from(toCsv([heads, person, person], ";"))),
  ),
  async (file) => {
    const table = await uploadTable(file, peopleTable);
    if (table.outcome === "read")
      for (const { at } of table.rows) expect(at("nomineeName")).toMatch(/^[A-Z]+[1-9]\d*$/u);
    return table.outcome;
  },
);

const pdfs = [
  makePdf({ 4: makeStream("", Buffer.from("BT (a) Tj ET")) }),
  makePdf({ 5: makeObjectStream({ 6: "<< /Title (a) >>" }) }),
];

for (const [kind, files] of [
  ["PDF", fc.oneof(...pdfs.map(mutated))],
  ["picture", fc.oneof(mutated(makeJpeg()), mutated(makePng(4, 4)))],
  ["Word file", mutatedArchive(makeZip(wordParts()), /./u)],
] as const)
  property(`a damaged ${kind} is accepted or refused`, files, async (bytes) => {
    const inspection = await inspectFile({ bytes, declaredType: "" });
    return FileInspection.parse(inspection).outcome;
  });

const drawn = makePdf({
  3: "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 4 0 R >>",
  4: makeStream("", Buffer.from("0 0 9 9 re f")),
});
const signedTwice = Buffer.from(await signWithToken(await addField(await signWithToken(drawn))));
const lastSlot = findByteRanges(signedTwice).at(-1)!;

/** The facts must be storable, or the upload's event would fail for ever. */
const checkCopy = (signed: Uint8Array, isBlank = false) =>
  SignedCopyFacts.parse(checkSignedCopy({ signed, drawn, isBlank }));

property("a signed PDF with other signed bytes never passes for both signatures", mutated(signedTwice), (signed) => {
  const { problem, signers, doubts } = checkCopy(signed);
  const parts = [
    [0, lastSlot.start],
    [lastSlot.end, signedTwice.length],
  ] as const;
  const isIntact = parts.every(([from, to]) => signedTwice.subarray(from, to).equals(signed.subarray(from, to)));
  if (!isIntact) expect(problem !== undefined || signers.length === 0 || doubts.includes("saved-again")).toBe(true);
  return problem ?? "passed";
});

property(
  "a damaged signature is verified or has a problem",
  mutated(
    Buffer.from(signedTwice.toString("latin1", lastSlot.start + 1, lastSlot.end - 1).replace(/(00)+$/u, ""), "hex"),
  ),
  (cms) => {
    const signed = Buffer.from(signedTwice).fill("0", lastSlot.start + 1, lastSlot.end - 1);
    signed.write(Buffer.from(cms).toString("hex"), lastSlot.start + 1);
    return checkCopy(signed).problem ?? "passed";
  },
);

const update = (await saveAgain(signedTwice)).subarray(signedTwice.length);

property(
  "a damaged update passes only with the drawn pages",
  fc.tuple(mutated(update), fc.boolean()),
  ([added, isBlank]) => {
    const { problem, pages } = checkCopy(Buffer.concat([signedTwice, added]), isBlank);
    expect(problem ?? pages).toMatch(/^(same|edited|unsupported)$/u);
    return problem ?? "passed";
  },
);

const streamSize = fc.oneof(fc.nat(200), fc.integer({ min: 4090, max: 4100 }), fc.nat(70_000));
const stream = fc
  .tuple(streamSize, fc.uint8Array({ minLength: 1, maxLength: 7 }))
  .map(([size, pattern]) => Buffer.alloc(size, pattern));

property(
  "a compound file gives back its streams",
  fc.dictionary(fc.stringMatching(/^[a-z]{1,8}$/u), stream),
  (streams) => {
    const entries = Object.entries(streams);
    const container = openCompoundFile(makeCompoundFile(entries), createInspectionBudget(defaultInspectionLimits));
    for (const [name, content] of entries) expect(container.readStream(name).equals(content)).toBe(true);
    return "read";
  },
);

const toggle = fc.constantFrom(0, 1, 0x80, 0x81);
const docRun = fc.record({
  text: fc.string({ unit: fc.constantFrom("a", "b", "1", "\r"), minLength: 1, maxLength: 5 }),
  isNarrow: fc.boolean(),
  deletion: toggle,
  hiding: toggle,
});

property("a .doc shows all its text but what is deleted or hidden", fc.array(docRun), (runs) => {
  const body = runs.map(({ deletion, hiding, ...run }) => ({
    ...run,
    characters: Buffer.concat([modifier(0x08_00, deletion), modifier(0x08_3c, hiding)]),
  }));
  const blocks = extractWordText(makeDoc({ body: [...body, "\r"] }))?.blocks;
  const spans = blocks?.flatMap((block) => (block.kind === "paragraph" ? block.spans : []));

  const visible = runs.filter(({ deletion, hiding }) => deletion % 2 === 0 && hiding % 2 === 0);
  const expected = visible.map(({ text }) => text.replaceAll("\r", "")).join("");
  expect(spans?.map((span) => (span.kind === "text" ? span.text : "?")).join("")).toBe(expected);
  return "read";
});

/** Overwrites numbers. Most of a .doc is padding, so each edit lands beside a byte that is not zero. */
function withWrongNumbers(bytes: Buffer): fc.Arbitrary<Buffer> {
  const used = [...bytes.keys()].filter((offset) => bytes[offset] !== 0);
  const number = fc.oneof(
    fc.uint8Array({ minLength: 1, maxLength: 4 }),
    fc.constantFrom([0], [0xff, 0xff, 0xff, 0x7f]),
  );
  const edit = fc.tuple(fc.noBias(fc.constantFrom(...used)), fc.nat(3), number);
  return fc.array(edit, { minLength: 1, maxLength: 4 }).map((all) => {
    const changed = Buffer.from(bytes);
    for (const [offset, shift, added] of all) Buffer.from(added).copy(changed, Math.min(offset + shift, bytes.length));
    return changed;
  });
}

const docStreams = makeDocStreams(sampleDoc);
const withDamagedStream = ([name, content]: Entry) =>
  withWrongNumbers(content as Buffer).map((changed) =>
    makeCompoundFile(docStreams.map((entry) => (entry[0] === name ? [name, changed] : entry))),
  );

// `inspectFile` would report a parser's own error as damage too.
property(
  "a damaged .doc is refused for a cause, or accepted and shown",
  fc.oneof(mutated(makeDoc(sampleDoc)), withWrongNumbers(makeDoc(sampleDoc)), ...docStreams.map(withDamagedStream)),
  async (bytes) => {
    try {
      await inspectDoc(Buffer.from(bytes), createInspectionBudget(defaultInspectionLimits));
    } catch (error) {
      expect(error).toBeInstanceOf(InvalidFile);
      expect(error).not.toMatchObject({ reason: "timed-out" });
      return "refused";
    }
    expect(extractWordText(bytes)).toBeDefined();
    return "shown";
  },
);
