import { readSpreadsheet } from "#functions/adapters/spreadsheets/read-table.ts";
import { writeWorkbook } from "#functions/adapters/spreadsheets/write-workbook.ts";
import { nominatePeople } from "#functions/nominations/people-list/nominate-people.handler.ts";
import { peopleSheetText } from "#functions/nominations/people-list/people-list.messages.ts";
import { nominationIdForRow } from "#functions/nominations/people-list/people-list.rules.ts";
import { peopleColumns } from "#functions/nominations/people-list/people-sheet.rules.ts";
import { uploadPeopleList } from "#functions/nominations/people-list/upload-people-list.handler.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { NominationDetails } from "#schemas/nominations/nomination.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

/** A spreadsheet row. Omitted fields become empty cells. */
export type PersonRow = Partial<
  Record<keyof NominationDetails | "merit" | "whichPerson" | "salutation", string | number>
>;

/** Builds a valid row. Each `number` gives a different person. */
export const aPerson = (number: number): PersonRow => ({
  nomineeName: `Nguyễn Thị Lụa ${number}`,
  position: "Giám đốc HTX nông nghiệp Pô Kô",
  achievements: "Doanh thu tăng 20 %; 35 thành viên có việc làm.",
});

/** Builds an XLSX workbook of the rows, as a spreadsheet program would save it. */
export const buildPeopleWorkbook = (rows: readonly PersonRow[]): Promise<Uint8Array> =>
  writeWorkbook({
    sheets: [
      {
        name: peopleSheetText.list,
        notes: [],
        columns: peopleColumns.map((column) => peopleSheetText.heads[column]),
        rows: rows.map((row) => peopleColumns.map((column) => row[column] ?? null)),
      },
    ],
  });

/** Returns helpers that drive the people-list pages as an officer would. */
export const peopleListDriver = (stored: Omit<Deps, "makeWorkbook" | "readTable">) => {
  const deps = { ...stored, makeWorkbook: writeWorkbook, readTable: readSpreadsheet };
  const medal = new URLSearchParams({ season: "nam-2022", award: "MEDAL_COOP" });
  const lists = {
    /** Uploads a file. The result is a redirect to the preview, or a page with the errors. */
    upload: async (who: string, file: readonly PersonRow[] | Uint8Array, chosen = medal) => {
      const bytes = file instanceof Uint8Array ? file : await buildPeopleWorkbook(file);
      const path = "/nominations/lists/new";
      return parsePage(
        await uploadPeopleList(deps, {
          ...aSignedInRequest(signedInAs(who), { path, method: "POST", form: chosen }),
          readUpload: () => Promise.resolve({ outcome: "read", bytes, fields: chosen }),
        }),
      );
    },
    /** Opens the upload page, or downloads the empty template. */
    open: (who: string, path = "/nominations/lists/new", query = medal) =>
      uploadPeopleList(deps, aSignedInRequest(signedInAs(who), { path, query })),
    /** Shows a list's page, or submits it when `form` is given. */
    request: async (who: string, path: string | undefined, form?: Record<string, string>) =>
      parsePage(
        await nominatePeople(
          deps,
          aSignedInRequest(signedInAs(who), {
            path: path ?? "",
            params: { list: path?.split("/").at(-1) ?? "" },
            ...(form && { method: "POST", form: new URLSearchParams(form) }),
          }),
        ),
      ),
    /**
     * Uploads and submits a list of `people` nominees with its required documents, and returns the
     * nominations.
     */
    submit: async (who: string, people: number) => {
      const rows = Array.from({ length: people }, (_, index) => aPerson(index));
      const path = (await lists.upload(who, rows)).location ?? "";
      const id = path.split("/").at(-1) ?? "";
      await lists.request(who, path, {});
      await lists.request(who, path);
      const documents = (["submission-letter", "achievement-report"] as const).map((slot) => anAcceptedFile(id, slot));
      await deps.peopleLists.save((await deps.peopleLists.find(id))!, documents);
      await lists.request(who, path, {});
      await lists.request(who, path);
      const all = await deps.peopleLists.listPeople(id);
      return deps.nominations.findMany(all.map((one) => nominationIdForRow(deps.hasher, { id }, one)));
    },
  };
  return lists;
};
