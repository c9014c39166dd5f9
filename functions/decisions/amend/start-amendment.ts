import { NotFound } from "#functions/platform/pure/errors.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { getStageRule } from "#schemas/catalogue/stages.ts";
import type { Decision, AwardeeLineChange } from "#schemas/decision.ts";
import type { AmendingAct } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import { dueAfterWorkingDays, workingDaysToTimeoutSeconds } from "#schemas/values/working-days.ts";
import { unrevokedAwardees, type AmendmentObstacle, findAmendmentObstacle } from "../archive/legal-status.rules.ts";
import { currentAwardeeLines } from "../document/awardee-lines.rules.ts";
import { decisionSubject } from "../document/decision-names.rules.ts";

/** A request to correct, change or revoke an issued decision. */
export type AmendmentInput = {
  /** Id of the new decision; serves as the idempotency key. */
  readonly id: Id;
  readonly original: Id;
  readonly act: AmendingAct;
  /** Nominations whose award is revoked. For other acts they are derived from `changes`. */
  readonly nominationIds: readonly Id[];
  readonly changes: readonly Omit<AwardeeLineChange, "from">[];
  readonly reason: string;
  readonly basis: string;
  readonly askedBy: string;
};

/** `drafted`, or the reason for refusal. `nothing-left` means that the amendment would change nothing. */
type StartAmendmentResult = "drafted" | AmendmentObstacle | "nothing-left";

const { workingDays } = getStageRule("decision");

/**
 * Saves an amending decision and starts its signing workflow. The original is marked `pending` in the same transaction,
 * so only one of two concurrent amendments succeeds. Idempotent.
 */
export async function startAmendment(
  deps: Pick<Deps, "clock" | "decisions" | "executions" | "registry">,
  input: AmendmentInput,
): Promise<StartAmendmentResult> {
  const outcome = await saveAmendment(deps, input);
  if (outcome === "drafted") {
    await deps.executions.startDecision(input, workingDaysToTimeoutSeconds(workingDays));
  }
  return outcome;
}

const saveAmendment = (
  deps: Pick<Deps, "clock" | "decisions" | "registry">,
  input: AmendmentInput,
): Promise<StartAmendmentResult> =>
  retryOnConflict(async () => {
    const saved = await deps.decisions.find(input.id);
    if (saved) return isRepeatOf(saved, input) ? "drafted" : "pending";
    const built = await buildAmendment(deps, input);
    if (built.outcome !== "drafted") return built.outcome;
    const original: Decision = { ...built.original, pending: input.id };
    await deps.decisions.saveMany([original, built.decision]);
    return "drafted";
  });

/** The form's id alone does not tell, because its sender can go back and change the text. */
export const isRepeatOf = ({ amends, awardees }: Decision, input: AmendmentInput): boolean =>
  amends !== undefined &&
  (["act", "askedBy", "basis", "reason"] as const).every((name) => amends[name] === input[name]) &&
  (input.act !== "revoke" ||
    awardees
      .map(({ nominationId }) => nominationId)
      .toSorted()
      .join() === input.nominationIds.toSorted().join()) &&
  amends.changes.length === input.changes.length &&
  amends.changes.every(({ nominationId, part, to }) =>
    input.changes.some((one) => one.nominationId === nominationId && one.part === part && one.to === to),
  );

/** Builds the amending decision without saving it. Returns it with the original, or the reason for refusal. */
export async function buildAmendment(
  { decisions, registry, clock }: Pick<Deps, "clock" | "decisions" | "registry">,
  input: AmendmentInput,
): Promise<
  | { readonly outcome: "drafted"; readonly decision: Decision; readonly original: Decision }
  | { readonly outcome: AmendmentObstacle | "nothing-left" }
> {
  const original = await decisions.find(input.original);
  const season = original && (await registry.findSeason(original.seasonId));
  if (!original || !season) throw new NotFound(`Decision ${input.original} or its season was not found`);
  const refusal = findAmendmentObstacle(original);
  if (refusal !== undefined) return { outcome: refusal };
  const { number, date, seasonId, award, year } = original;
  if (number === undefined || date === undefined) return { outcome: "not-published" };

  const ids = original.awardees.map(({ nominee }) => nominee.organisationId);
  const lines = currentAwardeeLines(original, await registry.findOrganisations(ids));
  const changes = input.changes.flatMap((change): AwardeeLineChange[] => {
    const from = lines.find((entry) => entry.nominationId === change.nominationId)?.line[change.part];
    return change.to === from ? [] : [{ ...change, from: from ?? "" }];
  });
  const affectedIds = input.act === "revoke" ? input.nominationIds : changes.map((entry) => entry.nominationId);
  const activeAwardees = unrevokedAwardees(original);
  const awardees = activeAwardees.filter(({ nominationId }) => affectedIds.includes(nominationId));
  const affectedLines = awardees.flatMap(
    ({ nominationId }) => lines.find((entry) => entry.nominationId === nominationId)?.line ?? [],
  );
  if (awardees.length === 0) return { outcome: "nothing-left" };

  const now = clock.now();
  const { act, reason, basis, askedBy } = input;
  return {
    outcome: "drafted",
    original,
    decision: {
      id: input.id,
      seasonId,
      award,
      year,
      awardees,
      state: "waiting",
      resumed: false,
      amends: {
        act,
        decisionId: original.id,
        number,
        date,
        reason,
        basis,
        askedBy,
        subject: decisionSubject(original, season.kind),
        changes: changes.filter((entry) => awardees.some(({ nominationId }) => nominationId === entry.nominationId)),
        lines: affectedLines,
        citesBriefly: true,
        whole: awardees.length === activeAwardees.length,
      },
      openedAt: now,
      due: dueAfterWorkingDays(now, workingDays),
      version: 0,
    },
  };
}
