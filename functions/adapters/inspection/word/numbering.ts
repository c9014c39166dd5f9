import {
  findChild,
  indexChildren,
  isOn,
  listContent,
  readNumber,
  readValue,
  type WordElement,
} from "./element-tree.ts";
import { formatNumber } from "./number-formats.ts";
import { findInherited, type StyleChain, type WordStyles } from "./styles.ts";

/** The automatic number or bullet before a paragraph. */
export type ListLabel = {
  /** Undefined if only Word can write it. */
  readonly text: string | undefined;
  readonly isBullet: boolean;
  readonly level: number;
  /** The `lvl` element, which may format the label. */
  readonly definition: WordElement;
};

/** Counts a paragraph in its list, and returns its label. Call it once for each paragraph, in order. */
export type ListCounter = (paragraph: WordElement, paragraphStyles: StyleChain) => ListLabel | undefined;

type Level = {
  readonly definition: WordElement | undefined;
  readonly start: number;
  /** The list restarts this level when it first uses it. */
  isRestartPending: boolean;
};

/** Lists of one abstract definition share `counts`, the latest number of each level, and so continue each other. */
type List = { readonly levels: readonly Level[]; readonly counts: Map<number, number> };

const levelCount = 9;
const maxPatternLength = 255;

/** Reads the numbering part (ECMA-376 §17.9). */
export function createListCounter(part: WordElement | undefined, styles: WordStyles): ListCounter {
  const findList = createListFinder(part, styles);

  return (paragraph, paragraphStyles) => {
    const findSetting = (name: string) => findInherited([paragraph, ...paragraphStyles], "pPr", "numPr", name);
    const list = findList(readValue(findSetting("numId")));
    if (!list) return undefined;

    const ownLevel = readNumber(paragraph, "pPr", "numPr", "ilvl");
    const level = ownLevel ?? findLinkedLevel(list, paragraphStyles) ?? readNumber(findSetting("ilvl")) ?? 0;
    const definition = list.levels[level]?.definition;
    if (!definition) return undefined;

    advance(list, level);
    return { text: formatLabel(list, definition), isBullet: readFormat(definition) === "bullet", level, definition };
  };
}

function createListFinder(part: WordElement | undefined, styles: WordStyles) {
  const instances = indexChildren(part, "num", "numId");
  const abstracts = indexChildren(part, "abstractNum", "abstractNumId");
  const lists = new Map<string, List>();
  const sharedCounts = new Map<WordElement | undefined, List["counts"]>();
  const findAbstract = (id: string | undefined) => abstracts.get(readValue(instances.get(id), "abstractNumId"));

  const followStyleLink = (abstract: WordElement | undefined) => {
    const styleId = readValue(abstract, "numStyleLink");
    if (styleId === undefined) return abstract;
    return findAbstract(readValue(findInherited(styles.listChain("numbering", styleId), "pPr", "numPr", "numId")));
  };

  return (id: string | undefined): List | undefined => {
    // The id 0 switches off the numbering of a style.
    if (id === undefined || id === "0" || !instances.has(id)) return undefined;
    if (lists.has(id)) return lists.get(id);

    const abstract = followStyleLink(findAbstract(id));
    const counts = sharedCounts.getOrInsert(abstract, new Map());
    const list = { levels: readLevels(instances.get(id), abstract), counts };
    lists.set(id, list);
    return list;
  };
}

function readLevels(instance: WordElement | undefined, abstract: WordElement | undefined): Level[] {
  const definitions = indexChildren(abstract, "lvl", "ilvl");
  const overrides = indexChildren(instance, "lvlOverride", "ilvl");
  return Array.from({ length: levelCount }, (_, level) => {
    const override = overrides.get(String(level));
    const inherited = definitions.get(String(level));
    const definition = findChild(override, "lvl") ?? inherited;
    const restartAt = readNumber(override, "startOverride");
    const start = restartAt ?? readNumber(definition, "start") ?? readNumber(inherited, "start") ?? 0;
    return { definition, start, isRestartPending: restartAt !== undefined };
  });
}

/** A heading's level is the one that names the style which numbers it. */
function findLinkedLevel({ levels }: List, paragraphStyles: StyleChain): number | undefined {
  const styleId = paragraphStyles.find((style) => findChild(style, "pPr", "numPr"))?.attribute("styleId");
  const level = levels.findIndex(({ definition }) => readValue(definition, "pStyle") === styleId);
  return styleId === undefined || level < 0 ? undefined : level;
}

function advance({ levels, counts }: List, usedLevel: number): void {
  for (const [index, level] of levels.entries()) {
    if (index > usedLevel) {
      const restartingLevels = readNumber(level.definition, "lvlRestart") ?? index;
      if (usedLevel < restartingLevels) counts.delete(index);
      continue;
    }

    // A higher level that was skipped counts as used: after "1.1" comes "2".
    const latest = counts.get(index);
    if (latest === undefined || level.isRestartPending) counts.set(index, level.start);
    else if (index === usedLevel) counts.set(index, latest + 1);
    level.isRestartPending = false;
  }
}

/** Fills a pattern such as `%1.%2)`. */
function formatLabel({ levels, counts }: List, definition: WordElement): string | undefined {
  const pattern = readValue(definition, "lvlText") ?? "";
  if (pattern.length > maxPatternLength || findChild(definition, "lvlPicBulletId")) return undefined;
  const isAllDecimal = isOn(findChild(definition, "isLgl"));

  const pieces = pattern.split(/(%[1-9])/u).map((piece) => {
    if (!/^%[1-9]$/u.test(piece)) return piece;
    const index = Number(piece.slice(1)) - 1;
    const format = readFormat(levels[index]?.definition);
    const count = counts.get(index);
    return count === undefined
      ? ""
      : formatNumber(count, isAllDecimal && format !== "decimalZero" ? "decimal" : format);
  });
  return pieces.includes(undefined) ? undefined : pieces.join("");
}

/** A custom format stands among alternatives. */
const readFormat = (definition: WordElement | undefined): string =>
  readValue(listContent(definition).find(({ name }) => name === "numFmt")) ?? "decimal";
