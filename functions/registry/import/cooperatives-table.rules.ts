import type { TableSpec } from "#functions/platform/pure/tables/rows-by-header.ts";
import { type SheetColumn, sheetColumns } from "./read-sheet.rules.ts";
import { cooperativeSheetText } from "./workbook.messages.ts";

const { heads, guide, choices } = cooperativeSheetText;

/** The heading of the names may list the kinds of unit, as in "Tên HTX/Quỹ TDND". Punctuation is ignored. */
const nameHeadings = ["Tên HTX", "Tên hợp tác xã"].flatMap((start) =>
  ["", "LHHTX", "liên hiệp", "liên hiệp HTX", "liên hiệp hợp tác xã"].flatMap((union) =>
    ["", "quỹ", "QTD", "QTDND", "quỹ TDND", "quỹ tín dụng", "quỹ tín dụng nhân dân"].map(
      (fund) => `${start} ${union} ${fund}`,
    ),
  ),
);

/** The cooperatives spreadsheet, with the headings that offices use instead of the template's. */
export const cooperativesTable: TableSpec<SheetColumn> = {
  columns: sheetColumns,
  needed: ["name"],
  key: "name",
  details: ["kind", "province"],
  otherDetails: ["number", "place", "representative", "phone"],
  maxRows: 60_000,
  helpSheets: [guide, choices],
  headings: {
    id: { title: heads.id },
    kind: { title: heads.kind, aliases: ["Loại hình", "Loại đơn vị"] },
    name: {
      title: heads.name,
      aliases: nameHeadings,
      isOneName: true,
    },
    number: { title: heads.number, aliases: ["Mã số thuế", "MST", "Mã số HTX", "Số đăng ký"] },
    province: { title: heads.province, aliases: ["Tỉnh", "Tỉnh/TP"] },
    place: { title: heads.place, aliases: ["Địa chỉ trụ sở", "Trụ sở"], separator: ", " },
    until: { title: heads.until },
    officers: { title: heads.officers, isOneName: true },
    emails: {
      title: heads.emails,
      aliases: ["Thư điện tử", "Email", "Email của cán bộ", "Địa chỉ email"],
    },
    bloc: { title: heads.bloc, aliases: ["Khối thi đua", "Tên khối", "Thuộc khối"] },
    role: { title: heads.role, aliases: ["Vai trò trong khối"] },
    representative: {
      title: heads.representative,
      aliases: ["Người đại diện theo pháp luật", "Người đại diện pháp luật", "Họ tên người đại diện", "Đại diện"],
      fallbacks: ["Giám đốc", "Chủ tịch HĐQT", "Chủ tịch Hội đồng quản trị", "Chủ tịch HĐQT/Giám đốc"].flatMap(
        (post) => [post, `${post} HTX`, `${post} họ tên`, `Họ tên ${post}`, `Tên ${post}`],
      ),
      isOneName: true,
    },
    phone: {
      title: heads.phone,
      aliases: ["Số điện thoại", "SĐT", "ĐT", "Số ĐT", "Điện thoại liên hệ"],
    },
  },
};
