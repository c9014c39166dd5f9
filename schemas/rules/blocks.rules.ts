import type { Decision } from "../decision.ts";
import type { Nomination } from "../nominations/nomination.ts";
import type { StageRecord } from "../nominations/stage.ts";
import type { Instant } from "../primitives.ts";

export type HoldFields = Pick<Nomination, "frozen" | "objected" | "refusal" | "state">;
export type BlockFields = HoldFields & Pick<Nomination, "noted">;

/** A hold is the desk's freeze, an unanswered objection or a proposed refusal. Undefined if there is none. */
export const onHoldSince = ({ state, frozen, objected, refusal }: HoldFields): Instant | undefined =>
  state === "closed"
    ? undefined
    : [frozen?.at, objected, refusal?.at].filter((since) => since !== undefined).toSorted()[0];

export const isDuplicate = ({ noted = [] }: Pick<Nomination, "noted">): boolean =>
  noted.some(({ kind }) => kind === "duplicate");

export type Block = "hold" | "duplicate";

/**
 * Says what keeps a nomination from advancing and stops its holder's clock. A duplicate does not block a returned
 * dossier, whose unit can still correct the name.
 */
export function findBlock(nomination: BlockFields): Block | undefined {
  if (onHoldSince(nomination) !== undefined) return "hold";
  return nomination.state === "in-stage" && isDuplicate(nomination) ? "duplicate" : undefined;
}

export const isBlocked = (nomination: BlockFields): boolean => findBlock(nomination) !== undefined;

/** Whether the desk must end a block. An objection and a proposed refusal have tasks of their own. */
export const awaitsUnblocking = (nomination: BlockFields): boolean =>
  !nomination.refusal && isBlocked({ ...nomination, objected: undefined });

/** After the approval, only a hold delays a decision. */
export const blocksDecision = ({ state }: Pick<Decision, "state">, block: Block | undefined): boolean =>
  state === "waiting" ? block !== undefined : state === "signing" && block === "hold";

/** Whether a stage ended with a refusal that was not its holder's own review. */
export const isAwardRefusalByOverseer = ({ answer, answeredBy, holder, kind }: StageRecord): boolean =>
  answer?.outcome === "rejected" &&
  (kind !== "review" || (answeredBy?.kind === "person" && answeredBy.role !== holder.role));
