import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Candidate, Session } from "#schemas/votes/session.ts";

const grounds = defineMessages({
  vi: {
    unit: "cùng đơn vị",
    province: "cùng đơn vị hoặc cùng tỉnh",
    name: "cùng đơn vị, cùng tỉnh hoặc có liên quan trực tiếp",
  },
  en: {
    unit: "same unit",
    province: "same unit or province",
    name: "same unit or province, or personally involved",
  },
});

/**
 * Says why a member may not vote on these candidates. A bloc recuses by unit alone, and the council also recuses some
 * nominees and authors by name.
 */
export function describeRecusalGround(
  { allianceId }: Pick<Session, "allianceId">,
  candidates: readonly Pick<Candidate, "recusedPeople">[],
  language: Language,
): string {
  if (allianceId !== undefined) return grounds[language].unit;
  return grounds[language][candidates.some(({ recusedPeople }) => recusedPeople) ? "name" : "province"];
}
