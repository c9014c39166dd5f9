import { peopleSheetText } from "#functions/nominations/people-list/people-list.messages.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import { toPositionKey } from "#schemas/rules/registry/namesakes.rules.ts";
import {
  mayBeSameSpelling,
  normaliseForSearch,
  normalisePersonForSearch,
  normalisePersonName,
} from "#schemas/values/normalise-text.ts";

export type KnownPerson = Pick<Nominee, "name" | "namesake" | "organisationId" | "position"> & {
  /** A list that names this person ends her dossier, so her name alone is not enough. */
  readonly hasDossier?: boolean;
};

/** `choices` are what a row may add to the name, in brackets, to say who is meant. */
export type ListIdentity =
  | { readonly outcome: "identified"; readonly nominee: Nominee }
  | { readonly outcome: "which-person"; readonly choices: readonly string[] }
  | { readonly outcome: "repeated" };

/** The known people of one name in one unit. The first of them has no mark. */
type Namesakes = {
  readonly marks: readonly string[];
  readonly hasDossier: boolean;
  readonly markByPosition: ReadonlyMap<string, string | undefined>;
};

const { first, another } = peopleSheetText.namesakeChoices;

const toKey = ({ organisationId, name }: KnownPerson): string => `${organisationId} ${normalisePersonName(name)}`;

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
  const groups = new Map([...Map.groupBy(known, toKey)].map(([key, people]) => [key, summarise(people)]));
  const rows = nominees.map((written) => {
    const { nominee, answer } = splitAnswer(written, groups);
    const key = toKey(nominee);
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
  return rows.map(({ nominee, key, namesakes, match: found }): ListIdentity => {
    if (found === "doubtful") return { outcome: "which-person", choices: [first, ...namesakes.marks, another] };
    const newMark = listedFirst.has(key) ? nominee.position : undefined;
    const namesake = found === "unknown" ? newMark : found.namesake;
    if (namesake === undefined) listedFirst.add(key);
    // Documents tell namesakes apart by their positions, so neither may repeat.
    const identities = [`mark ${key} ${toPositionKey(namesake)}`, `position ${key} ${toPositionKey(nominee.position)}`];
    if (identities.some((identity) => seen.has(identity))) return { outcome: "repeated" };
    for (const identity of identities) seen.add(identity);
    return {
      outcome: "identified",
      nominee: namesake === undefined ? nominee : { ...nominee, namesake },
    };
  });
}

const squeeze = (text: string): string => normaliseForSearch(text).replaceAll(/\s/gu, "");

/**
 * Creates the test whether a list's text says who a nominee is, in brackets after her name. An outsider's mark, and that
 * of a name's second line, are given unasked, so a mark alone says nothing.
 */
export function isToldApart(text: string) {
  const written = squeeze(text);
  return ({ nominee, isOutsider }: { readonly nominee: Nominee; readonly isOutsider?: true | undefined }): boolean => {
    const { name, namesake } = nominee;
    const answers = namesake === undefined ? [first] : [another, ...(isOutsider ? [] : [namesake])];
    return answers.some((answer) => written.includes(squeeze(`${normalisePersonForSearch(name)}(${answer})`)));
  };
}

/** Her post tells an outsider apart, so this answer is not printed. */
export const withoutAnother = (cell: string): string =>
  cell.replaceAll(/ ?\(([^()]*)\)/gu, (brackets, answer: string) => (isChoice(answer.trim(), another) ? "" : brackets));

/** Other brackets after a name without namesakes stay part of it. */
function splitAnswer(written: Nominee, groups: ReadonlyMap<string, Namesakes>) {
  const start = written.name.indexOf("(");
  if (written.kind !== "individual" || start < 1 || !written.name.endsWith(")"))
    return { nominee: written, answer: undefined };
  const nominee = { ...written, name: written.name.slice(0, start).trim() };
  const answer = written.name.slice(start + 1, -1).trim();
  const hasNamesakes = (groups.get(toKey(nominee))?.marks.length ?? 0) > 0;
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
