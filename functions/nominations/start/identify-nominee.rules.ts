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

type KnownPerson = UnitPeople["knownElsewhere"][number];

/** Decides which of a unit's people of one name is being nominated. */
export function identifyPerson(
  person: Pick<Nominee, "name" | "position">,
  { anotherPerson, whichPerson }: NamesakeAnswers,
  { award, seasonNominations, knownElsewhere }: UnitPeople,
): NomineeIdentity {
  const nominated = seasonNominations.filter(
    ({ nominee }) => nominee.kind === "individual" && isSameName(nominee.name, person.name),
  );
  const known: KnownPerson[] = [
    ...nominated.map(({ nominee }) => nominee),
    ...knownElsewhere.filter(({ name }) => isSameName(name, person.name)),
  ];
  const marks = [...new Set(known.flatMap(({ namesake }) => namesake ?? []))];

  // A new namesake is marked with their position, by which documents tell namesakes apart.
  if (anotherPerson && isPositionTaken(person.position, known)) return { outcome: "same-position", marks };
  if (anotherPerson) return { outcome: "identified", namesake: person.position, marks };

  const chosenMark = marks.find((mark) => mark === whichPerson);
  const hasChosen = chosenMark !== undefined || whichPerson === firstOfName;
  if (hasChosen) return { outcome: "identified", namesake: chosenMark, marks };

  const rivals = nominated.filter((other) => other.award === award).map(({ nominee }) => nominee);
  const { namesake, isCertain } = inferNamesake(person, known, rivals);
  if (!isCertain && marks.length > 0) return { outcome: "which-person", marks };
  return { outcome: "identified", namesake, marks };
}

/** A mark is the position that its person had when they were first told apart, so it counts as well. */
function isPositionTaken(position: Nominee["position"], known: readonly KnownPerson[]): boolean {
  return known.some((other) => isSamePosition(other.position, position) || isSamePosition(other.namesake, position));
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
