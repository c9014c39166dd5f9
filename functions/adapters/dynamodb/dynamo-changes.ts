import type { NominationEvent } from "../../../schemas/event.ts";
import { ListedChange, ToldKind } from "../../../schemas/hook.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { Changes } from "../../ports/webhooks.ts";
import { keys, lists } from "./keys.ts";
import { writeCursor } from "./list-cursor.ts";
import type { WorkTable } from "./work-table.ts";

const partOfList = 100;

const placeOf = ({
  at,
  nominationId,
  number,
}: Pick<NominationEvent, "at" | "nominationId" | "number">) =>
  `${at}#${nominationId}#${String(number).padStart(6, "0")}`;

/** Where an event is listed with those of all other nominations, if others hear of it. */
export const changeListing = (event: NominationEvent) =>
  ToldKind.safeParse(event.kind).success
    ? { placePK: lists.placeOfChanges(event.at), placeSK: placeOf(event) }
    : {};

/** The changes of all nominations, a month after the other. */
export const dynamoChanges = (table: WorkTable): Changes => ({
  placeAt: (at) => placeOf({ at, nominationId: "n", number: 0 }),
  after: async (place, until) => {
    for (const month of monthsBetween(place, until)) {
      const [, id = "", number = ""] = place.split("#");
      const { items } = await table.query(ListedChange, {
        index: "byPlace",
        partition: lists.placeOfChanges(month),
        limit: partOfList,
        cursor: place.startsWith(month)
          ? writeCursor({
              placePK: lists.placeOfChanges(month),
              placeSK: place,
              ...keys.event(id, Number(number)),
            })
          : undefined,
      });
      const due = items.filter(({ at }) => at <= until);
      if (due.length > 0) return due;
    }
    return [];
  },
});

/** Every month from that of one moment to that of another, `2022-10`. */
const monthsBetween = (from: string, until: Instant): string[] => {
  const [year = 0, month = 1] = from.slice(0, 7).split("-").map(Number);
  const [lastYear = 0, lastMonth = 1] = until.slice(0, 7).split("-").map(Number);
  const count = (lastYear - year) * 12 + lastMonth - month + 1;
  return Array.from({ length: Math.max(count, 0) }, (_, at) =>
    new Date(Date.UTC(year, month - 1 + at)).toISOString().slice(0, 7),
  );
};
