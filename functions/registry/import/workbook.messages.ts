import type { SheetColumn } from "./read-sheet.rules.ts";

/** Text of the cooperatives spreadsheet. Like documents and emails, it is in Vietnamese whatever the page language. */
export const cooperativeSheetText = {
  list: "Danh sách",
  guide: "Hướng dẫn",
  choices: "Danh mục",
  fileName: (province: string | undefined, day: string) =>
    `danh-sach-hop-tac-xa${province === undefined ? "" : ` ${province}`} ${day}.xlsx`,
  emptyName: "mau-danh-sach-hop-tac-xa.xlsx",
  heads: {
    id: "Mã",
    kind: "Loại",
    name: "Tên đơn vị",
    number: "Mã số đăng ký",
    province: "Tỉnh, thành phố",
    place: "Địa chỉ",
    until: "Ngày hoạt động cuối cùng",
    officers: "Cán bộ lập hồ sơ",
    emails: "Thư điện tử của cán bộ",
    bloc: "Khối",
    role: "Vai trò",
    representative: "Người đại diện",
    phone: "Điện thoại",
  } satisfies Readonly<Record<SheetColumn, string>>,
  roles: { leader: "Khối trưởng", deputy: "Khối phó", member: "Thành viên" },
  notes: [
    "Ghi vào trang “Danh sách”. Mỗi hàng là một đơn vị. Hệ thống không lấy dữ liệu ở trang này và trang “Danh mục”.",
    "Mã: giữ nguyên với đơn vị đã có; để trống với đơn vị mới.",
    "Ô trống ở đơn vị đã có nghĩa là giữ nguyên điều đang ghi. Xóa một hàng không xóa đơn vị.",
    "Ngày hoạt động cuối cùng: chỉ ghi khi đơn vị giải thể hoặc sáp nhập, dạng ngày/tháng/năm.",
    "Nhiều cán bộ: cách nhau bằng dấu chấm phẩy, tên và địa chỉ theo cùng thứ tự. Bớt tên không làm ai thôi vai trò.",
    "Khối, Vai trò: không bắt buộc. Vai trò là Khối trưởng, Khối phó hoặc Thành viên. Khối không có Khối trưởng thì do Liên minh HTX tỉnh làm khối trưởng.",
    "Người đại diện, Điện thoại: không bắt buộc. Hàng có thư điện tử mà không ghi cán bộ thì người đại diện là cán bộ lập hồ sơ.",
    "Ví dụ:",
  ],
  example: {
    name: "Hợp tác xã Nông nghiệp Nam Yang",
    number: "5900 123 456",
    place: "thôn 2, xã Tân Lập",
    officers: "Nguyễn Thị Lan; Y Hoa",
    emails: "lan@namyang.example; hoa@namyang.example",
    bloc: "Khối thi đua số 1",
  },
};
