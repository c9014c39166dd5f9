import { describe, expect, it } from "vitest";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { remainingSlotCapacity } from "#functions/nominations/documents/pages/limits.rules.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import { parseUploadKey } from "#schemas/files/upload-key.ts";
import { hashNominationRecords } from "#schemas/rules/record-hashes.rules.ts";
import { aNominationInStage, anAcceptedFile } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { pageEnding, StoredPaper, type Upload } from "./stored-paper.ts";

const all = "/replace/all";

/** The files of batch `number`, as the script sends them through the form whose key ends with `form`. */
const choose = (number: number, names: string, form = ""): Upload[] =>
  names.split(" ").map((name, index, { length }) => ({ name, ending: form + pageEnding(number, index, length) }));

const fill = (name: string, ...page: Parameters<typeof pageEnding>): Upload => ({ name, ending: pageEnding(...page) });

const numbered = (letter: string, count: number) =>
  Array.from({ length: count }, (_, index) => `${letter}${index}`).join(" ");

function withOld(names = "old0 old1") {
  const paper = new StoredPaper();
  paper.upload(...choose(1, names));
  return paper;
}

/** Returns the pages in the dossier, and how many files are missing. */
const read = ({ pages, unfinished }: StoredPaper) => [pages.join(" "), unfinished?.missing];

const listOrders = <Item>(items: readonly Item[]): Item[][] =>
  items.length === 0
    ? [[]]
    : items.flatMap((item, at) => listOrders(items.toSpliced(at, 1)).map((rest) => [item, ...rest]));

describe("in every order of the checks", () => {
  it("a shorter replacement after a cut one is the whole paper, and nothing is refused", () => {
    for (const order of listOrders([0, 1, 2, 3])) {
      const paper = withOld();
      const sent = [...choose(2, "a0 a1 a2", all).slice(0, 2), ...choose(3, "b0 b1", all)].map((one) =>
        paper.send(one),
      );
      for (const index of order) paper.check(sent[index]!);
      expect([...read(paper), paper.refusals]).toEqual(["b0 b1", undefined, []]);
    }
  });

  it("of two tabs that send at once, the replacement that began later stays", () => {
    const [[a0, a1], [b0, b1]] = [choose(2, "a0 a1", all), choose(3, "b0 b1", all)];
    for (const order of listOrders([0, 1, 2, 3])) {
      const paper = withOld();
      const sent = [a0!, b0!, b1!, a1!].map((one) => paper.send(one));
      for (const index of order) paper.check(sent[index]!);
      expect(read(paper), order.join()).toEqual(["b0 b1", undefined]);
    }
  });

  it("a page that replaces an old one after the whole was replaced leaves, and she is told", () => {
    for (const order of listOrders([0, 1, 2])) {
      const paper = withOld();
      const uploads = [...choose(2, "a0 a1", all), ...choose(3, "swap", `/replace/${paper.idOf("old1")}`)];
      const sent = uploads.map((one) => paper.send(one));
      for (const index of order) paper.check(sent[index]!);
      expect([paper.pages, paper.refusals]).toEqual([["a0", "a1"], ["swap discarded-version"]]);
    }
  });
});

describe("a gap", () => {
  it("takes its page although that attempt was refused, or given up", () => {
    const paper = withOld();
    paper.upload(...choose(2, "a0 a1! a2", all).slice(0, 2));
    paper.upload({ name: "b2", ending: `${pageEnding(2, 2, 3)}/not/${anId("f", 2)}.2` }, fill("b1", 2, 1, 3));
    expect([paper.pages, paper.refusals]).toEqual([["a0", "b1", "b2"], []]);
  });

  it.each([
    ["has been filled", fill("b1", 2, 1, 3), "c1 page-taken"],
    ["was called not needed", {}, "c1 page-taken"],
    ["was dropped with its version", { keep: "old" }, "c1 discarded-version"],
    ["was discarded by a new replacement", choose(3, "b0 b1", all)[0]!, "c1 discarded-version"],
  ])("refuses a page aloud once it %s", (_, act, refusal) => {
    const paper = withOld();
    paper.upload(choose(2, "a0 a1 a2", all)[0]!);
    if ("ending" in act) paper.upload(act);
    else paper.post({ finish: paper.idOf("a0"), ...act });
    const before = read(paper);
    paper.upload(fill("c1", 2, 1, 3));
    expect([read(paper), paper.refusals]).toEqual([before, [refusal]]);
  });

  it("refuses a photo that is already another of its version's pages", () => {
    const paper = withOld();
    paper.upload(choose(2, "a0 a1", all)[0]!, fill("a0", 2, 1, 2));
    expect([...read(paper), paper.refusals]).toEqual(["old0 old1", 1, ["a0 same-page"]]);
  });

  it("of an addition replaces nothing, whichever of the slot's forms it has", () => {
    const paper = withOld();
    paper.upload(choose(2, "a0 a1")[0]!, { name: "a1", ending: all + pageEnding(2, 1, 2) });
    expect(read(paper)).toEqual(["old0 old1 a0 a1", undefined]);
  });

  it("completes several files that replace one page", () => {
    const paper = withOld("old0 old1 old2");
    paper.upload(choose(2, "a0 a1", `/replace/${paper.idOf("old1")}`)[0]!);
    expect(read(paper)).toEqual(["old0 old1 old2", 1]);
    paper.upload(fill("a1", 2, 1, 2));
    expect(read(paper)).toEqual(["old0 a0 a1 old2", undefined]);
  });
});

describe("an unfinished version", () => {
  it.each([{}, { keep: "old" }])("takes its refusals with it when it ends by %o", (form) => {
    const paper = withOld();
    paper.upload(...choose(2, "a0 a1!"));
    expect(paper.refusals).toEqual(["a1! damaged"]);
    paper.post({ finish: paper.idOf("a0"), ...form });
    expect(paper.refusals).toEqual([]);
  });

  it("is replaced at once, and is not filled, by a file that comes without script or through the API", () => {
    const paper = withOld();
    paper.upload(choose(2, "a0 a1", all)[0]!, { name: "added", ending: "" });
    expect(read(paper)).toEqual(["old0 old1 added", 1]);
    paper.upload({ name: "whole", ending: all });
    expect(read(paper)).toEqual(["whole", undefined]);
  });

  it("lets twenty pages replace twenty, and refuses the twenty-first", () => {
    const paper = withOld(numbered("old", 20));
    paper.upload(...choose(2, numbered("a", 21), all));
    expect(paper.refusals).toEqual(["a20 too-many-files"]);
  });

  it("needs room beside the pages to which it adds", () => {
    const paper = withOld(numbered("old", 10));
    paper.upload(...choose(2, numbered("a", 8)).slice(0, 5));
    expect(remainingSlotCapacity(paper.files, "minutes")).toBe(5);
  });

  it("leaves one earlier attempt stored, however often she starts again", () => {
    const paper = withOld();
    for (const number of [2, 3, 4, 5]) paper.upload(choose(number, `a${number} cut`, all)[0]!);
    expect(paper.files.flatMap((file) => (file.removed ? [] : file.name))).toEqual(["old0", "old1", "a4", "a5"]);
  });

  it("keeps the digests of its pages when it becomes the paper", () => {
    const paper = withOld();
    const nomination = aNominationInStage("2022-10-03T02:00:00.000Z", ["province-review"]);
    const hash = () => hashNominationRecords({ nomination, stages: [], dossiers: [], files: paper.files }, sha256Hex);
    const [first, second] = choose(2, "a0 a1", all);
    paper.upload(second!);
    const before = hash();
    paper.upload(first!);
    expect(hash()).toMatchObject(before);
  });
});

describe("a late attempt", () => {
  it("does not bring back a file that was removed since", () => {
    const paper = withOld();
    paper.post({ remove: paper.idOf("old0") });
    paper.upload(choose(1, "old0 old1")[0]!);
    expect([paper.pages, paper.refusals]).toEqual([["old1"], []]);
  });

  it("does not replace the file for which it was given up", () => {
    const paper = withOld();
    paper.upload({ name: "b0", ending: `${all}${pageEnding(3, 0, 1)}/not/${anId("f", 2)}.0` }, ...choose(2, "a0", all));
    expect([paper.pages, paper.refusals]).toEqual([["b0"], []]);
  });

  it("does not repeat a refusal that a later upload has cleared", () => {
    const paper = withOld();
    paper.upload(...choose(2, "a0!"), ...choose(3, "b0"), ...choose(2, "a0!"));
    expect(paper.refusals).toEqual([]);
  });

  it("to replace a page says nothing if it has already replaced it", () => {
    const paper = withOld();
    const swap = { name: "swap", ending: `/replace/${paper.idOf("old0")}` };
    paper.upload(swap, swap);
    expect([paper.pages, paper.refusals]).toEqual([["swap", "old1"], []]);
  });
});

describe("in data format 20", () => {
  type Stored = { readonly name: string; readonly batch: number; readonly index: number; readonly size: number };

  function withStored(owner: string, marks: Partial<AcceptedFile>, ...pages: Stored[]) {
    const paper = new StoredPaper(owner);
    paper.upload(...choose(1, "old0"));
    const sentAt = paper.send({ name: "", ending: "" }).sentAt;
    const stored = pages.map(({ name, batch, index, size }, at) =>
      anAcceptedFile(owner, "minutes", {
        name,
        position: at + 2,
        expected: 3,
        batch: { formId: anId("f", batch), index, size, sentAt },
        ...marks,
      }),
    );
    paper.files = [...paper.files, ...stored];
    return paper;
  }

  const first = { name: "a0", batch: 2, index: 0, size: 3 };

  it.each([
    ["an addition", anId("n", 1), {}, "old0", "old0 a0 a1 a2"],
    ["a replacement", anId("n", 1), { held: true as const }, "old0", "a0 a1 a2"],
    ["signed minutes, which stay readable,", anId("s", 1), {}, "old0 a0", "old0 a0 a1 a2"],
  ])("the gaps of %s take the missing pages", (_, owner, marks, before, after) => {
    const paper = withStored(owner, marks, first);
    expect([...read(paper), paper.unfinished?.gaps.length]).toEqual([before, 2, 1]);
    paper.upload(fill("a2", 2, 2, 3), fill("a1", 2, 1, 3));
    expect(read(paper)).toEqual([after, undefined]);
  });

  it.each([
    ["accepted", {}, "a0 b0"],
    ["dropped", { keep: "old" }, "old0"],
    ["replaced", choose(4, "c0", all)[0]!, "c0"],
  ])("a version of two batches has no gaps, and can be %s", (_, act, pages) => {
    const paper = withStored(anId("n", 1), { held: true }, first, { name: "b0", batch: 3, index: 0, size: 1 });
    expect([...read(paper), paper.unfinished?.gaps]).toEqual(["old0", 1, []]);
    if ("ending" in act) paper.upload(act);
    else paper.post({ finish: paper.idOf("a0"), ...act });
    expect(read(paper)).toEqual([pages, undefined]);
  });
});

it("reads a batch from the key, and refuses a size of zero", () => {
  const [form, batch, other] = [anId("f", 1), anId("f", 2), anId("f", 3)];
  const key = `incoming/${anId("n", 1)}/minutes/${form}/replace/all/1`;
  expect(parseUploadKey(`${key}/of/3/${batch}/not/${other}.2`)).toMatchObject({
    formId: batch,
    replaces: "all",
    index: 1,
    size: 3,
    abandons: `${other}.2`,
  });
  expect([parseUploadKey(key)?.formId, parseUploadKey(`${key}/of/0/${batch}`)]).toEqual([form, undefined]);
});
