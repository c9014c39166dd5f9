import { Id } from "#schemas/primitives.ts";
import { parseIdKind } from "#schemas/values/id-kind.ts";

/**
 * Parses the id that a form carries for the decision it will create. Returns undefined unless it has the prefix of a
 * decision's id.
 */
export function parseDecisionId(text: string | null): Id | undefined {
  const id = Id.safeParse(text).data;
  return parseIdKind(id) === "decision" ? id : undefined;
}
