import { awardOf, isAwardCode } from "../../schemas/catalogue/awards.ts";
import type { Language } from "../../schemas/primitives.ts";
import type { Pledge, Target } from "../../schemas/pledge.ts";
import { figureText } from "../platform/pure/typed-numbers.ts";

/** The awards that a unit aims at, by name. */
export const titleNames = ({ titles }: Pick<Pledge, "titles">, language: Language): string[] =>
  titles.filter(isAwardCode).map((code) => awardOf(code).name[language]);

/** `Doanh thu: 2.500 triệu đồng`. */
export const targetText = ({ name, unit, figure }: Target, language: Language): string =>
  `${name}: ${figureText(figure, language)} ${unit}`.trim();
