import type { ListedPerson } from "../../../schemas/people-list.ts";
import * as providers from "../../adapters/providers.ts";
import { inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { papersMissing } from "../checklist.rules.ts";
import { findPeopleList } from "../find-people-list.ts";
import { listPapers, nominationOf } from "./people-list.rules.ts";
import { bringOn, type Bringing, saveList } from "./bring-on.ts";
import type { Purpose } from "./check-people.rules.ts";
import { hindrancesOf, holdPeople } from "./hold-people.ts";
import { NominatePeoplePage, NominatingPeoplePage } from "./nominate-people.page.tsx";

/** Shows a list that was checked, makes a dossier of each person on it, and sends all of them in. */
export const nominatePeople =
  (world: Bringing) =>
  async ({ frame, viewer, method, params, path }: SignedInVisit): Promise<Reply> => {
    const { list, seat } = await findPeopleList(world)(viewer, params["list"]);
    const [season, owner, people, files] = await Promise.all([
      world.registry.season(list.seasonId),
      world.registry.organisation(list.ownerId),
      world.peopleLists.people(list.id),
      world.peopleLists.files(list.id),
    ]);
    if (!season || !owner) throw new NotFound("season");
    const purpose = { season, owner, award: list.award };
    const papers = listPapers(list, files);
    const shown = { frame, purpose, people, papers };
    if (method === "POST") {
      if (list.state === "checked") {
        if (!(await stands(world, people, purpose)))
          return show(NominatePeoplePage({ ...shown, list, stale: true }), 409);
        await saveList(world)({ ...list, state: "drafted" });
      } else if (list.done === people.length && papersMissing(papers) === 0)
        await saveList(world)({ ...list, state: "submitted", done: 0 });
      return seeOther(path);
    }
    if (list.state === "checked") return show(NominatePeoplePage({ ...shown, list }));
    const now = await bringOn(world)({ list, people, papers, seat, purpose });
    if (now.done < people.length) {
      const reply = await show(NominatingPeoplePage({ frame, list: now }));
      return { ...reply, headers: { ...reply.headers, refresh: "1" } };
    }
    const ids = people.map((person) => nominationOf(world.digester, list, person));
    const made = await world.nominations.findMany(ids);
    return show(NominatePeoplePage({ ...shown, list: now, made }));
  };

/** Whether everything is still as it was when the list was checked. */
const stands = async (
  world: Pick<World, "clock" | "nominations" | "registry">,
  people: readonly ListedPerson[],
  purpose: Purpose,
): Promise<boolean> => {
  const filled = people.map((person) => ({ person, errors: [], at: () => "" }));
  const [obstacles, { wrong }] = await Promise.all([
    hindrancesOf(world)(purpose),
    holdPeople(world)(filled, purpose),
  ]);
  return obstacles.length + wrong.length === 0;
};

export const handler = page({
  name: "nominate-people",
  for: "signed-in",
  run: inject(
    [
      providers.clock,
      providers.digester,
      providers.executions,
      providers.links,
      providers.mailer,
      providers.nominations,
      providers.peopleLists,
      providers.publicUrl,
      providers.registry,
    ],
    nominatePeople,
  ),
});
