import { peopleSheetText } from "#functions/nominations/people-list/people-list.messages.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import { toPositionKey } from "#schemas/rules/registry/namesakes.rules.ts";
import {
  mayBeSameSpelling,
  normaliseForSearch,
  normalisePersonForSearch,
  normalisePersonName,
} from "#schemas/values/normalise-text.ts";
import { sum } from "#schemas/values/sum.ts";

export type KnownPerson = Pick<Nominee, "name" | "namesake" | "organisationId" | "position"> & {
  /** A list that names this person ends her dossier, so her name alone is not enough. */
  readonly hasDossier?: boolean;
};

/** How a nominee stands to her unit's other people of her name. */
export type Standing = {
  /** The answer that means her, if the unit has her on record. */
  readonly knownAnswer: string | undefined;
  /** She is marked as another person, though neither the unit's records nor the list have a first one. */
  readonly hasLoneMark: boolean;
};

/** `choices` are what a row may add to the name, in brackets, to say who is meant. */
export type ListIdentity =
  | ({ readonly outcome: "identified"; readonly nominee: Nominee } & Standing)
  | { readonly outcome: "which-person"; readonly choices: readonly string[] }
  | { readonly outcome: "repeated" };

/** The known people of one name in one unit. The first of them has no mark. */
type Namesakes = {
  readonly marks: readonly string[];
  readonly hasDossier: boolean;
  readonly markByPosition: ReadonlyMap<string, string | undefined>;
};

const { first, another } = peopleSheetText.namesakeChoices;

export const toPersonKey = ({ organisationId, name }: KnownPerson): string =>
  `${organisationId} ${normalisePersonName(name)}`;

function summarise(people: readonly KnownPerson[] = []): Namesakes {
  const byPosition = people.flatMap(({ namesake, position }) =>
    [position, namesake].flatMap((text) => (text === undefined ? [] : [[toPositionKey(text), namesake] as const])),
  );
  return {
    marks: [...new Set(people.flatMap(({ namesake }) => namesake ?? []))],
    hasDossier: people.some(({ hasDossier }) => hasDossier === true),
    markByPosition: new Map(byPosition),
  };
}

const isChoice = (answer: string, choice: string): boolean => normaliseForSearch(answer) === normaliseForSearch(choice);

/**
 * Decides which of a unit's people of one name each nominee of a list is. A known position is that person's. If the
 * unit has namesakes, or a dossier of that name, any other position needs an answer after the name. An outsider comes
 * with her mark.
 */
export function identifyListed(nominees: readonly Nominee[], known: readonly KnownPerson[]): ListIdentity[] {
  const groups = new Map([...Map.groupBy(known, toPersonKey)].map(([key, people]) => [key, summarise(people)]));
  const rows = nominees.map((written) => {
    const { nominee, answer } = splitAnswer(written, groups);
    const key = toPersonKey(nominee);
    const namesakes = groups.get(key) ?? summarise();
    const { namesake } = written;
    return {
      nominee,
      key,
      namesakes,
      match: namesake === undefined ? match(nominee, answer, namesakes) : { namesake },
    };
  });
  const listedFirst = new Set(
    rows.flatMap(({ key, match: found }) => (typeof found === "object" && found.namesake === undefined ? key : [])),
  );
  const seen = new Set<string>();
  const seenNames = new Set<string>();
  return rows.map(({ nominee, key, namesakes, match: found }): ListIdentity => {
    if (found === "doubtful") return { outcome: "which-person", choices: [first, ...namesakes.marks, another] };
    const newMark = listedFirst.has(key) ? nominee.position : undefined;
    const namesake = found === "unknown" ? newMark : found.namesake;
    if (namesake === undefined) listedFirst.add(key);
    // Documents tell namesakes apart by their positions, so neither may repeat.
    const identities = [`mark ${key} ${toPositionKey(namesake)}`, `position ${key} ${toPositionKey(nominee.position)}`];
    if (identities.some((identity) => seen.has(identity))) return { outcome: "repeated" };
    for (const identity of identities) seen.add(identity);

    const isKnown = groups.has(key) && (namesake === undefined || namesakes.marks.includes(namesake));
    const hasLoneMark =
      nominee.namesake === undefined && !groups.has(key) && !listedFirst.has(key) && !seenNames.has(key);
    seenNames.add(key);
    return {
      outcome: "identified",
      nominee: namesake === undefined ? nominee : { ...nominee, namesake },
      knownAnswer: isKnown ? (namesake ?? first) : undefined,
      hasLoneMark,
    };
  });
}

const squeeze = (text: string): string => normalisePersonForSearch(text).replaceAll(/\s/gu, "");

type Line = { readonly nominee: Nominee; readonly isOutsider?: true | undefined };

/**
 * Creates the count of the answers that a text gives in brackets after the name of some lines. An outsider's mark, and
 * that of a name's second line, are given unasked, so a mark alone says nothing.
 */
export function createAnswerCounter(text: string): (alike: readonly Line[]) => number {
  const written = squeeze(text);
  return (alike) => {
    const answers = alike.flatMap(({ nominee: { name, namesake }, isOutsider }) =>
      [first, another, ...(isOutsider || namesake === undefined ? [] : [namesake])].map((answer) =>
        squeeze(`${name}(${answer})`),
      ),
    );
    return sum([...new Set(answers)].map((answer) => written.split(answer).length - 1));
  };
}

/** Her post tells an outsider apart, so this answer is not printed. */
export const withoutAnother = (cell: string): string =>
  cell.replaceAll(/ ?\(([^()]*)\)/gu, (brackets, answer: string) => (isChoice(answer.trim(), another) ? "" : brackets));

export const withoutAnswer = (name: string): string => name.replace(/ ?\([^()]*\)$/u, "");

/** Other brackets after a name without namesakes stay part of it. */
function splitAnswer(written: Nominee, groups: ReadonlyMap<string, Namesakes>) {
  const start = written.name.indexOf("(");
  if (written.kind !== "individual" || start < 1 || !written.name.endsWith(")"))
    return { nominee: written, answer: undefined };
  const nominee = { ...written, name: written.name.slice(0, start).trim() };
  const answer = written.name.slice(start + 1, -1).trim();
  const hasNamesakes = (groups.get(toPersonKey(nominee))?.marks.length ?? 0) > 0;
  return hasNamesakes || isChoice(answer, first) || isChoice(answer, another)
    ? { nominee, answer }
    : { nominee: written, answer: undefined };
}

function match(
  { position = "" }: Nominee,
  answer: string | undefined,
  { marks, markByPosition, hasDossier }: Namesakes,
): { readonly namesake: string | undefined } | "doubtful" | "unknown" {
  const positionKey = toPositionKey(position);
  const isKnownPosition = markByPosition.has(positionKey);
  if (answer === undefined) {
    if (isKnownPosition) return { namesake: markByPosition.get(positionKey) };
    return marks.length > 0 || hasDossier ? "doubtful" : "unknown";
  }
  if (isChoice(answer, first)) return { namesake: undefined };
  if (isChoice(answer, another)) return isKnownPosition ? "doubtful" : { namesake: position };
  const [only, second] = marks.filter((mark) => mayBeSameSpelling(mark, answer));
  const chosen = marks.find((mark) => mark === answer) ?? (second === undefined ? only : undefined);
  return chosen === undefined ? "doubtful" : { namesake: chosen };
}
