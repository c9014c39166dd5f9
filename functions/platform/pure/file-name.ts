import type { FileType } from "../../../schemas/dossier.ts";
import { plainText } from "../../../schemas/values/plain-text.ts";

const longest = 120;
const longestExtension = 10;
const unnamed = "tep";

/**
 * A file name that is safe to store, to send in a header and to show: the last path part, composed
 * letters, no control or direction marks, at most 120 characters with its extension kept.
 */
export const cleanFileName = (name: string): string => {
  const last =
    name
      .normalize("NFC")
      .split(/[/\\]/)
      .findLast((part) => visible(part) !== "") ?? "";
  const shown = visible(last);
  const dot = shown.lastIndexOf(".");
  const hasExtension = dot >= 0 && /^\.[\p{L}\p{N}]+$/u.test(shown.slice(dot));
  const extension = hasExtension
    ? Array.from(shown.slice(dot))
        .slice(0, longestExtension + 1)
        .join("")
    : "";
  const base = hasExtension ? shown.slice(0, dot) : shown;
  const room = longest - Array.from(extension).length;
  const kept = trimmed(Array.from(base).slice(0, room).join(""));
  return (kept === "" ? unnamed : kept) + extension;
};

const endings: Readonly<Record<FileType, readonly string[]>> = {
  pdf: [".pdf"],
  docx: [".docx"],
  jpeg: [".jpg", ".jpeg"],
  png: [".png"],
  heic: [".heic", ".heif"],
};

/**
 * A clean file name whose ending fits the content. Systems open a file by its ending: `bao-cao.hta`
 * would run as a program though it is a text.
 */
export const fittingFileName = (name: string, type: FileType): string => {
  const clean = cleanFileName(name);
  const fits = endings[type].some((ending) => clean.toLowerCase().endsWith(ending));
  return fits ? clean : cleanFileName(`${clean}${endings[type][0] ?? ""}`);
};

/** Marks that no file system, header or page should meet become spaces or nothing. */
const visible = (part: string): string =>
  trimmed(
    part.replaceAll(/[\p{Cf}\p{Cs}\p{Co}\p{Cn}]/gu, "").replaceAll(/[\p{Cc}\p{Z}<>:"|?*]+/gu, " "),
  );

const trimmed = (text: string) => text.replaceAll(/^[\s.]+(?=[\s.]|$)|^\s+|[\s.]+$/g, "");

/** A name for a file that any system takes: `bang-khen-05-02-2022`. */
export const fileSlug = (text: string): string =>
  plainText(text)
    .replaceAll(/[^a-z0-9]+/gu, "-")
    .replaceAll(/^-|-$/gu, "")
    .slice(0, 80);
