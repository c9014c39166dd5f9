import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { Line, Prose, StoredLine, StoredProse } from "../../../schemas/primitives.ts";

describe("a line that was typed", () => {
  it.each([
    ["in one normal form", "Nguye\u0302\u0303n", "Nguyễn"],
    ["on one line", "Nguyễn\r\nBcc: x@y.example\t\u0000 An", "Nguyễn Bcc: x@y.example An"],
    ["in its own direction", "\u202egnp.An\u2066", "gnp.An"],
    [
      "without what nobody sees",
      "Ng\u200buye\u00ad\u0302\u0303n\ufeff \u2060An\u3164",
      "Nguyễn An",
    ],
    [
      "with joined pictures",
      "HTX \u{1f468}\u200d\u{1f33e}\ufe0f",
      "HTX \u{1f468}\u200d\u{1f33e}\ufe0f",
    ],
    ["as nothing, where nothing is seen", "\u200b \u0000\u200d\ufe0f\u2060\u115f", ""],
  ])("is kept %s", (_how, typed, kept) => {
    expect(Line.parse(typed)).toBe(kept);
    expect(Line.parse(kept)).toBe(kept);
  });
});

describe("several lines that were typed", () => {
  it.each([
    ["with their ends in one way", "một\r\nhai\rba", "một\nhai\nba"],
    ["without controls, turns and what nobody sees", "a\u0000\u202eb\u200b\u0007c", "a b c"],
    ["without long gaps", "một\n\n\n\nhai  ", "một\n\nhai"],
    ["as nothing, where nothing is seen", "\u200b\n\u200d", ""],
  ])("are kept %s", (_how, typed, kept) => {
    expect(Prose.parse(typed)).toBe(kept);
    expect(Prose.parse(kept)).toBe(kept);
  });
});

describe("pasted text", () => {
  const seeded = { seed: 26, numRuns: 500 };
  const separators = [
    ...Array.from({ length: 0x3001 }, (_, code) => String.fromCodePoint(code)).filter((one) =>
      /[\p{Cc}\p{Z}]/u.test(one),
    ),
    "\u180e",
    "\u200b",
    "\u2063",
    "\u2800",
    "\u3164",
    "\ufeff",
  ];

  it.each([
    ["a table", "2021\t120\t35\r\n2022\t140\t41", "2021 120 35\n2022 140 41"],
    ["every kind of line break", "a\vb\fc\u0085d\u2028e\u2029f", "a\nb\nc\nd\ne\nf"],
    [
      "Word's bullets",
      "\uf0b7\tmột\n\uf0a7\thai\n\uf0d8 ba\n\uf046 bốn",
      "• một\n• hai\n• ba\n• bốn",
    ],
    ["other list markers", "➢ một\n▪\thai\n\uf02d\tba", "• một\n• hai\n- ba"],
    ["Symbol's signs", "\uf0b3 95\uf025", "≥ 95%"],
  ])("keeps %s", (_what, typed, kept) => {
    expect(Prose.parse(typed)).toBe(kept);
    expect(Line.parse(typed)).toBe(kept.replaceAll("\n", " "));
  });

  it("keeps figures apart, whatever separates them", () => {
    const gap = fc.string({ unit: fc.constantFrom(...separators), minLength: 1, maxLength: 3 });
    fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(), gap), { minLength: 1 }), (cells) => {
        const typed = cells.map(([figure, after]) => `${figure}${after}`).join("");
        const figures = cells.map(([figure]) => String(figure));
        expect(Prose.parse(typed).split(/[ \n]+/u)).toEqual(figures);
        expect(Line.parse(typed).split(" ")).toEqual(figures);
      }),
      seeded,
    );
  });

  it("reads back from storage as it was stored", () => {
    const unit = fc.constantFrom(...separators, "1", "e", "\u0302", "\uf0b7", "➢", "\u00ad");
    fc.assert(
      fc.property(fc.string({ unit }), (typed) => {
        expect(StoredProse.parse(Prose.parse(typed))).toBe(Prose.parse(typed));
        expect(StoredLine.parse(Line.parse(typed))).toBe(Line.parse(typed));
      }),
      seeded,
    );
  });

  it("leaves the text of older signed records alone", () => {
    const stored = "\uf0b7 một\u00a0hai\u2028ba";
    expect(StoredProse.parse(stored)).toBe(stored);
    expect(StoredLine.parse("\uf0b7 một")).toBe("\uf0b7 một");
  });
});
