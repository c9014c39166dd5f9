import { hash } from "node:crypto";
import { subChooser } from "../chooser.ts";
import { fillForm } from "../forms/fill.ts";
import { type Form, type Page, readForms } from "../forms/page.ts";
import type { Browser } from "../world/browser.ts";
import type { Play } from "./play.ts";
import { noteUpload } from "./uploads.ts";

const findKey = ({ controls }: Form) => controls.find(({ name }) => name === "key")?.values[0] ?? "";

const listPages = ({ main }: Page) => main.querySelectorAll(".file-what > a").map(({ textContent }) => textContent);

/** Lists the forms on which the script lets somebody choose three files. Few replace a paper, so those come alone. */
function listBatchForms(page: Page): Form[] {
  const keys = page.main
    .querySelectorAll("form[data-max-files]")
    .filter((form) => Number(form.getAttribute("data-max-files")) > 3)
    .map((form) => form.querySelector("[name=key]")?.getAttribute("value"));
  const forms = readForms(page).filter((form) => form.isUpload && keys.includes(findKey(form)));
  const replacing = forms.filter((form) => findKey(form).endsWith("/replace/all"));
  return replacing.length > 0 ? replacing : forms;
}

/**
 * May choose three files as the page's script would, and lose the line before the last. The page must then keep its old
 * pages and count the missing ones, and `tryToClose` must achieve nothing. The paper is left whole. Returns whether it cut.
 */
export async function cutUpload(play: Play, browser: Browser, page: Page, tryToClose?: () => Promise<void>) {
  const { world } = play;
  const chooser = subChooser(play.chooser, "cut upload");
  const form = chooser.pick("form", listBatchForms(page), ({ key }) => key);
  if (!form || !chooser.chance("cut", 0.25)) return false;

  const batch = `f-${hash("sha256", findKey(form)).slice(0, 16)}`;
  const send = async (indexes: readonly number[]) => {
    for (const index of indexes) {
      const filling = { world, browser, form, chooser: subChooser(chooser, index), isDutiful: true };
      const { body, description } = await fillForm(filling, { number: 0, wrong: [], fields: {} });
      body.set("key", `${findKey(form)}/${index}/of/3/${batch}`);
      const status = await browser.upload(form.url, body);
      world.tell(`send file ${index + 1} of 3 by ${description} → ${status}`);
      if (status < 400) noteUpload(world, browser, page.path, body);
    }
    await world.finishScans();
    return browser.open(page.path);
  };
  const fail = (problem: string) => {
    world.fail("uploads are whole", page.route, `${page.path} ${problem}`);
  };

  await world.finishScans();
  const before = listPages(await browser.open(page.path));
  const arrived = chooser.integer("arrived", 1, 2);
  const cut = await send([0, 1].slice(0, arrived));
  const notice = cut.main.querySelector("[data-unfinished]");
  if (!notice?.closest(".notice")?.textContent.includes(`còn thiếu ${3 - arrived} tệp`))
    fail(`does not count the files that are missing after ${arrived} of 3`);
  // A form that swaps one faulty page does so at once.
  const swapsPage = findKey(form).includes("/replace/f-");
  if (!swapsPage && before.some((name) => !listPages(cut).includes(name))) fail("lost an old page in a cut upload");
  await tryToClose?.();

  const finish = readForms(cut).find(({ controls }) => controls.some(({ name }) => name === "finish"));
  // The first file comes again, as a stalled attempt does.
  if (!finish || chooser.chance("send the rest", 0.5)) await send([...[1, 2].slice(arrived - 1), 0]);
  else await press(play, browser, finish);
  if ((await browser.open(page.path)).main.querySelector("[data-unfinished]")) fail("stays unfinished");
  return true;
}

async function press({ world, chooser }: Play, browser: Browser, form: Form) {
  const filling = { world, browser, form, chooser: subChooser(chooser, "finish"), isDutiful: true };
  const { body, description } = await fillForm(filling, { number: 0, wrong: [], fields: {} });
  world.tell(`press ${description} → ${await browser.upload(form.url, body)}`);
}
