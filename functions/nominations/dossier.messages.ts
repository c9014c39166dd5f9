import { slots } from "../../schemas/catalogue/slots.ts";
import type { Nomination, Nominee } from "../../schemas/nomination.ts";
import type { Language } from "../../schemas/primitives.ts";
import type { Gap } from "./checklist.rules.ts";
import type { DetailField } from "./editing.rules.ts";
import { catalogue } from "../platform/messages/catalogue.ts";

/** Words for the parts of a dossier, wherever they are shown. */
export const dossierWords = catalogue({
  vi: {
    fields: {
      nomineeName: "Tên tập thể",
      position: "Chức vụ, đơn vị công tác",
      achievements: "Tóm tắt thành tích",
      earlierAwards: "Khen thưởng đã được nhận",
    },
    nameOfIndividual: "Họ và tên",
    award: "Hình thức khen thưởng",
    season: "Đợt xét",
    organisation: "Đơn vị đề nghị",
    change: "Sửa",
    empty: "Chưa điền",
    states: {
      done: "Đã đủ",
      missing: "Còn thiếu",
      asked: "Đang chờ",
      refused: "Cần gửi lại",
      fix: "Cần sửa",
      optional: "Không bắt buộc",
    },
    checking: "Đang kiểm tra",
    details: "Nội dung đề nghị",
    detailsHint: "Tên, thành tích, khen thưởng đã nhận",
    unanswered: (question: string) => `Chưa trả lời: ${question}`,
    askedBack: (reason: string) => `Lý do trả lại: ${reason}`,
    back: "Quay lại hồ sơ",
    none: "Không có",
  },
  en: {
    fields: {
      nomineeName: "Name of the team or body",
      position: "Position and workplace",
      achievements: "Summary of achievements",
      earlierAwards: "Awards received before",
    },
    nameOfIndividual: "Full name",
    award: "Award",
    season: "Season",
    organisation: "Nominated by",
    change: "Change",
    empty: "Not filled in",
    states: {
      done: "Complete",
      missing: "Missing",
      asked: "Waiting",
      refused: "Send again",
      fix: "To correct",
      optional: "Optional",
    },
    checking: "Being checked",
    details: "Text of the nomination",
    detailsHint: "Name, achievements, earlier awards",
    unanswered: (question: string) => `Not answered yet: ${question}`,
    askedBack: (reason: string) => `Reason for the return: ${reason}`,
    back: "Back to the dossier",
    none: "None",
  },
});

/** What a field of the form is called; a person has a name of another kind. */
export const fieldLabel = (
  field: DetailField,
  { kind }: Pick<Nominee, "kind">,
  language: Language,
): string =>
  field === "nomineeName" && kind === "individual"
    ? dossierWords[language].nameOfIndividual
    : dossierWords[language].fields[field];

/** What a gap is called. */
export const gapLabel = (
  gap: Gap,
  { nominee }: Pick<Nomination, "nominee">,
  language: Language,
): string =>
  gap.kind === "text" ? fieldLabel(gap.field, nominee, language) : slots[gap.slot][language];
