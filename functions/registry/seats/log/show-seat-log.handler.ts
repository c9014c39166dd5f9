import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import type { Language } from "#schemas/primitives.ts";
import type { SeatEvent, SeatLogHead } from "#schemas/registry/seat-change.ts";
import { seatsInLog } from "#schemas/rules/registry/seat-log.rules.ts";
import { seatLogMessages } from "./seat-log.messages.ts";
import { SeatLogPage } from "./seat-log.page.tsx";

const eventsPerPage = 200;

const dependencies = [providers.registry, providers.seatChanges];

/** Shows the log of role changes to holders of decision-making roles. */
export async function showSeatLog(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, query, viewer }: SignedInRequest,
): Promise<Reply> {
  const end = await deps.seatChanges.getLogHead();
  const range = selectRange(end, query.get("after"));
  const items = (await deps.seatChanges.listChain(range)).toReversed();
  const next = range.first > 1 ? String(range.first) : undefined;

  // A province's own seasons and blocs are not the council's or the chairman's to read.
  const events = findDeskSeat(viewer)
    ? items
    : items.map((event) => ("ownedBy" in event.facts ? withoutDetails(event, pageContext.language) : event));
  return htmlReply(pageContext, SeatLogPage, {
    events,
    next,
    end,
    names: await loadNames(deps, events),
  });
}

/** The page continues below the event numbered `after`. Any other value starts the list again. */
function selectRange({ version }: SeatLogHead, after: string | null): { first: number; last: number } {
  const shown = Number(after);
  const last = Number.isInteger(shown) && shown > 1 && shown <= version ? shown - 1 : version;
  return { first: Math.max(1, last - eventsPerPage + 1), last };
}

/** The event stays in the list, so that the count still matches the hash chain. */
const withoutDetails = (event: SeatEvent, language: Language): SeatEvent => ({
  ...event,
  facts: { name: seatLogMessages[language].provincial },
});

async function loadNames(
  { registry }: Pick<Deps, "registry">,
  events: readonly SeatEvent[],
): Promise<ReadonlyMap<string, string>> {
  const actors = events.flatMap(({ actor }) => (actor.kind === "person" ? [actor.personId] : []));
  const holders = seatsInLog(events).map(({ personId }) => personId);
  const erased = events.flatMap(({ kind, facts }) => (kind === "erased" ? (facts.person ?? []) : []));
  const [people, organisations] = await Promise.all([
    registry.findPeople([...actors, ...holders, ...erased]),
    registry.findOrganisations(events.flatMap(({ facts }) => facts.organisation ?? [])),
  ]);
  return new Map([...people, ...organisations].map(({ id, name }) => [id, name]));
}

export const handler = page({
  name: "show-seat-log",
  for: audiences.reportReaders,
  run: inject(dependencies, showSeatLog),
});
