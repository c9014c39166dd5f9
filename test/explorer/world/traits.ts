import * as z from "zod";
import { createChooser } from "../chooser.ts";

/** What sets a world apart from the plain one. The README describes each. */
export const Trait = z.enum(["two-people", "new-year", "long-list", "scan-lag", "office-signs", "cut-off"]);
export type Trait = z.infer<typeof Trait>;

/** By the seed's remainder, so that any four consecutive seeds meet every trait. */
const rotation: readonly (readonly Trait[])[] = [
  ["cut-off"],
  ["scan-lag", "office-signs"],
  ["two-people"],
  ["new-year", "long-list"],
];

/** These cost little and fit any world. */
const extras: readonly Trait[] = ["new-year", "scan-lag"];

export const chooseTraits = (seed: number): Trait[] => [
  ...new Set([
    ...rotation[seed % rotation.length]!,
    ...extras.filter((trait) => createChooser(seed).chance(trait, 0.3)),
  ]),
];

/** Reads the value of `--world`. */
export function parseTraits(text: string): Trait[] {
  const { data } = Trait.array().safeParse(text === "plain" ? [] : text.split(","));
  if (data) return data;
  throw new Error(`--world is "${text}": it must be plain, or a list of ${Trait.options.join(",")}`);
}
