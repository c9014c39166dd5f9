import { defineMessages } from "#functions/platform/messages/catalogue.ts";

/** Messages about the letters that stand for an alliance after a paper's number. */
export const issuerCodeMessages = defineMessages({
  vi: {
    label: "Ký hiệu của Liên minh",
    hint: (kind: string) => `In sau số, ví dụ LM trong 03/${kind}-LM. Được điền sẵn theo văn bản ghi nhận gần nhất.`,
    error:
      "Ký hiệu của Liên minh bắt đầu bằng LM và có tối đa 16 chữ cái, ví dụ: LM hoặc LMHTX. LMHTXVN là ký hiệu của Liên minh HTX Việt Nam",
    otherOnCopy: (code: string) => `Nếu bản đã ký không mang ký hiệu ${code}, xin ghi cả ký hiệu sau số.`,
    printed: (code: string) =>
      `Bản đã ký số in sẵn ký hiệu ${code}, nên không ghi được ký hiệu khác. Muốn đổi ký hiệu, xin soạn lại và trình ký lại`,
  },
  en: {
    label: "The alliance’s code",
    hint: (kind) => `Printed after the number, such as LM in 03/${kind}-LM. Filled in from the last filed paper.`,
    error:
      "An alliance’s code starts with LM and has at most 16 letters, for example: LM or LMHTX. LMHTXVN is the national Alliance’s",
    otherOnCopy: (code) => `If the signed copy’s code is not ${code}, type its code after the number.`,
    printed: (code) =>
      `The digitally signed copy prints the code ${code}, so it cannot be filed under another. To change it, draw the paper again and have it signed`,
  },
});
