import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { IssuedDocument, IssuedFile } from "#schemas/decision.ts";
import type { CertificatesDocument } from "#schemas/documents/certificate-document.ts";
import type { Id } from "#schemas/primitives.ts";
import { buildCertificatesDocument } from "../document/certificates-document.rules.ts";
import { readSignedPlaces } from "../document/signed-places.rules.ts";

type CertificateQuery = {
  readonly decisionId: Id | undefined;
  /** Limits the result to these nominations' certificates. */
  readonly only: readonly Id[] | undefined;
  /** Today's setting, for a decision whose own mode is not known. */
  readonly isMock: boolean;
  /** Before data format 5 the registry kept no former addresses, so only the signed file has them. */
  readonly readSignedDocument?: (file: IssuedFile) => Promise<IssuedDocument | undefined>;
};

/** Loads the data that the PDF and the miniature share; undefined if there is nothing to print. */
export async function loadCertificates(
  { decisions, registry, publicUrl }: Pick<Deps, "decisions" | "publicUrl" | "registry">,
  { decisionId, only, isMock, readSignedDocument }: CertificateQuery,
): Promise<CertificatesDocument | undefined> {
  const decision = decisionId === undefined ? undefined : await decisions.find(decisionId);
  if (!decision) return undefined;

  const holders = decision.awardees.filter(({ nominationId }) => only?.includes(nominationId) ?? true);
  const [season, organisations, paper] = await Promise.all([
    registry.findSeason(decision.seasonId),
    registry.findOrganisations(holders.map(({ nominee }) => nominee.organisationId)),
    decision.file && readSignedDocument?.(decision.file),
  ]);
  if (!season) throw new NotFound(`Season ${decision.seasonId} was not found`);

  const signedMode = paper?.mode ?? decision.signedMode;
  const isSample = signedMode === undefined ? isMock : signedMode === "mock";
  const mode = isSample ? "mock" : "configured";
  const signedPlaces = paper ? readSignedPlaces(paper, decision, season.kind) : decision.signedPlaces;
  const facts = {
    decision: { ...decision, signedPlaces },
    season,
    organisations,
    signedLines: paper?.record?.awardees,
    publicUrl,
  };
  return buildCertificatesDocument({ ...facts, mode }, only);
}
