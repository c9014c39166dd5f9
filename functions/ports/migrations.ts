import type { FormatMarker, TableMigrationName } from "../../schemas/runtime/data-format.ts";

/** The format marker of the work table, and the table's migrations. */
export type DataFormatStore = {
  readonly readMarker: () => Promise<FormatMarker | undefined>;
  readonly writeMarker: (marker: FormatMarker) => Promise<void>;
  /** The format of a table without a marker; undefined if the table is empty. */
  readonly detectFormat: () => Promise<1 | 2 | undefined>;
  readonly migrate: (
    name: TableMigrationName,
    options: { readonly firstUpgrade: boolean },
  ) => Promise<void>;
};
