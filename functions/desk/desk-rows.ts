import { nationalAllianceId } from "../../schemas/catalogue/national-alliance.ts";
import type { ListedNomination } from "../../schemas/nomination.ts";
import type { Instant } from "../../schemas/primitives.ts";
import type { Seat } from "../../schemas/registry.ts";
import { unreachedBy } from "../platform/mails/unreached.rules.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { fewAtOnce } from "../platform/pure/few-at-once.ts";
import { workingDaysBetween } from "../../schemas/values/working-days.ts";
import { mayReassign } from "../nominations/follow/desk-acts.rules.ts";
import { waitsForDraft } from "../nominations/waiting/waiting.rules.ts";
import type { World } from "../ports/deps.ts";
import type { MailsInVain } from "../ports/mail.ts";
import { isOverdue } from "./board/desk-filter.rules.ts";
import { nobodyMayReview, seatKey, type DeskRow } from "./desk.rules.ts";

/** Nominations as the desk sees them, with whom the mails of `inVain` have not reached. */
export const rowsOf = async <Listed extends ListedNomination>(
  { registry, ...world }: Pick<World, "nominations" | "registry">,
  nominations: readonly Listed[],
  inVain: MailsInVain,
  now: Instant,
): Promise<(DeskRow & { readonly nomination: Listed })[]> => {
  const seats = new Map(
    nominations.flatMap((nomination) => {
      const holder = awaitedSeat(nomination);
      return holder ? [[seatKey(holder), holder] as const] : [];
    }),
  );
  const officers = [...seats.values()].filter(({ role }) => role === "officer");
  const offices = (await registry.offices(dayOf(now))).filter((seat) => seats.has(seatKey(seat)));
  const [organisations, known, own, stages] = await Promise.all([
    registry.organisations([...seats.values()].map(({ organisationId }) => organisationId)),
    registry.people(offices.map(({ personId }) => personId)),
    fewAtOnce(officers, (seat) => registry.holdersOf(seat, dayOf(now))),
    world.nominations.stagesOf(nominations.filter(({ id }) => inVain.has(id))),
  ]);
  const names = new Map(organisations.map(({ id, name }) => [id, name]));
  const office = offices.flatMap((role) => {
    const person = known.find(({ id }) => id === role.personId);
    return person ? [{ person, role }] : [];
  });
  const holders = [...office, ...own.flat()];
  const people = Map.groupBy(holders, ({ role }) => seatKey(role));
  return nominations.map((nomination) => {
    const { id, due } = nomination;
    const holder = awaitedSeat(nomination);
    const stage = stages.find(({ nominationId }) => nominationId === id);
    const here = (holder && people.get(seatKey(holder))) ?? [];
    const ids = here.map(({ person }) => person.id);
    // The mail of the day stands for all that waits for its reader.
    const mails = [id, ...ids].flatMap((one) => inVain.get(one) ?? []);
    return {
      nomination,
      holder: {
        organisation: (holder && names.get(holder.organisationId)) ?? "",
        people: here.map(({ person }) => person.name),
      },
      overdue: isOverdue(nomination, now),
      daysLeft: due === undefined ? undefined : workingDaysBetween(now, due),
      unreached: unreachedBy(mails, now).filter(({ personId }) => ids.includes(personId)),
      nobodyMayReview: mayReassign(nomination) && nobodyMayReview(stage, ids),
    };
  });
};

/** Whose turn it is: nobody can sign what the desk has not drawn up. */
const awaitedSeat = (nomination: ListedNomination): Seat | undefined =>
  waitsForDraft(nomination)
    ? { role: "desk", organisationId: nationalAllianceId }
    : nomination.holder;
