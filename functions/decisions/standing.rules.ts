import { type Amended, type Amendment, type Awardee, Decision } from "../../schemas/decision.ts";
import { type NumberedDecision } from "../../schemas/rules/issued-award.rules.ts";

/** What an issued decision is worth today, after the decisions that amended or revoked it. */
export type Standing = "in-force" | "amended" | "partly-revoked" | "revoked";

type Honoured = Pick<Awardee, "nominationId">;
type Honouring<One> = {
  readonly awardees: readonly One[];
  readonly amendedBy?: readonly Amended[] | undefined;
};

/** Those whom a decision still honours: everybody but those whose award was taken back. */
export const stillHonoured = <One extends Honoured>({
  awardees,
  amendedBy = [],
}: Honouring<One>): One[] => {
  const gone = new Set(
    amendedBy.flatMap(({ act, nominationIds }) => (act === "revoke" ? nominationIds : [])),
  );
  return awardees.filter(({ nominationId }) => !gone.has(nominationId));
};

/** How a decision stands; one that only takes awards back is in force itself. */
export const standingOf = (decision: Honouring<Honoured>): Standing => {
  const { amendedBy = [], awardees } = decision;
  if (amendedBy.length === 0) return "in-force";
  const left = stillHonoured(decision).length;
  if (left === 0) return "revoked";
  return left < awardees.length ? "partly-revoked" : "amended";
};

/** What an amended decision keeps of the one that amends it. */
export const markOf = (
  { id, awardees, number, date }: NumberedDecision,
  { act, changes }: Pick<Amendment, "act" | "changes">,
): Amended => ({
  by: id,
  act,
  changes,
  number,
  date,
  nominationIds: awardees.map(({ nominationId }) => nominationId),
});

/**
 * Why a decision cannot be amended now: it is not published yet, amends another itself (that one is
 * to be amended again), honours nobody any more, or is being amended at this moment.
 */
export type Unamendable = "not-published" | "amends-another" | "revoked" | "pending";

/** What stands against amending a decision; undefined when nothing does. */
export const whyNotAmend = (decision: Decision): Unamendable | undefined => {
  if (decision.state !== "published") return "not-published";
  if (decision.amends) return "amends-another";
  if (stillHonoured(decision).length === 0) return "revoked";
  return decision.pending === undefined ? undefined : "pending";
};
