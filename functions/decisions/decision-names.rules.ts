import { awardOf } from "../../schemas/catalogue/awards.ts";
import { signingBodies } from "../../schemas/catalogue/signing-forms.ts";
import type { Amendment, Cancellation, Decision } from "../../schemas/decision.ts";
import type { Language } from "../../schemas/primitives.ts";
import type { SeasonKind } from "../../schemas/registry.ts";
import { dayInWords } from "../../schemas/values/dates.ts";
import { counted, subjectOf } from "../nominations/letter/grant.rules.ts";
import { decisionNumber } from "../../schemas/rules/decision-number.rules.ts";
import { oneDecisionWords } from "./follow/decision.messages.ts";
import { type Numbered } from "../../schemas/rules/decision-citation.rules.ts";

/** `Quyết định số 05/QĐ-LMHTXVN ngày 08 tháng 5 năm 2019 của Chủ tịch …`, as papers name another. */
export const citedInFull = (
  { number, date }: Numbered,
  { award }: Pick<Decision, "award">,
): string => {
  const { decidedBy } = signingBodies[awardOf(award).signedFor];
  return `Quyết định số ${decisionNumber(number)} ${dayInWords(date)} của ${decidedBy}`;
};

/** What any decision is about, as it stands under its name: it grants, or does something to another. */
export const decisionSubject = (decision: Decision, season: SeasonKind): string =>
  decision.amends ? amendingSubject(decision, decision.amends) : subjectOf(decision, season);

const amendingSubject = (decision: Decision, amends: Amendment): string => {
  const cited = citedInFull(amends, decision);
  switch (amends.act) {
    case "correct":
      return `Về việc đính chính ${cited}`;
    case "change":
      return `Về việc sửa đổi, bổ sung ${cited}`;
    case "revoke":
      return amends.whole
        ? `Về việc hủy bỏ ${cited} và thu hồi hiện vật khen thưởng, tiền thưởng`
        : `Về việc hủy bỏ khen thưởng đối với ${counted(decision.awardees)} tại ${cited} và thu hồi hiện vật khen thưởng, tiền thưởng`;
  }
};

/** What a decision gives or does, in a few words for lists and mails. */
export const nameOfDecision = (
  { award, amends }: Pick<Decision, "award" | "amends">,
  language: Language,
): string => {
  if (!amends) return awardOf(award).name[language];
  const text = oneDecisionWords[language].amending[amends.act](decisionNumber(amends.number));
  return text.charAt(0).toLocaleUpperCase(language) + text.slice(1);
};

/** Why a draft was cancelled, in a sentence: the desk's own, or what ended it by itself. */
export const whyCancelled = ({ why, reason = "" }: Cancellation, language: Language): string => {
  const words = oneDecisionWords[language];
  switch (why) {
    case "nobody-left":
      return words.nobodyLeft;
    case "frozen":
      return words.heldFrozen;
    case "by-desk":
      return reason;
  }
};
