import { type Page, textOf } from "../forms/page.ts";
import type { World } from "../world/world.ts";

/** A file that the bucket took is in a record, or the page of its form or an email names it. */
export async function checkUploads({ uploads, records, emails, fail }: World) {
  for (const { name, browser, path } of uploads.splice(0)) {
    if (records.mentionsFile(name) || emails.some(({ text }) => text.includes(name))) continue;
    const page = await browser.open(path);
    if (!textOf(page.main).includes(name))
      fail("uploads are kept", page.route, `${name} was uploaded at ${path}, and vanished unannounced`);
  }
}

/** Ends the check of the uploads that a page calls too late, because its reader may dismiss that notice within the step. */
export function noteLateUploads({ uploads }: World, { main }: Page) {
  const lateNames = main.querySelectorAll("[data-late]").map((line) => textOf(line));
  const unannounced = uploads.splice(0).filter(({ name }) => !lateNames.includes(name));
  uploads.push(...unannounced);
}
