import { upperFirst } from "../../values/letter-case.ts";
import { mayBeOwnAddress, repeatsAddress } from "./places.rules.ts";
import { findBegunNames, findMentions, type Mention } from "./unit-mention.rules.ts";
import { containsWords, isOneOf, splitWords, startsClause, startsWithWords, type Word } from "./words.rules.ts";

/** What a line prints after the post. */
type Workplace = {
  readonly name: string;
  readonly address: string;
  /** The typed address tells namesakes apart. */
  readonly keepsTypedAddress: boolean;
  readonly isOutsider: (post: readonly Word[]) => boolean;
};

/** Removes from a post what the rest of the line says, and its closing punctuation. */
export function wordPost(typed: string, workplace: Workplace): string {
  const completed = completeBegunName(shorten(typed, workplace), workplace);
  return upperFirst(shorten(completed, workplace));
}

/** Repeats only while the text gets shorter, so it ends whatever the rules do. No rule that adds words belongs here. */
function shorten(text: string, workplace: Workplace): string {
  const post = trimPunctuation(text.replaceAll(/ (?=[,;)])|(?<=\() /gu, ""));
  const shorter =
    dropAddress(post, workplace) ?? dropSecondName(post, workplace) ?? dropBegunName(post, workplace) ?? post;
  return shorter.length < text.length ? shorten(shorter, workplace) : post;
}

const trimPunctuation = (text: string): string =>
  text.replace(/^[\s,;+*•\p{Pd}]+/u, "").replace(/(?<![\s.,;:!/(\p{Pd}])[\s.,;:!/(\p{Pd}]+$/u, "");

/** Ends a text before a word, and closes a bracket that this leaves open. */
function cutBefore(text: string, { start }: Word): string {
  const kept = trimPunctuation(text.slice(0, start));
  return /\([^)]*$/u.test(kept) ? `${kept})` : kept;
}

/** A post at one of these has an address of its own. */
const branches = ["chi nhánh", "CN", "đại diện", "VPĐD", "giao dịch", "PGD", "cơ sở", "cửa hàng", "trạm"].map(
  splitWords,
);

function dropAddress(post: string, workplace: Workplace): string | undefined {
  if (workplace.keepsTypedAddress) return undefined;
  const [words, name, registered] = [splitWords(post), splitWords(workplace.name), splitWords(workplace.address)];
  const isAtBranch = branches.some((branch) => containsWords(words, branch) && !containsWords(name, branch));

  const givesWay = ({ end }: Mention): boolean => {
    const rest = words.slice(end);
    if (rest.length === 0 || splitsUnitName(words, end, name)) return false;
    return (isAtBranch ? repeatsAddress : mayBeOwnAddress)(rest, registered);
  };
  // In `Liên minh HTX tỉnh Bình Định`, the place ends another unit's name.
  const begunNames = findBegunNames(words, name).filter(({ end }) => words.slice(end, end + 1).every(startsClause));
  const mention = [...findMentions(words, name), ...begunNames].find(givesWay);
  const first = mention && words[mention.end];
  return first && cutBefore(post, first);
}

/** A registered name may itself end in an address or a short name, as `HTX Cà phê Tân Lập - Gia Lai` does. */
const splitsUnitName = (words: readonly Word[], index: number, name: readonly Word[]): boolean =>
  name.some((word, offset) => {
    const start = index - offset;
    return offset > 0 && start >= 0 && startsClause(word) && startsWithWords(words.slice(start), name);
  });

/** A list's columns for post and workplace may both name the unit. */
function dropSecondName(post: string, workplace: Workplace): string | undefined {
  const [words, name] = [splitWords(post), splitWords(workplace.name)];
  const mentions = findMentions(words, name);
  const last = mentions.findLast(({ start, end }) => end === words.length && !splitsUnitName(words, start, name));
  const first = last && words[last.start];
  if (!first || !startsClause(first)) return undefined;

  const earlier = [...mentions, ...findBegunNames(words, name)].find(({ end }) => end === last.start);
  const repeated = earlier && words[earlier.start];
  if (!repeated) return undefined;
  if (earlier.end - earlier.start >= last.end - last.start) return cutBefore(post, first);
  // A pair of brackets belongs to the name. A single one stood around it.
  const secondName = post.slice(first.start).replaceAll(/(\([^()]*\))|[()]/gu, "$1");
  return `${cutBefore(post, repeated)}${linksToUnit(words[earlier.start - 1]) ? "" : ","} ${secondName}`;
}

const linksToUnit = isOneOf("của thuộc tại ở");

function dropBegunName(post: string, workplace: Workplace): string | undefined {
  const begun = findClosingBegunName(post, workplace);
  return begun && !begun.isNeeded ? cutBefore(post, begun.first) : undefined;
}

function completeBegunName(post: string, workplace: Workplace): string {
  const begun = findClosingBegunName(post, workplace);
  return begun?.isNeeded ? post.slice(0, begun.first.start) + workplace.name : post;
}

type BegunName = { readonly first: Word; readonly isNeeded: boolean };

function findClosingBegunName(post: string, workplace: Workplace): BegunName | undefined {
  const [words, name] = [splitWords(post), splitWords(workplace.name)];
  const endsPost = ({ end }: Mention) => end === words.length;
  const begun = findMentions(words, name).some(endsPost) ? undefined : findBegunNames(words, name).find(endsPost);
  const first = begun && words[begun.start];
  if (!first || begun.start === 0) return undefined;

  // `Kế toán của` cannot stand before a comma, and an alliance's own officer must not pass for an outsider.
  const rest = words.slice(0, begun.start);
  return { first, isNeeded: linksToUnit(rest.at(-1)) || workplace.isOutsider(rest) };
}
