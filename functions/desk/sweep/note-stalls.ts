import type { Nomination } from "../../../schemas/nomination.ts";
import type { SessionHead } from "../../../schemas/session.ts";
import type { StageRecord } from "../../../schemas/stage.ts";
import { unreachedBy } from "../../platform/mails/unreached.rules.ts";
import { canonical } from "../../../schemas/values/audit-chain.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { missingForQuorum } from "../../votes/unreached.rules.ts";
import type { World } from "../../ports/deps.ts";
import { mayRemind, nobodyMayReview, seatKey } from "../desk.rules.ts";
import { isToldAnew, type ShortSession, type Standing, stallOf } from "../stall.rules.ts";

type Noting = Pick<
  World,
  "clock" | "mailRecords" | "nominations" | "registry" | "sessions" | "stalls" | "standings"
>;

/** An open nomination with the stage it stands in, and whether the system could not do its own part. */
type Looked = Pick<Standing, "adrift" | "nomination" | "stage">;

/**
 * Notes why nominations do not move, a part of them after the other. What all parts need is read first; the story
 * of a nomination only where something has happened since its stage began, and not every hour.
 */
export const noteStalls =
  (world: Noting) =>
  async (
    unfinished: readonly SessionHead[],
  ): Promise<(looked: readonly Looked[]) => Promise<void>> => {
    const { clock, mailRecords, nominations, registry, stalls } = world;
    const today = dayOf(clock.now());
    const [inVain, offices, before, { at: lookedAt }] = await Promise.all([
      mailRecords.inVain(clock.now()),
      registry.offices(today),
      stalls.all(),
      world.standings.waiting(),
    ]);
    const held = Map.groupBy(offices, seatKey);
    const earlier = new Map(before.map((stall) => [stall.nominationId, stall]));
    const short = await shortSessions(
      world,
      unfinished.filter(({ id, state }) => state === "open" && inVain.has(id)),
    );

    /** Whether there is nobody to do it, and whom of those who hold the seat no mail has reached. */
    const reach = async (
      { id, holder }: Nomination,
      stage: StageRecord | undefined,
    ): Promise<Pick<Standing, "nobody" | "unreached">> => {
      const isOffice = holder !== undefined && holder.role !== "officer";
      if (isOffice && !held.has(seatKey(holder))) return { nobody: "vacant", unreached: [] };
      const here = holder ? (held.get(seatKey(holder)) ?? []).map(({ personId }) => personId) : [];
      const nobody = nobodyMayReview(stage, here) ? "recused" : undefined;
      const mails = [id, ...here].flatMap((one) => inVain.get(one) ?? []);
      if (!holder || mails.length === 0) return { nobody, unreached: [] };
      const ids = (await registry.holdersOf(holder, today)).map(({ person }) => person.id);
      return {
        nobody,
        unreached: unreachedBy(mails, clock.now()).filter(({ personId }) => ids.includes(personId)),
      };
    };

    return async (looked) => {
      const standings = await fewAtOnce(looked, async ({ nomination, stage, adrift }) => {
        const { id, updatedAt } = nomination;
        const isVotedOn = stage?.kind === "vote" && !mayRemind(nomination, unfinished);
        const isUntold = !stage || isVotedOn || updatedAt <= stage.openedAt;
        const story = () =>
          stage && isToldAnew(nomination, clock.now(), lookedAt)
            ? nominations.events(id)
            : undefined;
        const [events, reached, latest] = await Promise.all([
          isUntold ? [] : story(),
          reach(nomination, stage),
          // Whoever tried to help it has written to it.
          adrift ? nominations.find(id) : nomination,
        ]);
        return {
          nomination: latest ?? nomination,
          stage,
          events,
          adrift,
          before: earlier.get(id),
          isVotedOn,
          short: short.get(id),
          ...reached,
        };
      });
      const found = standings.map((standing) => ({
        nominationId: standing.nomination.id,
        stall: stallOf(standing, clock.now()),
      }));
      await stalls.note(
        found.filter(
          ({ nominationId, stall }) => canonical(earlier.get(nominationId)) !== canonical(stall),
        ),
      );
    };
  };

/** Sessions that will have no quorum, by the nominations on their lists. */
const shortSessions = async (
  { mailRecords, sessions }: Pick<World, "mailRecords" | "sessions">,
  open: readonly SessionHead[],
): Promise<ReadonlyMap<string, ShortSession>> => {
  const found = await fewAtOnce(open, async ({ id }) => {
    const [session, records] = await Promise.all([sessions.find(id), mailRecords.about(id)]);
    const unreached = session ? missingForQuorum(session, records) : [];
    return unreached.length === 0
      ? []
      : (session?.candidates ?? []).map(
          ({ nominationId }) => [nominationId, { id, unreached }] as const,
        );
  });
  return new Map(found.flat());
};
