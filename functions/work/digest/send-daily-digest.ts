import { toMailId } from "#functions/platform/mails/envelope.mails.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { listHolderIds } from "#functions/who-may-act/list-holder-ids.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Person, Seat } from "#schemas/registry/registry.ts";
import { addSeconds, endOfDay, toLocalDate } from "#schemas/values/dates.ts";
import { isWorkingHour, nextWorkingTime } from "#schemas/values/working-days.ts";
import { type Party, seatKey } from "#schemas/work/obligation.ts";
import { loadTasks } from "../records/load-tasks.ts";
import type { WorkDeps } from "../records/work-deps.ts";
import { dailyDigestId, buildDailyDigestMail } from "./daily-digest.mails.ts";
import {
  type DailyDigest,
  isNews,
  type LastDailyDigest,
  listRecentNews,
  selectDailyDigest,
} from "./daily-digest.rules.ts";
import { loadRevisingUnits } from "./load-revising-units.ts";
import { selectOutdatedNews } from "./outdated-news.ts";
import { restateAwards } from "./restate-awards.ts";

export type DailyDigestDeps = WorkDeps & Pick<Deps, "mailer" | "mailRecords" | "publicUrl">;

/** How far back to look for the previous digest. Longer than the longest holiday, Tết. */
const lookBackDays = 14;

type EarlierDigests = {
  /** The newest, or else the start of the look-back period. */
  readonly last: LastDailyDigest;
  readonly unsent: readonly Mail[];
};

const noEarlierDigests: EarlierDigests = { last: { at: "" }, unsent: [] };

/**
 * Sends the daily digest to each holder of a seat who has news, and returns the number sent. Outside working hours it
 * sends nothing, leaving that to the next morning's first sweep. Idempotent: work that arrives later that day is behind
 * the same link. `newsTimes` are those of the party's news, if known; they save loading the tasks of someone who has
 * had a digest since.
 */
export async function sendDailyDigestToHolders(
  deps: DailyDigestDeps,
  party: Party,
  newsTimes?: readonly Instant[],
): Promise<number> {
  const now = deps.clock.now();
  if (!isWorkingHour(now) || "email" in party) return 0;
  if ("role" in party && (await isSeatNotified(deps, party))) return 0;
  const people =
    "role" in party
      ? (await deps.registry.listSeatHolders(party, toLocalDate(now))).map(({ person }) => person)
      : await deps.registry.findPeople([party.personId]);
  return sendDailyDigestsOnce(deps, people, { newsTimes });
}

async function isSeatNotified({ clock, mailRecords, registry }: DailyDigestDeps, seat: Seat): Promise<boolean> {
  const today = toLocalDate(clock.now());
  const ids = (await listHolderIds(registry, seat, today)).map((id) => dailyDigestId(id, today));
  return (await mailRecords.findMany(ids)).length === ids.length;
}

/** Sends the daily digest to everyone who has informational emails held back for it, and returns the number sent. */
export async function sendDailyDigestsForHeldMails(deps: DailyDigestDeps, isOutOfTime: () => boolean): Promise<number> {
  const { clock, mailRecords, registry } = deps;
  if (!isWorkingHour(clock.now())) return 0;
  const recipientIds = await mailRecords.listDailyDigestRecipients();
  const people = await registry.findPeople(recipientIds);
  const registeredIds = new Set(people.map(({ id }) => id));
  // A deputy may not be in the registry, so take the recipient from the held email.
  const others = await mapInBatches(
    recipientIds.filter((id) => !registeredIds.has(id)),
    async (id) => {
      const to = (await mailRecords.listHeldForDailyDigest(id)).at(0)?.waiting?.to;
      return to ? [{ id, name: to.name, email: to.email }] : [];
    },
  );
  return sendDailyDigestsOnce(deps, [...people, ...others.flat()], { isOutOfTime });
}

/** Sends the daily digest to those who have not received it today. */
async function sendDailyDigestsOnce(
  deps: DailyDigestDeps,
  people: readonly Person[],
  {
    newsTimes,
    isOutOfTime,
  }: { readonly newsTimes?: readonly Instant[] | undefined; readonly isOutOfTime?: () => boolean },
): Promise<number> {
  const { clock, mailRecords } = deps;
  const today = toLocalDate(clock.now());
  const todaysDigests = await mailRecords.findMany(people.map(({ id }) => dailyDigestId(id, today)));
  const notifiedIds = new Set(todaysDigests.map(({ personId }) => personId));
  const results = await mapInBatches(
    people.filter(({ id }) => !notifiedIds.has(id)),
    async (person) => {
      if (isOutOfTime?.()) return false;
      const earlier = await loadEarlierDigests(deps, person.id, clock.now());
      const hasNews = newsTimes?.some((time) => isNews(time, earlier.last)) ?? true;
      return hasNews && sendDailyDigest(deps, person, earlier, dailyDigestId(person.id, today));
    },
  );
  return results.filter(Boolean).length;
}

/** Returns when the first of these people will be told of news from `since`. Undefined once one has been. */
export async function findNextDigestTime(
  { clock, mailRecords }: Pick<Deps, "clock" | "mailRecords">,
  people: readonly Person[],
  since: Instant,
): Promise<Instant | undefined> {
  const first = nextWorkingTime(since);
  if (people.length === 0) return undefined;
  if (first > clock.now()) return first;
  const day = toLocalDate(first);
  const next = nextWorkingTime(endOfDay(day));
  if (next <= clock.now()) return undefined;
  const digests = await mailRecords.findMany(people.map(({ id }) => dailyDigestId(id, day)));
  return digests.length === people.length && digests.every((last) => isNews(since, last)) ? next : undefined;
}

/**
 * Sends a person all their pending work immediately, at any hour. Without an `occasion` it counts as that day's digest;
 * with one it is a separate email.
 */
export function sendDailyDigestNow(deps: DailyDigestDeps, to: Person, occasion?: string): Promise<boolean> {
  const todaysId = dailyDigestId(to.id, toLocalDate(deps.clock.now()));
  const id = occasion === undefined ? todaysId : toMailId(`${todaysId}-${occasion}`);
  return sendDailyDigest(deps, to, noEarlierDigests, id);
}

/** Sends a person all their pending work, unless a digest has left since their address changed. Idempotent. */
export async function sendDailyDigestToNewAddress(deps: DailyDigestDeps, to: Person): Promise<void> {
  const now = deps.clock.now();
  const { addressChanges = 0, addressChangedAt = now } = to;
  // The id names the day of the change, because the sweep may repeat this on a later one.
  const id = `${dailyDigestId(to.id, toLocalDate(addressChangedAt))}-c${addressChanges}`;

  const digests = await deps.mailRecords.findMany([id, dailyDigestId(to.id, toLocalDate(now))]);
  const isSent = digests.some((digest) => digest.id === id || digest.at > addressChangedAt);
  if (!isSent) await sendDailyDigest(deps, to, noEarlierDigests, id);
}

async function sendDailyDigest(
  deps: DailyDigestDeps,
  to: Person,
  { last, unsent }: EarlierDigests,
  id: string,
): Promise<boolean> {
  const { clock, mailer, mailRecords, publicUrl, registry } = deps;
  const now = clock.now();
  const seats = await registry.listSeatsByPerson(to.id, toLocalDate(now));
  const [{ rows }, allHeld] = await Promise.all([
    // A digest has no page's budget of reads, and work that it left out would never count as news.
    loadTasks(deps, { person: to, seats }, { maxHiddenGroups: Infinity }),
    mailRecords.listHeldForDailyDigest(to.id),
  ]);

  const outdated = await selectOutdatedNews(deps, { person: to, seats }, allHeld, rows);
  if (outdated.length > 0) await mailer.dropHeld(outdated);
  const digest = selectDailyDigest(rows, last, now);
  const toldIds = collectQueuedNoticeIds(unsent, digest);
  const held = allHeld.filter((one) => !outdated.includes(one) && !toldIds.has(one.id));

  const units = await loadRevisingUnits(
    deps,
    rows.flatMap(({ tasks }) => tasks),
  );
  const mail = buildDailyDigestMail({ id, to, publicUrl, now, units }, digest, await restateAwards(deps, held));
  if (!mail) return false;

  const heldIds = held.map(({ id }) => id);
  await mailer.send({ ...mail, heldIds, recentNews: listRecentNews(rows, now), seatKeys: seats.map(seatKey) });
  return true;
}

/**
 * Collects the held emails that an unsent digest already tells, so that an outage does not repeat them for each of its
 * days. A digest with a link to the reviews replaces an earlier one with such a link, and so must tell them again.
 */
function collectQueuedNoticeIds(unsent: readonly Mail[], next: DailyDigest | undefined): ReadonlySet<string> {
  const hasLink = next !== undefined && next.reviews.length > 0;
  return new Set(unsent.filter(({ link }) => !link || !hasLink).flatMap(({ heldIds = [] }) => heldIds));
}

/** Loads what a person's digests before today have told, or are still to tell. */
async function loadEarlierDigests(
  { mailRecords }: Pick<Deps, "mailRecords">,
  personId: string,
  now: Instant,
): Promise<EarlierDigests> {
  const days = Array.from({ length: lookBackDays }, (_, index) => toLocalDate(addSeconds(now, -(index + 1) * 86_400)));
  const records = await mailRecords.findMany(days.map((day) => dailyDigestId(personId, day)));
  const [newest] = records.toSorted((a, b) => (a.at > b.at ? -1 : 1));
  return {
    last: newest ?? { at: addSeconds(now, -lookBackDays * 86_400) },
    unsent: records.flatMap(({ waiting }) => waiting ?? []),
  };
}
