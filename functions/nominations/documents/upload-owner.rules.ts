import type { Id } from "#schemas/primitives.ts";

type UploadOwnerKind =
  | "decision"
  | "earlier-award"
  | "meeting"
  | "nomination"
  | "people-list"
  | "session"
  | "submission";

const kindsByPrefix = new Map<string, UploadOwnerKind>([
  ["d-", "decision"],
  ["e-", "earlier-award"],
  ["l-", "people-list"],
  ["m-", "meeting"],
  ["s-", "session"],
  ["t-", "submission"],
]);

/** An upload's key holds only the id of its record, so the id's prefix says what kind of record that is. */
export function parseOwnerKind(id: Id): UploadOwnerKind {
  return kindsByPrefix.get(id.slice(0, "n-".length)) ?? "nomination";
}
