import { hash } from "node:crypto";
import { generatedFileName } from "#functions/nominations/letters/report-documents.rules.ts";
import { generatedSlots } from "#schemas/catalogue/documents/slots.ts";
import { subChooser } from "../chooser.ts";
import { fillForm } from "../forms/fill.ts";
import { type Form, type Page, readForms, textOf } from "../forms/page.ts";
import type { Browser } from "../world/browser.ts";
import type { Play } from "./play.ts";
import { noteUpload } from "./uploads.ts";

const findKey = ({ controls }: Form) => controls.find(({ name }) => name === "key")?.values[0] ?? "";

const isGap = (form: Form) => findKey(form).includes("/of/");

const isReplacement = (form: Form) => findKey(form).endsWith("/replace/all");

/** A key begins with `incoming/{record}/{slot}`. */
const findPaperKey = (form: Form) => findKey(form).split("/", 3).join("/");

const hasGap = ({ main }: Page) => main.querySelector("[data-unfinished]") !== null;

/**
 * Lists the files that the page shows as parts of their papers. The form that files a blank paper repeats one, and an
 * answer's files have no link.
 */
const listPages = ({ main }: Pick<Page, "main">) =>
  main
    .querySelectorAll(".file-what > a, .file-what > .as-typed")
    .filter((name) => !name.closest("form"))
    .map(({ textContent }) => textContent);

const listValues = ({ controls }: Form, field: string) => controls.find(({ name }) => name === field)?.values ?? [];

/**
 * Finds the form that brings back a list or a gap, and that an earlier view of the page did not have. It must be in the
 * paper of the files that arrived, because room that is freed in a full dossier gives other papers their buttons too.
 */
function findNewWayBack(page: Page, earlier: Page, [first = ""]: readonly string[]): Form | undefined {
  const paper = page.main.querySelectorAll("[data-paper]").find((main) => listPages({ main }).includes(first));
  const known = readForms(earlier).flatMap((form) => listValues(form, "restore"));
  return paper && readForms(page, paper).find((form) => listValues(form, "restore").some((id) => !known.includes(id)));
}

/** Lists the forms on which the script lets somebody choose three files. */
function listBatchForms(page: Page): Form[] {
  const keys = page.main
    .querySelectorAll("form[data-max-files]")
    .filter((form) => Number(form.getAttribute("data-max-files")) > 3)
    .map((form) => form.querySelector("[name=key]")?.getAttribute("value"));
  return readForms(page).filter((form) => form.isUpload && keys.includes(findKey(form)) && !isGap(form));
}

const batchSize = 3;

/** What somebody does with the uploads of one page. */
function createUploader({ world, chooser }: Play, browser: Browser, page: Page) {
  const { path, route } = page;
  // One step may cut twice, and a file's name must stand for one page.
  const choice = `cut upload beside ${listPages(page).join()}`;
  const fill = (form: Form, label: number | string) => {
    const filling = { world, browser, form, chooser: subChooser(chooser, `${choice} ${label}`), isDutiful: true };
    return fillForm(filling, { number: 0, wrong: [], fields: {} });
  };
  return {
    /** Returns the file's name. The same label gives the same file, and the script would add `ending` to its key. */
    send: async (form: Form, label: number | string, ending = "") => {
      const { body, description } = await fill(form, label);
      body.set("key", findKey(form) + ending);
      const status = await browser.upload(form.url, body);
      world.tell(`send file ${label} of a cut upload by ${description} → ${status}`);
      if (status < 400) noteUpload(world, browser, path, body);
      return (body.get("file") as File).name;
    },
    press: async ({ url, controls, buttons }: Form) => {
      const fields = controls.flatMap(({ name, values }) => values.map((value) => [name, value]));
      world.tell(`press "${buttons[0]?.text}" → ${await browser.upload(url, new URLSearchParams(fields))}`);
    },
    reopen: async () => {
      await world.finishScans();
      return browser.open(path);
    },
    fail: (problem: string) => {
      world.fail("uploads are whole", route, `${path} ${problem}`);
    },
  };
}

type Cut = ReturnType<typeof createUploader> & {
  /** The page before and after the cut. */
  readonly before: Page;
  readonly after: Page;
  /** The names of the files that arrived. */
  readonly arrived: readonly string[];
  readonly keyEnding: (index: number) => string;
  readonly paperKey: string;
};

/**
 * May choose three files as the page's script would, and lose the line before the last. The page must then show the
 * files that arrived and their gap, and `tryToClose` must achieve nothing. One of the page's controls then ends the
 * gap. Returns whether it cut.
 */
export async function cutUpload(play: Play, browser: Browser, page: Page, tryToClose?: () => Promise<void>) {
  const chooser = subChooser(play.chooser, "cut upload");
  const form = chooser.pick("form", listBatchForms(page), ({ key }) => key);
  if (!form || !chooser.chance("cut", 0.25)) return false;

  const uploader = createUploader(play, browser, page);
  const before = await uploader.reopen();
  if (hasGap(before)) return false;

  const batch = `f-${hash("sha256", findKey(form)).slice(0, 16)}`;
  const keyEnding = (index: number) => `/${index}/of/${batchSize}/${batch}`;
  const arrived: string[] = [];
  for (const index of chooser.chance("two arrive", 0.5) ? [0, 1] : [0])
    arrived.push(await uploader.send(form, index, keyEnding(index)));

  if (play.world.traits.includes("scan-lag")) checkWaitingRow(await browser.open(page.path), arrived, uploader.fail);

  const cut = { ...uploader, before, after: await uploader.reopen(), arrived, keyEnding, paperKey: findPaperKey(form) };
  checkCut(cut, isReplacement(form));
  await tryToClose?.();

  const ending = chooser.pick("end", listEndings(cut), ({ name }) => name)!;
  const expected = await ending(cut);
  // The first file comes again, as a stalled attempt does.
  await uploader.send(form, 0, keyEnding(0));

  const ended = await uploader.reopen();
  if (hasGap(ended)) uploader.fail(`keeps its gap after ${ending.name}`);
  if (listPages(ended).join() !== expected.join())
    uploader.fail(`shows ${listPages(ended).join()} instead of ${expected.join()} after ${ending.name}`);
  return true;
}

/** Until its scans end, the paper shows the gap that it will have, and takes no file. */
function checkWaitingRow({ main }: Page, arrived: readonly string[], fail: Cut["fail"]) {
  const paper = main.querySelectorAll("[data-paper]").find((one) => one.querySelector("[data-pending]"));
  if (!paper) return;
  if (!listPages({ main: paper }).join().includes(arrived.join()))
    fail("does not show the files that are being checked");
  if (!paper.querySelector(".gap")) fail("does not show the gap that is ahead");
  if (paper.querySelector("form[data-upload]")) fail("takes a file while a gap is ahead");
}

function checkCut({ before, after, arrived, fail }: Cut, replacesPaper: boolean) {
  const pages = listPages(after);
  if (!hasGap(after)) fail(`shows no gap after ${arrived.length} of ${batchSize} files`);
  if (!pages.join().includes(arrived.join())) fail("does not show the files that arrived, in their order");

  // A generated document gives way to any upload.
  const lost = listPages(before).filter((name) => !pages.includes(name) && !isGenerated(name));
  const earlierLists = after.main.querySelectorAll(".way-back").map(textOf).join();
  if (!lost.every((name) => replacesPaper && earlierLists.includes(name))) fail(`has lost ${lost.join()} for good`);
}

const isGenerated = (name: string) => generatedSlots.some((slot) => generatedFileName(slot) === name);

/** Ends a gap, and returns the pages that must then be shown. */
type Ending = (cut: Cut) => Promise<readonly string[]>;

const listEndings = ({ before, after, arrived }: Cut): Ending[] => [
  fillGap,
  dropGap,
  fillDroppedGap,
  ...(findNewWayBack(after, before, arrived) ? [bringBack, replaceWhole] : []),
];

async function fillGap({ after, arrived, keyEnding, send, reopen, fail }: Cut) {
  const added: string[] = [];
  for (let index = arrived.length; index < batchSize; index += 1) {
    const gap = readForms(await reopen()).find((form) => findKey(form).endsWith(keyEnding(index)));
    if (gap) added.push(await send(gap, index));
    else fail(`has no form for file ${index + 1} of ${batchSize}`);
  }
  return listPages(after).flatMap((name) => (name === arrived.at(-1) ? [name, ...added] : name));
}

async function dropGap({ after, press, fail }: Cut) {
  const gap = after.main.querySelector("[data-unfinished]") ?? after.main;
  const form = readForms(after, gap).find((one) => listValues(one, "remove").length > 0);
  if (form) await press(form);
  else fail("has no button that drops its gap");
  return listPages(after);
}

async function fillDroppedGap(cut: Cut) {
  await dropGap(cut);
  const wayBack = findNewWayBack(await cut.reopen(), cut.after, cut.arrived);
  if (wayBack) await cut.press(wayBack);
  else cut.fail("cannot take back a dropped gap");
  return fillGap(cut);
}

async function bringBack({ before, after, arrived, press }: Cut) {
  await press(findNewWayBack(after, before, arrived)!);
  return listPages(before);
}

async function replaceWhole({ after, arrived, paperKey, send, fail }: Cut) {
  const form = readForms(after).find((one) => isReplacement(one) && findPaperKey(one) === paperKey);
  if (!form) fail("cannot replace a paper that has a gap");
  const added = form ? [await send(form, "whole")] : [];
  return listPages(after).flatMap((name) => {
    if (name === arrived[0]) return added;
    return arrived.includes(name) ? [] : name;
  });
}
