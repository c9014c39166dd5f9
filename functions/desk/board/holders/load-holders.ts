import { findTie } from "#functions/nominations/turn/interruption.rules.ts";
import { findUnreachedRecipients } from "#functions/platform/mails/unreached.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { UndeliveredMails } from "#functions/ports/mail.ts";
import { listUnreachedOfSession } from "#functions/votes/turnout/unreached.rules.ts";
import { type HeldCount, returnedHolder } from "#functions/work/stalls/held-counts.rules.ts";
import { loadRemindersOfDay } from "#functions/work/stalls/reminded-today.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Instant, Language } from "#schemas/primitives.ts";
import type { Cluster, PersonRole, Season, Seat } from "#schemas/registry/registry.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { deskMessages } from "../desk.messages.ts";
import type { StalledRow } from "../desk.rules.ts";
import type { Holder } from "./holder.rules.ts";
import { loadUnitReminders } from "./unit-reminders.ts";

export type BoardRecords = {
  readonly seasons: readonly Season[];
  readonly sessions: readonly SessionSummary[];
  readonly seats: readonly PersonRole[];
  readonly undelivered: UndeliveredMails;
};

type HolderDeps = Pick<Deps, "clock" | "mailRecords" | "registry">;
type HolderDetails = Omit<Holder, "counts" | "key" | "seat">;
type HeldAtSeat = { readonly seat: Seat; readonly counts: readonly HeldCount[] };

/** Loads the name and the people of each holder that the counters have. All reads share their batches. */
export async function loadHolders(
  deps: HolderDeps,
  all: readonly HeldCount[],
  records: BoardRecords,
  language: Language,
): Promise<Holder[]> {
  const byHolder = [...Map.groupBy(all, ({ holder }) => holder)];
  const holders = await Promise.all(
    byHolder.map(async ([key, counts]) => {
      const seat = counts[0]?.seat;
      if (seat) return { key, counts, seat, ...(await loadSeatHolder(deps, { seat, counts }, records, language)) };

      const holder = { key, counts, seat, ...describeSeatless(key, records, deps.clock.now(), language) };
      if (key === returnedHolder) return holder;

      const session = records.sessions.find(({ id }) => id === key);
      const [organisers, chairs] = await Promise.all([
        loadOrganisers(deps, counts, records, language),
        deps.registry.findPeople(findTie(session, deps.clock.now())?.askedIds ?? []),
      ]);
      return { ...holder, organisers, people: chairs };
    }),
  );
  if (!all.some(({ holder, isLate }) => holder === returnedHolder && isLate)) return holders;

  // The page has made these queries already, so they cost no request.
  const { isReminderQueued } = await loadUnitReminders(deps, holders);
  return holders.map((holder) => (holder.key === returnedHolder ? { ...holder, isReminderQueued } : holder));
}

async function loadOrganisers(
  deps: HolderDeps,
  counts: readonly HeldCount[],
  records: BoardRecords,
  language: Language,
) {
  const seats = counts.map(({ role, placeId }) => ({ role, organisationId: placeId }));
  const organisers = [...new Map(seats.map((seat) => [seatKey(seat), seat]))].map(
    async ([key, seat]) => [key, await loadSeatHolder(deps, { seat, counts }, records, language)] as const,
  );
  return new Map(await Promise.all(organisers));
}

/** Describes a vote in progress, or else the units with a returned dossier. */
function describeSeatless(
  key: string,
  { sessions, undelivered }: BoardRecords,
  now: Instant,
  language: Language,
): HolderDetails {
  const session = sessions.find(({ id }) => id === key);
  return {
    name: session?.title ?? deskMessages[language].holders.returned,
    people: [],
    unreached: session ? listUnreachedOfSession(session, undelivered.get(key) ?? [], now) : [],
    isRemindedToday: false,
  };
}

async function loadSeatHolder(
  { clock, mailRecords, registry }: HolderDeps,
  held: HeldAtSeat,
  { seasons, seats, undelivered }: BoardRecords,
  language: Language,
): Promise<HolderDetails> {
  const { seat, counts } = held;
  const now = clock.now();
  const today = toLocalDate(now);
  // An officer holds the vote of the bloc that her unit leads.
  const candidates = seat.role === "officer" ? await registry.listSeatsByOrganisation(seat.organisationId) : seats;
  const inForce = candidates.filter((one) => seatKey(one) === seatKey(seat) && isInForce(one, today));
  const ids = [...new Set(inForce.map(({ personId }) => personId))];
  const isLate = counts.some((count) => count.isLate);
  const [people, office, cluster, reminders] = await Promise.all([
    registry.findPeople(ids),
    registry.findOrganisation(seat.organisationId),
    findLedCluster(registry, held, seasons),
    loadRemindersOfDay(mailRecords, isLate ? ids : [], today),
  ]);

  const isNational = seat.organisationId === nationalAllianceId;
  const nationalName = isNational ? deskMessages[language].holders.national(seat.role) : undefined;
  const officeName = seat.role === "officer" ? office?.name : office?.province;
  const mails = [...undelivered.values()].flat().filter(({ personId }) => ids.includes(personId));
  return {
    name: cluster?.name ?? nationalName ?? officeName ?? seat.organisationId,
    people: people.map((person) => ({ ...person, phone: [person.phone, office?.phone].find(Boolean) })),
    appointedOn: inForce.map(({ from }) => from),
    unreached: findUnreachedRecipients(mails, now),
    isRemindedToday: ids.length > 0 && reminders.filter(({ state }) => state !== "bounced").length === ids.length,
    isReminderQueued: reminders.some(({ state }) => state === "pending"),
  };
}

/** Finds the cluster or bloc whose vote a seat must open. */
async function findLedCluster(
  registry: HolderDeps["registry"],
  { seat, counts: [first] }: HeldAtSeat,
  seasons: readonly Season[],
): Promise<Cluster | undefined> {
  const isLeader = seat.role === "cluster-voter" || seat.role === "officer";
  if (!isLeader || first?.clusterId === undefined) return undefined;

  const season = seasons.find(({ id }) => id === first.seasonId) ?? (await registry.findSeason(first.seasonId));
  return season && registry.findCluster(first.clusterId, season.year);
}

/** On a national board, a province's own nomination and one without a stage are in no counter, so their holder is read from them. */
export function toUncountedHolder(key: string, { holder, wait }: StalledRow, language: Language): Holder {
  const messages = deskMessages[language].holders;
  const isReturned = key === returnedHolder;
  return {
    key,
    counts: [],
    seat: isReturned ? undefined : wait.seat,
    name: isReturned ? messages.returned : holder.organisation || messages.system,
    people: isReturned ? [] : wait.holders,
    unreached: [],
    isRemindedToday: wait.isRemindedToday,
    isReminderQueued: wait.isReminderQueued === true,
  };
}
