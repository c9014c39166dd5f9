import type { SessionHead } from "../../schemas/session.ts";
import type { VoteRegulation } from "../../schemas/vote-regulation.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { fewAtOnce } from "../platform/pure/few-at-once.ts";
import { appliesTo } from "../../schemas/rules/regulation-scope.rules.ts";
import type { World } from "../ports/deps.ts";
import { differencesIn, type Rehearsal } from "./rehearsal.rules.ts";

/** Sessions that are read for one page. */
const most = 60;

/**
 * Counts announced sessions again, from the newest season back, as a regulation would have it. Reads stored
 * counts alone, and so many at once; `after` is where the part before ended.
 */
export const rehearse =
  ({ registry, sessions }: Pick<World, "registry" | "sessions">) =>
  async (regulation: VoteRegulation, after = ""): Promise<Rehearsal> => {
    const [seasons, unfinished] = await Promise.all([registry.seasons(), sessions.unfinished()]);
    const [seasonId, from] = after.split(" ");
    const known = seasons.findIndex(({ id }) => id === seasonId);
    const heads: SessionHead[] = [];
    let cursor = known < 0 ? undefined : from;
    let rest = seasons.slice(Math.max(known, 0));
    while (rest[0] && heads.length < most) {
      const part = await sessions.ofSeasonFrom(rest[0].id, most - heads.length, cursor);
      heads.push(...part.items);
      cursor = part.next;
      if (cursor === undefined) rest = rest.slice(1);
    }
    const past = heads.filter((head) => head.state === "announced" && appliesTo(regulation, head));
    const found = (await fewAtOnce(past, ({ id }) => sessions.find(id), 6)).filter(
      (session) =>
        session?.candidates.some(({ award }) => regulation.awards.includes(award)) === true,
    );
    const called = unfinished.filter(
      (head) =>
        head.state === "open" &&
        appliesTo(regulation, head) &&
        regulation.from <= dayOf(head.opensAt),
    );
    const days = heads.map(({ opensAt }) => dayOf(opensAt)).toSorted();
    const [first, last] = [days.at(0), days.at(-1)];
    return {
      differences: found.flatMap((session) => (session ? differencesIn(session, regulation) : [])),
      looked: found.length,
      called: called.map(({ title }) => title),
      ...(first !== undefined && last !== undefined && { days: { first, last } }),
      ...(rest[0] && { next: [rest[0].id, cursor ?? []].flat().join(" ") }),
    };
  };
