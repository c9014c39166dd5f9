import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import type { DossierVersion } from "#schemas/files/dossier.ts";
import type { Language } from "#schemas/primitives.ts";
import { formatShortDate } from "#schemas/values/dates.ts";

/** Messages shared by all pages that show a dossier written on a cooperative's behalf. */
export const writingMessages = defineMessages({
  vi: {
    facts: {
      nominee: "Đối tượng đề nghị",
      achievements: "Tóm tắt thành tích",
      earlierAwards: "Khen thưởng đã được nhận",
      papers: "Giấy tờ",
    },
    declaredFact: "Cán bộ Liên minh đã xác nhận theo hồ sơ giấy",
    declared: "Người lập xác nhận đã nhập đúng theo hồ sơ giấy",
    compared: "Một người khác đã đối chiếu với hồ sơ giấy",
    late: {
      title: (closes: string) => `Đợt xét đã hết hạn nhận hồ sơ ngày ${closes}`,
      next: (lastDay: string) =>
        `Hồ sơ giấy đến kịp hạn đó thì Liên minh vẫn nhập và nộp được đến hết ${lastDay}, nếu người lập xác nhận đã nhập đúng theo hồ sơ giấy.`,
      label: "Nhập sau hạn",
      check: "Xin kiểm tra ngày đến của hồ sơ giấy.",
    },
    cameBy: (closes: string) => `Người lập xác nhận hồ sơ giấy đến chậm nhất ngày ${closes}.`,
    whole: {
      upload: (papers: string) =>
        `Nếu đơn vị nộp hồ sơ giấy đã ký, chỉ cần một bản chụp (PDF hoặc ảnh) gồm: ${papers}. Tệp Word không thay được bản chụp.`,
      covered: "Giấy tờ này nằm trong bản chụp toàn bộ. Sửa bản chụp đó, hoặc tải riêng ở đây.",
      separately: "Tải riêng từng giấy tờ",
      check: (papers: string) => `Các giấy tờ nằm chung một bản chụp. Xin kiểm tra có đủ: ${papers}.`,
    },
    label: "Người lập hồ sơ",
    written: (by: string, confirmedBy: string) => `${by} lập giúp hợp tác xã. ${confirmedBy} đã xác nhận từng mục.`,
    copied: (by: string) =>
      `${by} nhập từ hồ sơ giấy; đơn vị không xác nhận trên hệ thống. Người thẩm định đối chiếu nội dung đã nhập với bản chụp có chữ ký.`,
  },
  en: {
    facts: {
      nominee: "Who is nominated",
      achievements: "Summary of achievements",
      earlierAwards: "Previous awards",
      papers: "Documents",
    },
    declaredFact: "Confirmed by the alliance, from the papers",
    declared: "Its writer declared it a copy of the signed papers",
    compared: "A second person compared it with the signed papers",
    late: {
      title: (closes) => `The season closed on ${closes}`,
      next: (lastDay) =>
        `The alliance can enter and submit papers that came by then until the end of ${lastDay}, if the writer declares a true copy.`,
      label: "Entered after the last day",
      check: "Please check when they arrived.",
    },
    cameBy: (closes) => `The writer declared that the papers came by ${closes}.`,
    whole: {
      upload: (papers) =>
        `If the unit sent signed papers, one scan (PDF or photos) is enough. It must hold: ${papers}. A Word file is no scan.`,
      covered: "This paper is in the whole scan. Change that scan, or upload the paper here.",
      separately: "Upload papers separately",
      check: (papers) => `The papers are in one scan. Check that each is there: ${papers}.`,
    },
    label: "Written by",
    written: (by: string, confirmedBy: string) => `${by}, for the cooperative. ${confirmedBy} confirmed each part.`,
    copied: (by: string) =>
      `${by}, from paper. The unit did not confirm it here. The reviewer compares the text with the signed scans.`,
  },
});

/** Builds the summary row that names a dossier's writer and who confirmed it; empty if the cooperative wrote it. */
export function writtenByRows(
  dossier: Pick<DossierVersion, "written"> | undefined,
  language: Language,
): readonly { readonly label: string; readonly value: string }[] {
  const messages = writingMessages[language];
  const cameBy = dossier?.written?.papersCameBy;
  const late = cameBy && `${messages.cameBy(formatShortDate(cameBy))} ${messages.late.check}`;
  return dossier?.written
    ? [
        {
          label: messages.label,
          value: dossier.written.onPaper
            ? messages.copied(dossier.written.by)
            : messages.written(dossier.written.by, dossier.written.confirmedBy),
        },
        ...(late ? [{ label: messages.late.label, value: late }] : []),
      ]
    : [];
}
