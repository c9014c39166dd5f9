import { type Nomination, Published } from "../../../schemas/nomination.ts";
import { Objection } from "../../../schemas/objection.ts";
import type { Nominations } from "../../ports/nominations.ts";
import { troubles } from "./desk/troubles.ts";
import { keys, lists } from "./keys.ts";
import type { Write } from "./table-writes.ts";
import type { WorkTable } from "./work-table.ts";

const pageSize = 50;

/** Who is published, and what the public has against them. */
export const publicWord = (
  table: WorkTable,
): Pick<Nominations, "objections" | "openObjections" | "published"> => ({
  objections: (id) =>
    table.all(Objection, { partition: keys.nomination(id).PK, prefix: "OBJECTION#" }),
  openObjections: async () =>
    (await troubles(table, Objection, "OBJECTION#")).toReversed().slice(0, pageSize),
  published: (at, cursor) =>
    table.query(Published, {
      partition: keys.published("", "").PK,
      prefix: at,
      through: "9",
      limit: pageSize,
      cursor,
    }),
});

/** What anybody may read of a nomination, written whenever that changes while it is published. */
export const publishedWrite = (before: Nomination | undefined, after: Nomination): Write[] => {
  if (!after.published || after.published.until < after.updatedAt) return [];
  const entry = Published.parse(after);
  if (before?.published && JSON.stringify(entry) === JSON.stringify(Published.parse(before)))
    return [];
  const { until } = entry.published;
  const ttl = Math.ceil(Date.parse(until) / 1000);
  return [{ put: { ...keys.published(until, after.id), ttl, ...entry } }];
};

/** An objection; as long as nobody has answered it, it lies among those that wait. */
export const objectionWrite = (objection: Objection): Write => ({
  put: {
    ...keys.objection(objection.nominationId, objection.number),
    ...objection,
    ...(objection.answeredAt === undefined && {
      holderPK: lists.holderOfTroubles(),
      // Behind every moment of a mail, so that no number of those hides one.
      holderSK: `OBJECTION#${objection.at}#${objection.nominationId}`,
    }),
  },
});
