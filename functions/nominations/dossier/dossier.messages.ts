import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { slots } from "#schemas/catalogue/documents/slots.ts";
import type { Nomination, Nominee } from "#schemas/nominations/nomination.ts";
import type { Language } from "#schemas/primitives.ts";
import type { DossierGap } from "./checklist.rules.ts";
import type { DetailField } from "./editing.rules.ts";

/** Labels for the parts of a dossier, shared by all pages. */
export const dossierMessages = defineMessages({
  vi: {
    fields: {
      nomineeName: "Tên tập thể",
      position: "Chức vụ",
      achievements: "Tóm tắt thành tích",
      earlierAwards: "Khen thưởng đã được nhận",
    },
    nameOfIndividual: "Họ và tên",
    award: "Hình thức khen thưởng",
    season: "Đợt xét",
    organisation: "Đơn vị đề nghị",
    change: "Sửa",
    states: {
      done: "Đã đủ",
      missing: "Còn thiếu",
      asked: "Đang chờ",
      refused: "Cần gửi lại",
      fix: "Cần sửa",
      optional: "Không bắt buộc",
      covered: "Trong bản chụp toàn bộ",
      listed: "Theo danh sách",
    },
    checking: "Đang kiểm tra",
    details: "Nội dung đề nghị",
    editNominee: { individual: "Sửa họ tên, chức vụ", collective: "Sửa tên tập thể" },
    returnReasons: "Lý do trả lại",
    back: "Quay lại hồ sơ",
    none: "Không có",
  },
  en: {
    fields: {
      nomineeName: "Name of the team or organisation",
      position: "Position",
      achievements: "Summary of achievements",
      earlierAwards: "Previous awards",
    },
    nameOfIndividual: "Full name",
    award: "Award",
    season: "Season",
    organisation: "Nominated by",
    change: "Change",
    states: {
      done: "Complete",
      missing: "Missing",
      asked: "Waiting",
      refused: "Send again",
      fix: "To correct",
      optional: "Optional",
      covered: "In the whole scan",
      listed: "From the list",
    },
    checking: "Being checked",
    details: "Text of the nomination",
    editNominee: { individual: "Correct the name or position", collective: "Correct the collective’s name" },
    returnReasons: "Reasons for the return",
    back: "Back to the dossier",
    none: "None",
  },
});

/** Returns the label of a nomination field. The name field has a different label for individuals. */
export const detailFieldLabel = (field: DetailField, { kind }: Pick<Nominee, "kind">, language: Language): string =>
  field === "nomineeName" && kind === "individual"
    ? dossierMessages[language].nameOfIndividual
    : dossierMessages[language].fields[field];

/** Returns the label of a missing field or document. */
export const gapLabel = (gap: DossierGap, { nominee }: Pick<Nomination, "nominee">, language: Language): string =>
  gap.kind === "text" ? detailFieldLabel(gap.field, nominee, language) : slots[gap.slot][language];
