import { prizeMessages } from "#functions/nominations/prize/prize.messages.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { formatFigureForInput } from "#functions/platform/pure/number-input.ts";
import type { Language } from "#schemas/primitives.ts";
import type { PrizeAmounts, ProvinceSubmission } from "#schemas/submissions/province-submission.ts";

/** An office's sheets count in thousands, so "300" must not be printed as 300 đồng. */
const minPrizeDong = 10_000;
const maxPrizeDong = 100_000_000;
const inDong = { kind: "money", exponent: 0 } as const;

/** The amounts of an alliance's own decision. It pays from its own fund, so no table of ours has them. */
export function prizeFields(language: Language, kind: ProvinceSubmission["kind"]) {
  const messages = prizeMessages[language].amount;
  const amount = (label: string) => {
    const limits = { min: minPrizeDong, max: maxPrizeDong };
    const dong = field.number({
      label,
      hint: messages.hint,
      of: inDong,
      unit: "đồng",
      width: "medium",
      ...limits,
    });
    const whole = field.refine(dong, (value) => (Number.isInteger(value) ? { value } : { error: messages.notWhole }));
    return field.when(kind === "decision", field.optional(whole));
  };
  return { collectivePrizeDong: amount(messages.collective), individualPrizeDong: amount(messages.individual) };
}

/** Only a decision that is drawn again suggests its amounts. A new one starts without any, because it may be unpaid. */
export function suggestPrizes(draft: PrizeAmounts | undefined): Record<keyof PrizeAmounts, string | undefined> {
  const format = (dong: number | undefined) => (dong === undefined ? undefined : formatFigureForInput(dong, inDong));
  return {
    collectivePrizeDong: format(draft?.collectivePrizeDong),
    individualPrizeDong: format(draft?.individualPrizeDong),
  };
}

export const pickPrizes = ({ collectivePrizeDong, individualPrizeDong }: PrizeAmounts): PrizeAmounts => ({
  ...(collectivePrizeDong !== undefined && { collectivePrizeDong }),
  ...(individualPrizeDong !== undefined && { individualPrizeDong }),
});
