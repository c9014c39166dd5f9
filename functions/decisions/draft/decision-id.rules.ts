import { Id } from "#schemas/primitives.ts";

/**
 * Parses the id that a form carries for the decision it will create. Returns undefined unless it has the prefix of a
 * decision's id.
 */
export function parseDecisionId(text: string | null): Id | undefined {
  const id = Id.safeParse(text).data;
  return id?.startsWith("d-") ? id : undefined;
}
