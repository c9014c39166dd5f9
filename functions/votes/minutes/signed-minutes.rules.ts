import { findUnfinishedPaper, placesOf } from "#functions/nominations/documents/pages/list.rules.ts";
import { describeMissing } from "#functions/nominations/documents/pages/places.messages.ts";
import type { AcceptedFile, DossierFile } from "#schemas/files/dossier.ts";
import { signedMinutesMessages } from "./signed-minutes.messages.ts";

type FiledMinutes = {
  /** A missing page keeps its number. */
  readonly pages: readonly { readonly number: number; readonly file: AcceptedFile }[];
  /** Says which pages are missing. Its file's name ends with `ending`. */
  readonly note: { readonly ending: string; readonly text: string } | undefined;
};

/** Arranges signed minutes for a bundle or an export. No act closes a ballot's minutes, so they can have a gap. */
export function arrangeSignedMinutes(files: readonly DossierFile[]): FiledMinutes {
  const pages = placesOf(files, "minutes").flatMap((file, index) =>
    file.state === "accepted" ? [{ number: index + 1, file }] : [],
  );
  const unfinished = findUnfinishedPaper(files, "minutes");
  const text = unfinished && signedMinutesMessages.vi.lacks(describeMissing(unfinished, "vi"));
  return { pages, note: text === undefined ? undefined : { ending: "con-thieu.txt", text } };
}
