import type { AwardCode } from "../awards.ts";
import { achievementsHeadings, type OutlineQuestion, type ReportOutline, methods } from "./outline-parts.ts";

const individualOutline = (
  achievements: Pick<OutlineQuestion, "ask" | "help">,
  methodsQuestion: OutlineQuestion,
): ReportOutline => ({
  questions: [
    {
      key: "about",
      heading: "Quá trình công tác",
      ask: {
        vi: "Người này làm việc gì, từ năm nào?",
        en: "What does this person do, and since when?",
      },
      help: {
        vi: "Một hai câu là đủ. Ví dụ: Kế toán từ năm 2012, Giám đốc hợp tác xã từ năm 2018.",
        en: "A sentence or two. For example: Accountant since 2012, director of the cooperative since 2018.",
      },
      required: false,
    },
    { key: "achievements", heading: achievementsHeadings.individual, required: true, ...achievements },
    methodsQuestion,
  ],
  figures: [],
});

const annualAchievements: Pick<OutlineQuestion, "ask" | "help"> = {
  ask: {
    vi: "Trong năm, người này làm được việc gì nổi bật?",
    en: "What were this person’s main achievements this year?",
  },
  help: {
    vi: "Kể hai, ba việc, mỗi việc một dòng, có kết quả. Ví dụ: Tìm được hai nơi mua mới, doanh thu tăng 20 %.",
    en: "List two or three, one per line, with their results. For example: Found two new buyers, raising turnover by 20%.",
  },
};
const optionalMethods: OutlineQuestion = { ...methods, required: false };

export const workerOutline = individualOutline(annualAchievements, optionalMethods);
const fighterOutline = individualOutline(annualAchievements, {
  ...optionalMethods,
  heading: "Sáng kiến, giải pháp",
  ask: {
    vi: "Sáng kiến hoặc cách làm mới là gì, đem lại lợi ích gì?",
    en: "What is the initiative, and what benefits has it brought?",
  },
  help: {
    vi: "Đúng tên ghi trên giấy chứng nhận sáng kiến. Ví dụ: “Sấy cà phê bằng vỏ trấu”, bớt 40 triệu đồng tiền điện mỗi vụ.",
    en: "Named as on its certificate. For example: “Drying coffee with rice husks”, 40 million đồng less for electricity a season.",
  },
});
const veteranOutline = individualOutline(
  {
    ask: {
      vi: "Người này đã đóng góp gì cho hợp tác xã, trong bao nhiêu năm?",
      en: "What has this person done for cooperatives, and for how many years?",
    },
    help: {
      vi: "Ví dụ: 18 năm làm công tác hợp tác xã; vận động lập 6 hợp tác xã trong huyện.",
      en: "For example: 18 years of work for cooperatives; helped found six in the district.",
    },
  },
  optionalMethods,
);

export const individualOutlines: Partial<Record<AwardCode, ReportOutline>> = {
  FIGHTER_SECTOR: fighterOutline,
  FIGHTER_BASE: fighterOutline,
  MEDAL_COOP: veteranOutline,
};
