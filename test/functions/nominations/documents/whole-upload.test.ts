import { describe, expect, it } from "vitest";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { parseBasicEdit } from "#functions/nominations/documents/files.rules.ts";
import { needsDiscardNotice } from "#functions/nominations/documents/pages/batches.rules.ts";
import { exceededFileLimit, remainingSlotCapacity } from "#functions/nominations/documents/pages/limits.rules.ts";
import { insertIntoSlot } from "#functions/nominations/documents/pages/pages.rules.ts";
import { applyChanges, findUnfinishedPaper, pagesOf } from "#functions/nominations/documents/pages/unfinished.rules.ts";
import { countOvertakenBatch } from "#functions/nominations/documents/pending/count-overtaken.ts";
import type { AcceptedFile, DossierFile } from "#schemas/files/dossier.ts";
import { parseUploadKey } from "#schemas/files/upload-key.ts";
import { hashNominationRecords } from "#schemas/rules/record-hashes.rules.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { aNominationInStage, anAcceptedFile } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { uploadInboxInMemory } from "#test/support/upload-inbox.ts";

const start = "2022-10-03T02:00:00.000Z";
const owner = anId("n", 1);

type Upload = { readonly file: DossierFile; readonly replaces?: string | undefined };

let clock = 0;
const tick = () => addSeconds(start, (clock += 2));

/** Sends the first `arrive` files of a batch. They are named `a0`, `a1` and so on. */
function choose(letter: string, size: number, { arrive = size, replaces = "", isPdf = false } = {}): Upload[] {
  const formId = anId("f", 9000 + clock);
  return Array.from({ length: arrive }, (_, index) => ({
    replaces: replaces || undefined,
    file: anAcceptedFile(owner, "minutes", {
      name: `${letter}${index}`,
      sha256: sha256Hex(`${letter}${index}`),
      mediaType: isPdf ? "application/pdf" : "image/jpeg",
      batch: { formId, index, size, sentAt: tick(), ...(replaces === "all" && { replacesAll: true as const }) },
    }),
  }));
}

const sentAgain = ({ file, replaces }: Upload): Upload => ({
  replaces,
  file: { ...file, id: anId("f", 5000 + clock), batch: { ...file.batch!, sentAt: tick() } },
});

const refused = ({ file, replaces }: Upload): Upload => ({
  replaces,
  file: { ...file, state: "refused", reason: "empty", details: [] },
});

const check = (files: readonly DossierFile[], uploads: readonly Upload[]) =>
  uploads.reduce(
    (before, { file, replaces }) =>
      applyChanges(before, insertIntoSlot(before, { ...file, receivedAt: tick() }, replaces)),
    [...files],
  );

const edit = (files: readonly DossierFile[], form: Record<string, string>) =>
  applyChanges(files, parseBasicEdit(new URLSearchParams(form), files)?.changed ?? []);

/** Returns the pages in the dossier, and how many files are missing. */
const read = (files: readonly DossierFile[]) => [
  pagesOf(files, "minutes")
    .map(({ name }) => name)
    .join(" "),
  findUnfinishedPaper(files, "minutes")?.missing,
];

const listOrders = <Item>(items: readonly Item[]): Item[][] =>
  items.length === 0
    ? [[]]
    : items.flatMap((item, at) => listOrders(items.toSpliced(at, 1)).map((rest) => [item, ...rest]));

const withOld = (size = 3) => check([], choose("old", size));
const old = "old0 old1 old2";

describe("in every order of the checks", () => {
  it("keeps the old pages until a replacement is whole, and drops a late copy", () => {
    const files = withOld();
    const pages = choose("a", 3, { replaces: "all" });
    for (const order of listOrders([...pages, sentAgain(pages[0]!)])) {
      for (let count = 1; count <= order.length; count += 1) {
        const checked = order.slice(0, count);
        const missing = 3 - new Set(checked.map(({ file }) => file.name)).size;
        expect(read(check(files, checked))).toEqual(missing === 0 ? ["a0 a1 a2", undefined] : [old, missing]);
      }
    }
  });

  it.each(["", "all"])("counts a refused page as missing, with replaces=%s", (replaces) => {
    const files = withOld();
    const [first, second, third] = choose("a", 3, { replaces });
    for (const order of listOrders([first!, refused(second!), third!, sentAgain(first!)]))
      expect(read(check(files, order))).toEqual([replaces ? old : `${old} a0 a2`, 1]);
  });

  it.each(["", "all"])("completes a cut replacement with the pages sent later, with replaces=%s", (replaces) => {
    const files = withOld();
    const uploads = [...choose("a", 4, { arrive: 2, replaces: "all" }), ...choose("b", 2, { replaces })];
    for (const order of listOrders(uploads)) expect(read(check(files, order))).toEqual(["a0 a1 b0 b1", undefined]);
  });

  it("does not take a page that was sent earlier for a missing one", () => {
    const files = withOld();
    const uploads = [...choose("a", 1), ...choose("b", 2, { arrive: 1, replaces: "all" })];
    for (const order of listOrders(uploads)) expect(read(check(files, order))).toEqual([`${old} a0`, 1]);
  });

  it("lets a second replacement of the same size start again", () => {
    const files = withOld();
    const uploads = [...choose("a", 2, { arrive: 1, replaces: "all" }), ...choose("b", 2, { replaces: "all" })];
    for (const order of listOrders(uploads)) expect(read(check(files, order))).toEqual(["b0 b1", undefined]);
  });
});

describe("while other uploads wait for their checks", () => {
  /** Checks `order` while all of `sent` are in the inbox, and reads the paper after each check. */
  async function checkInTurn(before: readonly DossierFile[], sent: readonly Upload[], order: readonly Upload[]) {
    const uploadInbox = uploadInboxInMemory();
    const store = ({ file: { batch, name } }: Upload) => {
      const { formId, index, size, sentAt } = batch!;
      const key = `incoming/${owner}/minutes/${formId}/replace/all/${index}/of/${size}/${formId}`;
      return uploadInbox.add(key, name, sentAt);
    };
    const ids = new Map(sent.map((upload) => [upload, store(upload)]));

    let files = before;
    const readings = [];
    for (const upload of order) {
      const file = await countOvertakenBatch({ uploadInbox }, { ...upload.file, id: ids.get(upload)! }, files);
      files = check(files, [{ ...upload, file }]);
      readings.push(read(files));
    }
    return readings;
  }

  it.each([
    [4, ["a0 a1 b0 b1", undefined]],
    [5, [old, 1]],
  ])("a smaller replacement does not remove the old pages ahead of a cut one of %i", async (size, last) => {
    const files = withOld();
    const sent = [...choose("a", size, { arrive: 2, replaces: "all" }), ...choose("b", 2, { replaces: "all" })];
    for (const order of listOrders(sent))
      expect(await checkInTurn(files, sent, order)).toEqual([[old, size - 1], [old, size - 2], [old, size - 3], last]);
  });

  it("a whole replacement does not wait for a later one, nor a PDF for photos", async () => {
    const files = withOld();
    const first = choose("a", 1, { replaces: "all" });
    const sent = [...first, ...choose("b", 3, { arrive: 1, replaces: "all" })];
    expect(await checkInTurn(files, sent, first)).toEqual([["a0", undefined]]);

    const pdf = choose("c", 1, { replaces: "all", isPdf: true });
    expect(await checkInTurn(files, [...sent, ...pdf], pdf)).toEqual([["c0", undefined]]);
  });
});

describe("an unfinished paper", () => {
  it("counts what a later batch lacks too", () => {
    const files = check([], [...choose("a", 3, { arrive: 2 }), ...choose("b", 3, { arrive: 1 })]);
    expect(read(files)).toEqual(["a0 a1 b0", 2]);
  });

  it("is whole once all its files are chosen again, and not before", () => {
    const files = check([], choose("a", 4, { arrive: 2 }));
    expect(read(check(files, choose("a", 2)))).toEqual(["a0 a1", 2]);
    expect(read(check(files, choose("a", 4)))).toEqual(["a0 a1 a2 a3", undefined]);
  });

  it.each([
    [0, "b0 a1 a2"],
    [1, "a0 b0 a2"],
    [2, "a0 a1 b0"],
  ])("puts a new photo in the place of its refused page %i", (index, pages) => {
    for (const replaces of ["", "all"]) {
      const before = withOld();
      const sent = choose("a", 3, { replaces });
      const files = check(before, [...sent.with(index, refused(sent[index]!)), ...choose("b", 1)]);
      expect(read(files)).toEqual([replaces ? pages : `${old} ${pages}`, undefined]);
    }
  });

  it("keeps its count when its only page is swapped", () => {
    const [page] = choose("a", 3, { arrive: 1 });
    expect(read(check([], [page!, ...choose("b", 1, { replaces: page!.file.id })]))).toEqual(["b0", 2]);
  });

  it("does not count the swap of an older page", () => {
    const files = check(withOld(), choose("a", 2, { arrive: 1 }));
    expect(read(check(files, choose("b", 1, { replaces: files[0]!.id })))).toEqual(["b0 old1 old2 a0", 1]);
  });

  it("is replaced by a PDF after photos", () => {
    const files = check(withOld(), choose("a", 3, { arrive: 1, replaces: "all" }));
    expect(read(check(files, choose("b", 1, { replaces: "all", isPdf: true })))).toEqual(["b0", undefined]);
  });

  it("is replaced at once by a form without script", () => {
    const files = check(withOld(), choose("a", 3, { arrive: 1, replaces: "all" }));
    const [{ file }] = choose("b", 1) as [Upload];
    const plain = { ...file, batch: { formId: anId("f", 1), index: 0 } };
    expect(read(check(files, [{ file: plain, replaces: "all" }]))).toEqual(["b0", undefined]);
  });

  it("can be called complete, or given up for the old version, which a late page then leaves alone", () => {
    const files = withOld();
    const [first, late] = choose("a", 3, { replaces: "all" });
    const cut = check(files, [first!]);
    const finish = first!.file.id;
    expect(read(edit(cut, { finish }))).toEqual(["a0", undefined]);
    expect(read(check(edit(cut, { finish, keep: "old" }), [late!]))).toEqual([old, undefined]);
    expect(read(edit(edit(cut, { finish }), { finish, keep: "old" }))).toEqual(["a0", undefined]);
  });

  it("lets twenty pages replace twenty, and refuses the twenty-first", () => {
    let files = withOld(20);
    const pages = choose("a", 21, { replaces: "all" });
    const limits = pages.map((page) => {
      const limit = exceededFileLimit(files, page.file as AcceptedFile, "all");
      if (!limit) files = check(files, [page]);
      return limit;
    });
    expect(limits).toEqual([...Array.from({ length: 20 }), "too-many-files"]);
    expect(remainingSlotCapacity(check(withOld(20), choose("b", 20, { arrive: 5, replaces: "all" })), "minutes")).toBe(
      15,
    );
  });

  it("keeps the digests of its pages when it becomes whole", () => {
    const before = withOld();
    const [first, second] = choose("a", 2, { replaces: "all" });
    const cut = check(before, [first!]);
    const hash = (files: DossierFile[]) =>
      hashNominationRecords(
        { nomination: aNominationInStage(start, ["province-review"]), stages: [], dossiers: [], files },
        sha256Hex,
      );
    expect(hash(check(cut, [second!]))).toMatchObject(hash(cut));
  });
});

describe("a late first attempt", () => {
  it("is refused aloud if it is the last thing sent for a version that another has replaced", () => {
    const before = withOld();
    const [first, second] = choose("a", 2, { replaces: "all" });
    const files = check(before, [first!, ...choose("b", 2, { replaces: "all" })]);
    expect(needsDiscardNotice(files, second!.file)).toBe(false);
    expect(needsDiscardNotice(files, sentAgain(second!).file)).toBe(true);
  });

  it("does not bring back a file that was removed or replaced since", () => {
    const before = withOld();
    const [page] = choose("a", 1, { replaces: "all" });
    const files = check(before, [page!]);
    expect(read(check(edit(files, { remove: page!.file.id }), [sentAgain(page!)]))).toEqual(["", undefined]);
    expect(read(check(files, [...choose("b", 1, { replaces: "all" }), sentAgain(page!)]))).toEqual(["b0", undefined]);
  });

  it("does not replace the file for which it was given up", () => {
    const [stalled] = choose("a", 1, { replaces: "all" });
    const [{ file }] = choose("b", 1, { replaces: "all" }) as [Upload];
    const other = { ...file, batch: { ...file.batch!, abandons: `${stalled!.file.batch!.formId}.0` } };
    expect(read(check([], [{ file: other, replaces: "all" }, sentAgain(stalled!)]))).toEqual(["b0", undefined]);
  });

  it("is no page of the version that replaced its batch", () => {
    const [first, stalled] = choose("a", 2);
    const files = check([], [first!, ...choose("b", 2, { replaces: "all" }), sentAgain(stalled!)]);
    expect(read(files)).toEqual(["b0 b1", undefined]);
  });
});

it("reads a batch from the key, and refuses a size of zero", () => {
  const [form, batch, other] = [anId("f", 1), anId("f", 2), anId("f", 3)];
  const key = `incoming/${owner}/minutes/${form}/replace/all/1`;
  expect(parseUploadKey(`${key}/of/3/${batch}/not/${other}.2`)).toMatchObject({
    formId: batch,
    replaces: "all",
    index: 1,
    size: 3,
    abandons: `${other}.2`,
  });
  expect([parseUploadKey(key)?.formId, parseUploadKey(`${key}/of/0/${batch}`)]).toEqual([form, undefined]);
});
