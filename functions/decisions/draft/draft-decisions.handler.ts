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

type DraftDeps = DepsFrom<typeof dependencies>;

/**
 * Drafts one decision per award of a council session and starts each signing workflow. Chosen nominations that are
 * blocked are set aside for a later decision. Idempotent, even under concurrent attempts: the decision id derives from
 * session and award, the execution is named after that id, and each nomination is claimed before the decision is saved.
 */
export async function draftDecisions(
  deps: DraftDeps,
  { sessionId }: DraftDecisionsInput,
): Promise<DraftDecisionsOutput> {
  const session = await deps.sessions.find(sessionId);
  if (!session) throw new NotFound(sessionId);
  const nominations = await deps.nominations.findMany(session.candidates.map(({ nominationId }) => nominationId));

  const decisionIds: Id[] = [];
  const chosenByAward = Map.groupBy(listChosen(session, nominations), ({ award }) => award);
  for (const [award, chosen] of chosenByAward) {
    const decisionId = await draftDecisionForAward(deps, session, award, chosen);
    if (decisionId !== undefined) decisionIds.push(decisionId);
  }

  if (!session.done) await deps.sessions.save({ ...session, done: true });
  return { decisionIds };
}

/** A nomination that the council chose, with its entry in the decision. */
type ChosenNomination = { readonly award: AwardCode; readonly nomination: Nomination; readonly awardee: Awardee };

/**
 * Lists the council's chosen nominations, omitting those closed since and those that the State decides. Empty for a
 * cluster session, whose choices go on to appraisal instead.
 */
function listChosen(session: Session, nominations: readonly Nomination[]): ChosenNomination[] {
  if (session.body !== "council") return [];

  return finalResults(session).flatMap(({ outcome, nominationId }) => {
    const candidate = session.candidates.find((entry) => entry.nominationId === nominationId);
    const nomination = nominations.find(({ id }) => id === nominationId);
    if (outcome !== "chosen" || !candidate || !nomination) return [];

    const { organisationName, province, award } = candidate;
    const hasLeftSession = nomination.state === "closed" || nomination.sessionId !== session.id;
    if (hasLeftSession || !isNationalAward(award)) return [];

    const { nominee, merit } = nomination;
    const awardee = { nominationId, nominee, organisationName, province, ...(merit !== undefined && { merit }) };
    return [{ award, nomination, awardee }];
  });
}

/** The decision that goes to the signer, and the one that holds the blocked nominations of the same award. */
type DecisionIds = { readonly draftId: Id; readonly heldId: Id };

/** Returns the id of the decision that goes to the signer, or undefined if no nomination is left for it. */
async function draftDecisionForAward(
  deps: DraftDeps,
  session: Session,
  award: AwardCode,
  chosen: readonly ChosenNomination[],
): Promise<Id | undefined> {
  const { draftId, heldId } = deriveDecisionIds(deps, session, award);
  const assignedIds = await mapInBatches(chosen, ({ nomination }) =>
    assignNomination(deps, nomination, { draftId, heldId }),
  );
  const listAwardeesOf = (decisionId: Id) =>
    chosen.filter((_, index) => assignedIds[index] === decisionId).map(({ awardee }) => awardee);

  const tallyDigest = session.results.at(-1)?.digest;
  const vote = {
    award,
    sessionId: session.id,
    seasonId: session.seasonId,
    ...(tallyDigest !== undefined && { tallyDigest }),
  };

  const blocked = listAwardeesOf(heldId);
  if (blocked.length > 0) await saveHeldDecision(deps, { id: heldId, ...vote, awardees: blocked });

  const awardees = listAwardeesOf(draftId);
  if (awardees.length === 0) return undefined;
  await startDecision(deps, { id: draftId, ...vote, awardees });
  return draftId;
}

const idHashChars = 16;

function deriveDecisionIds({ hasher }: Pick<Deps, "hasher">, session: Session, award: AwardCode): DecisionIds {
  const deriveId = (name: string) => `d-${hasher(name).slice(0, idHashChars)}`;
  return { draftId: deriveId(`${session.id} ${award}`), heldId: deriveId(`${session.id} ${award} frozen`) };
}

const setAsideReason = "Hồ sơ đang tạm dừng xét hoặc bị trùng, nên chờ quyết định sau";

/**
 * Assigns a nomination to the draft, or to the held decision if it is blocked. An earlier assignment stays. Returns the
 * nomination's decision id, or undefined if it is closed.
 */
function assignNomination(
  deps: Pick<Deps, "clock" | "nominations">,
  listed: Nomination,
  { draftId, heldId }: DecisionIds,
): Promise<Id | undefined> {
  return retryOnConflict(async (attempt) => {
    const before = attempt === 1 ? listed : await deps.nominations.find(listed.id);
    if (!before || before.state === "closed") return undefined;
    if (before.decisionId !== undefined) return before.decisionId;

    const at = deps.clock.now();
    const isSetAside = isBlocked(before);
    const decisionId = isSetAside ? heldId : draftId;
    const facts = { decision: decisionId, ...(isSetAside && { reason: setAsideReason }) };
    const saved = await saveEdit(deps, {
      before,
      after: { ...before, decisionId, updatedAt: at },
      events: [{ kind: "decision-drafted", at, actor: { kind: "system" }, facts }],
    });
    return saved.decisionId;
  });
}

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

export const handler = step({
  name: "draft-decisions",
  input: DraftDecisionsInput,
  output: DraftDecisionsOutput,
  run: inject(dependencies, draftDecisions),
});
