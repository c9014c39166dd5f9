import { applyDetailChanges, maxDetailChars } from "#functions/nominations/achievement-report/details.rules.ts";
import { changeDraft, listFilesIfAny } from "#functions/nominations/dossier/change-draft.ts";
import { getNominationDetails } from "#functions/nominations/dossier/editing.rules.ts";
import { withEnteredAward } from "#functions/nominations/eligibility/declared-awards.rules.ts";
import { confirmedDocuments, removeConfirmedDocuments } from "#functions/nominations/letters/report-documents.rules.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { actorFromSeat, findAuthorSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { toPastAward } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Id } from "#schemas/primitives.ts";
import { selectNomineeHistory } from "#schemas/rules/award-history.rules.ts";

type DossierDeps = Pick<Deps, "clock" | "nominations">;

/**
 * Lists an entry from the unit's page in its nominee's drafts. A draft that the head has confirmed only offers it,
 * because a change would cancel the confirmation.
 */
export async function listAwardInNomineeDrafts(
  deps: DossierDeps,
  viewer: Viewer,
  entry: EarlierAward,
  unitNames: readonly string[],
): Promise<void> {
  const owned = await deps.nominations.listCreatedSince(entry.organisationId, "");
  const drafts = owned.filter(
    ({ state, nominee }) =>
      state === "draft" && selectNomineeHistory(nominee, [toPastAward(entry)], unitNames).length > 0,
  );
  await mapInBatches(drafts, async (draft) => {
    const isConfirmed = confirmedDocuments(await deps.nominations.listFiles(draft.id)).length > 0;
    if (!isConfirmed) await addToDossier(deps, viewer, draft.id, entry, unitNames);
  });
}

/**
 * Lists an entry in the `earlierAwards` of the dossier from which it was entered. Idempotent. Returns false if the
 * viewer cannot edit that dossier or the award is another nominee's.
 */
export async function addToDossier(
  deps: DossierDeps,
  viewer: Viewer,
  nominationId: Id,
  entry: EarlierAward,
  unitNames: readonly string[],
): Promise<boolean> {
  const nomination = await deps.nominations.find(nominationId);
  if (nomination?.nominee.organisationId !== entry.organisationId) return false;

  const seat = findAuthorSeat(viewer, nomination);
  const [award] = selectNomineeHistory(nomination.nominee, [toPastAward(entry)], unitNames);
  if (!seat || !award) return false;

  const by = { actor: actorFromSeat(seat), at: deps.clock.now() };
  const { outcome } = await changeDraft(deps, nominationId, async (current) => {
    const earlierAwards = withEnteredAward(current.earlierAwards, award);
    // The dossier's page still offers the entry, and says that the list is too long if it is ticked.
    if (earlierAwards.length > maxDetailChars.earlierAwards) return undefined;
    const details = { ...getNominationDetails(current), earlierAwards };
    const change = applyDetailChanges(current, details, by);
    if (!change) return undefined;
    const documents = confirmedDocuments(await listFilesIfAny(deps, current));
    return removeConfirmedDocuments(change, documents, by);
  });
  return outcome !== "not-editable";
}
