import { type AwardCode, awardCodes, awardOf } from "../../../schemas/catalogue/awards.ts";
import { scoreRules } from "../../../schemas/catalogue/score-rules.ts";
import { Line } from "../../../schemas/primitives.ts";
import type { Pledge, Target } from "../../../schemas/pledge.ts";
import { fieldForUnit, figureInput, parseNumber } from "../../platform/pure/typed-numbers.ts";

/** A target by its name, and what the cluster says is to be reached. */
export type AskedTarget = Omit<Target, "figure"> & { readonly target?: string | undefined };

/** A target as it was typed. */
export type TypedTarget = Readonly<Record<"figure" | "name" | "unit", string>>;

/** The form as it was filled in. */
export type RegisterForm = {
  readonly titles: readonly string[];
  readonly targets: readonly TypedTarget[];
  readonly position: string;
};

/** A field that is wrong; those of targets end in the number of their row. */
export type RegisterError = {
  readonly field: string;
  readonly problem: "figure" | "name" | "position" | "targets" | "titles";
};

/** Rows that a unit can fill in as it likes. */
const ownTargets = 2;
const mostTargets = scoreRules.mostCriteria * 2;

/** The titles that units register for. */
export const pledgedTitles: readonly AwardCode[] = awardCodes.filter(
  (code) => awardOf(code).pledged,
);

/** A form with what a unit registered before, the usual targets first. */
export const formOf = (pledge: Pledge | undefined, usual: readonly AskedTarget[]): RegisterForm => {
  const known = pledge?.targets ?? [];
  const isSame = (one: Omit<Target, "figure">, other: Omit<Target, "figure">) =>
    one.name === other.name && one.unit === other.unit;
  const figureOf = (target: Omit<Target, "figure">) => {
    const figure = known.find((one) => isSame(one, target))?.figure;
    return figure === undefined ? "" : figureInput(figure, fieldForUnit(target.unit));
  };
  const own = known.filter((target) => !usual.some((one) => isSame(one, target)));
  return {
    titles: pledge?.titles ?? [],
    targets: [
      ...[...usual, ...own].map(({ name, unit }) => ({
        name,
        unit,
        figure: figureOf({ name, unit }),
      })),
      ...Array.from({ length: ownTargets }, () => ({ name: "", unit: "", figure: "" })),
    ],
    position: pledge?.signed?.position ?? "",
  };
};

/** Takes the form's fields out of what was posted. */
export const typedRegistration = (form: URLSearchParams): RegisterForm => {
  const rows = Array.from({ length: mostTargets }, (_, at) => at).filter((at) =>
    form.has(`figure-${at}`),
  );
  const text = (name: string, at: number) => form.get(`${name}-${at}`) ?? "";
  return {
    titles: form.getAll("titles"),
    targets: rows.map((at) => ({
      name: text("name", at),
      unit: text("unit", at),
      figure: text("figure", at),
    })),
    position: form.get("position") ?? "",
  };
};

type Read =
  | {
      readonly outcome: "complete";
      readonly registered: Pick<Pledge, "targets" | "titles">;
      readonly position: string;
    }
  | { readonly outcome: "incomplete"; readonly errors: readonly RegisterError[] };

/** Reads a form; a target without a figure is one that the unit leaves out. */
export const readRegistration = (typed: RegisterForm): Read => {
  const titles = pledgedTitles.filter((code) => typed.titles.includes(code));
  const position = Line.parse(typed.position);
  const rows = typed.targets.map((target, at) => ({ at, ...readTarget(target) }));
  const targets = rows.flatMap(({ target }) => target ?? []);
  const errors: RegisterError[] = [
    ...(titles.length === 0 ? [{ field: "titles", problem: "titles" } as const] : []),
    ...rows.flatMap(({ at, problem }) =>
      problem === undefined ? [] : [{ field: `${problem}-${at}`, problem }],
    ),
    ...(targets.length === 0 && rows.every(({ problem }) => problem === undefined)
      ? [{ field: "figure-0", problem: "targets" } as const]
      : []),
    ...(position === "" || position.length > 200
      ? [{ field: "position", problem: "position" } as const]
      : []),
  ];
  return errors.length > 0
    ? { outcome: "incomplete", errors }
    : { outcome: "complete", registered: { titles, targets }, position };
};

const readTarget = (
  typed: TypedTarget,
): { readonly target?: Target; readonly problem?: "figure" | "name" } => {
  const [name, unit] = [Line.parse(typed.name).slice(0, 300), Line.parse(typed.unit).slice(0, 300)];
  const read = parseNumber(typed.figure, fieldForUnit(unit));
  if (read.kind === "empty") return {};
  if (read.kind !== "number" || read.value < 0) return { problem: "figure" };
  const figure = read.value;
  return name === "" ? { problem: "name" } : { target: { name, unit, figure } };
};
