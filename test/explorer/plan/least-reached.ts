import { byId, type Chooser } from "../chooser.ts";
import type { Sighting } from "../coverage.ts";
import { readForms } from "../forms/page.ts";
import type { Move } from "../moves/step.ts";
import { allianceOf, findPerson, unitsOf } from "../world/directory.ts";
import { dakLak } from "../world/registry.ts";
import { allRoutes, isLeftOut, needsLink } from "../world/routes.ts";
import type { World } from "../world/world.ts";
import { administrator, desk } from "./scenes.ts";

const maxRoutes = 6;
const maxProbes = 8;

/** Goes to a route that the run has reached least, as somebody for whom it opens. */
export async function planLeastReached(world: World, chooser: Chooser): Promise<Move[]> {
  const routes = chooser.order(
    "route",
    allRoutes.filter(({ path }) => !isLeftOut(path) && !path.includes("+}")),
    ({ key }) => key,
    ({ key, method }) => (method === "POST" ? 4 : 1) / (1 + 8 * world.coverage.successes(key)) ** 2,
  );
  for (const { method, path: route } of routes.slice(0, maxRoutes)) {
    const intent = { goal: route, isDutiful: chooser.chance("dutiful", 0.7) };
    if (needsLink(route)) {
      const link = route.slice(0, route.indexOf("{link}") + "{link}".length);
      const fitting = world.emails.filter(({ links }) => links.some((one) => one.route === link));
      const email = chooser.pick("email", fitting.slice(-5), ({ to, subject }) => to + subject);
      if (email) return [{ move: "email", to: email.to, subject: email.subject, link, ...intent }];
      continue;
    }
    const entries = [
      ...chooser.order("form", world.coverage.sightings(`POST ${route}`)).slice(0, 2),
      ...listEntries(world, chooser, route),
    ];
    for (const { who, path } of entries.slice(0, maxProbes)) {
      const person = findPerson(world, who);
      const browser = person ? await world.browsers.signIn(person) : world.browsers.anonymous();
      const page = await browser?.open(path);
      if (!page) continue;
      const hasForm = readForms(page, page.root).some((form) => form.route === route);
      const fits = page.status < 400 && (method === "GET" ? page.route === route : hasForm);
      if (fits || page.status >= 500) return [{ move: "visit", ...(person && { who: person.id }), path, ...intent }];
    }
  }
  return [];
}

/** Lists links to the route that people were shown, then paths made from the ids of known records. */
function listEntries(world: World, chooser: Chooser, route: string): Sighting[] {
  const { records, coverage, year } = world;
  const hasPage = allRoutes.some(({ key }) => key === `GET ${route}`);
  const pattern = hasPage ? route : route.replace(/^\/desk(?=\/nom)/, "").replace(/\/[^/]*$/, "") || "/";
  const latest = <Item extends { id: string }>(items: Item[]) => chooser.pick("record", items, byId);
  const nomination = chooser.pick("nomination", records.all("nomination"), byId, ({ state }) =>
    state === (/^\/nominations\/\{id\}\/(?!.*\.pdf)/.test(route) ? "draft" : "in-stage") ? 10 : 1,
  );
  const unit = nomination?.ownerId ?? unitsOf(world, dakLak)[0]?.id;
  const session = chooser.pick("session", records.all("session"), byId, ({ state }) => (state === "open" ? 10 : 1));
  const decision = latest(records.all("decision"));
  const idsBySection: Record<string, string | undefined> = {
    sessions: session?.id,
    decisions: decision?.id,
    meetings: latest(records.all("meeting"))?.id,
    submissions: latest(records.all("submission"))?.id,
    "earlier-awards": latest(records.all("earlierAward"))?.id,
    province: records.all("earlierAward").findLast(({ listed }) => listed)?.listed?.listId,
  };
  const group = latest(records.all("cluster"))?.id;
  const values: Record<string, string | number | undefined> = {
    id: idsBySection[pattern.split("/")[1]!] ?? nomination?.id,
    nomination: nomination?.id,
    unit,
    organisation: unit,
    role: "officer",
    person: chooser.pick("voter", session?.electorate ?? [], ({ personId }) => personId)?.personId,
    season: latest(records.all("season"))?.id,
    cluster: group,
    bloc: group,
    year,
    campaign: records.all("season").find(({ campaignId }) => campaignId)?.campaignId,
    alliance: records.all("organisation").findLast(({ predecessors }) => predecessors.length > 0)?.id,
    number: decision?.number,
    act: chooser.pick("act", ["correct", "change", "revoke"]),
  };
  const path = pattern.replaceAll(/\{(\w+)\}/g, (whole, name: string) => String(values[name] ?? whole));
  const people = [
    `officer@${unit}`,
    `reviewer@${allianceOf(world, unit ?? "")?.id}`,
    desk,
    administrator,
    session?.openedBy,
    undefined,
  ];
  return [
    ...chooser.order("seen", coverage.sightings(pattern)).slice(0, 3),
    ...(path.includes("{") ? [] : chooser.order("who", people, String).map((who) => ({ who, path }))),
  ];
}
