import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import type { ScenarioContext } from "../../demo/scenario.ts";

const figureOf = <Value extends z.ZodType>(value: Value) =>
  z.union([
    z.strictObject({ label: z.string(), value, source: z.string() }),
    z.strictObject({ label: z.string(), value, assumed: z.literal(true) }),
  ]);
const counts = <const Key extends string>(...keys: [Key, ...Key[]]) => z.record(z.enum(keys), figureOf(z.int()));
const Count = figureOf(z.int());

const FiguresFile = z.object({
  sources: z.record(z.string(), z.string()),
  lamDong: counts("commendations", "collectives", "individuals"),
  bacGiang: counts(
    "cooperatives",
    "creditFunds",
    "unions",
    "blocs",
    "flags",
    "nationalFlags",
    "members",
    "nominees",
    "ballots",
    "merits",
  ),
  kienGiang: z.object({
    blocs: Count,
    units: Count,
    flags: Count,
    seconds: Count,
    thirds: Count,
    decision: figureOf(z.string()),
    proposed: Count,
    refused: Count,
  }),
  national: counts("LABOUR_ORDER_1", "LABOUR_ORDER_3", "MERIT_PM", "proposed"),
});

/** The figures of each case. Each has a key of `sources`, or is marked as assumed. */
export const published = FiguresFile.parse(
  JSON.parse(readFileSync(join(import.meta.dirname, "../data/provinces.json"), "utf8")),
);

type Value = number | string;
type Figure = { readonly label: string; readonly value: Value; readonly source?: string };

/** A figure beside what the product shows. */
export type Comparison = {
  readonly label: string;
  readonly expected: Value;
  readonly product: Value;
  readonly assumed: boolean;
  readonly source?: string;
};

export type ProvinceCase = {
  readonly title: string;
  /** Plays the case, and returns a function that reads its figures from the product's pages. */
  readonly play: (scenario: ScenarioContext) => Promise<() => Promise<Comparison[]>>;
};

export function compareFigures<Key extends string>(
  figures: Readonly<Record<Key, Figure>>,
  product: Readonly<Record<NoInfer<Key>, Value>>,
): Comparison[] {
  const shown = new Map(Object.entries<Value>(product));
  return Object.entries<Figure>(figures).map(([key, { label, value, source }]) => ({
    label,
    expected: value,
    product: shown.get(key) ?? "",
    assumed: source === undefined,
    ...(source !== undefined && { source }),
  }));
}

export type ComparedCase = { readonly title: string; readonly figures: readonly Comparison[] };

export const listMismatches = (cases: readonly ComparedCase[]): string[] =>
  cases.flatMap(({ title, figures }) =>
    figures
      .filter(({ expected, product }) => expected !== product)
      .map(({ label, expected, product }) => `${title}, ${label}: ${product}, not ${expected}`),
  );

type Compared = { readonly cases: readonly ComparedCase[]; readonly exact: boolean };

export function formatComparisons({ cases, exact }: Compared): string[] {
  const all = cases.flatMap(({ figures }) => figures);
  const labelWidth = Math.max(...all.map(({ label }) => label.length)) + 2;
  const valueWidth = Math.max(8, ...all.map(({ expected }) => String(expected).length));
  const formatRow = (label: string, values: readonly Value[], note: string) =>
    [label.padEnd(labelWidth), ...values.map((one) => String(one).padStart(valueWidth)), note].join("  ");
  const formatFigure = ({ label, expected, product, source = "assumed" }: Comparison) =>
    formatRow(`  ${label}`, [expected, product], expected === product ? source : `${source}  DIFFERS`);
  return [
    ...cases.flatMap(({ title, figures }) => [
      "",
      formatRow(title, ["expected", "product"], "source"),
      ...figures.map(formatFigure),
    ]),
    "",
    ...Object.entries(published.sources).map(([key, citation]) => `${key}: ${citation}`),
    "",
    "All people and units are samples. No source gives the figures that are marked as assumed.",
    exact ? "The product shows every figure as expected." : "This is not what was expected.",
  ];
}
