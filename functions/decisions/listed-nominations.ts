import type { Awardee, Decision } from "../../schemas/decision.ts";
import type { NewEvent } from "../../schemas/event.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { Id, Instant } from "../../schemas/primitives.ts";
import { canonical } from "../../schemas/values/audit-chain.ts";
import { fewAtOnce } from "../platform/pure/few-at-once.ts";
import { retryOnConflict } from "../platform/retry-on-conflict.ts";
import { isFrozen } from "../nominations/freeze.rules.ts";
import type { World } from "../ports/deps.ts";

/** What a decision means for a nomination; its facts name the decision. */
type DecisionNote = Pick<NewEvent, "kind" | "actor" | "facts">;

/**
 * Writes into a nomination's story what a decision means for it, once for each kind and decision.
 * `alter` says how the nomination itself changes, or by `undefined` that nothing is to be noted.
 */
export const noteDecision =
  ({ nominations, clock }: Pick<World, "clock" | "nominations">) =>
  (
    nominationId: Id,
    note: DecisionNote,
    alter: (nomination: Nomination) => Nomination | undefined,
  ): Promise<void> =>
    retryOnConflict(async () => {
      const before = await nominations.find(nominationId);
      const after = before && alter(before);
      if (!after || (await noted(nominations, nominationId, note))) return;
      const at = clock.now();
      await nominations.save({
        before,
        after: { ...after, updatedAt: at },
        events: [{ ...note, at }],
      });
    });

const noted = async (
  { events }: World["nominations"],
  nominationId: Id,
  note: DecisionNote,
): Promise<boolean> =>
  (await events(nominationId)).some(
    ({ kind, facts }) => kind === note.kind && facts["decision"] === note.facts["decision"],
  );

/** The decision on whose list a nomination stands, unless it was cancelled. */
export const decisionOver =
  ({ decisions }: Pick<World, "decisions">) =>
  async ({ id, decisionId }: Nomination): Promise<Decision | undefined> => {
    const decision = decisionId === undefined ? undefined : await decisions.find(decisionId);
    if (!decision || decision.state === "cancelled") return undefined;
    return decision.awardees.some(({ nominationId }) => nominationId === id) ? decision : undefined;
  };

/** Those on a decision's list who are frozen now; one that amends another concerns ended ones alone. */
export const frozenIn =
  ({ nominations }: Pick<World, "nominations">) =>
  async ({ awardees, amends }: Decision): Promise<Awardee[]> => {
    if (amends) return [];
    const found = await nominations.findMany(awardees.map(({ nominationId }) => nominationId));
    const frozen = new Set(found.filter(isFrozen).map(({ id }) => id));
    return awardees.filter(({ nominationId }) => frozen.has(nominationId));
  };

/**
 * One digest over the audit chains of nominations as they stood at a moment: the hash of the last
 * event of each until then. Whoever has the events can compute it again at any time.
 */
export const digestChains =
  ({
    nominations,
    digester,
  }: {
    readonly nominations: Pick<World["nominations"], "events">;
    readonly digester: World["digester"];
  }) =>
  async (ids: readonly Id[], until: Instant): Promise<string> => {
    const heads = await fewAtOnce([...ids].sort(), async (id) => {
      const events = await nominations.events(id);
      return [id, events.findLast(({ at }) => at <= until)?.hash ?? ""];
    });
    return digester(canonical(heads));
  };
