import { withMerit } from "#functions/nominations/achievement-report/merit.rules.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { Awardee } from "#schemas/decision.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { ListedNomination, Nomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import { loadNominationsAwaitingDraft } from "./awaiting-draft.ts";
import { claimNomination } from "./claim-nomination.ts";
import { startDecision } from "./start-decision.ts";

/** The season and award to draft a decision for, the actor, and the new decision's id. */
type DraftDecisionInput = {
  readonly id: Id;
  readonly seasonId: string;
  readonly award: AwardCode;
  readonly actor: Actor;
  /** The cancelled, vote-based decision that the new one replaces. */
  readonly before?: Id | undefined;
  /** Cursor of the page that the desk was shown, so that the decision covers the same nominations. */
  readonly after?: string | undefined;
};

/**
 * Drafts one decision for the waiting nominations of a season and award on one page of the list. Each nomination is
 * first claimed with a conditional write, so two decisions never share one. Blocked nominations are skipped. Idempotent
 * for the same id.
 */
export async function draftDecisionForGroup(
  deps: Pick<Deps, "clock" | "decisions" | "executions" | "nominations" | "registry">,
  input: DraftDecisionInput,
): Promise<"drafted" | "nothing left"> {
  const { id, seasonId, award } = input;
  const existing = await deps.decisions.find(id);
  const awardees = existing?.awardees ?? (await claimAwardees(deps, input));
  if (awardees.length === 0) return "nothing left";
  const vote = await loadOriginalVote(deps, input);
  await startDecision(deps, { id, award, seasonId, awardees: [...awardees], ...vote });
  return "drafted";
}

async function loadOriginalVote({ decisions }: Pick<Deps, "decisions">, { before }: DraftDecisionInput) {
  const cancelled = before === undefined ? undefined : await decisions.find(before);
  return {
    ...(cancelled?.sessionId !== undefined && { sessionId: cancelled.sessionId }),
    ...(cancelled?.tallyDigest !== undefined && { tallyDigest: cancelled.tallyDigest }),
  };
}

async function claimAwardees(
  deps: Pick<Deps, "clock" | "decisions" | "nominations" | "registry">,
  input: DraftDecisionInput,
): Promise<Awardee[]> {
  const { seasonId, after, id } = input;
  const { items: pageItems } = await loadNominationsAwaitingDraft(deps, seasonId, after, id);
  const candidates = pageItems.filter(
    ({ nomination: { award, decisionId }, before }) =>
      award === input.award &&
      // A nomination claimed by an earlier attempt no longer refers to the cancelled decision.
      (decisionId === input.id || before?.id === input.before),
  );
  const claimResults = await mapInBatches(candidates, ({ nomination }) => claimNomination(deps, nomination, input));
  const claimed = claimResults.filter((nomination) => nomination !== undefined);
  const [awardees, edited] = await Promise.all([
    loadAwardees(deps, claimed),
    loadEditedAwardees(deps, candidates, input),
  ]);
  return awardees.map((awardee) => {
    const earlier = edited.find(({ nominationId }) => nominationId === awardee.nominationId);
    const { merit = "", meritEdit, respelled, nameAnswers, reworded } = earlier ?? {};
    return {
      ...(meritEdit ? { ...withMerit(awardee, merit), meritEdit } : awardee),
      ...(respelled && { respelled }),
      ...(nameAnswers && { nameAnswers }),
      ...(reworded && { reworded }),
    };
  });
}

/** Loads the awardees whose line the desk edited in a cancelled draft. */
async function loadEditedAwardees(
  { decisions }: Pick<Deps, "decisions">,
  candidates: readonly { readonly nomination: ListedNomination }[],
  { before }: DraftDecisionInput,
): Promise<Awardee[]> {
  const ids = [before, ...candidates.map(({ nomination }) => nomination.decisionId)];
  const drafts = await mapInBatches([...new Set(ids.filter((id) => id !== undefined))], (id) => decisions.find(id));
  return drafts.flatMap(
    (draft) => draft?.awardees.filter((one) => one.meritEdit ?? one.respelled ?? one.reworded) ?? [],
  );
}

async function loadAwardees(
  { registry }: Pick<Deps, "registry">,
  nominations: readonly Nomination[],
): Promise<Awardee[]> {
  const ids = nominations.map(({ nominee }) => nominee.organisationId);
  const organisations = await registry.findOrganisations(ids);
  return nominations.map(({ id, nominee, province, merit }): Awardee => {
    const organisation = organisations.find((candidate) => candidate.id === nominee.organisationId);
    return {
      nominationId: id,
      nominee,
      organisationName: organisation?.name ?? nominee.name,
      province,
      ...(merit !== undefined && { merit }),
    };
  });
}
