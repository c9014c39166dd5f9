import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { extendDeadline, signatureDue } from "#schemas/rules/deadline.rules.ts";
import { buildHoldExtension } from "#schemas/rules/held-days.rules.ts";
import { awaitsSignedCopy, type DeadlineExtension, isMoreTime } from "#schemas/values/wait.ts";
import { isUnsigned } from "../external/signing.rules.ts";

type AlignDeps = Pick<Deps, "decisions" | "nominations">;

/**
 * Gives an unsigned decision and all its nominations one deadline. A block on any awardee stops the signature, so the
 * time granted when it is lifted applies to the whole decision. Idempotent. Returns the decision, unless it no longer
 * awaits its signature.
 */
export async function alignSignatureDeadline(deps: AlignDeps, id: Id | undefined): Promise<Decision | undefined> {
  if (id === undefined) return undefined;
  return retryOnConflict(async () => {
    const stored = await deps.decisions.find(id);
    if (!stored || !isUnsigned(stored)) return undefined;
    if (stored.amends) return stored;
    const found = await deps.nominations.findMany(stored.awardees.map(({ nominationId }) => nominationId));
    const listed = found.filter((nomination) => awaitsSignature(nomination, id));
    const decision = await adoptLiftedHolds(
      deps,
      stored,
      found.filter(({ decisionId }) => decisionId === id),
    );
    const due = signatureDue(decision);
    // The nominations must name the office's step even if it ends on the same day as the last one.
    const isNewStep = decision.extensions?.at(-1)?.reason === "external-signing";
    await mapInBatches(
      listed.filter((nomination) => nomination.due !== due || (isNewStep && !awaitsSignedCopy(nomination.wait))),
      (nomination) => moveDeadline(deps, nomination, decision),
    );
    return decision;
  });
}

const awaitsSignature = ({ state, route, current, decisionId }: Nomination, id: Id): boolean =>
  state === "in-stage" && decisionId === id && route[current]?.name === "decision";

async function adoptLiftedHolds(
  { decisions }: AlignDeps,
  decision: Decision,
  listed: readonly Nomination[],
): Promise<Decision> {
  const from = signatureDue(decision);
  const stepStart =
    decision.extensions?.findLast(({ reason }) => reason === "external-signing")?.at ?? decision.openedAt;
  const latest = listed
    .flatMap((nomination) => findLastExtension(nomination, decision) ?? [])
    .filter(({ reason, at, to }) => isMoreTime({ reason }) && at >= stepStart && to > from)
    .toSorted((a, b) => a.to.localeCompare(b.to))
    .at(-1);
  if (!latest) return decision;
  const extensions = [...(decision.extensions ?? []), { ...latest, from }];
  return decisions.save({ ...decision, due: latest.to, extensions });
}

/** A block also ends when its nomination is withdrawn or refused. */
function findLastExtension(nomination: Nomination, decision: Decision): Omit<DeadlineExtension, "from"> | undefined {
  const { state, since: at, wait } = nomination;
  if (state !== "closed") return wait?.extensions?.at(-1);
  const { openedAt, extensions } = decision;
  // The decision's extensions show whether these days have been given back already.
  const blocked = { ...nomination, state: "in-stage", wait: { ...wait, extensions } } as const;
  const stage = { kind: "signature", stage: "decision", openedAt, due: signatureDue(decision) } as const;
  return isBlocked(blocked) ? buildHoldExtension(blocked, stage, at) : undefined;
}

async function moveDeadline(deps: AlignDeps, before: Nomination, decision: Decision): Promise<void> {
  const to = signatureDue(decision);
  const last = decision.extensions?.at(-1) ?? ({ at: decision.openedAt, reason: "decision-drafted" } as const);
  const stage = await deps.nominations.findStage(before.id, before.visit);
  if (!stage || stage.answer) return;
  await saveEdit(deps, { before, after: extendDeadline(before, { ...last, to }), events: [], stage });
}
