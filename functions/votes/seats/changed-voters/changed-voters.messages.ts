import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { seatRules } from "#schemas/catalogue/seat-rules.ts";
import { withCount } from "#schemas/values/plural.ts";

const days = seatRules.coolingOffDays;

export const changedVoterMessages = defineMessages({
  vi: {
    title: `Thay đổi về người bỏ phiếu trong phiên và ${days} ngày trước đó`,
    count: (count: number) => `${count} thay đổi`,
    kinds: {
      address: "đổi địa chỉ thư",
      appointed: "nhận vai trò",
      left: "thôi giữ vai trò",
      "colleague-left": "một cán bộ khác của đơn vị thôi giữ vai trò",
    },
    by: (name: string) => `do ${name} ghi`,
    approvedBy: (name: string) => `${name} đồng ý`,
    byFile: "theo tệp danh bạ của người vận hành",
    advice: "Nếu thấy điều gì không đúng, xin gọi số điện thoại ở cuối trang.",
  },
  en: {
    title: `Changes to voters during the session and the ${days} days before`,
    count: (count) => withCount(count, "change"),
    kinds: {
      address: "email address changed",
      appointed: "appointed",
      left: "left the role",
      "colleague-left": "another officer of the unit left the role",
    },
    by: (name) => `entered by ${name}`,
    approvedBy: (name) => `approved by ${name}`,
    byFile: "by the operator’s registry file",
    advice: "If anything looks wrong, call the number at the foot of the page.",
  },
});
