import type { World } from "../ports/deps.ts";
import type { Asked } from "./request.ts";

/** The table of the spreadsheet that came as a form's `file`, or why there is none. */
export const sentTable =
  ({ readTable }: Pick<World, "readTable">) =>
  async (uploaded: Asked["uploaded"]) => {
    const sent = (await uploaded?.()) ?? { outcome: "none" as const };
    return sent.outcome === "read" ? readTable(sent.bytes) : { outcome: sent.outcome };
  };
