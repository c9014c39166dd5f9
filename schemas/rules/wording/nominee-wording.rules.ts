import type { Nominee } from "../../nominations/nomination.ts";
import type { Organisation } from "../../registry/registry.ts";
import { upperFirst } from "../../values/letter-case.ts";
import { isVietnameseSyllable } from "../../values/syllables.ts";
import { nameNominee } from "../registry/nominee-name.rules.ts";
import { replaceFormerShortNames } from "./former-names.rules.ts";
import { namesProvince } from "./places.rules.ts";
import { wordPost } from "./post-wording.rules.ts";
import { findBegunNames, findMentions } from "./unit-mention.rules.ts";
import { isPostWord, isUnitKind, splitWords, startsClause, type Word } from "./words.rules.ts";

export type WordedUnit = Pick<Organisation, "calledBefore" | "kind" | "name" | "place" | "province">;

type TypedNominee = Pick<Nominee, "kind" | "name" | "namesake" | "position">;

export type NomineeWording = {
  readonly name: string;
  readonly position: string | undefined;
  /** The registered unit, if the line must add it. */
  readonly workplace: string | undefined;
};

/**
 * Words a nominee for every paper. What was typed identifies the nominee, so it is never stored this way. Where the
 * rules are in doubt, they repeat a word rather than lose one.
 */
export function wordNominee(nominee: TypedNominee, unit: WordedUnit | undefined): NomineeWording {
  const { name, position = "" } = nameNominee(nominee, unit);
  if (nominee.kind === "collective") {
    const team = replaceFormerShortNames(toPlainText(name), unit);
    const words = splitWords(team);
    const needsUnit = unit && !isUnitKind(words[0]) && lacksUnit(words, unit);
    return { name: upperFirst(team), position: undefined, workplace: needsUnit ? unit.name : undefined };
  }

  const post = wordPost(replaceFormerShortNames(toPlainText(position), unit), {
    name: unit?.name ?? "",
    address: [unit?.place, unit?.province].join(", "),
    keepsTypedAddress: nominee.namesake !== undefined,
    isOutsider: (words) => unit !== undefined && isOutsider(words, unit),
  });
  const needsUnit = unit && lacksUnit(splitWords(post), unit);
  return {
    name: capitaliseName(toPlainText(name)),
    position: post || position || undefined,
    workplace: needsUnit ? unit.name : undefined,
  };
}

const toPlainText = (text: string): string => text.normalize("NFC").replaceAll(/\s+/gu, " ").trim();

/** Names of other languages keep their spelling. */
export function capitaliseName(name: string): string {
  const words = name.split(" ");
  return words.every(isVietnameseSyllable) ? words.map((word) => upperFirst(word.toLowerCase())).join(" ") : name;
}

function lacksUnit(words: readonly Word[], unit: WordedUnit): boolean {
  return findMentions(words, splitWords(unit.name)).length === 0 && !isOutsider(words, unit);
}

/** An alliance also nominates others' staff. Their text names a province, and does not speak of the alliance. */
function isOutsider(words: readonly Word[], unit: WordedUnit): boolean {
  if (unit.kind !== "provincial-alliance" || !namesProvince(words, unit.province)) return false;
  return !findBegunNames(words, splitWords(unit.name)).some(({ end }) => {
    const next = words[end];
    return !next || startsClause(next) || isPostWord(next);
  });
}
