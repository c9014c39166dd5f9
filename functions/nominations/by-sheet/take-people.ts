import { awardOf, isAwardCode } from "../../../schemas/catalogue/awards.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { Forbidden, NotFound } from "../../platform/pure/errors.ts";
import { seeOther, show, spreadsheet, type Reply } from "../../platform/reply.ts";
import { sentTable } from "../../platform/sent-table.ts";
import type { World } from "../../ports/deps.ts";
import { mostPeople, peopleSheet } from "./by-sheet.messages.ts";
import type { Purpose } from "./check-people.rules.ts";
import { hindrancesOf, holdPeople } from "./hold-people.ts";
import { readPeople } from "./people-sheet.rules.ts";
import { emptyPeopleSheet } from "./people-workbook.rules.ts";
import { TakePeoplePage } from "./take-people.page.tsx";

const dependencies = [
  providers.clock,
  providers.makeWorkbook,
  providers.nominations,
  providers.peopleLists,
  providers.random,
  providers.readTable,
  providers.registry,
];

type Taking = DepsFrom<typeof dependencies>;

/** Takes people as a spreadsheet, all or none of them, and keeps the list until it is looked over. */
export const takePeople =
  (world: Taking) =>
  async ({ frame, viewer, method, path, query, form, uploaded }: SignedInVisit): Promise<Reply> => {
    if (path.split("?")[0]?.endsWith(".xlsx"))
      return spreadsheet(await world.makeWorkbook(emptyPeopleSheet()), peopleSheet.fileName);
    const asked = method === "POST" ? form : query;
    const seats = viewer.seats.filter(({ role }) => role === "officer");
    const owners = await world.registry.organisations(
      seats.map(({ organisationId }) => organisationId),
    );
    const owner = owners.find(({ id }) => id === asked.get("organisation")) ?? owners[0];
    if (!owner) throw new Forbidden("officer");
    const purpose = { ...(await chosen(world, asked)), owner };
    const obstacles = await hindrancesOf(world)(purpose);
    const shown = { frame, owners, obstacles, ...purpose };
    if (method === "GET" || obstacles.length > 0)
      return show(TakePeoplePage(shown), method === "GET" ? 200 : 422);
    const table = await sentTable(world)(uploaded);
    if (table.outcome !== "read")
      return show(TakePeoplePage({ ...shown, problem: table.outcome }), 422);
    const filled = readPeople(table.rows, peopleSheet.heads);
    if (!filled || filled.length === 0 || filled.length > mostPeople) {
      const problem = !filled ? "no-heads" : filled.length === 0 ? "empty" : "too-large";
      return show(TakePeoplePage({ ...shown, problem }), 422);
    }
    const { wrong, people, namesakes } = await holdPeople(world)(filled, purpose);
    if (wrong.length > 0) return show(TakePeoplePage({ ...shown, wrong }), 422);
    const id = world.random.id("l");
    await world.peopleLists.keep(
      {
        id,
        ownerId: owner.id,
        seasonId: purpose.season.id,
        award: purpose.award,
        at: world.clock.now(),
        people: people.length,
        namesakes: namesakes.slice(0, 20),
        state: "checked",
        done: 0,
      },
      people,
    );
    return seeOther(`/nominations/lists/${id}`);
  };

/** A list is for one award of one season, and for an award that people get. */
const chosen = async (
  { registry }: Pick<World, "registry">,
  asked: URLSearchParams,
): Promise<Omit<Purpose, "owner">> => {
  const award = asked.get("award") ?? "";
  const season = await registry.season(asked.get("season") ?? "");
  if (!season || !isAwardCode(award) || !awardOf(award).for.includes("individual"))
    throw new NotFound("season");
  return { season, award };
};

export const handler = page({
  name: "take-people",
  for: "signed-in",
  files: true,
  run: inject(dependencies, takePeople),
});
