import { provide } from "#functions/platform/inject.ts";
import { indexRendered } from "../index-rendered.ts";
import { issued } from "./documents.ts";

export const packFiles = provide(
  "packFiles",
  () => async (entries) => (await import("../office/pack-zip.ts")).packFiles(entries),
);

/** Provides the `.docx` renderer. */
export const makeDocument = provide("makeDocument", () =>
  indexRendered(
    issued.get,
    () => ({ kind: "word" }),
    async (document) => (await import("../office/write-document.ts")).writeDocument(document),
  ),
);

/** For a function that may write nothing. */
export const makeUnindexedWorkbook = provide(
  "makeWorkbook",
  () => async (workbook) => (await import("../spreadsheets/write-workbook.ts")).writeWorkbook(workbook),
);

/** Provides the `.xlsx` renderer. */
export const makeWorkbook = provide("makeWorkbook", () =>
  indexRendered(issued.get, () => ({ kind: "sheet" }), makeUnindexedWorkbook.get()),
);
