import type { TableSpec } from "../../platform/pure/tables/rows-by-header.ts";
import { type SheetColumn, sheetColumns } from "./read-sheet.rules.ts";
import { cooperativeSheetText } from "./sheet.messages.ts";

const { heads, guide, choices } = cooperativeSheetText;

/** The cooperatives spreadsheet, with the headings that offices use instead of the template's. */
export const cooperativesTable: TableSpec<SheetColumn> = {
  columns: sheetColumns,
  needed: ["id", "kind", "name", "province"],
  key: "name",
  details: ["kind", "province"],
  maxRows: 60_000,
  helpSheets: [guide, choices],
  headings: {
    id: { title: heads.id },
    kind: { title: heads.kind, aliases: ["Loại hình", "Loại đơn vị"] },
    name: { title: heads.name, aliases: ["Tên hợp tác xã", "Tên HTX"] },
    number: { title: heads.number, aliases: ["Mã số thuế", "MST", "Mã số HTX", "Số đăng ký"] },
    province: { title: heads.province, aliases: ["Tỉnh", "Tỉnh/TP"] },
    place: { title: heads.place, aliases: ["Địa chỉ trụ sở", "Trụ sở"], separator: ", " },
    until: { title: heads.until },
    officers: { title: heads.officers },
    emails: { title: heads.emails, aliases: ["Thư điện tử", "Email", "Email của cán bộ"] },
    bloc: { title: heads.bloc, aliases: ["Khối thi đua", "Tên khối", "Thuộc khối"] },
    role: { title: heads.role, aliases: ["Vai trò trong khối"] },
  },
};
