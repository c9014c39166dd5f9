import { readForms, readLinks } from "../forms/page.ts";
import { describePerson, findPerson } from "../world/directory.ts";
import type { Play } from "./play.ts";
import { walk } from "./walk.ts";

/** These links of a dossier's trace end or hold it, and remove no cause. */
const ending = /\/(freeze|refuse)$/u;

/** Follows each link that a stalled dossier offers, and sends the form that it leads to. */
export async function followRemedies(play: Play, who: string, id: string): Promise<void> {
  const { world } = play;
  const person = findPerson(world, who);
  const browser = person && (await world.browsers.signIn(person));
  if (!browser) return;
  const dossier = await browser.open(`/nominations/${id}`);
  const actions = dossier.main.querySelector(".trace .acts");
  const links = actions ? readLinks(dossier, actions).filter(({ route }) => !ending.test(route)) : [];
  for (const { path, route, text } of links) {
    const page = await browser.open(path);
    world.tell(`As ${describePerson(world, person)}, follow “${text}” from ${id} to ${path} (${page.status})`);
    // A cluster that is too small takes every alliance that its form offers.
    const members = readForms(page)
      .flatMap(({ controls }) => controls)
      .find(({ name, type }) => name === "members" && type === "checkbox");
    const isCluster = members && route.startsWith("/registry/clusters/");
    await walk(play, browser, page, {
      isDutiful: true,
      ...(route.startsWith("/registry/") && { goal: route, sending: "once" }),
      ...(isCluster && { fields: { members: members.options } }),
    });
    // One remedy may have made the others needless.
    await play.settle();
    if (!isStalled(play, id)) return;
  }
}

export const isStalled = ({ world: { records } }: Pick<Play, "world">, id: string): boolean =>
  records.find("nomination", id)?.state === "in-stage" &&
  records.all("stall").some(({ stall }) => stall?.nominationId === id);
