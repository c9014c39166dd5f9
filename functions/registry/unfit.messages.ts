import { catalogue } from "../platform/messages/catalogue.ts";

/** Why somebody cannot get a role, for whoever typed the address. */
export const unfitWords = catalogue({
  vi: {
    named: (name: string) =>
      `Địa chỉ này trong danh bạ là của ${name}. Nếu đúng người đó, hãy ghi tên như trong danh bạ; nếu không, hãy xem lại địa chỉ`,
    judges: (name: string) =>
      `${name} đang thẩm định, bỏ phiếu hoặc quyết định. Ghi làm cán bộ của đơn vị này thì người đó không được xét hồ sơ của đơn vị nữa; hãy ghi một người khác`,
    votes: (name: string) =>
      `${name} đã bỏ phiếu cho một Liên minh khác, và mỗi người chỉ có một phiếu. Hãy ghi một người khác`,
  },
  en: {
    named: (name: string) =>
      `This address is ${name}’s in the registry. If that is who you mean, give the name as it stands there; if not, look at the address again`,
    judges: (name: string) =>
      `${name} reviews, votes or decides. As an officer of this unit they could no longer judge its nominations; record somebody else`,
    votes: (name: string) =>
      `${name} votes for another alliance, and a person has one ballot. Record somebody else`,
  },
});
