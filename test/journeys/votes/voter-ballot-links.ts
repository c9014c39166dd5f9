import type { StoredRecord } from "./stored-records.ts";

/** A voter or ballot (`who`) and the strings that identify it (`marks`). */
export type Identifiable = { readonly who: string; readonly marks: readonly string[] };

/** A stored record that links a voter to a ballot. */
export type VoterBallotLink = {
  readonly where: string;
  readonly voter: string;
  readonly ballot: string;
};

/**
 * Finds records, or parts of records, that mention exactly one voter with any ballot, or exactly
 * one ballot with any voter. A record may list many voters and many ballots as long as no part
 * pairs them.
 */
export const findVoterBallotLinks = (
  records: readonly StoredRecord[],
  voters: readonly Identifiable[],
  ballots: readonly Identifiable[],
): VoterBallotLink[] =>
  records.flatMap(({ where, value }) =>
    partsOf(value).flatMap((text) => {
      const [people, mentionedBallots] = [findMentions(text, voters), findMentions(text, ballots)];
      if (people.length === 0 || mentionedBallots.length === 0) return [];
      if (people.length > 1 && mentionedBallots.length > 1) return [];
      return [{ where, voter: people[0] ?? "", ballot: mentionedBallots[0] ?? "" }];
    }),
  );

/** Returns, for each storage location, the order in which ballots first appear. */
export const ballotOrderByLocation = (
  records: readonly StoredRecord[],
  ballots: readonly Identifiable[],
): ReadonlyMap<string, readonly string[]> => {
  const orders = new Map<string, string[]>();
  for (const { where, value } of records) {
    for (const one of findMentions(textOf(value), ballots)) {
      const order = orders.get(where) ?? [];
      if (!order.includes(one)) orders.set(where, [...order, one]);
    }
  }
  return orders;
};

/** Returns the voters or ballots that a text mentions, in order of appearance. */
const findMentions = (text: string, subjects: readonly Identifiable[]): string[] =>
  subjects
    .flatMap(({ who, marks }) => {
      const positions = marks.map((mark) => text.indexOf(mark)).filter((position) => position >= 0);
      return positions.length === 0 ? [] : [{ who, place: Math.min(...positions) }];
    })
    .sort((one, two) => one.place - two.place)
    .map(({ who }) => who);

/** Returns a value and each nested object and array as text, including JSON embedded in strings. */
const partsOf = (value: unknown): string[] => {
  const inside = typeof value === "string" ? tryParseJson(value) : value;
  if (inside === null || typeof inside !== "object") return [textOf(value)];
  const text = textOf(value);
  return [text, ...Object.values(inside).filter(isPart).flatMap(partsOf)];
};

const textOf = (value: unknown): string => (value === undefined ? "" : JSON.stringify(value));

const isPart = (value: unknown) =>
  (typeof value === "object" && value !== null) || (typeof value === "string" && /^[[{]/.test(value));

const tryParseJson = (text: string): unknown => {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
};
