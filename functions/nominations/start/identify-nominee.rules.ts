import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import { inferNamesake, isSameNominee, isSamePosition } from "#schemas/rules/registry/namesakes.rules.ts";
import { isSameName } from "#schemas/values/normalise-text.ts";

/** The value of `whichPerson` for the unit's first person of a name, who has no mark. */
export const firstOfName = "-";

/** What the nominator said about people of the same name. */
export type NamesakeAnswers = {
  readonly anotherPerson: boolean;
  /** `firstOfName`, or the mark of a known namesake. */
  readonly whichPerson: string | undefined;
};

export type UnitPeople = {
  readonly award: AwardCode;
  readonly seasonNominations: readonly {
    readonly award: AwardCode;
    readonly nominee: Omit<Nominee, "organisationId">;
  }[];
  /** Namesakes who have won an award, and the nominees of other seasons. */
  readonly knownElsewhere: readonly Pick<Nominee, "name" | "namesake" | "position">[];
};

/** `marks` are the unit's known namesakes of this name, among whom the nominator can choose. */
export type NomineeIdentity = { readonly marks: readonly string[] } & (
  | { readonly outcome: "identified"; readonly namesake: string | undefined }
  | { readonly outcome: "which-person" | "same-position" }
);

/** Decides which of a unit's people of one name is being nominated. */
export function identifyPerson(
  person: Pick<Nominee, "name" | "position">,
  { anotherPerson, whichPerson }: NamesakeAnswers,
  { award, seasonNominations, knownElsewhere }: UnitPeople,
): NomineeIdentity {
  const nominated = seasonNominations.filter(
    ({ nominee }) => nominee.kind === "individual" && isSameName(nominee.name, person.name),
  );
  const known: Pick<Nominee, "name" | "namesake" | "position">[] = [
    ...nominated.map(({ nominee }) => nominee),
    ...knownElsewhere.filter(({ name }) => isSameName(name, person.name)),
  ];
  const marks = [...new Set(known.flatMap(({ namesake }) => namesake ?? []))];

  if (anotherPerson) {
    // Documents tell namesakes apart by their positions.
    const isTaken = known.some(({ position, namesake }) =>
      [position, namesake].some((text) => isSamePosition(text, person.position)),
    );
    return isTaken ? { outcome: "same-position", marks } : { outcome: "identified", namesake: person.position, marks };
  }

  const chosen = marks.find((mark) => mark === whichPerson);
  if (chosen !== undefined || whichPerson === firstOfName) return { outcome: "identified", namesake: chosen, marks };

  const rivals = nominated.filter((other) => other.award === award).map(({ nominee }) => nominee);
  const { namesake, isCertain } = inferNamesake(person, known, rivals);
  return isCertain || marks.length === 0
    ? { outcome: "identified", namesake, marks }
    : { outcome: "which-person", marks };
}

/**
 * Lists the awards of the nominations that are this nominee's only by name. A draft's person cannot be changed, so a
 * conflict even with another draft must show at the start, where the nominator can still deny it.
 */
export function listAwardsMatchedByName(
  nominee: Pick<Nominee, "name" | "namesake" | "position">,
  seasonNominations: UnitPeople["seasonNominations"],
): AwardCode[] {
  const own = seasonNominations.filter((other) => isSameNominee(other.nominee, nominee));
  return own.some((other) => isSamePosition(other.nominee.position, nominee.position))
    ? []
    : own.map(({ award }) => award);
}
