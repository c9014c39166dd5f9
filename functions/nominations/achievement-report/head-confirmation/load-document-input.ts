import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { buildLegalRegister } from "#schemas/law/legal-register.rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { asOf } from "#schemas/rules/registry/former-facts.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { SubmissionDocumentInput } from "../../letters/submission-letter.rules.ts";

/**
 * Loads the data for a nomination's report and letter. A submitted dossier has the date and the facts of its
 * submission.
 */
export async function loadDocumentInput(
  { clock, nominations, registry }: Pick<Deps, "clock" | "nominations" | "registry">,
  nomination: Nomination,
): Promise<SubmissionDocumentInput> {
  const isEditable = nomination.state === "draft" || nomination.state === "returned";
  const [season, owner, alliance, legalChanges, submitted] = await Promise.all([
    registry.findSeason(nomination.seasonId),
    registry.findOrganisation(nomination.ownerId),
    registry.findOrganisation(nomination.allianceId),
    registry.listLegalChanges(),
    isEditable ? undefined : nominations.findDossier(nomination.id, nomination.dossierVersion),
  ]);
  if (!season || !owner || !alliance)
    throw new NotFound(`The season, owner or alliance of nomination ${nomination.id} was not found`);
  const at = submitted?.submittedAt;
  return {
    nomination,
    season,
    owner: asOf(owner, at),
    alliance: asOf(alliance, at).name,
    day: toLocalDate(at ?? clock.now()),
    register: buildLegalRegister(legalChanges, at),
  };
}
