import { defineMessages } from "./catalogue.ts";

/** Every page has these words for a paper's award whose entry was refused at its confirmation, or withdrawn. */
export const voidedGrantMessages = defineMessages({
  vi: { label: "Đã hủy ghi nhận", counted: (count: number) => `đã hủy ghi nhận ${count} tên` },
  en: { label: "Record voided", counted: (count) => `${count} voided` },
});
