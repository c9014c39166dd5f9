import { hintsAtRefusal } from "#functions/nominations/awardee-rows/refusal-words.rules.ts";
import {
  findMarks,
  findStrayRemarks,
  isVerdictColumn,
  putDoubtsFirst,
  readRemarkCells,
} from "#functions/nominations/awardee-rows/remarks.rules.ts";
import { cellText, isFilled } from "#functions/platform/pure/tables/cells.ts";
import type { Header } from "#functions/platform/pure/tables/find-header.ts";
import type { SheetDataRow } from "#functions/platform/pure/tables/rows-by-header.ts";
import type { NamedTable, TableRow } from "#schemas/documents/table.ts";
import type { Remark } from "#schemas/earlier-awards/award-list.ts";
import { convertLegacyFont } from "#schemas/values/legacy-fonts.ts";
import { normaliseForSearch } from "#schemas/values/normalise-text.ts";
import { emptyCellText } from "./old-register.messages.ts";
import { lacksDecisionCode } from "./read-decision.rules.ts";
import { type RegisterColumn, registerTable } from "./register-table.rules.ts";
import { mapRowHeadings } from "./row-headings.rules.ts";

type RegisterRow = SheetDataRow<RegisterColumn>;
type RegisterHeader = Pick<Header<RegisterColumn>, "indexes" | "labels" | "rows">;

/** Creates the search for all that a sheet says about a row besides its award, the doubtful remarks first. */
export function createRemarkLister(table: NamedTable, header: RegisterHeader, records: readonly RegisterRow[]) {
  const awards = records.filter((row) => !mayBeHeading(row));
  const awardNumbers = new Set(awards.map(({ number }) => number));
  const verdictColumns = [...new Set(awards.flatMap(listFilledColumns))].filter(isVerdictColumn);
  const comments = Map.groupBy(table.comments ?? [], ({ row }) => row);

  const overflow = mapOverflowRows(table.rows, header, awardNumbers);
  const overflowRows = new Set([...overflow.values()].flat());
  const otherRows = table.rows.filter((row) => !overflowRows.has(row));
  const headings = mapRowHeadings({ ...table, rows: otherRows }, header.rows, awardNumbers);
  const listFootnotes = createFootnoteLister(otherRows, awards);

  return (row: RegisterRow): Remark[] => {
    const gaps = verdictColumns.filter((heading) => !listFilledColumns(row).includes(heading));
    const unusual = [
      ...gaps.map((heading) => `${heading}: ${emptyCellText}`),
      ...[row.text("number")].filter(lacksDecisionCode),
    ];
    const remarks = [
      ...unusual.map((text) => ({ text, isHeading: false, isDoubtful: true })),
      ...findStrayRemarks(registerTable.columns.map((column) => row.text(column))),
      ...findMarks(row.serial, row.text("position")),
      ...readRemarkCells(
        [
          ...row.listUnread(),
          ...(overflow.get(row.number) ?? []).flatMap((below) => listCells(below, header)),
          ...(comments.get(row.number) ?? []).map(({ text }) => ({ heading: "", text })),
        ],
        "register",
      ),
      ...listFootnotes(row),
      ...(headings.get(row.number) ?? []),
    ];
    return putDoubtsFirst([...new Map(remarks.map((remark) => [remark.text, remark])).values()]);
  };
}

/** A heading in a known column passes for an incomplete record. */
function mayBeHeading({ serial, text }: RegisterRow): boolean {
  const filled = registerTable.columns.filter((column) => text(column) !== "");
  return filled.length === 1 || (/^(?:[IVX]+|[A-E])\b/u.test(serial) && !filled.includes("number"));
}

const listFilledColumns = (row: RegisterRow): string[] => row.listUnread().map(({ heading }) => heading);

const listCells = ({ cells }: TableRow, { labels }: RegisterHeader) =>
  cells.flatMap((cell, index) =>
    isFilled(cell) ? { heading: labels[index] ?? "", text: convertLegacyFont(cellText(cell)) } : [],
  );

/** Maps the number of an award's row to the rows directly below it that have text only to the right of the award. */
function mapOverflowRows(rows: readonly TableRow[], { indexes }: RegisterHeader, awardNumbers: ReadonlySet<number>) {
  const lastIndex = Math.max(...[...indexes.values()].flat());
  const byAward = new Map<number, TableRow[]>();
  let open: TableRow[] | undefined;
  let previousNumber = 0;
  for (const row of rows) {
    if (awardNumbers.has(row.number)) {
      open = [];
      byAward.set(row.number, open);
    } else if (row.number === previousNumber + 1 && row.cells.findIndex(isFilled) > lastIndex) open?.push(row);
    else open = undefined;
    previousNumber = row.number;
  }
  return byAward;
}

const footnoteStart = /^(?:(?:ghi chú|lưu ý|chú ý|chú thích)(?!\p{L})|\(?\*)/iu;
const bullet = /^[-–+•]/u;
const sectionNumber = /^(?:[IVX]+|[A-E])[.) ]/u;

/** A footnote is about the rows above it whose names it has. One that ends the sheet and has no name is about all. */
function createFootnoteLister(rows: readonly TableRow[], awards: readonly RegisterRow[]) {
  const names = new Map(awards.map((row) => [row.number, normaliseForSearch(row.text("name"))]));
  const lastNumber = awards.at(-1)?.number ?? 0;
  const footnotes = readFootnotes(rows.filter(({ number }) => !names.has(number))).map(({ number, text }) => {
    const searched = normaliseForSearch(text);
    const named = [...names].filter(([above, name]) => above < number && name !== "" && searched.includes(name));
    return {
      text,
      named: new Set(named.map(([above]) => above)),
      isAboutAll: named.length === 0 && number > lastNumber,
    };
  });

  return ({ number }: RegisterRow): Remark[] =>
    footnotes
      .filter(({ named, isAboutAll }) => isAboutAll || named.has(number))
      .map(({ text, isAboutAll }) => ({ text, isHeading: isAboutAll, isDoubtful: true }));
}

function readFootnotes(rows: readonly TableRow[]) {
  const footnotes: { readonly number: number; readonly text: string }[] = [];
  for (const { number, cells } of rows) {
    const text = convertLegacyFont(cells.filter(isFilled).map(cellText).join(" ")).normalize("NFC");
    const continuesList = bullet.test(text) && footnotes.at(-1)?.number === number - 1;
    if (footnoteStart.test(text) || hintsAtRefusal(text) || continuesList) footnotes.push({ number, text });
  }
  // A bare "Ghi chú:" only heads the lines below it, and an unused "II. Đã thu hồi" has no rows.
  return footnotes.filter(({ text }) => /\p{L}/u.test(text.replace(footnoteStart, "")) && !sectionNumber.test(text));
}
