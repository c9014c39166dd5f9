// @module-tag premerge

import { deflateSync } from "node:zlib";
import { PDFName } from "pdf-lib";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { InvalidFile } from "#functions/adapters/inspection/invalid-file.ts";
import { checkSignedCopy } from "#functions/adapters/signature/check-signed-copy.ts";
import { parseBer } from "#functions/adapters/signature/parse-ber.ts";
import { startCheckBudget } from "#functions/adapters/signature/revisions/check-budget.ts";
import { createStreamData } from "#functions/adapters/signature/revisions/stream-data.ts";
import { aRetypedDecision, editPage } from "../../decisions/external/papers.ts";
import { makePdf, makeStream } from "../inspection/make-pdf.ts";
import { findProblem } from "./judge-copy.ts";
import { addField, editLastAnnotation, signWithToken } from "./office-signing.ts";

const megabyte = 2 ** 20;
const paper = await aRetypedDecision();
const hex = (bytes: Buffer) => Buffer.from(`${bytes.toString("hex")}>`);
const spaces = (length: number) => Buffer.alloc(length, " ");
/** Each pair of bytes stands for 128 spaces. */
const runsOfSpaces = (length: number) => Buffer.alloc(length / 64, Uint8Array.of(129, 32));

function ascii85(bytes: Buffer): Buffer {
  const padded = Buffer.concat([bytes, Buffer.alloc(3)]);
  const groups = Array.from({ length: Math.ceil(bytes.length / 4) }, (_, index) =>
    [4, 3, 2, 1, 0].map((power) => 33 + (Math.floor(padded.readUInt32BE(4 * index) / 85 ** power) % 85)),
  );
  return Buffer.from([...groups.flat(), ...Buffer.from("~>")]);
}

describe.each<[string[], (length: number) => Buffer]>([
  [["FlateDecode"], (length) => deflateSync(spaces(length))],
  [["ASCII85Decode", "FlateDecode"], (length) => ascii85(deflateSync(spaces(length)))],
  [["ASCIIHexDecode", "RunLengthDecode"], (length) => hex(runsOfSpaces(length))],
  [["FlateDecode", "RunLengthDecode"], (length) => deflateSync(runsOfSpaces(length))],
])("an empty signature field whose look is packed with %j", (filters, pack) => {
  it.each([
    [1024, undefined],
    [25 * megabyte, "unsupported"],
  ])("to %i bytes has the problem %s", async (length, problem) => {
    const withFields = await addField(await addField(await signWithToken(paper), { depth: 0 }), { depth: 0 });
    const packed = await editLastAnnotation(withFields, (field, { doc: { context } }) => {
      field.set(
        PDFName.of("AP"),
        context.obj({ N: context.register(context.stream(pack(length), { Filter: filters })) }),
      );
    });
    expect(findProblem(await signWithToken(packed))).toBe(problem);
  });
});

describe("a stream", () => {
  const read = (stored: Buffer, ...filters: string[]) =>
    createStreamData(stored, filters, startCheckBudget().kept).readOperators();

  it("is read although its checksum is wrong", () => {
    const stored = deflateSync("0 0 m");
    expect(read(stored.fill(0, stored.length - 4), "FlateDecode")).toBe("0 0 m");
  });

  it("is not read through more than three filters, or an unknown one", () => {
    const four = Array.from({ length: 4 }, () => "ASCIIHexDecode");
    expect(() => read(hex(hex(hex(hex(spaces(1))))), ...four)).toThrow(InvalidFile);
    expect(() => read(spaces(1), "Crypt")).toThrow(InvalidFile);
  });

  it("counts towards the file's limit each time that it is read, even without a filter", () => {
    const data = createStreamData(spaces(20 * megabyte), [], startCheckBudget().kept);
    expect(() => [1, 2, 3, 4].map(() => data.readOperators())).toThrow(InvalidFile);
  });

  it("is unpacked once, however many pages share it", () => {
    const numbers = Array.from({ length: 400 }, (_, index) => 10 + index);
    const withLevel = (level: number) =>
      makePdf({
        2: `<< /Kids [${numbers.map((number) => `${number} 0 R`).join(" ")}] /MediaBox [0 0 595 842] >>`,
        4: makeStream("/Filter /FlateDecode", deflateSync(Buffer.alloc(megabyte, "0 0 m "), { level })),
        ...Object.fromEntries(numbers.map((number) => [number, "<< /Parent 2 0 R /Contents 4 0 R >>"])),
      });
    expect(checkSignedCopy({ signed: withLevel(1), drawn: withLevel(9) }).pages).toBe("same");
  });
});

it.each([
  [12_000, undefined],
  [15_000, "unsupported"],
])("a signature with a revocation list of %i entries has the problem %s", async (revokedEntries, problem) => {
  expect(findProblem(await signWithToken(paper, { revokedEntries }))).toBe(problem);
});

describe("a check whose every step takes a second of CPU time", () => {
  function slowDownSteps() {
    let user = 0;
    const usage = vi.spyOn(process, "threadCpuUsage").mockImplementation(() => ({ user: (user += 1e6), system: 0 }));
    onTestFinished(() => {
      usage.mockRestore();
    });
  }

  it("stops between two signatures", async () => {
    const signed = await signWithToken(await signWithToken(await signWithToken(paper)));
    slowDownSteps();
    expect(checkSignedCopy({ signed })).toMatchObject({ problem: "unsupported", signers: [] });
  });

  it("stops comparing pages", () => {
    const pdf = makePdf({
      3: `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Resources << /A [${"0 ".repeat(50_000)}] >> >>`,
    });
    const comparePages = () => checkSignedCopy({ signed: pdf, drawn: Buffer.from(pdf) }).pages;
    expect(comparePages()).toBe("same");
    slowDownSteps();
    expect(comparePages()).toBe("other");
  });
});

it("parses no identifier with thousands of arcs", () => {
  const identifier = Buffer.concat([Buffer.from("0683030000", "hex"), Buffer.alloc(0x03_00_00, 1)]);
  expect(() => parseBer(identifier)).toThrow(InvalidFile);
});

it("calls a signed file unsupported if its pages cannot be read, and takes such a scan", async () => {
  const withoutContent = (pdf: Uint8Array) =>
    editPage(pdf, ({ node, doc }) => {
      node.set(PDFName.of("Contents"), doc.context.obj([1]));
    });
  expect(findProblem(await withoutContent(await signWithToken(paper)))).toBe("unsupported");

  const unparsable = Buffer.from("\n90 0 obj << ] endobj\n");
  expect(findProblem(Buffer.concat([await signWithToken(paper), unparsable]))).toBe("unsupported");
  expect(checkSignedCopy({ signed: Buffer.concat([paper, unparsable]), drawn: paper })).toEqual({
    signers: [],
    doubts: [],
    hasUnverifiedSigner: false,
    pages: "other",
  });
});

it("compares a long string that thousands of references share, and reads none with a million escapes", () => {
  const withString = (text: string) => {
    const page = `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Resources << /A [${"4 0 R ".repeat(5000)}] >> >>`;
    const pdf = makePdf({ 3: page, 4: `(${text})` });
    return checkSignedCopy({ signed: pdf, drawn: Buffer.from(pdf) }).pages;
  };
  expect(withString("a".repeat(100_000))).toBe("same");
  expect(withString("\\n".repeat(1_000_000))).toBe("other");
});
