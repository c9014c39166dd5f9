import type { Decision } from "../../../schemas/decision.ts";
import type { ListedNomination } from "../../../schemas/nomination.ts";
import type { Id } from "../../../schemas/primitives.ts";
import { after } from "../../../schemas/values/dates.ts";
import type { World } from "../../ports/deps.ts";
import type { Page } from "../../ports/paging.ts";

/** A nomination to be decided; `before` is the decision that followed a council's vote and was cancelled, or went without it. */
export type Undecided = {
  readonly nomination: ListedNomination;
  readonly before: Decision | undefined;
};

/** Nominations that are looked through for one page. */
const partOfQueue = 200;

/** Longer than any function runs: whoever claims has recorded the decision by then, or never will. */
const secondsToRecord = 120;

/**
 * The nominations of a season that wait for a decision nobody has drawn up: a part of them. Those that a council
 * voted on get theirs from the session, and come here when that one was cancelled. A claim for a
 * decision that was cancelled, not recorded in time, or drawn up without it because it was frozen counts
 * for nothing, except for the gathering that made it.
 */
export const undecidedFrom =
  ({ clock, nominations, decisions }: Pick<World, "clock" | "decisions" | "nominations">) =>
  async (seasonId: string, cursor?: string, own?: Id): Promise<Page<Undecided>> => {
    const part = { limit: partOfQueue, cursor };
    const { items: found, ...more } = await nominations.inStage(seasonId, "decision", part);
    const ids = new Set(found.flatMap(({ decisionId }) => decisionId ?? []));
    const claimed = await Promise.all([...ids].filter((id) => id !== own).map(decisions.find));
    const claims = new Map(claimed.flatMap((claim) => (claim ? [[claim.id, claim] as const] : [])));
    const items = found.flatMap((nomination) => {
      const claim = claims.get(nomination.decisionId ?? "");
      if (claim && claim.state !== "cancelled" && names(claim, nomination)) return [];
      const isOwn = own !== undefined && nomination.decisionId === own;
      const isBeingDrawnUp =
        nomination.decisionId !== undefined &&
        !claim &&
        after(nomination.updatedAt, secondsToRecord) > clock.now();
      if (isBeingDrawnUp && !isOwn) return [];
      const voted = nomination.route.some(({ name }) => name === "council-vote");
      if (voted && !claim && !isOwn) return [];
      return [{ nomination, before: voted ? claim : undefined }];
    });
    return { items, ...more };
  };

const names = ({ awardees }: Decision, { id }: ListedNomination): boolean =>
  awardees.some(({ nominationId }) => nominationId === id);
