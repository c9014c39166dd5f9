import { provide } from "#functions/platform/inject.ts";
import { formatMarkerReader } from "../dynamodb/format-marker.ts";
import { workTable } from "./table-and-keys.ts";

export const readFormatMarker = provide("readFormatMarker", () => formatMarkerReader(workTable()));
