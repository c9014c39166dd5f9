import type { Child } from "hono/jsx";
import { nameCharacters, type UnprintableText } from "#schemas/values/printable.ts";
import { unprintableMessages } from "../../messages/unprintable.messages.ts";
import { BulletList } from "../bullet-list.tsx";
import { Notice } from "../notice.tsx";
import { usePageContext } from "../use-page-context.ts";

type Props = {
  readonly texts: readonly UnprintableText[];
  /** How to correct them. */
  readonly children: Child;
};

const maxTexts = 10;
const contextChars = 60;

/** Lists the texts that keep a document from being signed. Renders nothing if there are none. */
export function UnprintableNotice({ texts, children }: Props) {
  const { language } = usePageContext();
  const messages = unprintableMessages[language];
  return texts.length === 0 ? null : (
    <Notice kind="problem" title={messages.title}>
      <BulletList
        items={texts
          .slice(0, maxTexts)
          .map((found) => messages.inText(nameCharacters(found.characters), excerpt(found)))}
      />
      <p>{children}</p>
    </Notice>
  );
}

function excerpt({ text, characters: [first = ""] }: UnprintableText): string {
  const letters = Array.from(text);
  const start = Math.max(0, letters.indexOf(first) - contextChars);
  const end = start + 2 * contextChars;
  return `${start > 0 ? "…" : ""}${letters.slice(start, end).join("")}${end < letters.length ? "…" : ""}`;
}
