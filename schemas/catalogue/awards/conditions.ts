import type { Bilingual, LocalDate } from "../../primitives.ts";
import { type AwardCode, type GrantedAwardCode, grantedAs } from "../awards.ts";

/** The line that holds unless a later one does, then the later ones, oldest first. */
type Conditions = readonly [Bilingual, ...(Bilingual & { readonly from: LocalDate })[]];

/** The Law on Emulation and Commendation of 2022. Comments name its articles. */
const lawOf2022 = "2024-01-01";

const excellent = {
  vi: "Có thành tích xuất sắc trong phong trào thi đua.",
  en: "Excellent results in an emulation campaign.",
};

const leading = {
  vi: "Có thành tích xuất sắc, tiêu biểu dẫn đầu phong trào thi đua.",
  en: "Excellent results that lead an emulation campaign.",
};

const labour = {
  vi: "Có thành tích xuất sắc trong lao động, sáng tạo, xây dựng Tổ quốc.",
  en: "Excellent results in labour, innovation and building the country.",
};

const meritCertificate: Conditions = [
  {
    vi: `${excellent.vi} Mỗi thành tích chỉ được tặng một Bằng khen.`,
    en: `${excellent.en} One achievement earns only one certificate.`,
  },
  // Articles 5 and 74.
  {
    from: lawOf2022,
    vi: "Có thành tích xuất sắc trong phong trào thi đua, hoặc thành tích đột xuất. Mỗi thành tích chỉ được tặng một Bằng khen.",
    en: "Excellent results in an emulation campaign, or an exceptional achievement. One achievement earns only one certificate.",
  },
];

/** Where awards share their conditions, the line first says who grants this one, or how it ranks. */
function withDifference(difference: Bilingual, [first, ...later]: Conditions): Conditions {
  const join = ({ vi, en }: Bilingual) => ({
    vi: `${difference.vi} ${vi}`,
    en: `${difference.en} ${en}`,
  });
  return [join(first), ...later.map((line) => ({ ...line, ...join(line) }))];
}

/** Each award's main conditions. They inform the officer who chooses; no check reads them. */
const conditions: Readonly<Record<GrantedAwardCode, Conditions>> = {
  FLAG_VCA: [
    {
      vi: "Dẫn đầu cụm thi đua, được cụm bình xét, suy tôn.",
      en: "Leads its emulation cluster, and is chosen by the cluster’s vote.",
    },
  ],
  MERIT_BCH: withDifference(
    {
      vi: "Ban Chấp hành tặng, Chủ tịch ký thay mặt; giấy tờ và các bước xét như Bằng khen của Chủ tịch.",
      en: "Granted by the Executive Committee, for which the Chairman signs; same documents and steps as the Chairman’s Certificate.",
    },
    meritCertificate,
  ),
  MERIT_CHAIR: withDifference(
    { vi: "Chủ tịch tặng và ký.", en: "Granted and signed by the Chairman." },
    meritCertificate,
  ),
  MEDAL_COOP: [
    {
      vi: "Có nhiều đóng góp cho sự nghiệp phát triển hợp tác xã. Chỉ tặng một lần.",
      en: "Many contributions to the development of cooperatives. Granted only once.",
    },
  ],
  FIGHTER_SECTOR: [
    {
      vi: "Ba năm liền là Chiến sĩ thi đua cơ sở, có sáng kiến được công nhận.",
      en: "Emulation Fighter at Grassroots Level for three consecutive years, with a recognised initiative.",
    },
  ],
  FIGHTER_BASE: [
    {
      vi: "Danh hiệu cá nhân, trên Lao động tiên tiến. Hồ sơ cần có sáng kiến.",
      en: "A person’s title, above Advanced Worker. The dossier needs an initiative.",
    },
    // Article 23.
    {
      from: lawOf2022,
      vi: "Là Lao động tiên tiến, và hoàn thành xuất sắc nhiệm vụ hoặc có sáng kiến, đề tài.",
      en: "An Advanced Worker with excellent performance, an initiative or a research project.",
    },
    // As amended.
    {
      from: "2026-10-01",
      vi: "Hoàn thành xuất sắc nhiệm vụ, hoặc là Lao động tiên tiến có sáng kiến, đề tài.",
      en: "Excellent performance, or an Advanced Worker with an initiative or a research project.",
    },
  ],
  WORKER_ADV: [
    {
      vi: "Danh hiệu cá nhân bậc đầu. Hồ sơ không cần sáng kiến.",
      en: "A person’s first title. The dossier needs no initiative.",
    },
  ],
  TEAM_EXCELLENT: [
    {
      vi: "Danh hiệu tập thể, trên Tập thể lao động tiên tiến.",
      en: "A team’s title, above Advanced Labour Team.",
    },
    // Article 27.
    {
      from: lawOf2022,
      vi: "Mọi cá nhân hoàn thành nhiệm vụ, từ 70% là Lao động tiên tiến, có Chiến sĩ thi đua cơ sở.",
      en: "All members complete their tasks, at least 70% are Advanced Workers, and one is an Emulation Fighter at Grassroots Level.",
    },
  ],
  TEAM_ADV: [
    { vi: "Danh hiệu tập thể bậc đầu.", en: "A team’s first title." },
    // Article 28.
    {
      from: lawOf2022,
      vi: "Từ 70% cá nhân là Lao động tiên tiến, không ai bị kỷ luật từ cảnh cáo trở lên.",
      en: "At least 70% of the members are Advanced Workers, and none has had a warning or a heavier sanction.",
    },
  ],
  COMMENDATION: [
    {
      vi: "Có thành tích trong phong trào thi đua. Không cần giấy tờ.",
      en: "Good results in an emulation campaign. No documents are needed.",
    },
  ],
  MERIT_PROVINCE: withDifference({ vi: "Khen thưởng cấp tỉnh.", en: "A provincial award." }, [excellent]),
  FLAG_PROVINCE: [{ vi: "Dẫn đầu khối thi đua.", en: "Leads its emulation bloc." }],
  FLAG_GOVERNMENT: [
    leading,
    // Article 25.
    {
      from: lawOf2022,
      vi: "Tiêu biểu nhất trong các tập thể dẫn đầu cụm, khối thi đua.",
      en: "The best among the leaders of the emulation clusters and blocs.",
    },
  ],
  MERIT_PM: withDifference({ vi: "Khen thưởng cấp Nhà nước.", en: "A State award." }, [excellent]),
  LABOUR_ORDER_3: withDifference({ vi: "Hạng thấp nhất trong ba hạng.", en: "The lowest of three classes." }, [labour]),
  LABOUR_ORDER_2: withDifference({ vi: "Trên hạng Ba.", en: "Above the third class." }, [labour]),
  LABOUR_ORDER_1: withDifference({ vi: "Hạng cao nhất.", en: "The highest class." }, [labour]),
};

export function awardConditionsOn(award: AwardCode, day: LocalDate): Bilingual {
  const [first, ...later] = conditions[grantedAs(award)];
  return later.findLast(({ from }) => from <= day) ?? first;
}
