import { Line, LocalDate } from "../../../schemas/primitives.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import { isInForce } from "../../../schemas/values/dates.ts";
import { normaliseForSearch, slugify } from "../../../schemas/values/normalise-text.ts";
import { organisationLineage } from "../../../schemas/rules/award-history.rules.ts";

const textFields = ["lead", "name", "province", "from", "reason"] as const;
type Field = (typeof textFields)[number] | "members";

/** Raw input of the merger form. `members` and `lead` are alliance ids. */
export type MergeForm = Readonly<Record<(typeof textFields)[number], string>> & {
  readonly members: readonly string[];
};

/**
 * Validation error of the merger form. `names` and `day` fill in its message. `circle`: an alliance
 * was chosen together with its own successor. `contradicted`: a backdated merger conflicts with
 * later activity.
 */
export type MergeError = {
  readonly field: Field;
  readonly problem: Field | "circle" | "contradicted" | "merged" | "provinceTaken" | "taken";
  readonly names?: readonly string[];
  readonly day?: LocalDate;
};

type MergeParseResult =
  | { readonly outcome: "complete"; readonly heir: Organisation; readonly reason: string }
  | { readonly outcome: "incomplete"; readonly errors: readonly MergeError[] };

/** What the merger form is validated against. */
type MergeContext = {
  /** All alliances: past, current and future. */
  readonly alliances: readonly Organisation[];
  readonly today: LocalDate;
  /** The latest day on which a seat began or a vote opened at one of the chosen alliances. */
  readonly lastActivityDay: LocalDate | undefined;
};

/** Reads the merger fields from a posted form, without validating them. */
export const readMergeForm = (form: URLSearchParams): MergeForm => {
  const [lead = "", name = "", province = "", from = "", reason = ""] = textFields.map(
    (field) => form.get(field) ?? "",
  );
  return { lead, name, province, from, reason, members: form.getAll("members") };
};

/**
 * Returns the alliances that can be merged, sorted by name: those in force on `day` with no end
 * date.
 */
export const mergeableAlliances = (
  alliances: readonly Organisation[],
  day: LocalDate,
): Organisation[] =>
  alliances
    .filter((alliance) => isInForce(alliance, day) && alliance.until === undefined)
    .toSorted((a, b) => a.name.localeCompare(b.name, "vi"));

/**
 * Validates the merger form and builds the successor alliance. It needs at least two alliances with
 * no end date, and a name and province that no other alliance has.
 */
export const parseMergeForm = (formInput: MergeForm, context: MergeContext): MergeParseResult => {
  const { alliances, today, lastActivityDay } = context;
  const chosen = alliances.filter(({ id }) => formInput.members.includes(id));
  const [name = "", province = "", reason = ""] = [
    formInput.name,
    formInput.province,
    formInput.reason,
  ].map((text) => Line.parse(text));
  const { data: from } = LocalDate.safeParse(formInput.from);
  const errors: MergeError[] = [
    ...validateMembers(chosen, alliances),
    ...(chosen.some(({ id }) => id === formInput.lead) ? [] : [fieldError("lead")]),
    ...(hasValidLength(name, 200) ? [] : [fieldError("name")]),
    ...(hasValidLength(province, 40) ? [] : [fieldError("province")]),
    ...(from === undefined
      ? [fieldError("from")]
      : validateMergeDate(from, chosen, today, lastActivityDay)),
    ...(hasValidLength(reason, 500, 5) ? [] : [fieldError("reason")]),
  ];
  const others = alliances.filter(
    (alliance) => !chosen.includes(alliance) && isInForce(alliance, from ?? today),
  );
  if (others.some((alliance) => normaliseForSearch(alliance.name) === normaliseForSearch(name)))
    errors.push({ field: "name", problem: "taken" });
  if (
    others.some(
      (alliance) => normaliseForSearch(alliance.province) === normaliseForSearch(province),
    )
  )
    errors.push({ field: "province", problem: "provinceTaken" });
  if (from === undefined || errors.length > 0) return { outcome: "incomplete", errors };
  const otherIds = chosen.map(({ id }) => id).filter((id) => id !== formInput.lead);
  return {
    outcome: "complete",
    reason,
    heir: {
      id: slugify(`lien minh htx ${province} ${from}`),
      kind: "provincial-alliance",
      name,
      province,
      from,
      sample: false,
      // The first predecessor's cluster voter becomes the successor's voter.
      predecessors: [formInput.lead, ...otherIds],
    },
  };
};

const fieldError = (field: Field): MergeError => ({ field, problem: field });

const hasValidLength = (text: string, max: number, min = 2) =>
  text.length >= min && text.length <= max;

const validateMembers = (
  chosen: readonly Organisation[],
  alliances: readonly Organisation[],
): MergeError[] => {
  if (chosen.length < 2) return [fieldError("members")];
  const alliancesById = new Map(alliances.map((alliance) => [alliance.id, alliance]));
  const ancestors = chosen.filter((alliance) =>
    chosen.some(
      (other) =>
        other !== alliance && organisationLineage(other.id, alliancesById).includes(alliance),
    ),
  );
  if (ancestors.length > 0)
    return [{ ...fieldError("members"), problem: "circle", names: namesOf(ancestors) }];
  const alreadyEnded = chosen.filter(({ until }) => until !== undefined);
  return alreadyEnded.length > 0
    ? [{ ...fieldError("members"), problem: "merged", names: namesOf(alreadyEnded) }]
    : [];
};

const namesOf = (alliances: readonly Organisation[]) => alliances.map(({ name }) => name);

const maxNoticeMs = 366 * 86_400_000;

const validateMergeDate = (
  from: LocalDate,
  chosen: readonly Organisation[],
  today: LocalDate,
  lastRecord: LocalDate | undefined,
): MergeError[] => {
  const tooFar = Date.parse(from) - Date.parse(today) > maxNoticeMs;
  if (tooFar || chosen.some((alliance) => from <= alliance.from)) return [fieldError("from")];
  return from < today && lastRecord !== undefined && from <= lastRecord
    ? [{ field: "from", problem: "contradicted", day: lastRecord }]
    : [];
};
