import { type AwardCode, awardCodes, getAward } from "../../../schemas/catalogue/awards.ts";
import { scoreRules } from "../../../schemas/catalogue/score-rules.ts";
import { Line } from "../../../schemas/primitives.ts";
import type { Pledge, PledgeTarget } from "../../../schemas/pledge.ts";
import {
  fieldForUnit,
  formatFigureForInput,
  parseNumber,
} from "../../platform/pure/number-input.ts";

/** A target offered on the pledge form. `target` is the level that the cluster expects, if any. */
export type PredefinedTarget = Omit<PledgeTarget, "figure"> & {
  readonly target?: string | undefined;
};

/** Raw input of one target row on the pledge form. */
export type TargetInput = Readonly<Record<"figure" | "name" | "unit", string>>;

/** Raw input of the pledge form. */
export type PledgeForm = {
  readonly titles: readonly string[];
  readonly targets: readonly TargetInput[];
  readonly position: string;
};

/** Validation error of the pledge form. Field names of targets end in their row index. */
export type PledgeFormError = {
  readonly field: string;
  readonly problem: "figure" | "name" | "position" | "targets" | "titles";
};

/** Number of empty rows offered for the unit's own targets. */
const blankTargetRows = 2;
const maxTargets = scoreRules.maxCriteria * 2;

/** Award codes of the titles that require a pledge. */
export const pledgedTitles: readonly AwardCode[] = awardCodes.filter(
  (code) => getAward(code).pledged,
);

/**
 * Returns the pledge form prefilled from a unit's existing pledge, with the predefined targets
 * first.
 */
export const toPledgeForm = (
  pledge: Pledge | undefined,
  predefined: readonly PredefinedTarget[],
): PledgeForm => {
  const pledgedTargets = pledge?.targets ?? [];
  const isSame = (candidate: Omit<PledgeTarget, "figure">, other: Omit<PledgeTarget, "figure">) =>
    candidate.name === other.name && candidate.unit === other.unit;
  const figureOf = (target: Omit<PledgeTarget, "figure">) => {
    const figure = pledgedTargets.find((candidate) => isSame(candidate, target))?.figure;
    return figure === undefined ? "" : formatFigureForInput(figure, fieldForUnit(target.unit));
  };
  const customTargets = pledgedTargets.filter(
    (target) => !predefined.some((candidate) => isSame(candidate, target)),
  );
  return {
    titles: pledge?.titles ?? [],
    targets: [
      ...[...predefined, ...customTargets].map(({ name, unit }) => ({
        name,
        unit,
        figure: figureOf({ name, unit }),
      })),
      ...Array.from({ length: blankTargetRows }, () => ({ name: "", unit: "", figure: "" })),
    ],
    position: pledge?.signed?.position ?? "",
  };
};

/** Reads the pledge fields from a posted form, without validating them. */
export const readPledgeForm = (form: URLSearchParams): PledgeForm => {
  const rows = Array.from({ length: maxTargets }, (_, index) => index).filter((index) =>
    form.has(`figure-${index}`),
  );
  const text = (name: string, index: number) => form.get(`${name}-${index}`) ?? "";
  return {
    titles: form.getAll("titles"),
    targets: rows.map((index) => ({
      name: text("name", index),
      unit: text("unit", index),
      figure: text("figure", index),
    })),
    position: form.get("position") ?? "",
  };
};

type PledgeParseResult =
  | {
      readonly outcome: "complete";
      readonly registered: Pick<Pledge, "targets" | "titles">;
      readonly position: string;
    }
  | { readonly outcome: "incomplete"; readonly errors: readonly PledgeFormError[] };

/** Validates the pledge form. Targets with an empty figure are omitted. */
export const parsePledgeForm = (formInput: PledgeForm): PledgeParseResult => {
  const titles = pledgedTitles.filter((code) => formInput.titles.includes(code));
  const position = Line.parse(formInput.position);
  const rows = formInput.targets.map((target, index) => ({ at: index, ...parseTarget(target) }));
  const targets = rows.flatMap(({ target }) => target ?? []);
  const errors: PledgeFormError[] = [
    ...(titles.length === 0 ? [{ field: "titles", problem: "titles" } as const] : []),
    ...rows.flatMap(({ at: index, problem }) =>
      problem === undefined ? [] : [{ field: `${problem}-${index}`, problem }],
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

const parseTarget = (
  formInput: TargetInput,
): { readonly target?: PledgeTarget; readonly problem?: "figure" | "name" } => {
  const [name, unit] = [
    Line.parse(formInput.name).slice(0, 300),
    Line.parse(formInput.unit).slice(0, 300),
  ];
  const parsed = parseNumber(formInput.figure, fieldForUnit(unit));
  if (parsed.kind === "empty") return {};
  if (parsed.kind !== "number" || parsed.value < 0) return { problem: "figure" };
  const figure = parsed.value;
  return name === "" ? { problem: "name" } : { target: { name, unit, figure } };
};
