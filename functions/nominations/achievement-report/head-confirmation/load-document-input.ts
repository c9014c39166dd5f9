import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { buildLegalRegister } from "#schemas/law/legal-register.rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { asOf } from "#schemas/rules/registry/former-facts.rules.ts";
import { findLatestIssuerCode } from "#schemas/submissions/issuer-code.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { loadNomineeUnit } from "../../dossier/load-nominee-unit.ts";
import type { SubmissionDocumentInput } from "../../letters/submission-letter.rules.ts";

/**
 * Loads the data for a nomination's report and letter. A submitted dossier has the date and the facts of its
 * submission.
 */
export async function loadDocumentInput(
  { clock, nominations, registry, submissions }: Pick<Deps, "clock" | "nominations" | "registry" | "submissions">,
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
  const papers = owner.kind === "provincial-alliance" ? await submissions.listByAlliance(owner.id) : undefined;
  return {
    nomination,
    season,
    owner: asOf(owner, at),
    nomineeUnit: asOf(await loadNomineeUnit({ registry }, nomination, owner), at),
    alliance: asOf(alliance, at).name,
    ...(papers && { issuerCode: findLatestIssuerCode(papers, owner.id, at) }),
    day: toLocalDate(at ?? clock.now()),
    register: buildLegalRegister(legalChanges, at),
  };
}
