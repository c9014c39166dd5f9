import { join } from "node:path";
import { productVersion } from "#infra/program/product-version.ts";
import { currentDataFormat, FormatMarker, newerFormatMessage } from "#schemas/runtime/data-format.ts";
import { StartFailure } from "../../errors.ts";
import { tryParseJson } from "../../try-parse-json.ts";
import { readTextFile, writeFileAtomically } from "../data-folder/state-files.ts";

const markerPath = (folder: string) => join(folder, "format.json");

/** The format marker of a data folder or backup; formats 1 and 2 have none. Refuses a newer format. */
export function readFolderMarker(folder: string): FormatMarker | undefined {
  const text = readTextFile(markerPath(folder));
  if (text === undefined) return undefined;
  const marker = parseMarker(text);
  if (!marker) {
    throw new StartFailure(
      `${markerPath(folder)} is corrupt: put it back from a backup, because it states the format of the data`,
    );
  }
  if (marker.format > currentDataFormat) throw new StartFailure(newerFormatMessage(folder, marker));
  return marker;
}

const parseMarker = (text: string): FormatMarker | undefined => FormatMarker.safeParse(tryParseJson(text)).data;

export function writeFolderMarker(
  folder: string,
  { format, completed }: Pick<FormatMarker, "completed" | "format">,
): void {
  const marker: FormatMarker = {
    format,
    writtenBy: productVersion,
    completed,
  };
  const text = `${JSON.stringify(marker)}\n`;
  if (readTextFile(markerPath(folder)) !== text) writeFileAtomically(markerPath(folder), text);
}
