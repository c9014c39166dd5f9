/** A part of a list, and where the next part begins. */
export type Page<Thing> = { readonly items: Thing[]; readonly next?: string };

/** Whether a part of a list is its first, and its last. */
export type PlaceInList = { readonly isFirst: boolean; readonly isLast: boolean };
