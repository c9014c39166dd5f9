import { uiMessages } from "../messages/ui.messages.ts";
import { usePageContext } from "./use-page-context.ts";

type Props = { readonly line: string | undefined };

/** The help line's phone number as a `tel:` link. Place it after a sentence that says whom to contact. */
export function HelpLine({ line }: Props) {
  const { language } = usePageContext();
  return line === undefined ? null : (
    <>
      {uiMessages[language].phone} <a href={toTelUrl(line)}>{line}</a>.
    </>
  );
}

/** Says whom to ask, and the help line. A system that serves one province names its alliance. */
export function Contact({ national }: { readonly national: string }) {
  const { language, helpLine, ownAlliance } = usePageContext();
  return (
    <>
      {ownAlliance ? uiMessages[language].own.help(ownAlliance.name) : national} <HelpLine line={helpLine} />
    </>
  );
}

/** Vietnamese numbers have 11 digits if they begin with 02, and otherwise 10. Hotlines can be shorter. */
const wholeNumber = /^(?:0|\+84)(?:2\d|[3-9])\d{8}/;

/** Builds a `tel:` URL from the first number of the help line, without any hours or second number. */
export function toTelUrl(helpLine: string): string {
  const digits = (/^\+?\d[\d .-]*\b(?!:)/.exec(helpLine)?.[0] ?? "").replaceAll(/[ .-]/g, "");
  return `tel:${wholeNumber.exec(digits)?.[0] ?? digits}`;
}
