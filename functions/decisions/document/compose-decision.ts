import type { CouncilResult } from "#functions/nominations/letters/bases.rules.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Awardee, Decision, IssuedDocument } from "#schemas/decision.ts";
import type { DecisionDocument, DocumentMode } from "#schemas/documents/document.ts";
import { buildLegalRegister } from "#schemas/law/legal-register.rules.ts";
import type { LegalTerms } from "#schemas/law/legal-terms.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Signer } from "../sign/signer.rules.ts";
import { buildDecisionDocument, maxInlineAwardees } from "./decision-document.rules.ts";
import { legalTermsOn } from "./legal-terms.rules.ts";

/** The signer, the day that determines which regulations are cited, and whether the document is a draft. */
type ComposeOptions = {
  readonly signer: Signer;
  readonly day: LocalDate;
  readonly mode: DocumentMode;
};

type ComposeDeps = Pick<Deps, "publicUrl" | "registry" | "sessions">;

/** Builds the first sheet from the same data as the PDF, without the appendix. Undefined until that PDF exists. */
export async function composeIssuedDecision(
  deps: ComposeDeps,
  decision: Decision,
  isMock: boolean,
): Promise<DecisionDocument | undefined> {
  const { approval, awardees, date, file } = decision;
  if (!approval || date === undefined || !file) return undefined;

  const mode = decision.signedMode ?? (isMock ? "mock" : "configured");
  const named = awardees.length > maxInlineAwardees ? [] : awardees;
  const composed = await composeWithUnits(deps, decision, { signer: approval, day: date, mode }, named);
  const { appendix: _appendix, record: _record, ...sheet } = composed;
  return sheet;
}

/** Loads a decision's season, organisations and council result, and builds the decision document from them. */
export function composeDecision(
  deps: ComposeDeps,
  decision: Decision,
  options: ComposeOptions,
): Promise<IssuedDocument> {
  return composeWithUnits(deps, decision, options, decision.awardees);
}

/** Only the lines of the `named` awardees get their units' addresses. */
async function composeWithUnits(
  { registry, sessions, publicUrl }: ComposeDeps,
  decision: Decision,
  options: ComposeOptions,
  named: readonly Awardee[],
): Promise<IssuedDocument> {
  const [season, legalTerms] = await Promise.all([
    registry.findSeason(decision.seasonId),
    // A signed decision has its own stored terms.
    decision.approval ? decision.legalTerms : loadLegalTerms(registry, decision, options.day),
  ]);
  if (!season) throw new NotFound(decision.seasonId);

  const [organisations, council] = await Promise.all([
    registry.findOrganisations(named.map(({ nominee }) => nominee.organisationId)),
    loadCouncilResult(sessions, decision),
  ]);
  return buildDecisionDocument({
    ...options,
    decision: { ...decision, legalTerms },
    season,
    publicUrl,
    organisations,
    council,
  });
}

export async function loadLegalTerms(
  registry: Deps["registry"],
  { award }: Decision,
  day: LocalDate,
): Promise<LegalTerms> {
  const [changes, regulations] = await Promise.all([registry.listLegalChanges(), registry.listRegulations()]);
  return legalTermsOn(award, day, buildLegalRegister(changes), regulations);
}

async function loadCouncilResult(
  sessions: Deps["sessions"],
  { sessionId, award }: Decision,
): Promise<CouncilResult | undefined> {
  const session = sessionId === undefined ? undefined : await sessions.findHead(sessionId);
  const latestResult = session?.results.at(-1);
  return session && latestResult
    ? {
        bodyName: session.bodyName,
        day: toLocalDate(latestResult.countedAt),
        regulations: (session.regulations ?? []).filter(({ awards }) => awards.includes(award)),
      }
    : undefined;
}
