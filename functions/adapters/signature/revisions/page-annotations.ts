import { sum } from "#schemas/values/sum.ts";
import { areaOf, type Page, type Rectangle, toRectangle } from "./pdf-pages.ts";
import type { Resolved, ResolvedDictionary } from "./resolved-objects.ts";

export const rectangleOf = (annotation: ResolvedDictionary): Rectangle => toRectangle(annotation.get("Rect"));

/** A widget is its own field, or the child of one. */
export const lookUpInField = (widget: ResolvedDictionary, key: string): Resolved | undefined =>
  widget.get(key) ?? widget.getDictionary("Parent")?.get(key);

export const isSignatureField = (annotation: ResolvedDictionary): boolean =>
  annotation.getName("Subtype") === "Widget" &&
  [annotation, annotation.getDictionary("Parent")].some((field) => field?.getName("FT") === "Sig");

/** Returns the file's length that a signature's `ByteRange` claims to cover. */
export const toSignedLength = (range: Resolved | undefined): number | undefined =>
  range?.kind === "array" ? sum(range.numbers().slice(-2)) : undefined;

/** Signatures and seals may cover this share of a page. Even a smaller picture can hide a name. */
const maxSignatureAreaShare = 0.15;

export const areSmallOnPage = (fields: readonly ResolvedDictionary[], { mediaBox }: Page): boolean =>
  sum(fields.map(rectangleOf).map(areaOf)) <= maxSignatureAreaShare * areaOf(mediaBox);
