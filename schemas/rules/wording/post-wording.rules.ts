import { upperFirst } from "../../values/letter-case.ts";
import { mayBeOwnAddress, repeatsAddress } from "./places.rules.ts";
import { findBegunNames, findMentions, type Mention } from "./unit-mention.rules.ts";
import { containsWords, isOneOf, splitWords, startsClause, type Word } from "./words.rules.ts";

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
  const post = trimPunctuation(typed.replaceAll(/ (?=[,;)])|(?<=\() /gu, ""));
  const shortened = dropAddress(post, workplace) ?? dropSecondName(post, workplace) ?? dropBegunName(post, workplace);
  const worded = shortened ?? post;
  return worded === typed ? upperFirst(worded) : wordPost(worded, workplace);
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
    return rest.length > 0 && (isAtBranch ? repeatsAddress : mayBeOwnAddress)(rest, registered);
  };
  // In `Liên minh HTX tỉnh Bình Định`, the place ends another unit's name.
  const begunNames = findBegunNames(words, name).filter(({ end }) => words.slice(end, end + 1).every(startsClause));
  const mention = [...findMentions(words, name), ...begunNames].find(givesWay);
  const first = mention && words[mention.end];
  return first && cutBefore(post, first);
}

/** A list's columns for post and workplace may both name the unit. */
function dropSecondName(post: string, workplace: Workplace): string | undefined {
  const [words, name] = [splitWords(post), splitWords(workplace.name)];
  const mentions = findMentions(words, name);
  const last = mentions.findLast(({ end }) => end === words.length);
  const first = last && words[last.start];
  if (!first || !startsClause(first)) return undefined;

  const earlier = [...mentions, ...findBegunNames(words, name)].find(({ end }) => end === last.start);
  const repeated = earlier && words[earlier.start];
  if (!repeated) return undefined;
  if (earlier.end - earlier.start >= last.end - last.start) return cutBefore(post, first);
  const secondName = post.slice(first.start).replaceAll(/[()]/gu, "");
  return `${cutBefore(post, repeated)}${linksToUnit(words[earlier.start - 1]) ? "" : ","} ${secondName}`;
}

const linksToUnit = isOneOf("của thuộc tại ở");

function dropBegunName(post: string, workplace: Workplace): string | undefined {
  const [words, name] = [splitWords(post), splitWords(workplace.name)];
  const endsPost = ({ end }: Mention) => end === words.length;
  const begun = findMentions(words, name).some(endsPost) ? undefined : findBegunNames(words, name).find(endsPost);
  const first = begun && words[begun.start];
  if (!first || begun.start === 0) return undefined;

  // `Kế toán của` cannot stand before a comma, and an alliance's own officer must not pass for an outsider.
  const rest = words.slice(0, begun.start);
  const needsName = linksToUnit(rest.at(-1)) || workplace.isOutsider(rest);
  return needsName ? post.slice(0, first.start) + workplace.name : cutBefore(post, first);
}
