import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const selfScoreMessages = defineMessages({
  vi: {
    title: "Tự chấm và thẩm định",
    lead: "Điểm trung bình mà các đơn vị của một tỉnh tự chấm, bên cạnh điểm người thẩm định cho. Tỉnh tự chấm cao hơn nhiều nhất đứng trước.",
    scored: "Hồ sơ",
    scoredShort: "Hồ sơ",
    own: "Tự chấm",
    appraised: "Thẩm định",
    over: "Chênh",
  },
  en: {
    title: "Self-assessed and appraised scores",
    lead: "The average score that a province’s units give themselves, compared with the reviewers’ score. Those that overrate themselves most come first.",
    scored: "Nominations",
    scoredShort: "Dossiers",
    own: "Own",
    appraised: "Appraised",
    over: "Difference",
  },
});
