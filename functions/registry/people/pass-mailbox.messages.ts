import { defineMessages } from "#functions/platform/messages/catalogue.ts";

const registered = {
  vi: (name: string) =>
    `Địa chỉ này trong danh bạ là của ${name}. Nếu đúng người đó, hãy ghi tên như trong danh bạ; nếu không, hãy xem lại địa chỉ.`,
  en: (name: string) =>
    `This address belongs to ${name} in the registry. If that is who you mean, enter the name as it appears there; if not, check the address.`,
};

/** Messages for a hand-over or an appointment that names somebody else's address. */
export const mailboxMessages = defineMessages({
  vi: {
    label: (name: string) => `${name} thôi dùng hộp thư này và để lại cho người kế nhiệm`,
    hint: (name: string) =>
      `Có hiệu lực ngay, kể cả khi vai trò còn chờ người thứ hai đồng ý. Tài khoản của ${name} không đăng nhập và không nhận thư được nữa; những việc đã làm vẫn ghi tên người đó. Xin đổi mật khẩu của hộp thư.`,
    unticked: (name: string) =>
      `Địa chỉ này trong danh bạ là của ${name}. Nếu người kế nhiệm dùng tiếp hộp thư, hãy đánh dấu ô xác nhận; nếu không, hãy xem lại tên và địa chỉ`,
    holdsRole: {
      endFirst: (name: string) =>
        `${registered.vi(name)} Người đó còn giữ vai trò. Để người kế nhiệm dùng tiếp hộp thư, hãy mở trang của đơn vị, ghi người đó thôi giữ vai trò từ hôm nay, rồi ghi thêm người kế nhiệm. Nếu họ còn vai trò khác, xin báo người quản trị`,
      useAnother: (name: string) =>
        `${registered.vi(name)} Người đó còn giữ vai trò, nên hãy ghi một địa chỉ khác cho người quản trị mới`,
    },
    obstacles: {
      "never-held": (name: string) =>
        `${registered.vi(name)} Người đó chưa giữ đủ những vai trò này ở đây, nên muốn dùng tiếp hộp thư thì trước hết phải sửa địa chỉ của người đó thành địa chỉ riêng của họ`,
      "holds-role": (name: string) =>
        `${registered.vi(name)} Người đó còn giữ vai trò. Để người kế nhiệm dùng tiếp hộp thư, hãy sửa địa chỉ của người đó thành địa chỉ riêng của họ rồi bàn giao; chỉ cách này mới chuyển được phiếu chưa bỏ hoặc thay được người quản trị duy nhất. Nếu họ không có địa chỉ riêng, hãy kết thúc mọi vai trò của họ, và sau ngày cuối thì ghi thêm người kế nhiệm`,
      deputy: (name: string) =>
        `${registered.vi(name)} Người đó đang được ủy quyền bỏ phiếu, nên chỉ để lại được hộp thư cho người kế nhiệm sau khi cuộc bỏ phiếu kết thúc`,
      own: (name: string) =>
        `${registered.vi(name)} Đây là địa chỉ của chính ông/bà. Để người kế nhiệm dùng tiếp hộp thư, trước hết địa chỉ của ông/bà phải được sửa thành địa chỉ riêng`,
    },
  },
  en: {
    label: (name: string) => `${name} stops using this mailbox and leaves it to the successor`,
    hint: (name: string) =>
      `This takes effect at once, even if the role awaits a second person’s approval. The account of ${name} can no longer sign in or get emails; earlier work keeps that name. Please change the mailbox’s password.`,
    unticked: (name: string) =>
      `This address belongs to ${name} in the registry. If the successor keeps the mailbox, tick the box; if not, check the name and the address`,
    holdsRole: {
      endFirst: (name: string) =>
        `${registered.en(name)} That person still holds a role. For a successor to keep the mailbox, open the unit’s page, end that person’s role as of today, and then appoint the successor. If they hold another role too, tell an administrator`,
      useAnother: (name: string) =>
        `${registered.en(name)} That person still holds a role, so enter another address for the new administrator`,
    },
    obstacles: {
      "never-held": (name: string) =>
        `${registered.en(name)} That person has not held each of these roles here, so the mailbox is free only once their address is corrected to a personal one`,
      "holds-role": (name: string) =>
        `${registered.en(name)} That person still holds a role. For a successor to keep the mailbox, correct that person’s address to a personal one, then hand over; only this passes on an unused ballot or replaces the only administrator. If they have no personal address, end all their roles, and appoint the successor after the last day`,
      deputy: (name: string) =>
        `${registered.en(name)} That person is a deputy in an open vote, and can leave the mailbox to a successor only after it closes`,
      own: (name: string) =>
        `${registered.en(name)} It is your own address. For a successor to keep the mailbox, your address must first be corrected to a personal one`,
    },
  },
});
