/** PDF points per millimetre. */
export const mm = 72 / 25.4;

/** A page size, in points. */
export type PageSize = { readonly width: number; readonly height: number };

/** A4 portrait, in points. */
export const a4Portrait: PageSize = { width: 210 * mm, height: 297 * mm };

/**
 * The text area within the margins. The decree allows 20–25 mm at the top and bottom, 30–35 mm on the left and 15–20 mm
 * on the right.
 */
export const textArea = {
  left: 30 * mm,
  right: a4Portrait.width - 18 * mm,
  top: 20 * mm,
  bottom: a4Portrait.height - 20 * mm,
} as const;

/** Font sizes in points, within the ranges that the decree allows. */
export const fontSizes = { head: 13, motto: 14, number: 13, pageNumber: 13 } as const;

/** A horizontal span on the page: its left edge and width, in points. */
export type HorizontalSpan = { readonly x: number; readonly width: number };

export const fullWidth: HorizontalSpan = {
  x: textArea.left,
  width: textArea.right - textArea.left,
};
