import { describe, expect, it } from "vitest";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { remainingSlotCapacity } from "#functions/nominations/documents/pages/limits.rules.ts";
import { applyChanges, setAside } from "#functions/nominations/documents/pages/list.rules.ts";
import { listWaysBack } from "#functions/nominations/documents/pages/ways-back.rules.ts";
import { parseUploadKey } from "#schemas/files/upload-key.ts";
import { hashNominationRecords } from "#schemas/rules/record-hashes.rules.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";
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

/** Reads a list, with `_` for a placeholder. */
const spell = (places: Readonly<StoredPaper["places"]>) =>
  places.map(({ state, name }) => (state === "accepted" ? name : "_")).join(" ");

const read = ({ places }: StoredPaper) => spell(places);

function bringBackOld(paper: StoredPaper) {
  paper.post(new URLSearchParams({ restore: paper.idOf("old0") }));
}

function dropGaps(paper: StoredPaper) {
  const placeholders = paper.places.filter(({ state }) => state === "refused");
  paper.post(new URLSearchParams(placeholders.map(({ id }): [string, string] => ["remove", id])));
}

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
      expect([read(paper), paper.refusals]).toEqual(["b0 b1", []]);
    }
  });

  it("two replacements that are sent at once never mix", () => {
    const [[a0, a1], [b0, b1]] = [choose(2, "a0 a1", all), choose(3, "b0 b1", all)];
    for (const order of listOrders([0, 1, 2, 3])) {
      const paper = withOld();
      const sent = [a0!, b0!, b1!, a1!].map((one) => paper.send(one));
      for (const index of order) paper.check(sent[index]!);
      expect(read(paper), order.join()).toMatch(/^([a_]\d? [a_]\d?|[b_]\d? [b_]\d?)$/u);
    }
  });

  it("a page that replaces an old one while the whole is replaced stays out of the new list, and is not lost silently", () => {
    for (const order of listOrders([0, 1, 2])) {
      const paper = withOld();
      const uploads = [...choose(2, "a0 a1", all), ...choose(3, "swap", `/replace/${paper.idOf("old1")}`)];
      const sent = uploads.map((one) => paper.send(one));
      for (const index of order) paper.check(sent[index]!);
      expect([read(paper), paper.earlier.map(spell), paper.refusals]).toEqual(
        order[0] === 2 ? ["a0 a1", ["old0 swap"], []] : ["a0 a1", ["old0 old1"], ["swap discarded-version"]],
      );
    }
  });
});

describe("a gap", () => {
  it("takes its page although that attempt was refused, or given up", () => {
    const paper = withOld();
    paper.upload(...choose(2, "a0 a1! a2", all).slice(0, 2));
    paper.upload({ name: "b2", ending: `${pageEnding(2, 2, 3)}/not/${anId("f", 2)}.2` }, fill("b1", 2, 1, 3));
    expect([read(paper), paper.refusals]).toEqual(["a0 b1 b2", []]);
  });

  it.each<[string, Upload[] | ((paper: StoredPaper) => void)]>([
    ["has been filled", [fill("b1", 2, 1, 3), fill("b2", 2, 2, 3)]],
    ["was called not needed", dropGaps],
    ["left when the old list came back", bringBackOld],
    ["left with a new replacement", choose(3, "b0 b1", all).slice(0, 1)],
  ])("refuses its pages with one notice once it %s", (_, act) => {
    const paper = withOld();
    paper.upload(choose(2, "a0 a1 a2", all)[0]!);
    if (Array.isArray(act)) paper.upload(...act);
    else act(paper);
    const before = read(paper);
    paper.upload(fill("c1", 2, 1, 3), fill("c2", 2, 2, 3));
    expect([read(paper), paper.refusals]).toEqual([before, ["c1 page-taken"]]);
  });

  it("refuses a photo that is already another page of its batch", () => {
    const paper = withOld();
    paper.upload(choose(2, "a0 a1", all)[0]!, fill("a0", 2, 1, 2));
    expect(paper.places).toMatchObject([{ state: "accepted" }, { reason: "same-page" }]);
  });

  it("of an addition replaces nothing, whichever of the slot's forms it has", () => {
    const paper = withOld();
    paper.upload(choose(2, "a0 a1")[0]!, { name: "a1", ending: all + pageEnding(2, 1, 2) });
    expect(read(paper)).toBe("old0 old1 a0 a1");
  });

  it("completes several files that replace one page", () => {
    const paper = withOld("old0 old1 old2");
    paper.upload(choose(2, "a0 a1", `/replace/${paper.idOf("old1")}`)[0]!);
    expect(read(paper)).toBe("old0 a0 _ old2");
    paper.upload(fill("a1", 2, 1, 2));
    expect(read(paper)).toBe("old0 a0 a1 old2");
  });

  it("is not filled by a file that comes without script or through the API", () => {
    const paper = withOld();
    paper.upload(choose(2, "a0 a1", all)[0]!, { name: "added", ending: "" });
    expect(read(paper)).toBe("a0 _ added");
    paper.upload({ name: "whole", ending: all });
    expect(read(paper)).toBe("whole");
  });

  it("takes up room in its paper", () => {
    const paper = withOld(numbered("old", 10));
    paper.upload(...choose(2, numbered("a", 8)).slice(0, 5));
    expect(remainingSlotCapacity(paper.files, "minutes")).toBe(2);
  });
});

describe("a gap that was called not needed", () => {
  const listDropped = ({ files }: StoredPaper) => listWaysBack(files, "minutes").filter(({ asideAt }) => !asideAt);
  const reopen = (paper: StoredPaper) => {
    paper.post(new URLSearchParams({ restore: listDropped(paper)[0]!.places[0]!.id }));
  };

  it("comes back in its place, also for a refused file, and as often as she changes her mind", () => {
    const paper = withOld();
    paper.upload(...choose(2, "a0 a1! a2"));
    for (let round = 0; round < 2; round += 1) {
      dropGaps(paper);
      expect([read(paper), paper.refusals]).toEqual(["old0 old1 a0 a2", []]);
      reopen(paper);
      expect([read(paper), listDropped(paper)]).toEqual(["old0 old1 a0 _ a2", []]);
    }
  });

  it("is not offered for another list, nor for a page that came and was removed", () => {
    const paper = withOld();
    paper.upload(choose(2, "a0 a1")[0]!);
    dropGaps(paper);
    paper.upload(...choose(3, "b0 b1", all));
    paper.post(new URLSearchParams({ remove: paper.idOf("b1") }));
    expect(listDropped(paper)).toEqual([]);
  });

  it("stays away if the paper has become full", () => {
    const paper = withOld(numbered("old", 18));
    paper.upload(choose(2, "a0 a1")[0]!);
    dropGaps(paper);
    paper.upload(...choose(3, "b0"));
    reopen(paper);
    expect(read(paper)).not.toContain("_");
  });
});

describe("a replacement of the whole", () => {
  it("lets twenty pages replace twenty, and leaves the paper alone for twenty-one", () => {
    const paper = withOld(numbered("old", 20));
    paper.upload(...choose(2, numbered("a", 20), all));
    paper.upload(choose(3, numbered("b", 21), all)[0]!);
    expect([read(paper), paper.refusals]).toEqual([numbered("a", 20), ["b0 too-many-files"]]);
  });

  it("keeps two lists apart that left at the same moment", () => {
    const paper = withOld();
    const at = "2022-10-04T02:00:00.000Z";
    const first = applyChanges(paper.files, setAside(paper.files, paper.places.slice(0, 1), at));
    paper.files = applyChanges(first, setAside(first, paper.places.slice(1), at));
    expect(paper.earlier.map(spell)).toEqual(["old1", "old0"]);
  });

  it("changes no digest of the pages that leave and come back", () => {
    const paper = withOld();
    const nomination = aNominationInStage("2022-10-03T02:00:00.000Z", ["province-review"]);
    const hash = () => hashNominationRecords({ nomination, stages: [], dossiers: [], files: paper.files }, sha256Hex);
    const before = hash();
    paper.upload(choose(2, "a0 a1", all)[0]!);
    const replaced = hash();
    bringBackOld(paper);
    expect(replaced).toMatchObject(before);
    expect([read(paper), hash()]).toEqual(["old0 old1", replaced]);
  });
});

describe("a late attempt", () => {
  it("does not bring back a file that was removed since", () => {
    const paper = withOld();
    paper.post(new URLSearchParams({ remove: paper.idOf("old0") }));
    paper.upload(choose(1, "old0 old1")[0]!);
    expect([read(paper), paper.refusals]).toEqual(["old1", []]);
  });

  it("does not replace the file for which it was given up", () => {
    const paper = withOld();
    paper.upload({ name: "b0", ending: `${all}${pageEnding(3, 0, 1)}/not/${anId("f", 2)}.0` }, ...choose(2, "a0", all));
    expect([read(paper), paper.refusals]).toEqual(["b0", []]);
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
    expect([read(paper), paper.refusals]).toEqual(["swap old1", []]);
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
