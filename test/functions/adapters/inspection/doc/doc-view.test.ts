import { parse } from "node-html-parser";
import { describe, expect, it } from "vitest";
import { extractWordText } from "#functions/adapters/inspection/word/word-text.ts";
import { WordTextPage } from "#functions/platform/components/documents/word-text.tsx";
import { renderPage } from "#test/support/render-component.tsx";
import {
  anchor,
  binaryData,
  cell,
  floating,
  formData,
  listItem,
  listStructures,
  makeGroup,
  makeShape,
  picture,
  pictureData,
  rowEnd,
  textBox,
} from "./doc-content.ts";
import { join, u16, u32 } from "./make-compound-file.ts";
import {
  countedText,
  deleted,
  type Doc,
  field,
  formatted,
  hidden,
  makeDoc,
  makeStyle,
  modifier,
  rangeTable,
  sectionOffset,
  sized,
  special,
  stringTable,
  type Text,
} from "./make-doc.ts";

const read = (doc: Doc) => extractWordText(makeDoc(doc));
const show = (doc: Doc) => parse(renderPage(WordTextPage, { name: "a.doc", text: read(doc) }, { language: "en" }));

/** The markup of each paragraph that a reader sees, with the system's remarks as plain text. */
const showLines = (doc: Doc): string[] =>
  show(doc)
    .querySelectorAll(".word-text p")
    .map(({ innerHTML }) => innerHTML.replaceAll(/<\/?span[^>]*>/gu, ""));

/** Each cell as its text, and its columns and rows if it has more than one. */
function listCells(body: Text[], data?: Buffer): string[][] {
  const [table] = read({ body: [...body, "\r"], ...(data && { data }) })?.blocks ?? [];
  return (table?.kind === "table" ? table.rows : []).map((row) =>
    row.map(({ blocks, columnSpan, rowSpan }) => {
      const text = [...JSON.stringify(blocks).matchAll(/"text":"([^"]*)"/gu)].map((match) => match[1]).join("/");
      return columnSpan * rowSpan === 1 ? text : `${text} ${columnSpan}x${rowSpan}`;
    }),
  );
}

const bold = (operand = 1) => modifier(0x08_35, operand);
const characterStyle = (index: number) => modifier(0x4a_30, u16(index));
const font = (index: number) => join(modifier(0x4a_4f, u16(index)), modifier(0x4a_51, u16(index)));

describe("the text of a Word 97–2003 file", () => {
  it("joins pieces in both encodings", () => {
    const body = [{ text: "\x93H\xe0 ", isNarrow: true }, "Nội”\vXã\x1e1\rHết\r"];
    expect(showLines({ body })).toEqual(["“Hà Nội”\nXã-1", "Hết"]);
  });

  it("stays text in the page", () => {
    expect(showLines({ body: ["<script>a</script>\r"] })).toEqual(["&lt;script&gt;a&lt;/script&gt;"]);
  });

  it("is decoded from TCVN3, whose ư is Word's soft hyphen", () => {
    const body = [{ text: "Khen th\x1f\xebng H\xeep t\xb8c x\xb7\r", isNarrow: true }];
    expect(showLines({ body, fonts: [".VnTime"] })).toEqual(["Khen thưởng Hợp tác xã"]);
  });

  it("shows a symbol in place of its bracket", () => {
    const tick = formatted("(", special, modifier(0x6a_09, u16(1, 0xf0_fe)));
    const body = [tick, " (a) ", formatted("\uf0a8", font(1)), "\r"];
    expect(showLines({ body, fonts: ["Arial", "Wingdings"] })).toEqual(["☑ (a) ☐"]);
  });

  it.each([
    ["bold", bold()],
    ["italic", modifier(0x08_36, 1)],
    ["struck", modifier(0x08_37, 1)],
    ["struck", modifier(0x2a_53, 1)],
    ["underlined", modifier(0x2a_3e, 1)],
    ["raised", modifier(0x2a_48, 1)],
    ["lowered", modifier(0x48_45, u16(-6))],
    ["highlighted", modifier(0x2a_0c, 7)],
    ["highlighted", modifier(0x48_66, u16(7 * 32))],
    ["highlighted", modifier(0xca_71, 10, u32(0xff_00_00_00, 0xff_ff), u16(0))],
    ["white", modifier(0x2a_42, 8)],
    ["white", modifier(0x68_70, u32(0xff_ff_ff))],
  ])("keeps the format %s (%#)", (format, characters) => {
    expect(read({ body: ["a", { text: "b", characters }, "\r"] })?.blocks).toMatchObject([
      { spans: [{ formats: [] }, { text: "b", formats: [format] }] },
    ]);
  });

  it.each([
    [0x80, 0, []],
    [0x80, 1, ["bold"]],
    [0x81, 0, ["bold"]],
    [0x81, 1, []],
    [0, 1, []],
    [1, 1, ["bold"]],
  ])("applies the switch %i to a style that has %i", (operand, inStyle, formats) => {
    const doc = { body: [formatted("a\r", bold(operand))], styles: [makeStyle({ characters: bold(inStyle) })] };
    expect(read(doc)?.blocks).toMatchObject([{ spans: [{ formats }] }]);
  });

  it("is shown although its styles are based on each other", () => {
    const styles = [makeStyle({ basedOn: 1 }), makeStyle({ basedOn: 0 })];
    expect(showLines({ styles })).toEqual(["Báo cáo"]);
  });

  it("has a field's result without its instruction", () => {
    const body = [...field(["IF ", ...field("PAGE", "1"), " = 1\r", "a b"], "Đạt"), "\r"];
    expect(showLines({ body }).at(-1)).toBe("Đạt");
    expect(showLines({ body }).join()).not.toMatch(/IF|1|a b/u);
  });

  it.each([
    ["a ticked box", formData(u16(1 + 1 * 4, 0, 0), countedText(""), u16(0, 0)), "☒"],
    ["a box that was cleared", formData(u16(1, 0, 0), countedText(""), u16(0, 1)), "☐"],
    ["a box that is ticked by default", formData(u16(1 + 25 * 4, 0, 0), countedText(""), u16(0, 1)), "☒"],
    ["a chosen entry", formData(u16(2 + 4, 0, 0), Buffer.alloc(26), stringTable("Khá", "Tốt")), "Tốt"],
  ])("has %s of a form", (_, data, shown) => {
    expect(showLines({ body: ["\x13 FORMCHECKBOX ", binaryData, "\x15\r"], data })).toEqual([shown]);
  });

  it("numbers its lists, also by a style", () => {
    const styles = [makeStyle({}), makeStyle({ paragraph: modifier(0x46_0b, u16(1)) })];
    const body = [listItem("A"), listItem("B", 1, 1), { text: "C\r", style: 1 }, listItem("D", 2), listItem("E", 0)];
    expect(showLines({ body, styles, structures: listStructures })).toEqual(["I. A", "I.a) B", "II. C", "VII. D", "E"]);
  });

  it("lists its notes, also one with its author's own mark", () => {
    const structures = { 2: rangeTable([1, 3, 5], u16(1, 0)), 3: rangeTable([0, 4, 8]) };
    const text = show({ body: ["a\x02b*\r"], footnotes: ["\x02 X\r* Y\r"], structures }).text;
    expect(text).toMatch(/a\[1\]b\*.*\[1\] X\* Y/su);
  });

  it("stops at the view's limit, and says so", () => {
    expect(read({ body: ["Một dòng của báo cáo\r".repeat(12_000)] })?.isTruncated).toBe(true);
  });

  it("says so if hidden text has used up the limit", () => {
    const body = [formatted("a".repeat(2_000_001), hidden), "Hết\r"];
    expect(read({ body })).toMatchObject({ blocks: [], isTruncated: true });
  });
});

describe("what the author of a Word 97–2003 file deleted or hid", () => {
  const secret = "bí mật";
  const hiding = (type: number) => makeStyle({ type, characters: modifier(0x08_3c, 0x81) });
  const note = { 2: rangeTable([0, 1], u16(1)), 3: rangeTable([0, 7]) };
  const section = rangeTable([0, 4], join(u16(0), u32(sectionOffset), Buffer.alloc(6)));
  const marginAt = (kind: number) =>
    rangeTable(Array.from({ length: 13 }, (_, boundary) => (boundary > 6 + kind ? 7 : 0)));
  const withHeader = (kind: number): Doc => ({
    margins: [`${secret}\r`],
    structures: { 6: section, 11: marginAt(kind) },
  });

  it.each<[string, Doc]>([
    ["a tracked deletion", { body: [formatted(secret, deleted)] }],
    ["a tracked deletion as Word stores it", { body: [formatted(secret, modifier(0x08_00, 0x81))] }],
    ["a deletion that then got a style", { body: [formatted(secret, deleted, characterStyle(1))] }],
    ["hidden text", { body: [formatted(secret, hidden)] }],
    [
      "hidden text after a long list of tab stops",
      { body: [formatted(secret, modifier(0xc6_15, 255, 1, u32(0), 1, u16(0), 0), hidden)] },
    ],
    ["a hidden character style", { body: [formatted(secret, characterStyle(1))], styles: [makeStyle({}), hiding(2)] }],
    [
      "a paragraph style that is based on a hidden one",
      { body: [{ text: `${secret}\r`, style: 2 }], styles: [makeStyle({}), hiding(1), makeStyle({ basedOn: 1 })] },
    ],
    [
      "a hidden table style",
      {
        body: [cell(secret), rowEnd([0, 900], { paragraph: modifier(0x56_3a, u16(1)) })],
        styles: [makeStyle({}), hiding(3)],
      },
    ],
    ["a deleted row", { body: [formatted(secret, deleted), cell(""), rowEnd([0, 900], { characters: deleted })] }],
    ["text that a fast save removed", { leftovers: secret }],
    ["text that a fast save hid", { body: [{ text: secret, fastSave: 0x1_b8 }] }],
    ["text that a fast save marked as deleted", { body: [{ text: secret, fastSave: 1 }], fastSaveLists: [deleted] }],
    ["a comment", { body: [formatted("\x05", special)], comments: [`${secret}\r`] }],
    ["a deleted note", { body: [formatted("\x02", deleted)], footnotes: [`${secret}\r`], structures: note }],
    ["a hidden note", { body: [formatted("\x02", hidden)], footnotes: [`${secret}\r`], structures: note }],
    ["a deleted text box", { body: [anchor(deleted)], boxes: [`${secret}\r`], structures: textBox(7) }],
    ["a text box with a hidden anchor", { body: [anchor(hidden)], boxes: [`${secret}\r`], structures: textBox(7) }],
    ["a hidden text box", { body: [anchor()], boxes: [`${secret}\r`], structures: textBox(7, { 0x3_bf: 0x2_00_02 }) }],
    ["a text box without an anchor", { boxes: [`${secret}\r`], structures: textBox(7) }],
    ["a header of even pages that is switched off", withHeader(0)],
    ["a header of the first page that is switched off", withHeader(4)],
  ])("is not shown: %s", (_, doc) => {
    const { text } = show({ ...doc, body: [...(doc.body ?? []), "Hết\r"] });
    expect(text).toContain("Hết");
    expect(text).not.toContain(secret);
  });

  it.each<[string, Doc]>([
    [
      "text that reverses a hidden style",
      { body: [formatted(`${secret}\r`, modifier(0x08_3c, 0x81))], styles: [hiding(1)] },
    ],
    ["a tracked insertion", { body: [formatted(`${secret}\r`, modifier(0x08_01, 0x81))] }],
    ["a text box", { body: [anchor(), "\r"], boxes: [`${secret}\r`], structures: textBox(7) }],
    ["a header", withHeader(1)],
    ["a footer", withHeader(3)],
    ["a header of the first page", { ...withHeader(4), section: modifier(0x30_0a, 1) }],
    ["a header of even pages", { ...withHeader(0), structures: { ...withHeader(0).structures, 31: u16(1) } }],
  ])("does not include %s", (_, doc) => {
    expect(show(doc).text).toContain(secret);
  });

  it("joins two paragraphs if their break was deleted, and says that there are changes", () => {
    const doc = { body: ["Đạt ", formatted("9\r", deleted), "12 tỷ\r"] };
    expect(showLines(doc)).toEqual(["Đạt 12 tỷ"]);
    expect(read(doc)?.hasTrackedChanges).toBe(true);
    expect(read({})?.hasTrackedChanges).toBe(false);
  });
});

describe("a table of a Word 97–2003 file", () => {
  const fullRow = [cell("a"), cell("b"), cell("c"), rowEnd([0, 1000, 2000, 3000])];

  it("spans the columns between a cell's edges, which may drift", () => {
    expect(listCells([cell("A"), cell("C"), rowEnd([2, 1997, 3000]), ...fullRow])).toEqual([
      ["A 2x1", "C"],
      ["a", "b", "c"],
    ]);
  });

  it("keeps the columns of a row that begins late", () => {
    expect(listCells([...fullRow, cell("C"), rowEnd([2000, 3000])])[1]).toEqual([" 2x1", "C"]);
  });

  it("merges cells downwards and sideways", () => {
    const edges = [0, 1000, 2000, 3000];
    const first = [cell("A"), cell("B"), cell(""), rowEnd(edges, { flags: [0x60, 1, 2] })];
    const second = [cell(""), cell("b"), cell("c"), rowEnd(edges, { flags: [0x20] })];
    expect(listCells([...first, ...second])).toEqual([
      ["A 1x2", "B 2x1"],
      ["b", "c"],
    ]);
  });

  it("reads a row's format from the data stream, even if that refers to itself", () => {
    const overflow = modifier(0x66_46, u32(0));
    const { paragraph = join() } = rowEnd([0, 2000, 3000]) as { paragraph?: Buffer };
    const body = [cell("A"), cell("C"), { text: "\x07", paragraph: overflow }, ...fullRow];
    expect(listCells(body, sized(join(paragraph, overflow)))[0]).toEqual(["A 2x1", "C"]);
  });

  it("holds another table", () => {
    const inner = (text: string, ...codes: number[]) => ({
      text: `${text}\r`,
      paragraph: join(modifier(0x24_16, 1), modifier(0x66_49, u32(2)), ...codes.map((code) => modifier(code, 1))),
    });
    const nested = [inner("x", 0x24_4b), inner("y", 0x24_4b), inner("", 0x24_4b, 0x24_4c)];
    const page = show({ body: [...nested, cell("A"), cell("B"), rowEnd([0, 1000, 2000]), "\r"] });
    expect(page.querySelectorAll("td td").map(({ text }) => text)).toEqual(["x", "y"]);
  });

  it("keeps the text of a row that never ends", () => {
    expect(listCells([...fullRow, cell("x"), cell("y")])[1]).toEqual(["x", "y"]);
  });

  it("keeps a cell's shade, and marks its diagonal", () => {
    const shade = modifier(0xd6_09, 4, u16(0, 7 * 32));
    const diagonal = modifier(0xd6_2f, 11, 0, 1, 0x10, u32(0), 4, 1, u16(0));
    const body = [cell("a"), cell("b"), rowEnd([0, 900, 1800], { paragraph: join(shade, diagonal) }), "\r"];
    const crossed = { isShaded: false, blocks: [{}, { spans: [{ omitted: "shape" }] }] };
    expect(read({ body })?.blocks).toMatchObject([{ rows: [[crossed, { isShaded: true, blocks: [{}] }]] }]);
  });

  it("gets no view if it is nested without end", () => {
    expect(read({ body: [{ text: "a\r", paragraph: modifier(0x66_49, u32(2 ** 30)) }] })).toBeUndefined();
  });
});

describe("what the view of a Word 97–2003 file cannot show", () => {
  const withShape = (...shape: Parameters<typeof floating>): Doc => ({
    body: [anchor(), "Hoàn thành xuất sắc\r"],
    structures: floating(...shape),
  });
  const listOmissions = (doc: Doc) =>
    [...JSON.stringify(read(doc)).matchAll(/"omitted":"(\w+)"/gu)].map((match) => match[1]);

  it.each<[string, Doc, string]>([
    ["a picture in the line", { body: [picture, "\r"], data: pictureData() }, "picture"],
    ["a floating picture", withShape(makeShape(75, { 0x1_04: 1 })), "picture"],
    ["an oval", withShape(makeShape(3)), "shape"],
    ["a group", withShape(makeGroup(makeShape(3))), "shape"],
    ["an arrow", withShape(makeShape(20, { 0x1_d1: 1 }), { top: 400, height: 0 }), "shape"],
    ["a line through the text", withShape(makeShape(20), { top: 160, height: 0 }), "shape"],
    ["a shape that the file lacks", { body: [anchor(), "\r"] }, "shape"],
    ["a comment", { body: [formatted("\x05", special), "\r"] }, "comment"],
    ["a field without a result", { body: ["\x13 DATE \x15\r"] }, "field"],
    ["a number from Word 95", { body: [listItem("a", 2047)] }, "number"],
  ])("is marked: %s", (_, doc, omitted) => {
    expect(listOmissions(doc)).toEqual([omitted]);
  });

  it("is not marked if it is a level line below the text", () => {
    expect(listOmissions(withShape(makeShape(32), { top: 400, height: 0 }))).toEqual([]);
  });

  it("does not include the words of a watermark", () => {
    expect(show(withShape(makeShape(136, { 0xc0: "DỰ THẢO" }))).text).toContain("DỰ THẢO");
  });
});
