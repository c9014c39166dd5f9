import type { Awardee } from "#schemas/decision.ts";
import type { Concern } from "#schemas/nominations/concern.ts";
import { isBlocking, needsOwnAnswer } from "#schemas/rules/concerns.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";

export type AwardeeConcerns = {
  readonly awardee: Awardee;
  readonly concerns: readonly Concern[];
  readonly isOwnCase?: boolean | undefined;
};

export const selectBlocked = (listed: readonly AwardeeConcerns[]): AwardeeConcerns[] =>
  listed.filter(({ concerns }) => concerns.some(isBlocking));

/** After the approval, only a hold delays a decision. */
export const selectHeld = (listed: readonly AwardeeConcerns[]): AwardeeConcerns[] =>
  listed.filter(({ concerns }) => concerns.some(({ kind }) => kind === "hold"));

/**
 * Serialises the concerns that the signer must have seen. `unchecked` is left out, because the approval does the check.
 */
export const serializeGraveConcerns = (listed: readonly AwardeeConcerns[]): string =>
  canonicalJson(
    listed.flatMap(({ awardee, concerns }) =>
      concerns
        .filter((one) => needsOwnAnswer(one) && one.kind !== "unchecked")
        .map((one) => [awardee.nominationId, one]),
    ),
  );
