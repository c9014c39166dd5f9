import { formatAwardeeCount, formatGrantSubject } from "#functions/nominations/letters/grant.rules.ts";
import { getAward, shortAwardName } from "#schemas/catalogue/awards.ts";
import { signingBodies } from "#schemas/catalogue/documents/signing-capacities.ts";
import type { DecisionCancellation } from "#schemas/decision-cancellation.ts";
import type { Amendment, Decision } from "#schemas/decision.ts";
import type { Language } from "#schemas/primitives.ts";
import type { SeasonKind } from "#schemas/registry/registry.ts";
import type { DecisionNumberAndDate } from "#schemas/rules/decisions/decision-citation.rules.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { formatOfficialDate } from "#schemas/values/dates.ts";
import { decisionDetailMessages } from "../record/decision.messages.ts";

/**
 * Formats the full citation used in official documents:
 * `Quyết định số 05/QĐ-LMHTXVN ngày 08 tháng 5 năm 2019 của Chủ tịch …`.
 */
export function formatFullCitation(
  { number, date }: DecisionNumberAndDate,
  { award }: Pick<Decision, "award">,
): string {
  const { decidedBy } = signingBodies[getAward(award).signedFor];
  return `Quyết định số ${formatDecisionNumber(number)} ${formatOfficialDate(date)} của ${decidedBy}`;
}

/** Nghị định 30/2020/NĐ-CP asks for one full citation of a document, and elsewhere only for its kind and number. */
export const formatBriefCitation = ({ number }: DecisionNumberAndDate): string =>
  `Quyết định số ${formatDecisionNumber(number)}`;

/** Returns the Vietnamese subject line of a decision, whether it grants awards or amends another decision. */
export const decisionSubject = (decision: Decision, season: SeasonKind): string =>
  decision.amends ? amendingSubject(decision, decision.amends) : formatGrantSubject(decision, season);

function amendingSubject(decision: Decision, amends: Amendment): string {
  const citation = amends.citesBriefly
    ? `${formatBriefCitation(amends)} ${formatOfficialDate(amends.date)}`
    : formatFullCitation(amends, decision);
  switch (amends.act) {
    case "correct":
      return `Về việc đính chính ${citation}`;
    case "change":
      return `Về việc sửa đổi, bổ sung ${citation}`;
    case "revoke":
      return amends.whole
        ? `Về việc hủy bỏ ${citation} và thu hồi hiện vật khen thưởng, tiền thưởng`
        : `Về việc hủy bỏ khen thưởng đối với ${formatAwardeeCount(decision.awardees)} tại ${citation} và thu hồi hiện vật khen thưởng, tiền thưởng`;
  }
}

/** Returns a short label for lists and emails: the award's name, or what the decision amends. */
export function decisionLabel({ award, amends }: Pick<Decision, "award" | "amends">, language: Language): string {
  if (!amends) return getAward(award).name[language];
  const text = decisionDetailMessages[language].amending[amends.act](formatDecisionNumber(amends.number));
  return text.charAt(0).toLocaleUpperCase(language) + text.slice(1);
}

/** The label for a page's caption, with the award's short name. */
export const decisionCaption = (decision: Pick<Decision, "award" | "amends">, language: Language): string =>
  decision.amends ? decisionLabel(decision, language) : shortAwardName(decision.award)[language];

/**
 * Returns why a draft decision was cancelled: the desk's reason, or a standard sentence for an automatic cancellation.
 */
export function formatCancellationReason(
  { why, reason = "", leftOut = [] }: DecisionCancellation,
  language: Language,
): string {
  const messages = decisionDetailMessages[language];
  switch (why) {
    case "nobody-left":
      return messages.nobodyLeft;
    case "frozen":
      return messages.heldFrozen;
    case "blocked":
      return messages.replaced(leftOut.length);
    case "by-signer":
      return messages.sentBack(reason);
    case "by-desk":
      return reason;
  }
}
