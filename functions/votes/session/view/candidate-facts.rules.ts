import { nameWorkplace } from "#schemas/rules/registry/nominee-name.rules.ts";
import type { Candidate } from "#schemas/votes/session.ts";

/** What stands under a nominee's name. */
export const listCandidateFacts = (candidate: Candidate): string[] => [...listPost(candidate), candidate.province];

/** A person's position, and the unit of a person or a team unless the position names it. */
export function listPost(candidate: Candidate): string[] {
  const workplace = nameWorkplace(candidate, { name: candidate.organisationName });
  return [candidate.position ?? "", workplace ?? ""].filter((fact) => fact !== "");
}
