import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { type Slot, slots } from "#schemas/catalogue/documents/slots.ts";
import type { ReturnElsewhere } from "#schemas/nominations/concern.ts";
import type { Language } from "#schemas/primitives.ts";

export const reuseMessages = defineMessages({
  vi: {
    papers: { "submission-letter": "tờ trình", minutes: "biên bản" },
    ask: (paper: string, lender: string, nominee: string) =>
      `Đơn vị đã nộp ${paper} trong hồ sơ của ${lender}. Giấy đó có ghi cả đề nghị này cho ${nominee} không?`,
    view: (paper: string) => `Xem ${paper} đã nộp`,
    act: (paper: string) => `Có, dùng lại ${paper}`,
    another: (paper: string) => `một ${paper} khác`,
    replace: (paper: string) => `Có, thay bằng ${paper} đó`,
    everyone: "mọi người trong danh sách",
    refused: "Chưa dùng lại được giấy tờ đó",
    refusedNext:
      "Hồ sơ này hoặc hồ sơ có giấy tờ đó đã thay đổi, nên không có tệp nào được thêm. Hãy xem lại các mục dưới đây, và tải lên giấy tờ còn thiếu.",
    returnedTitle: "Giấy tờ này đã bị trả lại ở hồ sơ khác",
    returned: (paper: string, reference: string | undefined, reason: string) =>
      `${paper}: ${reference === undefined ? "một hồ sơ khác" : `hồ sơ ${reference}`} của đơn vị đã bị trả lại vì chính giấy tờ này, với lý do: “${reason}”`,
    returnedNext: "Hãy thay bằng bản đã sửa. Nếu lý do đó không liên quan đến hồ sơ này, đơn vị vẫn nộp được.",
    oneFileTitle: "Một tệp được dùng cho nhiều giấy tờ",
    oneFile: (papers: string) => `Cùng một tệp được tải lên ở các mục: ${papers}.`,
    oneFileNext: "Nếu tệp có đủ các giấy tờ đó, đơn vị vẫn nộp được. Nếu chọn nhầm, hãy thay bằng đúng tệp.",
  },
  en: {
    papers: { "submission-letter": "letter", minutes: "minutes" },
    ask: (paper, lender, nominee) =>
      `Your unit submitted the ${paper} in the dossier of ${lender}. Does that paper also name ${nominee} for this award?`,
    view: (paper) => `See the submitted ${paper}`,
    act: (paper) => `Yes, reuse the ${paper}`,
    another: (paper) => `other ${paper}`,
    replace: (paper) => `Yes, use the other ${paper} instead`,
    everyone: "everyone on the list",
    refused: "That paper could not be reused",
    refusedNext:
      "This dossier, or the one with that paper, has changed, so no file was added. Check the list below, and upload what is missing.",
    returnedTitle: "This paper was returned in another dossier",
    returned: (paper, reference, reason) =>
      `${paper}: ${reference === undefined ? "another of the unit’s dossiers" : `the unit’s dossier ${reference}`} was returned for this very paper, with the reason “${reason}”`,
    returnedNext:
      "Replace it with a corrected one. If that reason does not concern this dossier, it can still be submitted.",
    oneFileTitle: "One file stands for several papers",
    oneFile: (papers) => `The same file was uploaded as: ${papers}.`,
    oneFileNext:
      "If the file holds all those papers, the dossier can be submitted. If it was chosen by mistake, replace it.",
  },
});

export const describeReturnElsewhere = ({ slot, reference, reason }: ReturnElsewhere, language: Language): string =>
  reuseMessages[language].returned(slots[slot][language], reference, reason);

export const describePapersOfOneFile = (group: readonly Slot[], language: Language): string =>
  reuseMessages[language].oneFile(group.map((slot) => slots[slot][language]).join("; "));
