import type { RegistryFile } from "../../../../schemas/registry-file.ts";
import type { TableWrite } from "../table-writes.ts";
import { buildRegistryWrites } from "./registry-writes.ts";

/** Rows per transaction when writing the registry in bulk. DynamoDB allows 100. */
export const registryBatchSize = 90;

/** A registry data file without rows. */
export const emptyRegistryFile: RegistryFile = {
  organisations: [],
  people: [],
  roles: [],
  clusters: [],
  campaigns: [],
  seasons: [],
  pastAwards: [],
};

/**
 * Builds the writes for registry rows edited in the web UI, flagged so that a data file does not
 * overwrite them.
 */
export const buildEditedRowWrites = (rows: Partial<RegistryFile>): TableWrite[] =>
  buildRegistryWrites({ ...emptyRegistryFile, ...rows }).map((write) =>
    "put" in write ? { ...write, put: { ...write.put, keptHere: true } } : write,
  );
