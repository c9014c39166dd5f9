import {
  findStrayRemarks,
  isVerdictColumn,
  joinRemarks,
  readHeading,
  readRemarkCells,
} from "#functions/nominations/awardee-rows/remarks.rules.ts";
import type { SheetDataRow } from "#functions/platform/pure/tables/rows-by-header.ts";
import type { Remark } from "#schemas/earlier-awards/award-list.ts";
import { Line } from "#schemas/primitives.ts";

type RemarkedRow = Pick<SheetDataRow<"name" | "position" | "unit">, "groups" | "listUnread" | "serial" | "text">;
type UnreadCell = ReturnType<RemarkedRow["listUnread"]>[number];

/** Unlike an old register, a list is still a proposal, so these words say nothing against a group. */
const proposalWords = /đề nghị|dự kiến|trình|chờ ký|tặng/giu;
const tick = /^[x✓✔v1]$/iu;
const notesHeading = /^(?:ghi ch[uú].*)?$/iu;

/** Creates the search for what a sheet says about a row that is not known to be harmless. */
export function createObjectionFinder(rows: readonly RemarkedRow[]) {
  const verdictColumns = [...new Set(rows.flatMap(listFilledColumns))].filter(isVerdictColumn);

  return (row: RemarkedRow): string | undefined => {
    const gaps = verdictColumns.filter((heading) => !listFilledColumns(row).includes(heading));
    const doubts = [
      ...row.listUnread().flatMap(readCell),
      ...gaps.map((heading) => ({ text: `${heading}: để trống`, isHeading: false, isDoubtful: true })),
      ...findStrayRemarks([row.serial, row.text("name"), row.text("unit"), row.text("position")]),
      ...row.groups.map(({ text }) => ({ ...readHeading(text.normalize("NFC").replaceAll(proposalWords, "")), text })),
    ].filter(({ isDoubtful }) => isDoubtful);
    return doubts.length === 0 ? undefined : Line.parse(joinRemarks(doubts).replaceAll(/[[\]]/gu, " "));
  };
}

const listFilledColumns = (row: RemarkedRow): string[] => row.listUnread().map(({ heading }) => heading);

/** A tick stands for its column's heading. Among notes, nobody knows what it means. */
function readCell({ heading, text }: UnreadCell): Remark[] {
  if (!tick.test(text) || notesHeading.test(heading.normalize("NFC")))
    return readRemarkCells([{ heading, text }], "proposal");
  return readRemarkCells([{ heading, text: heading }], "proposal").map((remark) => ({ ...remark, text: heading }));
}
