import { defineMessages } from "#functions/platform/messages/catalogue.ts";

/** Messages that explain why a person cannot be given a role. */
export const ineligibilityMessages = defineMessages({
  vi: {
    named: (name: string) =>
      `Địa chỉ này trong danh bạ là của ${name}. Nếu đúng người đó, hãy ghi tên như trong danh bạ; nếu không, hãy xem lại địa chỉ. Người kế nhiệm dùng tiếp hộp thư thì được ghi ở trang đơn vị`,
    judges: (name: string) =>
      `${name} đang thẩm định, bỏ phiếu hoặc quyết định. Ghi làm cán bộ của đơn vị này thì người đó không được xét hồ sơ của đơn vị nữa; hãy ghi một người khác`,
    votes: (name: string) =>
      `${name} đã bỏ phiếu cho một Liên minh khác, và mỗi người chỉ có một phiếu. Hãy ghi một người khác`,
  },
  en: {
    named: (name: string) =>
      `This address belongs to ${name} in the registry. If that is who you mean, enter the name as it appears there; if not, check the address. A successor who keeps the mailbox is appointed on the organisation’s page`,
    judges: (name: string) =>
      `${name} appraises, votes or decides. As an officer of this unit they could no longer judge its nominations; choose someone else`,
    votes: (name: string) =>
      `${name} already votes for another alliance, and a person has only one ballot. Choose someone else`,
  },
});
