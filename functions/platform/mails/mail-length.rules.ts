import type { Mail } from "#schemas/messaging/mail.ts";
import { abridgeList } from "../messages/long-list.messages.ts";

/** An email has at most 600 words, of which the footer takes up to 60. */
const maxWords = 540;

export const isShortEnough = ({ subject, text, footnote = "" }: Pick<Mail, "footnote" | "subject" | "text">): boolean =>
  `${subject} ${text} ${footnote}`.split(/\s+/u).length <= maxWords;

/** Cuts a quoted text whose whole is on the page behind the email's button. */
export function abridgeText(text: string, maxQuotedWords: number): string {
  const cutAt = [...text.matchAll(/\S+/gu)][maxQuotedWords]?.index;
  return cutAt === undefined ? text : `${text.slice(0, cutAt)}… (xem tiếp qua đường dẫn)`;
}

const maxReasonWords = 300;

/** Quotes reasons in full where they fit, and otherwise the start of the first few. */
export function abridgeReasons(reasons: readonly string[]): readonly string[] {
  if (reasons.join(" ").split(/\s+/u).length <= maxReasonWords) return reasons;
  const listed = abridgeList(reasons, "vi", 5);
  return listed.map((reason) => abridgeText(reason, Math.floor(maxReasonWords / listed.length)));
}
