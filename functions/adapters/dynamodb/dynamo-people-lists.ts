import { DossierFile } from "../../../schemas/dossier.ts";
import { ListedPerson, PeopleList } from "../../../schemas/people-list.ts";
import type { PeopleLists } from "../../ports/nominations.ts";
import { keys } from "./keys.ts";
import type { WorkTable } from "./work-table.ts";

/** By then every nomination has long gone its own way, or nobody wants any. */
const secondsKept = 180 * 86_400;

/** People are put by this many: a transaction takes 4 MB, and a row of theirs has up to 40 KB. */
const peopleAtOnce = 50;

/** Lists of people in the work table, each in a partition of its own. */
export const dynamoPeopleLists = (table: WorkTable): PeopleLists => {
  const timeToLive = ({ at }: Pick<PeopleList, "at">) => ({
    ttl: Math.floor(Date.parse(at) / 1000) + secondsKept,
  });
  return {
    keep: async (list, people) => {
      for (let at = 0; at < people.length; at += peopleAtOnce)
        await table.write(
          people.slice(at, at + peopleAtOnce).map((person) => ({
            put: { ...keys.listedPerson(list.id, person.row), ...timeToLive(list), ...person },
          })),
        );
      // Last, so that there is no list without all of its people.
      const put = { ...keys.peopleList(list.id), ...timeToLive(list), ...list, version: 1 };
      await table.write([{ put, when: "absent" }]);
    },

    find: (id) => table.get(PeopleList, keys.peopleList(id)),

    people: (id) =>
      table.all(ListedPerson, { partition: keys.peopleList(id).PK, prefix: "PERSON#" }),

    files: async (id) => {
      const partition = keys.peopleList(id).PK;
      const files = await table.all(DossierFile, { partition, prefix: "FILE#" });
      return files.sort((one, two) => (one.receivedAt < two.receivedAt ? -1 : 1));
    },

    save: async (list, files = []) => {
      const saved = { ...list, version: list.version + 1 };
      const put = { ...keys.peopleList(list.id), ...timeToLive(list), ...saved };
      await table.write([
        { put, when: { version: list.version } },
        ...files.map((file) => ({
          put: { ...keys.listedFile(list.id, file.id), ...timeToLive(list), ...file },
        })),
      ]);
      return saved;
    },
  };
};
