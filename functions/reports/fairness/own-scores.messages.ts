import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of the part of the fairness report on who overrates themselves. */
export const ownScoresWords = catalogue({
  vi: {
    title: "Tự chấm và thẩm định",
    lead: "Điểm trung bình mà các đơn vị của một tỉnh tự chấm, bên cạnh điểm người thẩm định cho. Tỉnh tự chấm cao hơn nhiều nhất đứng trước.",
    none: "Trong giai đoạn này chưa có hồ sơ nào vừa tự chấm theo thang điểm của cụm vừa được thẩm định.",
    scored: "Hồ sơ",
    own: "Tự chấm",
    appraised: "Thẩm định",
    over: "Chênh",
  },
  en: {
    title: "Own points and appraised points",
    lead: "What the units of a province give themselves on average, beside what the appraisers gave them. Those who overrate themselves most come first.",
    none: "No nomination of this period was scored both by its unit, by the scale of a cluster, and by an appraiser.",
    scored: "Nominations",
    own: "Own",
    appraised: "Appraised",
    over: "Difference",
  },
});
