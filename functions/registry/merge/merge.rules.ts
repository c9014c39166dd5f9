import { Line, LocalDate } from "../../../schemas/primitives.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import { inForce } from "../../../schemas/values/dates.ts";
import { plainText, slugOf } from "../../../schemas/values/plain-text.ts";
import { lineOf } from "../../../schemas/rules/award-history.rules.ts";

const lines = ["lead", "name", "province", "from", "reason"] as const;
type Field = (typeof lines)[number] | "members";

/** The form as it was filled in; `members` and `lead` are ids of alliances. */
export type MergeForm = Readonly<Record<(typeof lines)[number], string>> & {
  readonly members: readonly string[];
};

/** What is wrong with a field; `names` and `day` say of what. */
export type MergeError = {
  readonly field: Field;
  readonly problem: Field | "circle" | "contradicted" | "merged" | "provinceTaken" | "taken";
  readonly names?: readonly string[];
  readonly day?: LocalDate;
};

type ReadMerge =
  | { readonly outcome: "complete"; readonly heir: Organisation; readonly reason: string }
  | { readonly outcome: "incomplete"; readonly errors: readonly MergeError[] };

/** What a merger is read against. */
type Around = {
  /** Every alliance there ever was or will be. */
  readonly alliances: readonly Organisation[];
  readonly today: LocalDate;
  /** The last day on which somebody got a seat or began to vote at one of those chosen. */
  readonly lastRecord: LocalDate | undefined;
};

/** Takes the form's fields out of what was posted. */
export const typedMerge = (form: URLSearchParams): MergeForm => {
  const [lead = "", name = "", province = "", from = "", reason = ""] = lines.map(
    (field) => form.get(field) ?? "",
  );
  return { lead, name, province, from, reason, members: form.getAll("members") };
};

/** The alliances that may merge: those that stand on a day, with no end in sight. */
export const mayMerge = (alliances: readonly Organisation[], day: LocalDate): Organisation[] =>
  alliances
    .filter((one) => inForce(one, day) && one.until === undefined)
    .toSorted((one, two) => one.name.localeCompare(two.name, "vi"));

/** Reads a form: at least two alliances that stand, become a new one whose name and province are free. */
export const readMerge = (typed: MergeForm, around: Around): ReadMerge => {
  const { alliances, today, lastRecord } = around;
  const chosen = alliances.filter(({ id }) => typed.members.includes(id));
  const [name = "", province = "", reason = ""] = [typed.name, typed.province, typed.reason].map(
    (text) => Line.parse(text),
  );
  const { data: from } = LocalDate.safeParse(typed.from);
  const errors: MergeError[] = [
    ...memberErrors(chosen, alliances),
    ...(chosen.some(({ id }) => id === typed.lead) ? [] : [wrong("lead")]),
    ...(within(name, 200) ? [] : [wrong("name")]),
    ...(within(province, 40) ? [] : [wrong("province")]),
    ...(from === undefined ? [wrong("from")] : dayErrors(from, chosen, today, lastRecord)),
    ...(within(reason, 500, 5) ? [] : [wrong("reason")]),
  ];
  const others = alliances.filter((one) => !chosen.includes(one) && inForce(one, from ?? today));
  if (others.some((one) => plainText(one.name) === plainText(name)))
    errors.push({ field: "name", problem: "taken" });
  if (others.some((one) => plainText(one.province) === plainText(province)))
    errors.push({ field: "province", problem: "provinceTaken" });
  if (from === undefined || errors.length > 0) return { outcome: "incomplete", errors };
  const ids = chosen.map(({ id }) => id).filter((id) => id !== typed.lead);
  return {
    outcome: "complete",
    reason,
    heir: {
      id: slugOf(`lien minh htx ${province} ${from}`),
      kind: "provincial-alliance",
      name,
      province,
      from,
      sample: false,
      // The first one's voter votes for all of them.
      predecessors: [typed.lead, ...ids],
    },
  };
};

const wrong = (field: Field): MergeError => ({ field, problem: field });

const within = (text: string, most: number, least = 2) =>
  text.length >= least && text.length <= most;

const memberErrors = (
  chosen: readonly Organisation[],
  alliances: readonly Organisation[],
): MergeError[] => {
  if (chosen.length < 2) return [wrong("members")];
  const known = new Map(alliances.map((one) => [one.id, one]));
  const earlier = chosen.filter((one) =>
    chosen.some((other) => other !== one && lineOf(other.id, known).includes(one)),
  );
  if (earlier.length > 0)
    return [{ ...wrong("members"), problem: "circle", names: named(earlier) }];
  const merged = chosen.filter(({ until }) => until !== undefined);
  return merged.length > 0
    ? [{ ...wrong("members"), problem: "merged", names: named(merged) }]
    : [];
};

const named = (alliances: readonly Organisation[]) => alliances.map(({ name }) => name);

const longestAhead = 366 * 86_400_000;

const dayErrors = (
  from: LocalDate,
  chosen: readonly Organisation[],
  today: LocalDate,
  lastRecord: LocalDate | undefined,
): MergeError[] => {
  const tooFar = Date.parse(from) - Date.parse(today) > longestAhead;
  if (tooFar || chosen.some((one) => from <= one.from)) return [wrong("from")];
  return from < today && lastRecord !== undefined && from <= lastRecord
    ? [{ field: "from", problem: "contradicted", day: lastRecord }]
    : [];
};
