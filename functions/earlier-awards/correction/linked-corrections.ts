import { citeSubmission } from "#functions/nominations/dispatch/citations.rules.ts";
import type { PaperNumber } from "#functions/nominations/dispatch/waiting-renumbering.rules.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadLinkedRenumberings } from "#functions/submissions/renumber/linked-renumberings.ts";
import { applyRenumbering } from "#functions/submissions/renumber/renumbering.rules.ts";
import { findConfirmerSeat } from "#functions/who-may-act/earlier-awards/confirmer.rules.ts";
import { isOpenEntry } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { Account } from "#schemas/registry/registry.ts";
import type { Judge } from "#schemas/rules/registry/own-case.rules.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { isSamePaper } from "#schemas/submissions/submission-reference.ts";
import { findRecordedDuplicate, loadUnitScopes } from "../load-entries.ts";
import { toRenumbering } from "./confirm-correction.ts";
import type { LinkedDecisions, WaitingCorrection } from "./correction.rules.ts";

type LinkDeps = Pick<Deps, "clock" | "earlierAwards" | "registry" | "submissions">;

export type LinkedCorrections = LinkedDecisions & { readonly own: WaitingCorrection };

/** Loads the corrections of other decisions on which a decision's new number depends. */
export const loadLinkedDecisions = (deps: LinkDeps, paper: ProvinceSubmission, renumbering: PaperNumber) =>
  loadLinkedRenumberings(deps, { paper, renumbering }, (holder) => findWaitingCorrection(deps, holder));

/** The same for an entry. Undefined unless it has yet to renumber its decision. */
export async function loadLinkedCorrections(
  deps: LinkDeps,
  entry: EarlierAward,
): Promise<LinkedCorrections | undefined> {
  const { corrects } = entry;
  if (corrects?.renumbers === undefined || !isOpenEntry(entry)) return undefined;

  const paper = await deps.submissions.find(corrects.submissionId);
  if (!paper || isSamePaper(entry, citeSubmission(paper))) return undefined;

  const own = { paper, entry, renumbering: toRenumbering(paper, entry) };
  return { own, ...(await loadLinkedDecisions(deps, paper, own.renumbering)) };
}

async function findWaitingCorrection(deps: LinkDeps, paper: ProvinceSubmission) {
  const entries = await deps.earlierAwards.listRenumberings(paper.id);
  const entry = entries.find((one) => one.state === "waiting" && !isSamePaper(one, citeSubmission(paper)));
  return entry && { paper, entry, renumbering: toRenumbering(paper, entry) };
}

/**
 * Gives all the decisions their new numbers in one transaction, after which their corrections can only be confirmed.
 * Returns why nothing was written, if the viewer cannot confirm one of them.
 */
export async function renumberTogether(
  deps: LinkDeps,
  viewer: Judge,
  { own, others }: LinkedCorrections,
): Promise<"duplicate" | "otherConfirmer" | undefined> {
  const corrections = [own, ...others];
  const entries = corrections.map(({ entry }) => entry);
  const scopes = await loadUnitScopes(deps, entries);
  const at = deps.clock.now();

  const changes = corrections.flatMap(({ paper, renumbering, entry }) => {
    const scope = scopes.get(entry.organisationId);
    const seat = scope && findConfirmerSeat(viewer, scope, entry);
    if (!seat) return [];
    const confirmed = { by: Account.parse(viewer.person), as: actorFromSeat(seat), at };
    return { before: paper, after: applyRenumbering(paper, renumbering, confirmed), at };
  });
  if (changes.length < corrections.length) return "otherConfirmer";
  for (const entry of entries) if (await findRecordedDuplicate(deps, entry)) return "duplicate";

  await deps.earlierAwards.saveNumberChanges(entries, changes);
  return undefined;
}
