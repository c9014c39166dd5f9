import type { Mail, MailRecord } from "../../schemas/mail.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { Person, PersonRole } from "../../schemas/registry.ts";
import type { SessionHead } from "../../schemas/session.ts";
import type { StageRecord } from "../../schemas/stage.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { StaleWrite } from "../platform/pure/errors.ts";
import { fewAtOnce } from "../platform/pure/few-at-once.ts";
import { actorIn } from "../platform/pure/permissions.ts";
import { askingAgain } from "../nominations/ask/ask-again.ts";
import { urged, urgedIds } from "../nominations/daily.mails.ts";
import { recusedAt } from "../nominations/recusals.ts";
import { askingForReviewer, mayAnswer } from "../nominations/tell-people.ts";
import type { Waiting } from "../nominations/waiting/waiting.rules.ts";
import type { World } from "../ports/deps.ts";
import { mayRemind } from "./desk.rules.ts";

type Reminding = Pick<
  World,
  | "clock"
  | "links"
  | "mailer"
  | "mailRecords"
  | "nominations"
  | "publicUrl"
  | "registry"
  | "sessions"
>;

/** What became of a reminder. */
type Reminded = {
  /** Of how many nominations somebody was reminded just now. */
  readonly count: number;
  /** By which mails of today everybody had been reminded of the others. */
  readonly earlier: readonly MailRecord[];
};

/**
 * Asks whoever holds these nominations again, each person by one mail and once a day, and beside them whoever was
 * asked something about one and has not answered. The event is written first, on the condition that nothing has
 * changed since a nomination was read; a mail that is cut off after that comes as the mail of the next day. Where a
 * page shows them no longer as they are, not `current`, it only learns who was reminded today.
 */
export const remind =
  (world: Reminding) =>
  async (asked: readonly Nomination[], seat: PersonRole, current = true): Promise<Reminded> => {
    const sessions = await votesOver(world)(asked);
    const open = asked.filter((nomination) => mayRemind(nomination, sessions));
    const wanted = (await fewAtOnce(open, (nomination) => wantedFor(world, nomination))).flat();
    const { idFor, recordsOf } = await sentToday(world, wanted);
    const left = wanted.filter((one) => recordsOf(one).includes(undefined));
    const noted = current ? (await fewAtOnce(left, (one) => note(world, one, seat))).flat() : [];
    const people = new Map(noted.flatMap((one) => one.people.map((person) => [person.id, person])));
    const urging = [...people.values()].map((to) =>
      urged(
        { id: idFor(to), to, publicUrl: world.publicUrl },
        noted.filter((one) => one.people.some(({ id }) => id === to.id)),
      ),
    );
    await world.mailer.send(...urging, ...noted.flatMap(({ others }) => others));
    const done = wanted.filter((one) => !left.includes(one)).flatMap(recordsOf);
    return { count: noted.length, earlier: done.filter((record) => record !== undefined) };
  };

/** What waits, who is asked for it, and the mails to those who were asked something about it. */
type Wanted = Waiting & { readonly people: readonly Person[]; readonly others: readonly Mail[] };

/** None when it was answered. */
const wantedFor = async (world: Reminding, nomination: Nomination): Promise<Wanted[]> => {
  const found = await world.nominations.stage(nomination.id, nomination.visit);
  if (!found || found.answer) return [];
  const stage = await asOfToday(world, nomination, found);
  const day = dayOf(world.clock.now()).replaceAll("-", "");
  const [people, ...others] = await Promise.all([
    mayAnswer(world)({ nomination, stage }),
    askingForReviewer(world)(nomination, stage, day),
    askingAgain(world)(nomination, stage, day),
  ]);
  return [{ nomination, stage, people, others: others.flat() }];
};

/** Which of these mails have gone today. One that came back goes again: the address may have been mended. */
const sentToday = async (world: Reminding, wanted: readonly Wanted[]) => {
  const day = dayOf(world.clock.now());
  const ids = wanted.flatMap(({ people, others }) => [
    ...people.flatMap(({ id }) => urgedIds(id, day)),
    ...others.map(({ id }) => id),
  ]);
  const found = await world.mailRecords.many([...new Set(ids)]);
  const records = new Map(found.map((record) => [record.id, record]));
  const idFor = ({ id }: Person): string => {
    const own = urgedIds(id, day);
    return own.find((one) => records.get(one)?.state !== "bounced") ?? own.at(-1) ?? "";
  };
  const recordsOf = ({ people, others }: Wanted): (MailRecord | undefined)[] =>
    [...people.map(idFor), ...others.map(({ id }) => id)].map((id) => records.get(id));
  return { idFor, recordsOf };
};

type VotingPlace = Parameters<World["sessions"]["headsUnderWay"]>[0][number];

/** The sessions that may have some of these nominations on their lists. */
export const votesOver =
  ({ sessions }: Pick<World, "sessions">) =>
  (nominations: readonly Nomination[]): Promise<readonly SessionHead[]> =>
    sessions.headsUnderWay(
      nominations.flatMap(({ state, route, current, seasonId, clusterId }): VotingPlace[] => {
        const stage = state === "in-stage" ? route[current]?.name : undefined;
        if (stage === "cluster-vote") return [{ seasonId, body: "cluster", clusterId }];
        return stage === "council-vote" ? [{ seasonId, body: "council" }] : [];
      }),
    );

/** None when it was changed meanwhile. */
const note = async (
  { clock, nominations }: Reminding,
  wanted: Wanted,
  seat: PersonRole,
): Promise<Wanted[]> => {
  const { nomination: before, stage } = wanted;
  const at = clock.now();
  const facts = { stage: stage.stage, organisation: stage.holder.organisationId };
  try {
    const nomination = await nominations.save({
      before,
      after: { ...before, updatedAt: at },
      stage,
      events: [{ kind: "reminded", at, actor: actorIn(seat), facts }],
    });
    return [{ ...wanted, nomination }];
  } catch (error) {
    if (!(error instanceof StaleWrite)) throw error;
    return [];
  }
};

/** Somebody may have got ties to a nomination since its review was opened. */
const asOfToday = async (
  world: Reminding,
  nomination: Nomination,
  found: StageRecord,
): Promise<StageRecord> =>
  found.kind === "review"
    ? { ...found, recused: await recusedAt(world)(nomination, found.stage, found.holder) }
    : found;
