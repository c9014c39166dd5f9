import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { womenFirst } from "#schemas/catalogue/votes/vote-rules.ts";
import type { Language } from "#schemas/primitives.ts";
import { tieOfficeNames } from "../tie/tie-office.messages.ts";
import type { PublishedResult } from "./secrecy.rules.ts";

type Notes = Partial<Record<PublishedResult["why"], (result: PublishedResult) => string>>;

/** The reasons for a result without its counts, for a page that shows the counts beside them. */
export const resultNotes = defineMessages<Notes>({
  vi: {
    "below-threshold": () => "Không đủ phiếu đồng ý.",
    "beyond-quota": () => "Đủ phiếu, nhưng xếp ngoài số suất.",
    "asked-to-supplement": () => "Chưa đủ phiếu đồng ý; có thành viên đề nghị bổ sung hồ sơ.",
    "no-place-left": () => "Không đủ phiếu đồng ý. Không còn suất nào, nên hồ sơ không được trả lại để sửa.",
    "tie-at-last-place": () => "Xếp ngang nhau ở vị trí cuối cùng.",
    "women-first": ({ workers }) =>
      `Xếp ngang nhau. ${womenFirst.citation} ưu tiên tập thể có từ ${womenFirst.percent}% là nữ; ${workers ? `tập thể này có ${workers.women}/${workers.all} người là nữ` : "báo cáo của tập thể này không ghi số nữ"}.`,
    "chair-decided": (result) => `Xếp ngang nhau, nên ${nameDecider(result, "vi")} quyết định.`,
    "chair-silent": () => "Xếp ngang nhau, và không có quyết định chọn trong thời hạn.",
  },
  en: {
    "below-threshold": () => "Too few members agreed.",
    "beyond-quota": () => "Enough votes, but ranked beyond the number of places.",
    "asked-to-supplement": () => "Too few members agreed, and some voted to return the dossier.",
    "no-place-left": () => "Too few members agreed. No place was left, so the dossier is not returned.",
    "tie-at-last-place": () => "Tied for the last place.",
    "women-first": ({ workers }) =>
      `Tied. ${womenFirst.citation} gives preference to collectives in which ${womenFirst.percent}% or more are women; ${workers ? `here ${workers.women} of ${workers.all} are` : "this nominee's report does not say how many are"}.`,
    "chair-decided": (result) => `Tied, so ${nameDecider(result, "en")} decided.`,
    "chair-silent": () => "Tied, and nobody broke the tie in time.",
  },
});

const deciders = defineMessages({
  vi: { bloc: "Liên minh HTX tỉnh", unrecorded: "chủ tọa hoặc người thay" },
  en: { bloc: "the provincial alliance", unrecorded: "the chair or a substitute" },
});

function nameDecider({ inBloc, tieOffice }: PublishedResult, language: Language): string {
  if (tieOffice) return tieOfficeNames[language][tieOffice];
  return deciders[language][inBloc ? "bloc" : "unrecorded"];
}
