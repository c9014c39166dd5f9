import type {
  FormatMarker,
  MigrateDataInput,
  TableMigrationName,
} from "../../schemas/runtime/data-format.ts";

/** What the migrations may sign, as confirmed from outside the table. */
export type MigrationOptions = Readonly<Omit<MigrateDataInput, "version">>;

/** The format marker of the work table, and the table's migrations. */
export type DataFormatStore = {
  readonly readMarker: () => Promise<FormatMarker | undefined>;
  readonly writeMarker: (marker: FormatMarker) => Promise<void>;
  /** The format of a table without a marker; undefined if the table is empty. */
  readonly detectFormat: () => Promise<1 | 2 | undefined>;
  readonly migrate: (name: TableMigrationName, options: MigrationOptions) => Promise<void>;
};
