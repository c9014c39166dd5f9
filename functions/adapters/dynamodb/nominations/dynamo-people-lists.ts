import * as z from "zod";
import { splitIntoBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { PeopleListStore } from "#functions/ports/nominations/nominations.ts";
import type { Clock } from "#functions/ports/system.ts";
import { DossierFile } from "#schemas/files/dossier.ts";
import { ListedPerson, PeopleList, unconfirmedListDays } from "#schemas/nominations/people-list.ts";
import { padTo6, type ItemKey } from "../keys.ts";
import { buildOutboxWrites } from "../messaging/mail-outbox.ts";
import type { WorkTable } from "../work-table.ts";
import { buildWaitingWrite } from "./waiting-submit-attempts.ts";

const listKeys = {
  /** A list of people to nominate together, with one item per spreadsheet row. */
  peopleList: (id: string): ItemKey => ({ PK: `PEOPLE-LIST#${id}`, SK: "LIST" }),
  listedPerson: (id: string, row: number): ItemKey => ({
    PK: `PEOPLE-LIST#${id}`,
    SK: `PERSON#${padTo6(row)}`,
  }),
  listedFile: (id: string, fileId: string): ItemKey => ({
    PK: `PEOPLE-LIST#${id}`,
    SK: `FILE#${fileId}`,
  }),
};

const ttlSeconds = unconfirmedListDays * 86_400;

/** People per transaction: the limit is 4 MB, and a person's row can reach 40 KB. */
const batchSize = 50;

const StoredRow = z.looseObject({ PK: z.string(), SK: z.string(), ttl: z.number().optional() });

/** Removes the expiry from a list's people and files. Its own row loses it when it is saved. */
export async function retainListRows(table: WorkTable, id: string): Promise<void> {
  const { PK: partition, SK: head } = listKeys.peopleList(id);
  const writes = (await table.queryAll(StoredRow, { partition })).flatMap(({ ttl, ...put }) =>
    ttl === undefined || put.SK === head ? [] : [{ put }],
  );
  for (const batch of splitIntoBatches(writes, batchSize)) await table.write(batch);
}

/** Creates the DynamoDB store for lists of people, with one partition per list. */
export function dynamoPeopleLists(table: WorkTable, clock: Clock): PeopleListStore {
  const timeToLive = ({ at, state }: Pick<PeopleList, "at" | "state">): { readonly ttl?: number } =>
    state === "checked" ? { ttl: Math.floor(Date.parse(at) / 1000) + ttlSeconds } : {};
  const writePeople = async (list: Omit<PeopleList, "version">, people: readonly ListedPerson[]) => {
    for (const batch of splitIntoBatches(people, batchSize))
      await table.write(
        batch.map((person) => ({
          put: { ...listKeys.listedPerson(list.id, person.row), ...timeToLive(list), ...person },
        })),
      );
  };
  return {
    create: async (list, people) => {
      await writePeople(list, people);
      // Write the list item last, so that a list never exists without all of its people.
      const put = { ...listKeys.peopleList(list.id), ...timeToLive(list), ...list, version: 1 };
      await table.write([{ put, when: "absent" }]);
    },

    // TTL deletes late and in any order, so an expired list may have lost some of its people.
    find: async (id) => {
      const list = await table.get(PeopleList, listKeys.peopleList(id));
      return list && (timeToLive(list).ttl ?? Infinity) * 1000 > Date.parse(clock.now()) ? list : undefined;
    },

    retain: (id) => retainListRows(table, id),

    listPeople: (id) => table.queryAll(ListedPerson, { partition: listKeys.peopleList(id).PK, prefix: "PERSON#" }),

    listFiles: async (id) => {
      const partition = listKeys.peopleList(id).PK;
      const files = await table.queryAll(DossierFile, { partition, prefix: "FILE#" });
      return files.sort((a, b) => (a.receivedAt < b.receivedAt ? -1 : 1));
    },

    save: async (list, files = [], mails = []) => {
      const saved = { ...list, version: list.version + 1 };
      const put = { ...listKeys.peopleList(list.id), ...timeToLive(list), ...saved };
      await table.write([
        { put, when: { version: list.version } },
        buildWaitingWrite(list, list.press, clock.now()),
        ...files.map((file) => ({
          put: { ...listKeys.listedFile(list.id, file.id), ...timeToLive(list), ...file },
        })),
        ...buildOutboxWrites(mails, clock.now()),
      ]);
      return saved;
    },
  };
}
