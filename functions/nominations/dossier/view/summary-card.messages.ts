import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import type { StageResult } from "./stage-results.rules.ts";

export const summaryCardMessages = defineMessages({
  vi: {
    title: "Tóm tắt",
    result: ({ votes, sessionId }: Pick<StageResult, "sessionId" | "votes">): string => {
      if (votes) return `${votes.agree}/${votes.basis} phiếu đồng ý`;
      return sessionId === undefined ? "Đồng ý" : "Được chọn";
    },
    earlierAwards: "Đã được khen",
    voidedAwards: "Khen thưởng đã bị từ chối hoặc rút, không được tính",
    declaredAwards: "Khen thưởng tự khai, chưa xác nhận",
  },
  en: {
    title: "Summary",
    result: ({ votes, sessionId }) => {
      if (votes) return `${votes.agree} of ${votes.basis} agreed`;
      return sessionId === undefined ? "Approved" : "Chosen";
    },
    earlierAwards: "Earlier awards",
    voidedAwards: "Refused or withdrawn awards, which do not count",
    declaredAwards: "Declared awards, not yet confirmed",
  },
});
