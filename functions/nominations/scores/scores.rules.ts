import { scoreRules } from "../../../schemas/catalogue/score-rules.ts";
import { type Instant, Prose } from "../../../schemas/primitives.ts";
import type { Criterion, Scale } from "../../../schemas/scale.ts";
import type { GivenPoints, OwnPoints, ScoreLine, ScoreSheet } from "../../../schemas/scores.ts";
import { canonical } from "../../../schemas/values/audit-chain.ts";

/** Who gives points: the unit itself, another alliance of its cluster, the appraiser. */
export type Column = "self" | "checked" | "appraised";

/** What a column comes to; undefined as long as a criterion lacks its points. */
export const totalOf = (lines: readonly ScoreLine[], column: Column): number | undefined => {
  const points = lines.flatMap((line) => line[column]?.points ?? []);
  return lines.length > 0 && points.length === lines.length
    ? points.reduce((all, one) => all + one, 0)
    : undefined;
};

/** What is wrong with what was given for a criterion; `field` is the name of the form's field. */
export type ScoreError = {
  readonly field: string;
  readonly problem: "long" | "missing" | "most" | "unexplained";
  readonly criterion: Criterion;
};

/** Longest texts, in characters. */
export const longest = { reached: 300, evidence: 1000, reason: 1000 } as const;

/** Points as they were typed: a whole number that the criterion allows, nothing, or neither. */
const readPoints = (typed: string, { most }: Criterion): number | "missing" | "most" => {
  const text = typed.trim();
  if (text === "") return "missing";
  return /^\d{1,3}$/.test(text) && Number(text) <= most ? Number(text) : "most";
};

type ReadSelf = {
  readonly lines: ScoreLine[];
  readonly errors: readonly ScoreError[];
};

/**
 * What a unit gives itself. All that can be kept is, beside what is missing; what another alliance has checked
 * stands as long as the unit does not change that criterion.
 */
export const readSelf = (
  form: URLSearchParams,
  { criteria }: Pick<Scale, "criteria">,
  before: ScoreSheet | undefined,
): ReadSelf => {
  const read = criteria.map((criterion) => {
    const { id } = criterion;
    const known = before?.lines.find((line) => line.criterion.id === id);
    const errors: ScoreError[] = [];
    const text = (part: "evidence" | "reached"): string => {
      const typed = Prose.parse(form.get(`${part}-${id}`) ?? "");
      if (typed.length <= longest[part]) return typed;
      errors.push({ field: `${part}-${id}`, problem: "long", criterion });
      return known?.self[part] ?? "";
    };
    const points = readPoints(form.get(`points-${id}`) ?? "", criterion);
    if (typeof points === "string")
      errors.push({ field: `points-${id}`, problem: points, criterion });
    const kept =
      typeof points === "number" ? points : points === "most" ? known?.self.points : undefined;
    const self: OwnPoints = {
      reached: text("reached"),
      evidence: text("evidence"),
      ...(kept !== undefined && { points: kept }),
    };
    const same = known && canonical(known.self) === canonical(self);
    return { line: same ? { ...known, criterion } : { criterion, self }, errors };
  });
  return { lines: read.map(({ line }) => line), errors: read.flatMap(({ errors }) => errors) };
};

/** How far points may be from those of others before they need a reason. */
export const explainedFrom = ({ most }: Criterion): number =>
  Math.floor((most * scoreRules.explainedFrom) / 100) + 1;

type ReadGiven = {
  readonly given: ReadonlyMap<string, GivenPoints>;
  readonly errors: readonly ScoreError[];
};

/**
 * What another alliance or the appraiser gives. Points far from those before them need a reason; an appraiser who
 * gives what was checked leaves it at the reason that stands there.
 */
export const readGiven = (
  typed: (field: string) => string | undefined,
  lines: readonly ScoreLine[],
  column: Exclude<Column, "self">,
): ReadGiven => {
  const given = new Map<string, GivenPoints>();
  const errors = lines.flatMap(({ criterion, self, checked }): ScoreError[] => {
    const { id } = criterion;
    const points = readPoints(typed(`points-${id}`) ?? "", criterion);
    const reason = Prose.parse(typed(`reason-${id}`) ?? "");
    const wrong = (part: "points" | "reason", problem: ScoreError["problem"]): ScoreError[] => [
      { field: `${part}-${id}`, problem, criterion },
    ];
    if (typeof points === "string") return wrong("points", points);
    if (reason.length > longest.reason) return wrong("reason", "long");
    const before =
      column === "checked" ? [self] : checked?.points === points ? [] : [self, checked];
    const far = before.some(
      (one) =>
        one?.points !== undefined && Math.abs(one.points - points) >= explainedFrom(criterion),
    );
    if (far && reason === "") return wrong("reason", "unexplained");
    given.set(id, { points, ...(reason !== "" && { reason }) });
    return [];
  });
  return { given, errors };
};

/** A sheet with a column as it was given. */
export const withGiven = (
  sheet: ScoreSheet,
  column: Exclude<Column, "self">,
  given: ReadonlyMap<string, GivenPoints>,
): ScoreSheet => ({
  ...sheet,
  lines: sheet.lines.map((line) => {
    const points = given.get(line.criterion.id);
    return points ? { ...line, [column]: points } : line;
  }),
});

/**
 * Who checks the members of a cluster: for each the next on its list, so that no two check each other. Among two
 * nobody could.
 */
export const checkerOf = (members: readonly string[], allianceId: string): string | undefined =>
  members.length < 3 || !members.includes(allianceId)
    ? undefined
    : members[(members.indexOf(allianceId) + 1) % members.length];

/** The sheet after its unit has changed it; `at` moves only when something did. */
export const scoredAnew = (
  before: ScoreSheet | undefined,
  lines: ScoreLine[],
  at: Instant,
): ScoreSheet | undefined =>
  before && canonical(before.lines) === canonical(lines) ? undefined : { ...before, at, lines };
