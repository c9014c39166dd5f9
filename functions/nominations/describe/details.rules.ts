import type { Actor } from "../../../schemas/event.ts";
import { type Nomination, NominationDetails } from "../../../schemas/nomination.ts";
import { type Instant, Line, Prose } from "../../../schemas/primitives.ts";
import { canonical } from "../../../schemas/values/audit-chain.ts";
import { type Changed, type DetailField, detailsOf, editableFields } from "../editing.rules.ts";

/** Most letters of each field, as `NominationDetails` has them. */
export const longestDetails: Readonly<Record<DetailField, number>> = {
  nomineeName: 200,
  position: 200,
  achievements: 8000,
  earlierAwards: 4000,
};

/** A field that cannot be kept as it is. */
export type DetailError =
  | { readonly field: DetailField; readonly kind: "missing" }
  | {
      readonly field: DetailField;
      readonly kind: "too-long";
      readonly most: number;
      readonly now: number;
    };

/** What was typed, cleaned; fields that the form did not have stay as they were. */
export const readDetails = (
  form: URLSearchParams,
  before: NominationDetails,
): { readonly typed: NominationDetails; readonly errors: readonly DetailError[] } => {
  const read = (field: DetailField, clean: (text: string) => string) => {
    const text = form.get(field);
    return text === null ? before[field] : clean(text);
  };
  const typed = {
    nomineeName: read("nomineeName", (text) => Line.parse(text)),
    position: read("position", (text) => Line.parse(text)),
    achievements: read("achievements", (text) => Prose.parse(text)),
    earlierAwards: read("earlierAwards", (text) => Prose.parse(text)),
  };
  const tooLong = NominationDetails.keyof().options.flatMap((field): DetailError[] => {
    const [most, now] = [longestDetails[field], typed[field].length];
    return now > most ? [{ field, kind: "too-long", most, now }] : [];
  });
  return {
    typed,
    errors: [
      ...(typed.nomineeName === "" ? [{ field: "nomineeName", kind: "missing" } as const] : []),
      ...tooLong,
    ],
  };
};

/**
 * Takes over what an officer typed, as far as it may change now; undefined when nothing differs.
 * An empty name is not taken over: a dossier is always somebody's. `report` is what its achievements
 * were made of.
 */
export const describe = (
  nomination: Nomination,
  { report = nomination.report, ...typed }: NominationDetails & Pick<Nomination, "report">,
  { actor, at }: { readonly actor: Actor; readonly at: Instant },
): Changed | undefined => {
  const before = detailsOf(nomination);
  const answered = canonical(report ?? null) !== canonical(nomination.report ?? null);
  const fields = editableFields(nomination).filter(
    (field) =>
      (typed[field] !== before[field] && !(field === "nomineeName" && typed[field] === "")) ||
      (field === "achievements" && answered),
  );
  if (fields.length === 0) return undefined;
  const next = { ...before, ...Object.fromEntries(fields.map((field) => [field, typed[field]])) };
  const { position: _position, ...nominee } = nomination.nominee;
  return {
    after: {
      ...nomination,
      nominee: {
        ...nominee,
        name: next.nomineeName,
        ...(next.position !== "" && { position: next.position }),
      },
      achievements: next.achievements,
      earlierAwards: next.earlierAwards,
      ...(report && { report }),
      updatedAt: at,
    },
    events: [
      {
        kind: "described",
        at,
        actor,
        facts: {
          fields: fields.join(" "),
          ...(fields.includes("nomineeName") && {
            formerName: before.nomineeName,
            name: next.nomineeName,
          }),
        },
      },
    ],
  };
};
