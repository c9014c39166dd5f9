import {
  inscribeYear,
  addressHolder,
  certificateHeadline,
  certificateMessages,
} from "#functions/nominations/letters/certificate.rules.ts";
import { printedAwardName } from "#functions/nominations/letters/grant.rules.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { signingBodies } from "#schemas/catalogue/documents/signing-capacities.ts";
import type { Decision } from "#schemas/decision.ts";
import type { CertificatesDocument } from "#schemas/documents/certificate-document.ts";
import type { PrintedAwardee } from "#schemas/documents/document.ts";
import type { DecisionNumber, Id } from "#schemas/primitives.ts";
import type { Organisation, Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { currentAwardeeLines } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import {
  decisionCode,
  formatDecisionNumber,
  yearOf,
  padDecisionNumber,
} from "#schemas/rules/decisions/decision-number.rules.ts";
import { signatureBlock } from "../sign/signer.rules.ts";
import { decisionWording } from "./wording.rules.ts";

type CertificateFacts = {
  readonly decision: Decision;
  readonly season: Pick<Season, "kind">;
  readonly organisations: readonly Organisation[];
  readonly signedLines?: readonly PrintedAwardee[] | undefined;
  readonly mode: CertificatesDocument["mode"];
  readonly publicUrl: string;
};

/**
 * Builds the certificates of an issued decision: one per awardee, or those of the nominations in `only`. Corrections
 * are applied and revoked awards are skipped. Returns undefined if the decision is not issued, is an amendment or has
 * no matching awardee.
 */
export function buildCertificatesDocument(
  facts: CertificateFacts,
  only?: readonly Id[],
): CertificatesDocument | undefined {
  const { decision, season, mode, publicUrl } = facts;
  const { award, number, date, approval, file } = decision;
  if (!file || number === undefined || date === undefined || !approval) return undefined;
  if (decision.amends) return undefined;

  const holders = listHolders(facts, number, yearOf(date), only);
  if (holders.length === 0) return undefined;

  const { authority } = signingBodies[getAward(award).signedFor];
  const meritText = decisionWording(decision, season.kind, date).merits;
  const headline = certificateHeadline(award, printedAwardName(decision));
  return {
    mode,
    issuer: ["LIÊN MINH", "HỢP TÁC XÃ VIỆT NAM"],
    authority,
    ...headline,
    ...inscribeYear(award, { kind: season.kind, year: decision.year }),
    merit: meritText.charAt(0).toLocaleUpperCase("vi") + meritText.slice(1),
    number,
    code: decisionCode,
    date,
    place: "Hà Nội",
    signature: signatureBlock(award, approval),
    verifyUrl: `${publicUrl}${routes.verifyDecision(number, yearOf(date))}`,
    words: {
      ...certificateMessages,
      title: certificateMessages.title(headline.award, formatDecisionNumber(number)),
    },
    holders,
  };
}

function listHolders(
  { decision, organisations, signedLines }: CertificateFacts,
  number: DecisionNumber,
  year: number,
  only: readonly Id[] | undefined,
) {
  return currentAwardeeLines(decision, organisations, signedLines).flatMap(
    ({ nominationId, line, revokedBy }, index) => {
      const isAskedFor = !only || only.includes(nominationId);
      if (revokedBy !== undefined || !isAskedFor) return [];

      const about = [line.kind, line.place].filter((part) => part !== undefined).join(", ");
      return {
        name: addressHolder(line.name, decision.awardees[index]?.nominee),
        ...(about !== "" && { about }),
        ...(line.merit !== undefined && { merit: line.merit }),
        rollNumber: formatRollNumber(number, index + 1, year),
      };
    },
  );
}

/**
 * Formats an awardee's entry in the roll of honour, such as `05.02/2023`: decision number, list position and year. It
 * is derived from the decision, so there is no separate counter that could diverge.
 */
const formatRollNumber = (number: DecisionNumber, position: number, year: number): string =>
  `${padDecisionNumber(number)}.${String(position).padStart(2, "0")}/${year}`;
