import { uiMessages } from "../messages/ui.messages.ts";
import { usePageContext } from "./use-page-context.ts";

type Props = { readonly line: string | undefined };

/**
 * The help line's phone number as a `tel:` link. Place it after a sentence that says whom to
 * contact.
 */
export const HelpLine = ({ line }: Props) => {
  const { language } = usePageContext();
  return line === undefined ? null : (
    <>
      {uiMessages[language].phone} <a href={toTelUrl(line)}>{line}</a>.
    </>
  );
};

/** Says whom to ask, and the help line. A system that serves one province names its alliance. */
export const Contact = ({ national }: { readonly national: string }) => {
  const { language, helpLine, ownAlliance } = usePageContext();
  return (
    <>
      {ownAlliance ? uiMessages[language].own.help(ownAlliance.name) : national}{" "}
      <HelpLine line={helpLine} />
    </>
  );
};

/** Builds a `tel:` URL from the digits at the start of the help line text. */
export const toTelUrl = (helpLine: string): string =>
  `tel:${(/^\+?\d[\d .-]*/.exec(helpLine)?.[0] ?? "").replaceAll(/[ .-]/g, "")}`;
