import { defineMessages } from "#functions/platform/messages/catalogue.ts";

/** The columns that only the board's download has. */
export const deskWorkbookMessages = defineMessages({
  vi: { council: "Họp Hội đồng", lastDay: "Ngày cuối để kịp họp" },
  en: { council: "Council", lastDay: "Last day for the council" },
});
