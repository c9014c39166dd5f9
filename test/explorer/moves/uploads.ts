import { subChooser } from "../chooser.ts";
import { scanNamePattern } from "../forms/files.ts";
import { fillForm } from "../forms/fill.ts";
import { type Page, readForms } from "../forms/page.ts";
import type { Browser } from "../world/browser.ts";
import type { World } from "../world/world.ts";
import type { Play } from "./play.ts";

export function noteUpload(world: World, browser: Browser, path: string, body: FormData | URLSearchParams) {
  const file = body.get("file");
  if (file instanceof File && scanNamePattern.test(file.name)) world.uploads.push({ name: file.name, browser, path });
}

/** Where scans lag, may upload one more page and leave it unchecked. Returns whether it did. */
export async function uploadInHaste({ world, chooser }: Play, browser: Browser, page: Page) {
  if (!world.traits.includes("scan-lag") || !chooser.chance("haste", 0.5)) return false;
  // A filled paper's first form adds to it, and its second replaces it.
  const form = readForms(page).find(({ isUpload }) => isUpload);
  if (!form) return false;
  const { body, description } = await fillForm(
    { world, browser, form, chooser: subChooser(chooser, "haste"), isDutiful: true },
    { number: 0, wrong: [], fields: {} },
  );
  const status = await browser.upload(form.url, body);
  world.tell(`press ${description} → ${status}, and go on while the file is being checked`);
  if (status < 400) noteUpload(world, browser, page.path, body);
  return true;
}
