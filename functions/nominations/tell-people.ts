import { nationalAllianceId } from "../../schemas/catalogue/national-alliance.ts";
import type { Mail } from "../../schemas/mail.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { Person, Seat } from "../../schemas/registry.ts";
import type { StageRecord } from "../../schemas/stage.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import type { World } from "../ports/deps.ts";
import {
  nobodyMayReview,
  nobodyReviews,
  submitted,
  type NominationMailFacts,
} from "./nomination.mails.ts";
import { listSubmitted } from "./nomination.mails.ts";
import type { Waiting } from "./waiting/waiting.rules.ts";
import { listOf } from "./by-sheet/people-list.rules.ts";

/*
 * Who is told or asked, and by which mails. A step sends them, for it is repeated until it is done; a
 * page has them written together with what they tell, and then sends them.
 */

type Knowing = Pick<World, "clock" | "publicUrl" | "registry">;

/** Makes the mail for one of them. */
type WriteMail = (facts: NominationMailFacts) => Mail;

/** For everybody who holds a seat today. */
export const toHolders =
  (world: Knowing) =>
  async (seat: Seat, nomination: Nomination, write: WriteMail): Promise<Mail[]> =>
    (await factsForHolders(world, seat, nomination)).map(write);

/** For the officers of the organisation that nominates, and whoever wrote it for them. */
export const toOfficers =
  (world: Knowing) =>
  async (nomination: Nomination, write: WriteMail): Promise<Mail[]> => {
    const seat = { role: "officer", organisationId: nomination.ownerId } as const;
    const officers = await toHolders(world)(seat, nomination, write);
    const writer = await toWriter(world)(nomination, write);
    const ids = officers.map(({ to }) => to.personId);
    return [...officers, ...writer.filter(({ to }) => !ids.includes(to.personId))];
  };

/** For whoever wrote a nomination for its cooperative, if somebody did. */
export const toWriter =
  ({ registry, publicUrl }: Knowing) =>
  async (nomination: Nomination, write: WriteMail): Promise<Mail[]> => {
    const { writing, seasonId } = nomination;
    const to = writing && (await registry.person(writing.personId));
    if (!to) return [];
    const season = await registry.season(seasonId);
    return [write({ nomination, to, publicUrl, season: { name: season?.name ?? seasonId } })];
  };

/** For whoever sits at the appraisal desk. */
export const toDesk =
  (world: Knowing) =>
  (nomination: Nomination, write: WriteMail): Promise<Mail[]> =>
    toHolders(world)({ role: "desk", organisationId: nationalAllianceId }, nomination, write);

/** That the officers' dossier was taken, and with whom it is now; once for all that came by one list. */
export const receipts =
  (world: Knowing) =>
  async (nomination: Nomination): Promise<Mail[]> => {
    const place = nomination.holder?.organisationId ?? nomination.allianceId;
    const holder = await world.registry.organisation(place);
    const listId = listOf(nomination);
    return toOfficers(world)(nomination, (facts) =>
      listId === undefined
        ? submitted(facts, holder?.name ?? place, nomination.dossierVersion)
        : listSubmitted(facts, holder?.name ?? place, listId),
    );
  };

/**
 * Asks the desk to find somebody where nobody who holds a review's seat may judge the nomination. Who may is told by
 * the mail of the day. `occasion` tells one asking from the next, so that a repeat mails nobody twice.
 */
export const askingForReviewer =
  (world: Knowing) =>
  async (
    nomination: Nomination,
    { kind, stage, visit, holder, recused = [] }: StageRecord,
    asked: string,
  ): Promise<Mail[]> => {
    if (kind !== "review") return [];
    const occasion = `${visit}-${asked}`;
    const holders = await world.registry.holdersOf(holder, dayOf(world.clock.now()));
    if (holders.some(({ person }) => !recused.includes(person.id))) return [];
    if (holders.length > 0) {
      const names = holders.map(({ person }) => person.name);
      return toDesk(world)(nomination, (facts) => nobodyMayReview(facts, stage, names, occasion));
    }
    // The desk would get as many mails as a list has people; its board shows them all.
    if (listOf(nomination) !== undefined) return [];
    const body = await world.registry.organisation(holder.organisationId);
    return toDesk(world)(nomination, (facts) =>
      nobodyReviews(facts, stage, body?.name ?? "", occasion),
    );
  };

/** Who may go on with it; of a dossier that is to be completed also whoever writes it. */
export const mayAnswer =
  ({ registry, clock }: Pick<World, "clock" | "registry">) =>
  async ({
    nomination: { writing },
    stage: { kind, holder, recused = [] },
  }: Waiting): Promise<Person[]> => {
    const holders = await registry.holdersOf(holder, dayOf(clock.now()));
    const writer = kind === "revision" && writing && (await registry.person(writing.personId));
    const people = [...holders.map(({ person }) => person), ...(writer ? [writer] : [])];
    const may = people.filter(({ id }) => !recused.includes(id));
    return [...new Map(may.map((person) => [person.id, person])).values()];
  };

const factsForHolders = async (
  { registry, clock, publicUrl }: Knowing,
  seat: Seat,
  nomination: Nomination,
): Promise<NominationMailFacts[]> => {
  const [season, holders] = await Promise.all([
    registry.season(nomination.seasonId),
    registry.holdersOf(seat, dayOf(clock.now())),
  ]);
  return holders.map(({ person }) => ({
    nomination,
    season: { name: season?.name ?? nomination.seasonId },
    to: person,
    publicUrl,
  }));
};
