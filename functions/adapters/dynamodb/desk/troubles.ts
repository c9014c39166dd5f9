import * as z from "zod";
import { lists } from "../keys.ts";
import { rowAs, type WorkTable } from "../work-table.ts";

const most = 300;

const Row = z.looseObject({ SK: z.string() });

/**
 * What the desk sees to beside nominations, the newest first: objections, or mails that came back. Whoever asks for
 * the ones asks for the others, too, and one request brings both.
 */
export const troubles = async <Schema extends z.ZodType>(
  table: WorkTable,
  schema: Schema,
  kind: "MAIL" | "OBJECTION#",
): Promise<z.output<Schema>[]> => {
  const list = { index: "byHolder", partition: lists.holderOfTroubles() } as const;
  const { items } = await table.query(Row, { ...list, newestFirst: true, limit: most });
  return items.filter(({ SK }) => SK.startsWith(kind)).map((row) => rowAs(schema, row));
};
