// @module-tag premerge

import { PDFDocument, type PDFRef } from "pdf-lib";
import { describe, expect, it } from "vitest";
import { findProblem } from "./judge-copy.ts";
import { signWithToken } from "./office-signing.ts";

const document = await PDFDocument.create();
const page = document.addPage();
const original = "0 0 100 100 re f";
const contentRef = document.context.register(document.context.stream(original));
page.node.set(document.context.obj("Contents"), contentRef);
const unusedRef = document.context.register(document.context.obj({ Unused: true }));

const signed = Buffer.from(await signWithToken(await document.save({ useObjectStreams: false })));
const content = contentRef.objectNumber;
const root = (document.context.trailerInfo.Root as PDFRef).objectNumber;
const spare = 50;

const aStream = (number: number, data: string, keys = "") =>
  `${number} 0 obj\n<< ${keys} /Length ${data.length} >>\nstream\n${data}\nendstream\nendobj\n`;
const genuine = aStream(content, original);
const forged = aStream(content, "0 0 500 500 re f");

/** Object numbers, each with the text at which its entry points, or with null if it is free. */
type Entries = readonly (readonly [number, string | null])[];
type Update = {
  readonly body?: string;
  readonly entries?: Entries;
  readonly keys?: string;
  readonly hiddenKeys?: string;
};
type Form = "table" | "stream" | "hybrid";

const pad = (value: number, length: number, radix = 10) => value.toString(radix).padStart(length, "0");
const findStartXref = (pdf: Buffer) => Number(/(\d+)\s+%%EOF\s*$/u.exec(pdf.toString("latin1"))![1]);

function append(pdf: Buffer, form: Form, update: Update): Buffer {
  const { body = "", entries = [], keys = `/Root ${root} 0 R /Prev ${findStartXref(pdf)}` } = update;
  const start = `${pdf.toString("latin1")}\n${body}`;
  const rows = entries.map(([number, text]) => ({ number, offset: text === null ? 0 : start.lastIndexOf(text) }));

  const tableRows = rows.map(({ number, offset }) => `${number} 1\n${pad(offset, 10)} 00000 ${offset ? "n" : "f"} \n`);
  const streamRows = rows.map(({ offset }) => `${offset ? "01" : "00"}${pad(offset, 8, 16)}00`);
  const data = Buffer.from(streamRows.join(""), "hex").toString("latin1");
  const streamKeys = `/Type /XRef /Size 100 /W [1 4 1] /Index [${rows.map(({ number }) => `${number} 1`).join(" ")}]`;

  const hiddenStream = form === "hybrid" ? aStream(99, data, `${streamKeys} ${update.hiddenKeys ?? ""}`) : "";
  const section = {
    table: `xref\n0 1\n0000000000 65535 f \n${tableRows.join("")}trailer\n<< /Size 100 ${keys} >>\n`,
    stream: aStream(99, data, `${streamKeys} ${keys}`),
    hybrid: `xref\n0 0\ntrailer\n<< /Size 100 /XRefStm ${start.length} ${keys} >>\n`,
  }[form];
  const offset = start.length + hiddenStream.length;
  return Buffer.from(`${start}${hiddenStream}${section}startxref\n${offset}\n%%EOF\n`, "latin1");
}

describe.each<Form>(["table", "stream", "hybrid"])("an update with a cross-reference %s", (form) => {
  it.each<[string, Update]>([
    ["writes an object again", { body: genuine, entries: [[content, genuine]] }],
    ["frees an object that nothing uses", { entries: [[unusedRef.objectNumber, null]] }],
  ])("changes nothing if it %s", (_how, update) => {
    expect(findProblem(append(signed, form, update))).toBeUndefined();
  });

  it.each<[string, Update]>([
    ["names the first of two copies", { body: forged + genuine, entries: [[content, forged]] }],
    ["frees the page's content", { entries: [[content, null]] }],
    ["points at another object", { body: aStream(spare, ""), entries: [[content, aStream(spare, "")]] }],
    ["points into a stream", { body: aStream(spare, forged), entries: [[content, forged]] }],
    ["points into a comment", { body: `% ${content} 0 obj null endobj\n`, entries: [[content, `${content} 0 obj`]] }],
    ["has no link to the earlier sections", { keys: `/Root ${root} 0 R` }],
    ["links to no section", { keys: `/Root ${root} 0 R /Prev 20` }],
    [
      "names a root that pdf-lib does not take for a catalog",
      {
        body: `${spare} 0 obj\n<< /Pages << /Kids [] /Count 0 >> >>\nendobj\n`,
        entries: [[spare, `${spare} 0 obj`]],
        keys: `/Root ${spare} 0 R /Prev ${findStartXref(signed)}`,
      },
    ],
  ])("is an edit if it %s", (_how, update) => {
    expect(findProblem(append(signed, form, update))).toBe("edited");
  });

  it("is an edit if a later signature covers it", async () => {
    const edited = append(signed, form, { body: forged + genuine, entries: [[content, forged]] });
    expect(findProblem(await signWithToken(edited))).toBe("edited");
  });

  it("is an edit if it reveals content that was hidden before the signature", async () => {
    const unsigned = Buffer.from(await document.save({ useObjectStreams: false }));
    const prepared = append(unsigned, form, { body: forged + genuine, entries: [[content, forged]] });
    const revealed = append(Buffer.from(await signWithToken(prepared)), form, { entries: [[content, genuine]] });
    expect(findProblem(revealed)).toBe("edited");
  });
});

describe("a page that was forged and then restored", () => {
  const edited = append(signed, "table", { body: forged, entries: [[content, forged]] });
  const restored = append(edited, "table", { body: genuine, entries: [[content, genuine]] });

  it("is unchanged", () => {
    expect(findProblem(restored)).toBeUndefined();
  });

  it("is edited if `startxref` skips the restoring section", () => {
    const skipping = Buffer.concat([restored, Buffer.from(`startxref\n${findStartXref(edited)}\n%%EOF\n`)]);
    expect(findProblem(skipping)).toBe("edited");
  });

  it("is edited if `Prev` skips the restoring section", () => {
    const skipping = append(restored, "table", { keys: `/Root ${root} 0 R /Prev ${findStartXref(edited)}` });
    expect(findProblem(skipping)).toBe("edited");
  });
});

describe("sections that viewers read in different ways are an edit", () => {
  it.each<[string, Update]>([
    [
      "an object that is listed twice",
      {
        body: forged + genuine,
        entries: [
          [content, genuine],
          [content, forged],
        ],
      },
    ],
    ["two roots", { keys: `/Root ${spare} 0 R /Root ${root} 0 R /Prev ${findStartXref(signed)}` }],
    ["a size that leaves objects out", { keys: `/Size ${content} /Root ${root} 0 R /Prev ${findStartXref(signed)}` }],
  ])("%s", (_how, update) => {
    expect(findProblem(append(signed, "table", update))).toBe("edited");
  });

  it("an object behind padding, which only a viewer's repair finds", () => {
    const padded = Buffer.concat([signed, Buffer.from(`\n${aStream(spare, forged)}${" ".repeat(2000)}`)]);
    expect(findProblem(padded)).toBe("edited");
  });
});

it("accepts padding after the signature", () => {
  expect(findProblem(Buffer.concat([signed, Buffer.alloc(2000)]))).toBeUndefined();
});

it.each([
  ["repeats the trailer's `Prev` changes nothing", `/Prev ${findStartXref(signed)}`, undefined],
  [
    "links to another section is an edit",
    `/Prev ${findStartXref(signed.subarray(0, signed.indexOf("%%EOF") + 6))}`,
    "edited",
  ],
  ["links to a further stream is an edit", `/XRefStm ${findStartXref(signed)}`, "edited"],
])("a hybrid section's stream that %s", (_how, hiddenKeys, problem) => {
  expect(findProblem(append(signed, "hybrid", { body: genuine, entries: [[content, genuine]], hiddenKeys }))).toBe(
    problem,
  );
});
