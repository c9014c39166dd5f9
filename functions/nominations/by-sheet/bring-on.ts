import type { Begun } from "../../../schemas/nomination.ts";
import type { ListedPerson, PeopleList } from "../../../schemas/people-list.ts";
import type { PersonRole } from "../../../schemas/registry.ts";
import { after } from "../../../schemas/values/dates.ts";
import { NotFound, StaleWrite } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { actorIn } from "../../platform/pure/permissions.ts";
import type { World } from "../../ports/deps.ts";
import { changeDraft } from "../change-draft.ts";
import type { SlotEntry } from "../checklist.rules.ts";
import { homeOf } from "../../campaigns/home-alliance.ts";
import { nominationOf, withListPapers } from "./people-list.rules.ts";
import { newNomination } from "../start/new-nomination.rules.ts";
import { nominatedIn } from "../nominated-in.ts";
import { submitDossier } from "../submit-dossier.ts";
import type { Purpose } from "./check-people.rules.ts";

/** What it takes to make nominations of a list, and to send them in. */
export type Bringing = Parameters<typeof submitDossier>[0] & Pick<World, "peopleLists">;

type Work = {
  readonly list: PeopleList;
  readonly people: readonly ListedPerson[];
  /** The papers that stand for all of them. */
  readonly papers: readonly SlotEntry[];
  readonly seat: PersonRole;
  readonly purpose: Purpose;
};

/** A page answers within that long; whoever waits then sees how far it is, and the next visit goes on. */
const secondsOfWork = 12;

/** So many people are worked on before it is noted how far the list is. */
const peopleAtOnce = 24;

/**
 * Does for one person after the other what is wanted of the list, until it is done or time is up. Safe to repeat:
 * nobody is nominated twice, and what an officer changed meanwhile stays.
 */
export const bringOn =
  (world: Bringing) =>
  async (work: Work): Promise<PeopleList> => {
    const ends = after(world.clock.now(), secondsOfWork);
    const { season, owner } = work.purpose;
    const sending = work.list.state === "submitted" && work.list.done < work.people.length;
    const nominated = sending ? await nominatedIn(world)(season, owner.id) : [];
    let { list } = work;
    while (list.done < work.people.length && world.clock.now() <= ends) {
      const people = work.people.slice(list.done, list.done + peopleAtOnce);
      await (list.state === "submitted" ? submit : draft)(world, { ...work, people, nominated });
      list = await saveList(world)({ ...list, done: list.done + people.length });
    }
    return list;
  };

/** Writes a list; answers with it as it is now, whoever wrote it. */
export const saveList =
  ({ peopleLists }: Pick<World, "peopleLists">) =>
  async (list: PeopleList): Promise<PeopleList> => {
    try {
      return await peopleLists.save(list);
    } catch (error) {
      const now = await peopleLists.find(list.id);
      if (error instanceof StaleWrite && now) return now;
      throw error;
    }
  };

const draft = async (world: Bringing, { list, people, seat, purpose }: Work): Promise<void> => {
  const home = await homeOf(world)(purpose.owner);
  if (!home) throw new NotFound("alliance");
  const by = { actor: actorIn(seat), at: world.clock.now() };
  await fewAtOnce(people, async (person) => {
    const { nomineeName: name, position, achievements, earlierAwards } = person;
    const { id: listId, seasonId, award, ownerId } = list;
    const made = newNomination(
      {
        id: nominationOf(world.digester, list, person),
        listId,
        seasonId,
        award,
        ownerId,
        ...home,
        nominee: { kind: "individual", name, position, organisationId: ownerId },
        achievements,
        earlierAwards,
      },
      by,
    );
    try {
      // Of one moment, so that whoever lists nominations can go on behind all of them.
      await world.nominations.save({ ...made, after: { ...made.after, createdAt: list.at } });
    } catch (error) {
      if (!(error instanceof StaleWrite)) throw error;
    }
  });
};

/** Sends in every draft that is left; one that cannot go stays, and its page says why. */
const submit = async (
  world: Bringing,
  { list, people, papers, seat, nominated }: Work & { readonly nominated: readonly Begun[] },
): Promise<void> => {
  const send = async (person: ListedPerson) => {
    const nominationId = nominationOf(world.digester, list, person);
    const { nomination } = await changeDraft(world)(nominationId, async (now) => {
      const own = await world.nominations.files(nominationId);
      return now.state === "draft"
        ? withListPapers(now, own, { papers, at: world.clock.now() })
        : undefined;
    });
    // Until its workflow has opened a stage, it may have been cut off.
    if (nomination.visit === 0) {
      const seenVersion = nomination.version;
      await submitDossier(world)({ nominationId, seat, seenVersion, withList: nominated });
    }
  };
  // The first goes alone, because the one mail that tells of all goes with it.
  await fewAtOnce(people.slice(0, 1), send);
  await fewAtOnce(people.slice(1), send);
};
