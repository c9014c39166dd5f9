import type { Language } from "../../../schemas/primitives.ts";
import { kitWords } from "../messages/kit.messages.ts";

type Props = { readonly language: Language; readonly line: string | undefined };

/** The number to phone, after a sentence that says whom; a telephone dials it. */
export const HelpLine = ({ language, line }: Props) =>
  line === undefined ? null : (
    <>
      {kitWords[language].phone} <a href={phoneAddress(line)}>{line}</a>.
    </>
  );

/** What a telephone dials for a help line: the digits that it begins with. */
const phoneAddress = (helpLine: string): string =>
  `tel:${(/^\+?\d[\d .-]*/.exec(helpLine)?.[0] ?? "").replaceAll(/[ .-]/g, "")}`;
