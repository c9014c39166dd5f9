import type { Slot } from "#schemas/catalogue/documents/slots.ts";
import { subChooser } from "../chooser.ts";
import type { Page } from "../forms/page.ts";
import type { Browser } from "../world/browser.ts";
import type { Play } from "./play.ts";
import { walk } from "./walk.ts";

const listFileIds = ({ main }: Page, slot: Slot) => main.querySelectorAll(`#${slot} [id^=f-]`).map(({ id }) => id);

/** Mostly accepts the papers that a dossier's page offers from another dossier. Returns the slots that this filled. */
export async function reusePapers(play: Play, browser: Browser, id: string, slots: readonly Slot[]): Promise<Slot[]> {
  const { world, chooser } = play;
  const path = `/nominations/${id}/files`;
  const reused: Slot[] = [];
  let page = await browser.open(path);
  for (const slot of slots) {
    const offer = `[name=reuse][value=${slot}]`;
    const form = page.main.querySelector(offer)?.closest("form");
    if (!form || !chooser.chance(`reuse ${slot}`, 0.8)) continue;

    const ownIds = listFileIds(page, slot);
    // The walk would take any form of the page, such as an upload.
    for (const other of page.root.querySelectorAll("form")) if (other !== form) other.remove();
    const intent = {
      goal: "/nominations/{id}/files",
      fields: { reuse: [slot] },
      isDutiful: true,
      sending: "once",
    } as const;
    await walk({ ...play, chooser: subChooser(chooser, `reuse ${slot}`) }, browser, page, intent);

    page = await browser.open(path);
    if (listFileIds(page, slot).every((fileId) => ownIds.includes(fileId))) {
      world.fail("offered actions work", `reuse ${slot}`, `${path} offered a paper for ${slot}, and did not take it`);
      continue;
    }
    world.coverage.noteReuse(slot);
    reused.push(slot);
  }
  return reused;
}
