import { findUnreachedRecipients } from "#functions/platform/mails/unreached.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { UndeliveredMails } from "#functions/ports/mail.ts";
import { listUnreachedNames } from "#functions/votes/turnout/unreached.rules.ts";
import { manualReminderId } from "#functions/work/digest/daily-digest.mails.ts";
import { type HeldCount, returnedHolder } from "#functions/work/stalls/held-counts.rules.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Instant, Language } from "#schemas/primitives.ts";
import type { PersonRole, Season, Seat } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { deskMessages } from "../desk.messages.ts";
import type { StalledRow } from "../desk.rules.ts";
import type { Holder } from "./causes.rules.ts";
import { isCountRemindedToday } from "./holder-reminder.rules.ts";

export type BoardRecords = {
  readonly seasons: readonly Season[];
  readonly sessions: readonly SessionSummary[];
  readonly seats: readonly PersonRole[];
  readonly undelivered: UndeliveredMails;
};

/** Loads the name and the people of each holder that the counters have. All reads share their batches. */
export function loadHolders(
  { clock, mailRecords, registry }: Pick<Deps, "clock" | "mailRecords" | "registry">,
  all: readonly HeldCount[],
  { seasons, sessions, seats, undelivered }: BoardRecords,
  language: Language,
): Promise<Holder[]> {
  const now = clock.now();
  const messages = deskMessages[language].holders;
  const mails = [...undelivered.values()].flat();
  const loadHolder = async ([key, counts]: readonly [string, HeldCount[]]): Promise<Holder> => {
    const [{ seat, clusterId, seasonId } = { seat: undefined }] = counts;
    if (!seat) {
      const session = sessions.find(({ id }) => id === key);
      const sent = undelivered.get(key) ?? [];
      const names = session ? listUnreachedNames(session, sent, now) : [];
      const unreached = findUnreachedRecipients(sent, now).filter(({ name }) => names.includes(name));
      return {
        key,
        counts,
        seat,
        name: session?.title ?? messages.returned,
        people: [],
        unreached,
        isRemindedToday: false,
      };
    }
    if (seat.role === "officer") return loadBlocLeader(registry, { key, seat, counts }, now);
    const ids = [...new Set(seats.filter((one) => seatKey(one) === key).map(({ personId }) => personId))];
    const year = seasons.find(({ id }) => id === seasonId)?.year;
    const isLate = counts.some((count) => count.isLate);
    const [people, office, cluster, reminders] = await Promise.all([
      registry.findPeople(ids),
      registry.findOrganisation(seat.organisationId),
      seat.role === "cluster-voter" && clusterId && year ? registry.findCluster(clusterId, year) : undefined,
      mailRecords.findMany(isLate ? ids.map((id) => manualReminderId(id, toLocalDate(now))) : []),
    ]);
    const nationalName = seat.organisationId === nationalAllianceId ? messages.national(seat.role) : undefined;
    return {
      key,
      counts,
      seat,
      name: cluster?.name ?? nationalName ?? office?.province ?? seat.organisationId,
      people: people.map((person) => ({ ...person, phone: [person.phone, office?.phone].find(Boolean) })),
      unreached: findUnreachedRecipients(
        mails.filter(({ personId }) => ids.includes(personId)),
        now,
      ),
      isRemindedToday: ids.length > 0 && reminders.filter(({ state }) => state !== "bounced").length === ids.length,
      isReminderQueued: reminders.some(({ state }) => state === "pending"),
    };
  };
  return Promise.all([...Map.groupBy(all, ({ holder }) => holder)].map(loadHolder));
}

/** A unit's officers would cost a query for each bloc, so the leading unit itself is the contact. */
async function loadBlocLeader(
  registry: Deps["registry"],
  { key, seat, counts }: Pick<Holder, "counts" | "key"> & { readonly seat: Seat },
  now: Instant,
): Promise<Holder> {
  const [first] = counts;
  const [unit, season] = await Promise.all([
    registry.findOrganisation(seat.organisationId),
    first && registry.findSeason(first.seasonId),
  ]);
  const bloc = season && first?.clusterId ? await registry.findCluster(first.clusterId, season.year) : undefined;

  return {
    key,
    seat,
    counts,
    name: bloc?.name ?? unit?.name ?? seat.organisationId,
    people: unit ? [unit] : [],
    unreached: [],
    isRemindedToday: counts.some((count) => isCountRemindedToday(count, now)),
  };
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
  };
}
