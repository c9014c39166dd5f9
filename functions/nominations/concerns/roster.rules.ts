import type { Concern, ConcernKind } from "#schemas/nominations/concern.ts";
import type { Language } from "#schemas/primitives.ts";
import { needsOwnAnswer, rankConcern, selectMarked, sortConcerns } from "#schemas/rules/concerns.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { concernMessages, formatConcernDetails } from "./concerns.messages.ts";

type Nominee = { readonly concerns: readonly Concern[] };

/** More names than this would push the rest of a page off a phone's screen. */
export const maxNamesAtOnce = 6;

const rankNominee = ({ concerns }: Nominee): number =>
  Math.min(Number.MAX_SAFE_INTEGER, ...concerns.filter(needsOwnAnswer).map(rankConcern));

/** Sorts by what sets each nominee apart. The others keep their order. */
export const sortGravestFirst = <Item extends Nominee>(nominees: readonly Item[]): Item[] =>
  nominees.toSorted((a, b) => rankNominee(a) - rankNominee(b));

/** Takes the marks that every nominee has off the rows, so that a page can state them once. */
export function splitShared<Item extends Nominee>(all: readonly Item[]): { shared: Concern[]; nominees: Item[] } {
  const isShared = (concern: Concern) =>
    all.every(({ concerns }) => concerns.some((one) => canonicalJson(one) === canonicalJson(concern)));
  const shared = selectMarked(all[1]?.concerns ?? []).filter((one) => !needsOwnAnswer(one) && isShared(one));
  const isOwn = ({ kind }: Concern) => !shared.some((one) => one.kind === kind);
  return { shared, nominees: all.map((one) => ({ ...one, concerns: one.concerns.filter(isOwn) })) };
}

/** Lists the kinds of mark that each of several nominees has, whatever their details. */
export function listCommonKinds(all: readonly Nominee[]): ConcernKind[] {
  const marks = all.map(({ concerns }) => new Set(selectMarked(concerns).map(({ kind }) => kind)));
  return [...(marks[1] ?? [])].filter((kind) => marks.every((kinds) => kinds.has(kind)));
}

const complaintKinds: readonly ConcernKind[] = ["hold", "objection", "office", "unchecked"];

export const isFreeOfComplaints = (nominees: readonly Nominee[]): boolean =>
  nominees.length > 0 && !nominees.some(({ concerns }) => concerns.some(({ kind }) => complaintKinds.includes(kind)));

export function describeSharedMarks(nominees: readonly Nominee[], language: Language): string[] {
  const messages = concernMessages[language];
  return splitShared(nominees).shared.flatMap((one) => [
    messages.shared(nominees.length, messages.kinds[one.kind]),
    ...formatConcernDetails(one, language),
  ]);
}

/** Empty if somebody has complained and the nominees share no mark. */
export function describeWholeList(nominees: readonly Nominee[], language: Language): string {
  const allClear = isFreeOfComplaints(nominees) ? [concernMessages[language].noComplaints] : [];
  return [...allClear, ...describeSharedMarks(nominees, language)].join(" ");
}

type MarkGroup<Item> = { readonly concern: Concern; readonly nominees: readonly Item[]; readonly isFolded: boolean };

/** Groups nominees by mark, gravest first. A nominee is shown once, and counted in the fold of each other mark. */
export function groupByMark<Item extends Nominee>(all: readonly Item[]): MarkGroup<Item>[] {
  const marks = new Map(
    sortConcerns(all.flatMap(({ concerns }) => selectMarked(concerns))).map((one) => [rankConcern(one), one]),
  );
  const shown = new Set<Item>();
  return [...marks].map(([rank, concern]) => {
    const marked = all.filter(({ concerns }) => selectMarked(concerns).some((one) => rankConcern(one) === rank));
    const added = marked.filter((one) => !shown.has(one));
    if (shown.size + added.length > maxNamesAtOnce) return { concern, nominees: marked, isFolded: true };
    for (const one of added) shown.add(one);
    return { concern, nominees: added, isFolded: false };
  });
}
