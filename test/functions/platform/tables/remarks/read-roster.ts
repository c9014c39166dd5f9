import { readSpreadsheet } from "#functions/adapters/spreadsheets/read-table.ts";
import { peopleTable } from "#functions/nominations/people-list/people-sheet.rules.ts";
import type { RosterKind } from "#functions/platform/pure/tables/remarks/plain-refusals.ts";
import type { TableSpec } from "#functions/platform/pure/tables/rows-by-header.ts";
import { cooperativesTable } from "#functions/registry/import/cooperatives-table.rules.ts";
import { staffTable } from "#functions/registry/import/staff/staff-table.rules.ts";
import { openUploadedTable, readRoster } from "#functions/serving/http/uploaded-table.ts";
import { aSheet, writeSheets } from "../upload-table.ts";

export const rosters: Record<RosterKind, { spec: TableSpec<string>; header: string[]; row: (string | number)[] }> = {
  nominees: {
    spec: peopleTable,
    header: ["STT", "Họ và tên", "Chức vụ", "Thành tích"],
    row: [1, "Y Lan", "Kế toán", "Sổ sách tốt"],
  },
  staff: {
    spec: staffTable,
    header: ["STT", "Họ và tên", "Liên minh", "Vai trò", "Email"],
    row: [1, "Y Lan", "Gia Lai", "Người thẩm định", "lan@gialai.example"],
  },
  units: {
    spec: cooperativesTable,
    header: ["STT", "Tên HTX", "Địa chỉ", "Người đại diện"],
    row: [1, "HTX Sen", "xã Ia Chim", "Y Lan"],
  },
};

export type Extras = { comments?: Record<string, string>; merges?: string[]; tab?: string };

/** Gives each row's refusal, and each quoted line after its rows. */
export async function readRosterSheet(
  kind: RosterKind,
  cells: unknown[][],
  { comments = {}, merges, tab = "Sheet1" }: Extras = {},
) {
  const sheet = aSheet(cells, merges);
  for (const [address, text] of Object.entries(comments)) sheet[address].c = [{ a: "Lan", t: text }];
  const upload = { outcome: "read", bytes: writeSheets({ [tab]: sheet }), fields: new URLSearchParams() } as const;

  const { spec } = rosters[kind];
  const deps = { readTable: readSpreadsheet };
  const opened = await openUploadedTable(deps, () => Promise.resolve(upload), [spec], { readsComments: true });
  const reading = readRoster(opened, spec, { kind, thisYear: 2026 });
  if (reading.outcome !== "read") throw new Error(JSON.stringify(reading));

  const { count = 0, examples: hints = [] } = reading.notes.find((note) => note.kind === "remarks") ?? {};
  return {
    count,
    refusals: reading.rows.map(({ refusingRemark = "" }) => refusingRemark),
    hints: hints.map(({ at, text }) => `${at.replaceAll("\n", "; ")} ${text}`.trim()),
  };
}
