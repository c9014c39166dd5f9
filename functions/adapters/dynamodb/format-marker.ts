import type { DataFormatStore } from "#functions/ports/migrations.ts";
import { FormatMarker, formatMarkerKey } from "#schemas/runtime/data-format.ts";
import type { WorkTable } from "./work-table.ts";

/** Stands apart from the migrations, because every function loads it. */
export const formatMarkerReader =
  (table: WorkTable): DataFormatStore["readMarker"] =>
  () =>
    table.get(FormatMarker, formatMarkerKey);
