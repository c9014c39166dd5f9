import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { withCount } from "#schemas/values/plural.ts";

export const slowAnnouncementMessages = defineMessages({
  vi: {
    title: (officers: number, days: number) => `Gửi thư cho cả ${officers} cán bộ mất ít nhất ${days} ngày`,
    reason:
      "Tài khoản thư chỉ gửi được một số thư mỗi ngày, và phải dành phần cho mã đăng nhập, phiếu bầu. Cán bộ chưa đến lượt khi hết hạn sẽ không nhận thư, nên xin chọn hạn đủ dài.",
  },
  en: {
    title: (officers, days) => `Emailing ${withCount(officers, "officer")} takes at least ${withCount(days, "day")}`,
    reason:
      "The mail account has a daily limit, part of which is kept for sign-in codes and ballots. An officer whose turn comes after the last day gets no email, so allow enough time.",
  },
});
