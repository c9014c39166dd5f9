import type { Decision } from "#schemas/decision.ts";
import type { CopyFinding } from "#schemas/documents/external-signing.ts";
import { type SignedCopyFacts, type SigningDays, wasValidDuring } from "#schemas/documents/signed-copy-facts.ts";
import { getPrintedOffice } from "#schemas/law/awards-office.ts";
import type { LegalRegister } from "#schemas/law/legal-register.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { legalTermsOn } from "../document/legal-terms.rules.ts";

/** An ordinary office causes these with a correct paper. */
const harmlessKinds: ReadonlySet<CopyFinding["kind"]> = new Set(["scan", "filled-in", "data-added", "other-terms"]);

export const isWarning = ({ kind }: CopyFinding): boolean => !harmlessKinds.has(kind);

export const summariseFindings = (findings: readonly CopyFinding[]): string => findings.map(({ kind }) => kind).join();

/** These prevent a new copy to sign, but not the filing of a paper that exists. */
export type ChangeSinceApproval = Extract<CopyFinding["kind"], "former-signer" | "other-terms">;

export function listFileFindings(
  { pages, embedded, signers, doubts, hasUnverifiedSigner }: SignedCopyFacts,
  days: SigningDays,
): CopyFinding[] {
  const isSystemFile = embedded !== undefined;
  const found: readonly (readonly [CopyFinding["kind"], boolean])[] = [
    ["other-file", pages === "other" && !isSystemFile],
    ["changed-before-signing", (pages === "other" || pages === "scan") && isSystemFile],
    ["unsupported-signature", hasUnverifiedSigner || doubts.some((doubt) => doubt !== "saved-again")],
    ["certificate-self-signed", signers.some(({ claims }) => claims.selfSigned)],
    ["certificate-usage", signers.some(({ allowsSigning }) => !allowsSigning)],
    ["certificate-period", signers.some((signer) => !wasValidDuring(signer, days))],
    ["scan", pages === "scan" && !isSystemFile],
    ["filled-in", pages === "filled-in"],
    ["data-added", doubts.includes("saved-again")],
  ];
  return found.flatMap(([kind, isFound]) => (isFound ? { kind } : []));
}

/** Whether a decision of that day would cite other laws, pay another prize or name another office than the approved one. */
export function hasOtherTerms(
  { award, amends, legalTerms }: Decision,
  day: LocalDate,
  register: LegalRegister,
  regulations: readonly VoteRegulation[],
): boolean {
  if (!legalTerms) return false;
  // A row that repeats the original office changes no word.
  const approved = { ...legalTerms, office: getPrintedOffice(legalTerms) };
  // An approval under data format 7 stored the register's statute, even if the desk had entered a later one.
  return [regulations, []].every((entered) => {
    const { unpaidKinds, paysHighestTitleOnly, ...current } = legalTermsOn(award, day, register, entered);
    // An older approval says neither who is unpaid nor that only the highest title is paid.
    const terms = {
      ...current,
      office: getPrintedOffice(current),
      ...(legalTerms.unpaidKinds && unpaidKinds && { unpaidKinds }),
      ...(legalTerms.paysHighestTitleOnly && { paysHighestTitleOnly }),
    };
    // An amendment prints no prize.
    const printed = amends ? { ...approved, bases: terms.bases, office: terms.office } : terms;
    return canonicalJson(printed) !== canonicalJson(approved);
  });
}
