import type { Decision } from "../../../schemas/decision.ts";
import * as providers from "../../adapters/providers.ts";
import { signingSeat } from "../../decisions/ask-signer.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { unreachedBy } from "../../platform/mails/unreached.rules.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { deskSeat } from "../../platform/pure/permissions.ts";
import { show, type Reply } from "../../platform/reply.ts";
import { unreachedIn } from "../../votes/unreached.rules.ts";
import { remindedToday } from "../../nominations/reminded-today.ts";
import { rowsOf } from "../desk-rows.ts";
import { seatKey } from "../desk.rules.ts";
import { stalledRows, withStalls } from "./stalled-rows.ts";
import { isFiltered, readDeskFilter } from "./desk-filter.rules.ts";
import { DeskPage, type DeskSaid, deskSaid } from "./desk.page.tsx";
import { openOnes } from "./list-desk.ts";

/** Sessions and decisions beside the list, those that end soonest; each has a page with all of them. */
const mostUnderWay = 25;

/** Stalled nominations that stand before the list of all. */
const mostStalled = 20;

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.mailRecords,
  providers.nominations,
  providers.registry,
  providers.sessions,
  providers.stalls,
];

/** The board of what is open: what does not move and why, who has what, until when, and whether mails arrived. */
export const showDesk =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, query }: SignedInVisit): Promise<Reply> => {
    if (!deskSeat(viewer)) throw new Forbidden("desk");
    const filter = readDeskFilter(query);
    const cursor = query.get("after") ?? undefined;
    const now = world.clock.now();
    const part = query.get("stalled") ?? undefined;
    // Whoever looks for something else has seen them.
    const isAsked = part !== undefined || (cursor === undefined && !isFiltered(filter));
    const [worst, list, seasons, open, unsigned, office, inVain, objections, before] =
      await Promise.all([
        isAsked ? world.stalls.worst(mostStalled, part) : undefined,
        openOnes(world)(filter, cursor),
        world.registry.seasons(),
        world.sessions.unfinished(mostUnderWay),
        isAsked ? world.decisions.unfinished(mostUnderWay) : [],
        world.registry.offices(dayOf(now)),
        world.mailRecords.inVain(now),
        isAsked ? world.nominations.openObjections() : [],
        remindedToday(world)(query),
      ]);
    const signers = office
      .filter((seat) => seatKey(seat) === seatKey(signingSeat))
      .map(({ personId }) => personId);
    const mailsAbout = (id: string) => inVain.get(id) ?? [];
    const [stalled, rows] = await Promise.all([
      worst && stalledRows(world)(worst.items),
      withStalls(world)(list.items, rowsOf(world, list.items, inVain, now)),
    ]);
    const stuckSigners = ({ id }: Decision) =>
      unreachedBy(mailsAbout(id), now)
        .filter(({ personId }) => signers.includes(personId))
        .map(({ name }) => name);
    const unreached = new Map([
      ...open.map((one) => [one.id, unreachedIn(one, mailsAbout(one.id), now)] as const),
      ...unsigned.map((one) => [one.id, stuckSigners(one)] as const),
    ]);
    return show(
      DeskPage({
        frame,
        stalled: stalled && {
          rows: stalled,
          all: query.get("all") === "yes",
          more:
            worst?.next === undefined
              ? undefined
              : `/desk?${new URLSearchParams({ stalled: worst.next }).toString()}#stalled`,
        },
        rows,
        filter,
        seasons,
        sessions: open,
        decisions: unsigned,
        objections,
        unreached,
        more: list.next === undefined ? undefined : deskAddress(query, list.next),
        sheet: deskAddress(query, undefined).replace("/desk", "/desk/sheet.xlsx"),
        first: cursor === undefined ? undefined : deskAddress(query, undefined),
        said: saidOf(query.get("said")),
        remindedBefore: before,
        helped: { done: countIn(query.get("done")), left: countIn(query.get("left")) },
      }),
    );
  };

const deskAddress = (query: URLSearchParams, after: string | undefined): string => {
  const next = new URLSearchParams(query);
  next.delete("after");
  for (const told of ["said", "mail", "done", "left", "stalled", "all"]) next.delete(told);
  if (after !== undefined) next.set("after", after);
  const text = next.toString();
  return text === "" ? "/desk" : `/desk?${text}`;
};

const saidOf = (said: string | null): DeskSaid | undefined => deskSaid.find((one) => one === said);

const countIn = (text: string | null): number => (/^\d{1,3}$/.test(text ?? "") ? Number(text) : 0);

export const handler = page({
  name: "show-desk",
  for: "signed-in",
  // What is looked for by name takes longest.
  run: inject(dependencies, showDesk),
});
