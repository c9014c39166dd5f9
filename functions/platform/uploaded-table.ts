import type { Deps } from "../ports/deps.ts";
import type { ParsedRequest } from "./request.ts";

/**
 * Parses the spreadsheet uploaded in a form's `file` field. Returns its table, or the reason why it
 * could not be read.
 */
export const readUploadedTable =
  ({ readTable }: Pick<Deps, "readTable">) =>
  async (readUpload: ParsedRequest["readUpload"]) => {
    const upload = (await readUpload?.()) ?? { outcome: "none" as const };
    return upload.outcome === "read" ? readTable(upload.bytes) : { outcome: upload.outcome };
  };
