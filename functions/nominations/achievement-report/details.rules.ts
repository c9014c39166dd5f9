import { proseFields } from "#schemas/nominations/dossier-texts.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Nomination, NominationDetails, Nominee } from "#schemas/nominations/nomination.ts";
import { type Instant, Line, Prose } from "#schemas/primitives.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { isDamagedName } from "#schemas/values/damaged-text.ts";
import { findUnprintable } from "#schemas/values/printable.ts";
import {
  type NominationUpdate,
  type DetailField,
  getNominationDetails,
  editableFields,
  isEditable,
} from "../dossier/editing.rules.ts";
import { withMerit } from "./merit.rules.ts";

/** Maximum length of each nomination field. `ListedPerson` repeats those that it has. */
export const maxDetailChars: Readonly<Record<DetailField, number>> = {
  nomineeName: 200,
  position: 200,
  achievements: 8000,
  earlierAwards: 4000,
};

const detailFields: readonly DetailField[] = ["nomineeName", "position", ...proseFields];

export type DetailError =
  | { readonly field: DetailField; readonly kind: "missing" }
  | { readonly field: DetailField; readonly kind: "damaged" }
  | { readonly field: DetailField; readonly kind: "not-a-typo" }
  | { readonly field: DetailField; readonly kind: "unprintable"; readonly text: string }
  | {
      readonly field: DetailField;
      readonly kind: "too-long";
      readonly max: number;
      readonly length: number;
    };

/** Parses and validates a nomination's text fields. Fields absent from the form keep their previous values. */
export function parseDetailsForm(
  form: URLSearchParams,
  before: NominationDetails,
): { readonly formInput: NominationDetails; readonly errors: readonly DetailError[] } {
  const readField = (field: DetailField, clean: (text: string) => string) => {
    const text = form.get(field);
    return text === null ? before[field] : clean(text);
  };
  const formInput: NominationDetails = {
    nomineeName: readField("nomineeName", (text) => Line.parse(text)),
    position: readField("position", (text) => Line.parse(text)),
    achievements: readField("achievements", (text) => Prose.parse(text)),
    earlierAwards: readField("earlierAwards", (text) => Prose.parse(text)),
  };

  const invalid = detailFields.flatMap((field): DetailError[] => {
    const [max, length] = [maxDetailChars[field], formInput[field].length];
    if (length > max) return [{ field, kind: "too-long", max, length }];
    const text = formInput[field];
    const isNewName = (field === "nomineeName" || field === "position") && text !== before[field];
    if (isNewName && isDamagedName(text)) return [{ field, kind: "damaged" }];
    return form.has(field) && findUnprintable(text).length > 0 ? [{ field, kind: "unprintable", text }] : [];
  });
  return {
    formInput,
    errors: [...(formInput.nomineeName === "" ? [{ field: "nomineeName", kind: "missing" } as const] : []), ...invalid],
  };
}

/**
 * Applies an officer's edits to the fields that are currently editable; undefined when nothing changes. An empty name
 * is ignored, because a dossier always has a nominee. `report` holds the answers from which `achievements` was
 * composed.
 */
export function applyDetailChanges(
  nomination: Nomination,
  {
    report = nomination.report,
    merit = nomination.merit ?? "",
    salutation = nomination.nominee.salutation,
    ...formInput
  }: NominationDetails & Pick<Nomination, "merit" | "report"> & Pick<Nominee, "salutation">,
  { actor, at }: { readonly actor: Actor; readonly at: Instant },
  editable: readonly DetailField[] = editableFields(nomination),
): NominationUpdate | undefined {
  const before = getNominationDetails(nomination);
  const reportChanged = canonicalJson(report ?? null) !== canonicalJson(nomination.report ?? null);
  const isChanged = (field: DetailField): boolean => {
    if (field === "achievements" && reportChanged) return true;
    if (field === "nomineeName" && formInput.nomineeName === "") return false;
    return formInput[field] !== before[field];
  };
  const fields = editable.filter(isChanged);
  const changedOnCertificate = [
    ...(merit === (nomination.merit ?? "") ? [] : ["merit"]),
    ...(salutation === nomination.nominee.salutation ? [] : ["salutation"]),
  ];
  const changed = [...fields, ...(isEditable(nomination) ? changedOnCertificate : [])];
  if (changed.length === 0) return undefined;

  const { nomineeName, position, ...texts } = {
    ...before,
    ...Object.fromEntries(fields.map((field) => [field, formInput[field]])),
  };
  const { position: _position, ...nominee } = nomination.nominee;

  return {
    after: {
      ...withMerit(nomination, merit),
      nominee: {
        ...nominee,
        name: nomineeName,
        ...(position !== "" && { position }),
        ...(salutation && { salutation }),
      },
      ...texts,
      ...(report && { report }),
      updatedAt: at,
    },
    events: [
      {
        kind: "described",
        at,
        actor,
        facts: {
          fields: changed.join(" "),
          ...(fields.includes("nomineeName") && {
            formerName: before.nomineeName,
            name: nomineeName,
          }),
        },
      },
    ],
  };
}
