import type { FormatMarker, MigrateDataInput, ScanPosition, TableMigrationName } from "#schemas/runtime/data-format.ts";

/** What the migrations may sign, as confirmed from outside the table. */
export type MigrationOptions = Readonly<Pick<MigrateDataInput, "firstUpgrade" | "trustImportedAwards">>;

/** Where an interrupted migration continues, and how it records each finished page. */
export type MigrationProgress = {
  readonly position: ScanPosition | undefined;
  readonly save: (position: ScanPosition) => Promise<void>;
  /** Tells the operator of a problem in the data that does not stop the migration. */
  readonly warn: (text: string) => void;
};

/** The format marker of the work table, and the table's migrations. */
export type DataFormatStore = {
  readonly readMarker: () => Promise<FormatMarker | undefined>;
  readonly writeMarker: (marker: FormatMarker) => Promise<void>;
  /** The format of a table without a marker; undefined if the table is empty. */
  readonly detectFormat: () => Promise<1 | 2 | undefined>;
  /** Makes the next registry import rebuild the indexes, which an older release does not keep up. */
  readonly invalidateRegistryLayout: () => Promise<void>;
  readonly migrate: (name: TableMigrationName, options: MigrationOptions, progress: MigrationProgress) => Promise<void>;
};
