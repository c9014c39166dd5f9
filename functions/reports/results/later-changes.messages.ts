import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { withCount } from "#schemas/values/plural.ts";

/** Messages for what has changed since a report's period ended. */
export const laterChangeMessages = defineMessages({
  vi: {
    title: "Thay đổi từ khi kết thúc kỳ",
    columns: ["Ngày", "Thay đổi", "Nội dung"],
    summary: (count: number, lastDay: string) =>
      `Có ${count} thay đổi liên quan đến khen thưởng của kỳ kết thúc ngày ${lastDay}; xem bảng “Thay đổi từ khi kết thúc kỳ”.`,
    revoked: (then: number, revoked: number, now: number) =>
      `Khi kết thúc kỳ có ${then} khen thưởng; sau đó ${revoked} khen thưởng bị thu hồi, nên báo cáo này tính ${now}.`,
    sameTotal: "Tổng số khen thưởng không đổi.",
    acts: { revoke: "Thu hồi", correct: "Đính chính", change: "Sửa đổi, bổ sung" },
    amendment: (by: string, of: string, what: string) => `Quyết định số ${by}, đối với Quyết định số ${of}: ${what}.`,
    changed: (from: string, to: string) => (from === "" ? `bổ sung “${to}”` : `“${from}” thành “${to}”`),
    merger: "Sáp nhập",
    merged: (from: string, into: string) =>
      `${from} sáp nhập thành ${into}. Khen thưởng vẫn tính cho cụm thi đua lúc được tặng.`,
  },
  en: {
    title: "Changes since the period ended",
    columns: ["Date", "Change", "Details"],
    summary: (count, lastDay) =>
      `Changes to the awards of the period that ended on ${lastDay}: ${count}. See the table “Changes since the period ended”.`,
    revoked: (then, revoked, now) =>
      `The period ended with ${withCount(then, "award")}. Revoked since: ${revoked}, so this report counts ${now}.`,
    sameTotal: "The total of awards is unchanged.",
    acts: { revoke: "Revocation", correct: "Correction", change: "Amendment" },
    amendment: (by, of, what) => `Decision ${by}, on decision ${of}: ${what}.`,
    changed: (from, to) => (from === "" ? `“${to}” added` : `“${from}” became “${to}”`),
    merger: "Merger",
    merged: (from, into) =>
      `${from} merged into ${into}. Awards still count under the cluster in which they were granted.`,
  },
});
