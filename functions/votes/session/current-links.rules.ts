import type { Link } from "#schemas/auth/link.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";

/** Keeps the newest link for each task, and drops those sent to a seat that the person has left. */
export function selectCurrentLinks(links: readonly Link[], seats: readonly PersonRole[]): readonly Link[] {
  const held = links.filter(
    ({ purpose, deputyFor, role, organisationId, personId }) =>
      purpose === "report" ||
      purpose === "office" ||
      deputyFor !== undefined ||
      seats.some((seat) => seat.personId === personId && seat.role === role && seat.organisationId === organisationId),
  );
  const keyOf = ({ purpose, subjectId, occasion }: Link) =>
    `${purpose} ${subjectId} ${purpose === "office" ? occasion : ""}`;
  const oldestFirst = held.toSorted((a, b) => a.occasion - b.occasion || a.issuedAt.localeCompare(b.issuedAt));
  return [...new Map(oldestFirst.map((link) => [keyOf(link), link])).values()];
}
