import * as providers from "#functions/adapters/providers.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { step } from "#functions/serving/step.ts";
import { finalResults } from "#functions/votes/results/results.rules.ts";
import { type AwardCode, isNationalAward } from "#schemas/catalogue/awards.ts";
import type { Awardee } from "#schemas/decision.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { DraftDecisionsInput, DraftDecisionsOutput } from "#schemas/runtime/steps.ts";
import type { Session } from "#schemas/votes/session.ts";
import { type NewDecision, startDecision } from "./start-decision.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.hasher,
  providers.executions,
  providers.nominations,
  providers.registry,
  providers.sessions,
];

/**
 * Drafts one decision per award of a council session and starts each signing workflow. Chosen nominations that are
 * blocked are set aside for a later decision. Idempotent, even under concurrent attempts: the decision id derives from
 * session and award, the execution is named after that id, and each nomination is claimed before the decision is saved.
 */
export async function draftDecisions(
  deps: DepsFrom<typeof dependencies>,
  { sessionId }: DraftDecisionsInput,
): Promise<DraftDecisionsOutput> {
  const session = await deps.sessions.find(sessionId);
  if (!session) throw new NotFound(sessionId);
  const ids = session.candidates.map(({ nominationId }) => nominationId);
  const chosenByAward = groupChosenByAward(session, await deps.nominations.findMany(ids));
  const tallyDigest = session.results.at(-1)?.digest;
  const decisionIds: Id[] = [];
  for (const [award, chosen] of chosenByAward) {
    const vote = { award, sessionId, seasonId: session.seasonId };
    const common = { ...vote, ...(tallyDigest !== undefined && { tallyDigest }) };
    const deriveId = (name: string) => `d-${deps.hasher(name).slice(0, 16)}`;
    const id = deriveId(`${session.id} ${award}`);
    const later = deriveId(`${session.id} ${award} frozen`);
    const assignedIds = await mapInBatches(chosen, ({ nomination }) =>
      claimNomination(deps, nomination, { id, later }),
    );
    const awardeesAssignedTo = (decisionId: Id) =>
      chosen.flatMap(({ awardee }, index) => (assignedIds[index] === decisionId ? [awardee] : []));
    const [awardees, blocked] = [awardeesAssignedTo(id), awardeesAssignedTo(later)];
    if (blocked.length > 0) await saveHeldDecision(deps, { id: later, ...common, awardees: blocked });
    if (awardees.length === 0) continue;
    await startDecision(deps, { id, ...common, awardees });
    decisionIds.push(id);
  }
  if (!session.done) await deps.sessions.save({ ...session, done: true });
  return { decisionIds };
}

const setAsideReason = "Hồ sơ đang tạm dừng xét hoặc bị trùng, nên chờ quyết định sau";

/**
 * Assigns a nomination to decision `id`, or to `later` if it is blocked, unless it is already assigned. Returns its
 * decision id, or undefined if it is closed.
 */
const claimNomination = (
  deps: Pick<Deps, "clock" | "nominations">,
  listed: Nomination,
  { id, later }: { readonly id: Id; readonly later: Id },
): Promise<Id | undefined> =>
  retryOnConflict(async (attempt) => {
    const before = attempt === 1 ? listed : await deps.nominations.find(listed.id);
    if (!before || before.state === "closed") return undefined;
    if (before.decisionId !== undefined) return before.decisionId;
    const at = deps.clock.now();
    const drafted = { kind: "decision-drafted", at, actor: { kind: "system" } } as const;
    const decisionId = isBlocked(before) ? later : id;
    const facts = { decision: decisionId, ...(decisionId === later && { reason: setAsideReason }) };
    const after = { ...before, decisionId, updatedAt: at };
    return (await saveEdit(deps, { before, after, events: [{ ...drafted, facts }] })).decisionId;
  });

/**
 * Saves an already cancelled decision for the blocked nominations. It preserves the vote for their later decision and
 * shows the desk the reason.
 */
async function saveHeldDecision(
  { decisions, registry, clock }: Pick<Deps, "clock" | "decisions" | "registry">,
  draft: NewDecision,
): Promise<void> {
  const season = await registry.findSeason(draft.seasonId);
  if (!season) throw new NotFound(draft.seasonId);
  const at = clock.now();
  // An earlier attempt may have saved it.
  await tryWrite(
    decisions.save({
      ...draft,
      year: season.year,
      state: "cancelled",
      cancelled: { at, why: "frozen", by: { kind: "system" } },
      resumed: true,
      openedAt: at,
      version: 0,
    }),
  );
}

/** A nomination that the council chose, with its awardee entry. */
type ChosenNomination = { readonly nomination: Nomination; readonly awardee: Awardee };

/**
 * Groups the council's chosen nominations by award, omitting those closed since and those that the State decides. Empty
 * for a cluster session, whose choices go on to appraisal instead.
 */
function groupChosenByAward(
  session: Session,
  nominations: readonly Nomination[],
): ReadonlyMap<AwardCode, readonly ChosenNomination[]> {
  if (session.body !== "council") return new Map();
  const chosen = finalResults(session).flatMap(({ outcome, nominationId }) => {
    const candidate = session.candidates.find((entry) => entry.nominationId === nominationId);
    const nomination = nominations.find(({ id }) => id === nominationId);
    if (outcome !== "chosen" || !candidate || !nomination) return [];
    if (nomination.state === "closed" || nomination.sessionId !== session.id) return [];
    const { organisationName, province, award } = candidate;
    if (!isNationalAward(award)) return [];
    const { nominee, merit } = nomination;
    const awardee = {
      nominationId,
      nominee,
      organisationName,
      province,
      ...(merit !== undefined && { merit }),
    };
    return [{ award, nomination, awardee }];
  });
  return Map.groupBy(chosen, ({ award }) => award);
}

export const handler = step({
  name: "draft-decisions",
  input: DraftDecisionsInput,
  output: DraftDecisionsOutput,
  run: inject(dependencies, draftDecisions),
});
