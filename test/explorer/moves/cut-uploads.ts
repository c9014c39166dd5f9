import { hash } from "node:crypto";
import { subChooser } from "../chooser.ts";
import { fillForm } from "../forms/fill.ts";
import { type Form, type Page, readForms } from "../forms/page.ts";
import type { Browser } from "../world/browser.ts";
import type { Play } from "./play.ts";
import { noteUpload } from "./uploads.ts";

const findKey = ({ controls }: Form) => controls.find(({ name }) => name === "key")?.values[0] ?? "";

const isGap = (form: Form) => findKey(form).includes("/of/");

/** Lists the files that the page shows as parts of their papers. */
const listPages = ({ main }: Page) =>
  main
    .querySelectorAll(".file-what > a")
    .filter((link) => !link.closest("[data-unfinished]"))
    .map(({ textContent }) => textContent);

/** Lists the forms on which the script lets somebody choose three files. Few replace a paper, so those come alone. */
function listBatchForms(page: Page): Form[] {
  const keys = page.main
    .querySelectorAll("form[data-max-files]")
    .filter((form) => Number(form.getAttribute("data-max-files")) > 3)
    .map((form) => form.querySelector("[name=key]")?.getAttribute("value"));
  const forms = readForms(page).filter((form) => form.isUpload && keys.includes(findKey(form)) && !isGap(form));
  const replacing = forms.filter((form) => findKey(form).endsWith("/replace/all"));
  return replacing.length > 0 ? replacing : forms;
}

/**
 * May choose three files as the page's script would, and lose the line before the last. The page must then keep its old
 * pages and offer the gap, and `tryToClose` must achieve nothing. The version is then filled, accepted or dropped.
 * Returns whether it cut.
 */
export async function cutUpload(play: Play, browser: Browser, page: Page, tryToClose?: () => Promise<void>) {
  const { world } = play;
  const chooser = subChooser(play.chooser, "cut upload");
  const form = chooser.pick("form", listBatchForms(page), ({ key }) => key);
  if (!form || !chooser.chance("cut", 0.25)) return false;

  const batch = `f-${hash("sha256", findKey(form)).slice(0, 16)}`;
  const ending = (index: number) => `/${index}/of/3/${batch}`;
  const fill = async (target: Form, index: number) => {
    const filling = { world, browser, form: target, chooser: subChooser(chooser, index), isDutiful: true };
    return fillForm(filling, { number: 0, wrong: [], fields: {} });
  };
  const send = async (target: Form, index: number, { body, description }: Awaited<ReturnType<typeof fill>>) => {
    if (!isGap(target)) body.set("key", findKey(target) + ending(index));
    const status = await browser.upload(target.url, body);
    world.tell(`send file ${index + 1} of 3 by ${description} → ${status}`);
    if (status < 400) noteUpload(world, browser, page.path, body);
  };
  const reopen = async () => {
    await world.finishScans();
    return browser.open(page.path);
  };
  const fail = (problem: string) => {
    world.fail("uploads are whole", page.route, `${page.path} ${problem}`);
  };

  const opened = await reopen();
  if (opened.main.querySelector("[data-unfinished]")) return false;
  const before = listPages(opened);
  const arrived = chooser.integer("arrived", 1, 2);
  const first = await fill(form, 0);
  await send(form, 0, first);
  if (arrived > 1) await send(form, 1, await fill(form, 1));

  const cut = await reopen();
  if (!cut.main.querySelector("[data-unfinished]")?.textContent.includes(`Mới nhận ${arrived} trong 3 tệp`))
    fail(`does not count the files that are missing after ${arrived} of 3`);
  if (listPages(cut).join() !== before.join()) fail("changed its pages in a cut upload");
  await tryToClose?.();

  const way = chooser.pick("end", ["fill", "accept", "drop"] as const);
  if (way === "fill") {
    for (let index = arrived; index < 3; index += 1) {
      const gap = readForms(await reopen()).find((one) => findKey(one).endsWith(ending(index)));
      if (gap) await send(gap, index, await fill(gap, index));
      else fail(`has no form for file ${index + 1} of 3`);
    }
  } else await end(play, browser, cut, way === "drop");
  // The first file comes again, as a stalled attempt does.
  if (way !== "drop") await send(form, 0, first);

  const after = await reopen();
  if (after.main.querySelector("[data-unfinished]")) fail("stays unfinished");
  if (way === "drop" && listPages(after).join() !== before.join()) fail("changed its pages for a dropped version");
  return true;
}

async function end({ world }: Play, browser: Browser, { main, url }: Page, isDropped: boolean) {
  const form = main.querySelector("[data-unfinished] > form");
  const fields = form?.querySelectorAll("input").map(({ attributes }) => [attributes["name"]!, attributes["value"]!]);
  const body = new URLSearchParams([...(fields ?? []), ...(isDropped ? [["keep", "old"]] : [])]);
  const status = await browser.upload(new URL(form?.getAttribute("action") ?? "", url), body);
  world.tell(`${isDropped ? "drop" : "accept"} the unfinished version → ${status}`);
}
