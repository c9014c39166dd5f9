import { posix } from "node:path";
import { type CellComment, maxCellChars } from "#schemas/documents/table.ts";
import { InvalidFile } from "../inspection/invalid-file.ts";
import type { ZipEntry } from "../inspection/zip-entries.ts";
import { parseAddress } from "./read-sheet.ts";
import { copyCellText, streamXml } from "./stream-xml.ts";
import { LongCell, maxComments, type TableBudget, TooManyComments } from "./table-limits.ts";
import { createRunCollector, joinRuns, type RichText } from "./text-runs.ts";

/** Reads the comments on a sheet's cells. Excel stores a copy of each threaded comment among them. */
export async function readComments(
  sheet: ZipEntry,
  findPart: (path: string) => ZipEntry | undefined,
  budget: TableBudget,
): Promise<CellComment[]> {
  const { dir, base } = posix.parse(sheet.name);
  let part: ZipEntry | undefined;
  await streamXml(findPart(`${dir}/_rels/${base}.rels`), budget, {
    open: (_name, attribute) => {
      if (attribute("Type")?.endsWith("/comments"))
        part = findPart(posix.resolve("/", dir, attribute("Target") ?? "").slice(1));
    },
  });

  const authors: string[] = [];
  const comments: CellComment[] = [];
  const runs = createRunCollector(budget);
  let address: ReturnType<typeof parseAddress>;
  let author = "";
  await streamXml(part, budget, {
    open: (name, attribute) => {
      if (name !== "comment") return;
      address = parseAddress(attribute("ref"));
      author = authors[Number(attribute("authorId"))] ?? "";
    },
    close: (name, text, parent) => {
      runs.close(name, text, parent);
      if (name === "author") {
        budget.spendText(text);
        authors.push(copyCellText(text));
      }
      if (name === "comment") comments.push(buildComment(address, runs.take(), author));
      if (Math.max(authors.length, comments.length) > maxComments) throw new TooManyComments();
    },
  });
  return comments;
}

/** The copy of a threaded comment begins with a long notice in the language of Excel, and then with a label. */
const threadNotice = /^\[[^\]]*\].*?linkid=870924\s*[^\n:]*:/su;

/** Leaves out what Excel writes before the words of a comment: its author's name, or that notice. */
function buildComment(address: ReturnType<typeof parseAddress>, runs: RichText, author: string): CellComment {
  if (!address) throw new InvalidFile("damaged", "comment");
  const written = typeof runs === "string" ? runs : joinRuns(runs);
  if (written.length > maxCellChars) throw new LongCell(address.row);

  const text = written.startsWith(`${author}:`) ? written.slice(author.length + 1) : written.replace(threadNotice, "");
  return { ...address, text: text.trim() };
}
