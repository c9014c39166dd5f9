import { readTable } from "../../../../functions/adapters/spreadsheets/read-table.ts";
import { writeWorkbook } from "../../../../functions/adapters/spreadsheets/write-workbook.ts";
import { peopleSheet } from "../../../../functions/nominations/by-sheet/by-sheet.messages.ts";
import { nominatePeople } from "../../../../functions/nominations/by-sheet/nominate-people.ts";
import { peopleColumns } from "../../../../functions/nominations/by-sheet/people-sheet.rules.ts";
import { nominationOf } from "../../../../functions/nominations/by-sheet/people-list.rules.ts";
import { takePeople } from "../../../../functions/nominations/by-sheet/take-people.ts";
import type { World } from "../../../../functions/ports/deps.ts";
import type { NominationDetails } from "../../../../schemas/nomination.ts";
import { anAcceptedFile } from "../../../support/a-nomination.ts";
import { visitBy } from "../../../support/a-request.ts";
import { signedIn } from "../../../support/invented.ts";
import { pageOf } from "../../../support/page-reader.ts";

/** A row of the sheet; what is left out is an empty cell. */
export type PersonRow = Partial<Record<keyof NominationDetails, string | number>>;

/** Somebody who fits on a list; of another number, somebody else. */
export const aPerson = (number: number): PersonRow => ({
  nomineeName: `Nguyễn Thị Lụa ${number}`,
  position: "Giám đốc HTX nông nghiệp Pô Kô",
  achievements: "Doanh thu tăng 20 %; 35 thành viên có việc làm.",
});

/** The sheet as a spreadsheet program saves it. */
export const writtenSheet = (rows: readonly PersonRow[]): Promise<Uint8Array> =>
  writeWorkbook({
    sheets: [
      {
        name: peopleSheet.list,
        notes: [],
        columns: peopleColumns.map((column) => peopleSheet.heads[column]),
        rows: rows.map((row) => peopleColumns.map((column) => row[column] ?? null)),
      },
    ],
  });

/** Lists of people in the hands of an officer with a spreadsheet program. */
export const peopleListsOf = (stored: Omit<World, "makeWorkbook" | "readTable">) => {
  const world = { ...stored, makeWorkbook: writeWorkbook, readTable };
  const medal = new URLSearchParams({ season: "nam-2022", award: "MEDAL_COOP" });
  const lists = {
    /** Sends a file; answers where it is looked over, or the page that says what is wrong. */
    send: async (who: string, file: readonly PersonRow[] | Uint8Array, chosen = medal) => {
      const bytes = file instanceof Uint8Array ? file : await writtenSheet(file);
      const path = "/nominations/lists/new";
      return pageOf(
        await takePeople(world)({
          ...visitBy(signedIn(who), { path, method: "POST", form: chosen }),
          uploaded: () => Promise.resolve({ outcome: "read", bytes, fields: chosen }),
        }),
      );
    },
    /** The page on which lists are sent, or the empty sheet. */
    open: (who: string, path = "/nominations/lists/new", query = medal) =>
      takePeople(world)(visitBy(signedIn(who), { path, query })),
    /** Looks at a list, or does what its page offers. */
    look: async (who: string, path: string | undefined, form?: Record<string, string>) =>
      pageOf(
        await nominatePeople(world)(
          visitBy(signedIn(who), {
            path: path ?? "",
            params: { list: path?.split("/").at(-1) ?? "" },
            ...(form && { method: "POST", form: new URLSearchParams(form) }),
          }),
        ),
      ),
    /** Sends a list of so many people in, with the papers that it needs. */
    sendIn: async (who: string, people: number) => {
      const rows = Array.from({ length: people }, (_, at) => aPerson(at));
      const path = (await lists.send(who, rows)).location ?? "";
      const id = path.split("/").at(-1) ?? "";
      await lists.look(who, path, {});
      await lists.look(who, path);
      const papers = (["submission-letter", "achievement-report"] as const).map((slot) =>
        anAcceptedFile(id, slot),
      );
      await world.peopleLists.save((await world.peopleLists.find(id))!, papers);
      await lists.look(who, path, {});
      await lists.look(who, path);
      const all = await world.peopleLists.people(id);
      return world.nominations.findMany(
        all.map((one) => nominationOf(world.digester, { id }, one)),
      );
    },
  };
  return lists;
};
