import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { formatShortDate } from "#schemas/values/dates.ts";

export const councilDayMessages = defineMessages({
  vi: {
    meets: (day: LocalDate) => `Hội đồng dự kiến họp ngày ${formatShortDate(day)}.`,
    enter: "Ghi ngày Hội đồng họp",
    move: "Đổi ngày Hội đồng họp",
  },
  en: {
    meets: (day) => `The council’s planned day is ${formatShortDate(day)}.`,
    enter: "Enter the council’s day",
    move: "Change the council’s day",
  },
});
