import { posix } from "node:path";
import type { CellComment } from "#schemas/documents/table.ts";
import type { ZipEntry } from "../inspection/zip-entries.ts";
import { streamXml } from "./stream-xml.ts";
import type { TableBudget } from "./table-limits.ts";
import { createRunCollector, joinRuns } from "./text-runs.ts";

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

  const comments: CellComment[] = [];
  const runs = createRunCollector(budget);
  let row = 0;
  await streamXml(part, budget, {
    open: (name, attribute) => {
      if (name === "comment") row = Number(/\d+/u.exec(attribute("ref") ?? "")?.[0]);
    },
    close: (name, text, parent) => {
      runs.close(name, text, parent);
      if (name !== "comment") return;
      budget.zip.spend();
      const taken = runs.take();
      comments.push({ row, text: typeof taken === "string" ? taken : joinRuns(taken) });
    },
  });
  return comments;
}
