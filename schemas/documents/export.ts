import * as z from "zod";
import { Digest, LocalDate, Slug } from "../primitives.ts";

/**
 * `year` is that of the seasons. With `allianceId`, the export holds what that province's reviewer may read. The
 * province's name may stand for the id.
 */
export const ExportScope = z.object({ year: z.int().optional(), allianceId: z.string().optional() });
export type ExportScope = z.infer<typeof ExportScope>;

/**
 * A list of records that is read in pages. `id` is an alliance's for submissions, `declared` or `imported` for earlier
 * awards, and otherwise a season's.
 */
export const ExportPart = z.object({
  section: z.enum(["decisions", "votes", "dossiers", "submissions", "earlierAwards"]),
  id: Slug,
});
export type ExportPart = z.infer<typeof ExportPart>;

/** Where a stored file is. A decision's signed copy is stored under its hash. */
export const FileSource = z.union([z.object({ key: z.string(), versionId: z.string() }), z.object({ copy: Digest })]);
export type FileSource = z.infer<typeof FileSource>;

/** Relative to the export's `data` folder. It cannot leave that folder, and needs no escaping in a manifest or a link. */
const path = z.string().regex(/^(?:[a-z\d-]+\/)*[a-z\d-]+\.[a-z]+$/u);

const WorkbookRow = z.array(z.union([z.string(), z.number(), z.null(), z.object({ day: LocalDate })]));
export type WorkbookRow = z.infer<typeof WorkbookRow>;

/** One instruction to the command that writes the export. */
export const ExportEntry = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("stored"), path, sha256: Digest, source: FileSource }),
  z.object({ kind: z.literal("generated"), path, base64: z.string() }),
  z.object({ kind: z.literal("appended"), path, text: z.string() }),
  /** Follows the file's appended text, ordered by `key`. A repeated key is written once. */
  z.object({ kind: z.literal("sorted"), path, text: z.string(), key: z.string() }),
  /** The command collects these, ordered by `key`, and has the function make workbooks of them. */
  z.object({ kind: z.literal("workbook-row"), key: z.string(), cells: WorkbookRow }),
  z.object({ kind: z.literal("fault"), text: z.string() }),
]);
export type ExportEntry = z.infer<typeof ExportEntry>;

export const maxSignedLinks = 20;

/** A row has about 350 bytes, and Lambda takes at most 6 MB. */
export const maxWorkbookRows = 10_000;

export const ExportRecordsInput = z.discriminatedUnion("action", [
  z.object({ action: z.literal("plan"), scope: ExportScope }),
  z.object({ action: z.literal("read"), scope: ExportScope, part: ExportPart, after: z.string().optional() }),
  z.object({
    action: z.literal("workbook"),
    number: z.int().positive(),
    rows: z.array(WorkbookRow).max(maxWorkbookRows),
  }),
  z.object({ action: z.literal("sign"), sources: z.array(FileSource).max(maxSignedLinks) }),
]);
export type ExportRecordsInput = z.infer<typeof ExportRecordsInput>;

export const ExportPlan = z.object({
  parts: z.array(ExportPart),
  entries: z.array(ExportEntry),
  /** Set if the asked alliance has merged into another. */
  successor: z.object({ id: Slug, province: z.string() }).optional(),
});
export type ExportPlan = z.infer<typeof ExportPlan>;

export const ExportPage = z.object({ records: z.int(), entries: z.array(ExportEntry), next: z.string().optional() });
export type ExportPage = z.infer<typeof ExportPage>;

/** In the order of the sources. Null for a signed copy that is missing. */
export const SignedLinks = z.object({ urls: z.array(z.string().nullable()) });
export type SignedLinks = z.infer<typeof SignedLinks>;
