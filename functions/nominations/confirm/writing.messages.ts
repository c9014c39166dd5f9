import type { DossierVersion } from "../../../schemas/dossier.ts";
import type { Language } from "../../../schemas/primitives.ts";
import { catalogue } from "../../platform/messages/catalogue.ts";

/** How a dossier is spoken of that somebody wrote for a cooperative, wherever it is shown. */
export const writingWords = catalogue({
  vi: {
    facts: {
      nominee: "Đối tượng đề nghị",
      achievements: "Tóm tắt thành tích",
      earlierAwards: "Khen thưởng đã được nhận",
      papers: "Giấy tờ",
    },
    label: "Người lập hồ sơ",
    written: (by: string, confirmedBy: string) =>
      `${by} lập giúp hợp tác xã. ${confirmedBy} đã xác nhận từng mục.`,
  },
  en: {
    facts: {
      nominee: "Who is nominated",
      achievements: "Summary of achievements",
      earlierAwards: "Awards received before",
      papers: "Papers",
    },
    label: "Written by",
    written: (by: string, confirmedBy: string) =>
      `${by}, for the cooperative. ${confirmedBy} confirmed each part.`,
  },
});

/** Who wrote a dossier for its cooperative and who confirmed it, as a row; none where the cooperative did itself. */
export const writtenRow = (
  dossier: Pick<DossierVersion, "written"> | undefined,
  language: Language,
): readonly { readonly label: string; readonly value: string }[] => {
  const words = writingWords[language];
  return dossier?.written
    ? [
        {
          label: words.label,
          value: words.written(dossier.written.by, dossier.written.confirmedBy),
        },
      ]
    : [];
};
