import type { Language } from "#schemas/primitives.ts";
import type { MisleadingNumber } from "../pure/number-input.ts";
import type { TimeUnit } from "../pure/time-units.ts";
import { defineMessages } from "./catalogue.ts";

type Spellings = readonly [string, string];

const vietnameseTimeUnits: Readonly<Record<TimeUnit, string>> = {
  minute: "phút",
  hour: "giờ",
  day: "ngày",
  week: "tuần",
  month: "tháng",
  quarter: "quý",
  year: "năm",
};

export const numberMessages = defineMessages({
  vi: {
    understood: (figure: string) => `Được hiểu là ${figure}`,
    comma: (formInput: string, [thousands, decimal]: Spellings) =>
      `“${formInput}” có thể hiểu theo hai cách. Nếu dấu phẩy ngăn hàng nghìn, ghi “${thousands}”; nếu là số thập phân, ghi “${decimal}”`,
    unit: (formInput: string, [own, dong]: Spellings) =>
      `“${formInput}” có thể hiểu theo hai cách. Ghi kèm đơn vị: “${dong}” hoặc “${own}”`,
    workingDays: (formInput: string) =>
      `Ô này tính bằng ngày làm việc. Xin đổi “${formInput}” ra số ngày làm việc, ví dụ: 10`,
    period: (formInput: string, unit: TimeUnit) =>
      `Xin đổi “${formInput}” ra số tiền của một ${vietnameseTimeUnits[unit]}`,
  },
  en: {
    understood: (figure: string) => `Understood as ${figure}`,
    comma: (formInput: string, [thousands, decimal]: Spellings) =>
      `“${formInput}” can mean two things. If the comma separates thousands, type “${thousands}”; if it marks decimals, type “${decimal}”`,
    unit: (formInput: string, [own, dong]: Spellings) =>
      `“${formInput}” can mean two things. Add the unit: “${dong}” or “${own}”`,
    workingDays: (formInput) =>
      `This field counts working days. Enter “${formInput}” as a number of working days, for example: 10`,
    period: (formInput, unit) => `Enter “${formInput}” as the amount for one ${unit}`,
  },
});

/** Says how to type a number that would otherwise be misread. */
export function explainMisreading(text: string, parsed: MisleadingNumber, language: Language): string {
  const messages = numberMessages[language];
  if (parsed.kind === "ambiguous") return messages[parsed.doubt](text, parsed.spellings);
  return parsed.expected === "working-days" ? messages.workingDays(text) : messages.period(text, parsed.expected);
}
