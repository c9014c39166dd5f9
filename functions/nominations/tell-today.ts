import type { MailRecord } from "../../schemas/mail.ts";
import type { Instant } from "../../schemas/primitives.ts";
import type { Person, Seat } from "../../schemas/registry.ts";
import { after, dayOf } from "../../schemas/values/dates.ts";
import { fewAtOnce } from "../platform/pure/few-at-once.ts";
import { isWorkingHour } from "../../schemas/values/working-days.ts";
import type { World } from "../ports/deps.ts";
import { dailyId, ofToday } from "./daily.mails.ts";
import { newsIn, openAmong } from "./waiting/waiting.rules.ts";
import { errandsOf, waitsFor } from "./waits-for.ts";

/** What it takes to tell people what waits for them. */
export type Telling = Pick<
  World,
  "clock" | "mailer" | "mailRecords" | "nominations" | "publicUrl" | "registry" | "sessions"
>;

/** The longest time without work, that of Tết, is shorter. */
const daysBack = 14;

/**
 * Sends whoever holds a seat the one mail of the day, if it has anything to say and people are at work; else the
 * first sweep of the next morning does. Safe to repeat: whatever comes later that day is behind the same link.
 */
export const tellHolders =
  (world: Telling) =>
  async (seat: Seat): Promise<number> => {
    const now = world.clock.now();
    if (!isWorkingHour(now)) return 0;
    const holders = await world.registry.holdersOf(seat, dayOf(now));
    return tellEach(
      world,
      holders.map(({ person }) => person),
    );
  };

/** Sends the mail of the day to everybody for whom another one waits that only tells something. */
export const tellReaders = (world: Telling) => async (): Promise<number> => {
  const { clock, mailRecords, registry } = world;
  if (!isWorkingHour(clock.now())) return 0;
  const readers = await mailRecords.readers();
  const people = await registry.people(readers);
  const known = new Set(people.map(({ id }) => id));
  // A deputy may be on no record: the mail itself knows whom it is for.
  const others = await fewAtOnce(
    readers.filter((id) => !known.has(id)),
    async (id) => {
      const to = (await mailRecords.held(id)).at(0)?.waiting?.to;
      return to ? [{ id, name: to.name, email: to.email }] : [];
    },
  );
  return tellEach(world, [...people, ...others.flat()]);
};

/** Sends the mail of the day to those who have not had it yet. */
const tellEach = async (world: Telling, people: readonly Person[]): Promise<number> => {
  const { clock, mailRecords } = world;
  const today = dayOf(clock.now());
  const had = await mailRecords.many(people.map(({ id }) => dailyId(id, today)));
  const told = new Set(had.map(({ personId }) => personId));
  const done = await fewAtOnce(
    people.filter(({ id }) => !told.has(id)),
    async (person) => tell(world, person, await toldBefore(world, person.id, clock.now())),
  );
  return done.filter(Boolean).length;
};

/**
 * Sends somebody all that waits, at any hour: to a new holder, who may have it by the mail of the day already, or for
 * an `occasion` of its own to a new address.
 */
export const tellNow =
  (world: Telling) =>
  (to: Person, occasion?: string): Promise<boolean> =>
    tell(world, to, "", occasion);

const tell = async (
  world: Telling,
  to: Person,
  since: Instant,
  occasion?: string,
): Promise<boolean> => {
  const { clock, mailer, mailRecords, publicUrl, registry } = world;
  const now = clock.now();
  const seats = await registry.seatsOf(to.id, dayOf(now));
  const [{ reviews, returned, more }, errands, all] = await Promise.all([
    waitsFor(world)(seats),
    errandsOf(world)(seats),
    mailRecords.held(to.id),
  ]);
  const waiting = { reviews: openAmong(reviews), returned: openAmong(returned), more };
  const news = newsIn([...waiting.reviews, ...waiting.returned], errands, since, now);
  const held = fitting(all);
  const id = dailyId(to.id, dayOf(now)) + (occasion === undefined ? "" : `-${occasion}`);
  const mail = ofToday({ id, to, publicUrl, waiting, errands, news }, held);
  if (mail) await mailer.sendFor(held, mail);
  return mail !== undefined;
};

/** A record holds 400 KB, and a letter of Vietnamese takes up to three bytes; what is left comes the next day. */
const mostLetters = 120_000;

const fitting = (held: readonly MailRecord[]): readonly MailRecord[] => {
  let letters = 0;
  return held.filter(({ waiting }, at) => {
    letters += (waiting?.text.length ?? 0) + (waiting?.html.length ?? 0);
    return at === 0 || letters <= mostLetters;
  });
};

/** When somebody who was not told today was last told what waits, or some time ago. */
const toldBefore = async (
  { mailRecords }: Pick<World, "mailRecords">,
  personId: string,
  now: Instant,
): Promise<Instant> => {
  const days = Array.from({ length: daysBack }, (_, back) =>
    dayOf(after(now, -(back + 1) * 86_400)),
  );
  const records = await mailRecords.many(days.map((day) => dailyId(personId, day)));
  const [newest] = records.map(({ at }) => at).toSorted((one, two) => (one > two ? -1 : 1));
  return newest ?? after(now, -daysBack * 86_400);
};
