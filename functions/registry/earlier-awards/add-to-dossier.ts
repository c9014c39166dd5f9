import { toPastAward } from "../../../schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "../../../schemas/earlier-awards/earlier-award.ts";
import type { Id } from "../../../schemas/primitives.ts";
import { selectNomineeAwards } from "../../../schemas/rules/award-history.rules.ts";
import { changeDraft, listFilesIfAny } from "../../nominations/dossier/change-draft.ts";
import { getNominationDetails } from "../../nominations/dossier/editing.rules.ts";
import { withEnteredAward } from "../../nominations/eligibility/declared-awards.rules.ts";
import {
  confirmedDocuments,
  removeConfirmedDocuments,
} from "../../nominations/letters/report-documents.rules.ts";
import {
  applyDetailChanges,
  maxDetailChars,
} from "../../nominations/achievement-report/details.rules.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { actorFromSeat, findOwnerSeat, findWriterSeat } from "../../platform/pure/permissions.ts";
import type { Deps } from "../../ports/deps.ts";

/**
 * Lists an entry in the `earlierAwards` of the dossier from which it was entered. Idempotent. Returns
 * false if the viewer cannot edit that dossier or the award is another nominee's.
 */
export async function addToDossier(
  deps: Pick<Deps, "clock" | "nominations">,
  viewer: Viewer,
  nominationId: Id,
  entry: EarlierAward,
): Promise<boolean> {
  const nomination = await deps.nominations.find(nominationId);
  if (nomination?.nominee.organisationId !== entry.organisationId) return false;
  const seat = findOwnerSeat(viewer, nomination) ?? findWriterSeat(viewer, nomination);
  const [award] = selectNomineeAwards(nomination.nominee, [toPastAward(entry)], []);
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
  return outcome !== "sealed";
}
