import type { SheetCounts } from "../../../schemas/registry-sheet.ts";
import { catalogue } from "../../platform/messages/catalogue.ts";
import type { SheetColumn, SheetProblem } from "./read-sheet.rules.ts";

/** So many new officers are told by mail; the mail service takes a dozen a second, and others wait for theirs. */
export const mostTold = 300;

/** What the file itself says. Like papers and mails it is Vietnamese, whatever the language of the page. */
export const sheetTexts = {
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
  } satisfies Readonly<Record<SheetColumn, string>>,
  notes: [
    "Ghi vào trang “Danh sách”. Mỗi hàng là một đơn vị. Trang này và trang “Danh mục” không được đọc.",
    "Mã: giữ nguyên với đơn vị đã có; để trống với đơn vị mới.",
    "Ô trống ở đơn vị đã có nghĩa là giữ nguyên điều đang ghi. Xóa một hàng không xóa đơn vị.",
    "Ngày hoạt động cuối cùng: chỉ ghi khi đơn vị giải thể hoặc sáp nhập, dạng ngày/tháng/năm.",
    "Nhiều cán bộ: cách nhau bằng dấu chấm phẩy, tên và địa chỉ theo cùng thứ tự. Bớt tên không làm ai thôi vai trò.",
    "Ví dụ:",
  ],
  example: {
    name: "Hợp tác xã Nông nghiệp Nam Yang",
    number: "5900 123 456",
    place: "thôn 2, xã Tân Lập",
    officers: "Nguyễn Thị Lan; Y Hoa",
    emails: "lan@namyang.example; hoa@namyang.example",
  },
};

/** Words of the pages on which the list of cooperatives goes out and comes in as a spreadsheet. */
export const sheetWords = catalogue({
  vi: {
    title: "Danh sách bằng bảng tính",
    lead: "Tải danh sách về, sửa trong Excel, rồi gửi lại. Trước khi ghi, ông/bà xem từng thay đổi.",
    download: "1. Tải về",
    downloadLead: "Danh sách có mọi đơn vị đang hoạt động, cùng cán bộ lập hồ sơ.",
    province: "Tỉnh, thành phố",
    everywhere: "Cả nước",
    get: "Tải danh sách",
    empty: "Tải mẫu trống",
    upload: "2. Gửi lại",
    uploadLead:
      "Đơn vị không có trong bảng thì giữ nguyên. Chưa có gì được ghi cho đến khi ông/bà xác nhận ở trang sau.",
    back: "Về danh sách đơn vị",
    unread: {
      "too-large":
        "Tệp quá lớn: tối đa 4 MB và 60.000 hàng. Chia thành nhiều tệp, ví dụ mỗi tỉnh một tệp",
      "no-heads":
        "Không thấy hàng tiêu đề ở trang tính đầu tiên: cần có các cột Mã, Loại, Tên đơn vị và Tỉnh, thành phố, như trong mẫu",
      empty: "Dưới hàng tiêu đề không có đơn vị nào",
    },
    problems: {
      id: "Không có đơn vị mang mã này trong các tỉnh ông/bà quản lý; để trống nếu là đơn vị mới",
      "id-twice": "Mã này đã có ở một hàng trên; mỗi đơn vị chỉ có một hàng",
      kind: "Ghi một trong ba loại: Hợp tác xã, Liên hiệp hợp tác xã, Quỹ tín dụng nhân dân",
      "kind-fixed": "Không đổi được loại của đơn vị đã có; để trống, hoặc thêm đơn vị mới",
      name: "Ghi tên đơn vị, từ 3 đến 200 ký tự",
      "name-taken":
        "Đã có đơn vị tên này trong tỉnh; ghi mã của đơn vị đó ở cột Mã, hoặc ghi tên khác",
      "name-twice": "Tên này đã có ở một hàng trên trong cùng tỉnh",
      number: "Ghi mã số đăng ký như trên giấy chứng nhận, ví dụ: 5900 123 456",
      "number-taken": "Mã số này là của đơn vị khác trong tỉnh; ghi mã của đơn vị đó ở cột Mã",
      "number-twice": "Mã số này đã có ở một hàng trên",
      province: "Ghi đúng tên một tỉnh, thành phố ông/bà quản lý, như trong trang “Danh mục”",
      "province-fixed": "Không đổi được tỉnh của đơn vị đã có; để trống, hoặc thêm đơn vị mới",
      place: "Địa chỉ dài quá 200 ký tự",
      until: "Ghi ngày dạng 31/12/2026",
      "until-early": "Ngày này trước ngày đơn vị có trong danh bạ; ghi ngày sau đó",
      busy: "Đơn vị còn hồ sơ đang xét; xóa ngày này, chờ có kết quả hoặc rút hồ sơ trước",
      officers:
        "Mỗi địa chỉ thư cần một họ tên, tối đa 120 ký tự, cách nhau bằng dấu chấm phẩy; tối đa 10 người",
      email: "Ghi địa chỉ thư đúng dạng, ví dụ: lan@lienminhhtx.vn",
      "email-other":
        "Địa chỉ này là của người khác trong danh bạ; ghi địa chỉ khác, hoặc đúng tên người đó",
      "email-judges":
        "Người này đang thẩm định, bỏ phiếu hoặc quyết định, nên không lập hồ sơ cho đơn vị này được; hãy ghi một người khác",
      "email-twice": "Địa chỉ này đứng cạnh một tên khác ở hàng trên; mỗi người một địa chỉ",
    } satisfies Readonly<Record<SheetProblem, string>>,
    previewTitle: "Xem trước khi ghi",
    previewLead: "Bảng không có ô nào sai. Chưa có gì được ghi.",
    counts: {
      added: "Đơn vị mới",
      corrected: "Đơn vị được sửa",
      ended: "Đơn vị ngừng hoạt động",
      unchanged: "Đơn vị không đổi",
      officers: "Cán bộ lập hồ sơ mới",
    } satisfies Readonly<Record<keyof SheetCounts, string>>,
    ending: "Ngừng hoạt động",
    more: (count: number) => `và ${count} đơn vị khác`,
    unchanged: "Bảng giống hệt danh bạ, nên không có gì để ghi.",
    tells: "Cán bộ mới nhận thư trong vòng một giờ, và đăng nhập được ngay.",
    silent: (most: number) =>
      `Có hơn ${most} cán bộ mới, nên hệ thống không gửi thư cho từng người. Họ đăng nhập được ngay bằng địa chỉ đã ghi; xin báo cho họ bằng công văn hoặc nhóm liên lạc của Liên minh.`,
    reason: "Lý do",
    reasonHint: "Ví dụ: rà soát danh sách hợp tác xã quý IV/2026. Lý do được ghi vào nhật ký.",
    reasonWrong: "Ghi lý do, từ 5 đến 500 ký tự",
    write: "Ghi tất cả thay đổi",
    again: "Gửi bảng khác",
    staleTitle: "Danh bạ đã thay đổi từ lúc kiểm tra bảng",
    staleNext: "Chưa có gì được ghi. Hãy gửi lại tệp để xem thay đổi theo danh bạ hiện nay.",
    writing: "Đang ghi danh sách",
    writingNext: (percent: number) =>
      `Đã ghi ${percent} %. Trang này tự mở lại cho đến khi xong. Nếu ông/bà đóng trang, phần còn lại vẫn được ghi trong vòng một giờ.`,
    look: "Xem đã ghi đến đâu",
    done: "Đã ghi danh sách",
    doneNext: "Thay đổi có hiệu lực ngay và được ghi vào nhật ký.",
  },
  en: {
    title: "The list as a spreadsheet",
    lead: "Download the list, change it in Excel, and send it back. You see every change before it is written.",
    download: "1. Download",
    downloadLead: "The list has every active unit with its officers.",
    province: "Province",
    everywhere: "Everywhere",
    get: "Download the list",
    empty: "Download an empty form",
    upload: "2. Send it back",
    uploadLead:
      "Units that are not in the sheet stay as they are. Nothing is written before you confirm on the next page.",
    back: "Back to the units",
    unread: {
      "too-large":
        "The file is too large: at most 4 MB and 60,000 rows. Send several, for example one for each province",
      "no-heads":
        "The first sheet has no row of headings: it needs the columns Mã, Loại, Tên đơn vị and Tỉnh, thành phố, as the empty form has them",
      empty: "There is no unit below the headings",
    },
    problems: {
      id: "No unit of your provinces has this code; leave it empty for a new one",
      "id-twice": "A row above has this code; each unit has one row",
      kind: "Write one of: Hợp tác xã, Liên hiệp hợp tác xã, Quỹ tín dụng nhân dân",
      "kind-fixed": "The kind of a known unit stays; leave it empty, or add a new unit",
      name: "Give the name, 3 to 200 characters",
      "name-taken":
        "There is a unit of this name in the province; give its code in the column Mã, or another name",
      "name-twice": "A row above has this name in the same province",
      number: "Give the registration number of the certificate, for example 5900 123 456",
      "number-taken":
        "Another unit of the province has this number; give its code in the column Mã",
      "number-twice": "A row above has this number",
      province: "Give one of your provinces as the sheet “Danh mục” has it",
      "province-fixed": "The province of a known unit stays; leave it empty, or add a new unit",
      place: "The address has more than 200 characters",
      until: "Give the day as 31/12/2026",
      "until-early": "This is before the unit was on record; give a later day",
      busy: "Nominations of the unit are under way; remove this day, wait for them or withdraw them first",
      officers:
        "Each mail address needs a name of at most 120 characters, separated by semicolons; at most 10 people",
      email: "Give a mail address, for example lan@lienminhhtx.vn",
      "email-other":
        "Somebody else on record has this address; give another, or that person’s name",
      "email-judges":
        "This person reviews, votes or decides, and so cannot nominate for this unit; record somebody else",
      "email-twice": "A row above has this address with another name; each person has an own one",
    },
    previewTitle: "Before it is written",
    previewLead: "No cell of the sheet is wrong. Nothing has been written yet.",
    counts: {
      added: "New units",
      corrected: "Corrected units",
      ended: "Units that end",
      unchanged: "Unchanged units",
      officers: "New officers",
    },
    ending: "Ending",
    more: (count) => `and ${count} more`,
    unchanged: "The sheet says what the registry says, so there is nothing to write.",
    tells: "New officers are mailed within an hour, and can sign in at once.",
    silent: (most) =>
      `There are more than ${most} new officers, so nobody is mailed. They can sign in with their address at once; please tell them in a letter or group of the Alliance.`,
    reason: "Reason",
    reasonHint: "For example: review of all cooperatives, autumn 2026. It goes into the log.",
    reasonWrong: "Give the reason, 5 to 500 characters",
    write: "Write all changes",
    again: "Send another sheet",
    staleTitle: "The registry has changed since the sheet was checked",
    staleNext: "Nothing was written. Send the file again to see the changes as they are now.",
    writing: "The list is being written",
    writingNext: (percent) =>
      `${percent} % are written. This page opens again until it is done. If you close it, the rest is written within an hour.`,
    look: "See how far it is",
    done: "The list was written",
    doneNext: "The changes count from now, and stand in the log.",
  },
});
