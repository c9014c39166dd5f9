import type { IssuedFile } from "#schemas/decision.ts";
import type { RelatedDecision } from "./published-facts.rules.ts";
import type { VisitorFileIdentity } from "./recognised-file.rules.ts";

/**
 * SHA-256 digests of a visitor's file. `start` covers only as many leading bytes as the issued file has, to detect
 * appended data.
 */
export type FileDigests = { readonly sha256: string; readonly start: string | undefined };

/** The decision that a visitor's file turned out to belong to. */
type DecisionLink = Pick<RelatedDecision, "number" | "path">;

/**
 * The result of comparing a visitor's file with an issued decision. `appended`: the issued file plus data after its
 * signature. `other`: the file of another decision. `before`: the file of the decision that this one amends. `edited`:
 * says that it is a decision, but is no issued file. `replaced`: an earlier signed copy of this decision. `different`:
 * unknown. `linked`: the digest came from an external link, so nothing was compared. `document`: not a decision, but
 * another document of the system.
 */
export type FileComparison =
  | { readonly outcome: "same" | "appended" | "replaced" | "edited" | "different" | "linked" }
  | { readonly outcome: "before" | "other"; readonly decision: DecisionLink }
  | { readonly outcome: "document"; readonly file: VisitorFileIdentity };

const sha256Pattern = /^[0-9a-f]{64}$/;

/**
 * Checks `Sec-Fetch-Site` for a same-origin request. A forged document could link to a URL with the genuine file's
 * digest, so digests are trusted only if the file was chosen on this site.
 */
export const isSameOriginRequest = (headers: Readonly<Record<string, string | undefined>>): boolean =>
  headers["sec-fetch-site"] === "same-origin";

/** Parses file digests from a query string. Returns undefined if `file` is missing or malformed. */
export function parseFileDigests(query: URLSearchParams): FileDigests | undefined {
  const sha256 = query.get("file") ?? "";
  const start = query.get("start") ?? undefined;
  if (!sha256Pattern.test(sha256)) return undefined;
  return { sha256, start: start !== undefined && sha256Pattern.test(start) ? start : undefined };
}

/** Classifies a visitor's file by comparing its digests with that of the issued file. */
export function compareFileDigests(
  digests: FileDigests,
  issued: Pick<IssuedFile, "sha256"> | undefined,
  recognised: VisitorFileIdentity | undefined,
  amends: Pick<RelatedDecision, "path"> | undefined,
): FileComparison {
  if (digests.sha256 === issued?.sha256) return { outcome: "same" };
  if (digests.start !== undefined && digests.start === issued?.sha256) return { outcome: "appended" };
  if (recognised && recognised.kind !== "decision") return { outcome: "document", file: recognised };
  if (recognised && !recognised.isOnRecord) return { outcome: "edited" };
  const other = recognised?.decision;
  if (!other) return { outcome: "different" };
  return { outcome: other.path === amends?.path ? "before" : "other", decision: other };
}
