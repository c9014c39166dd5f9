import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { linkMessages } from "../messages/links.messages.ts";
import type { ActionLink } from "./actions.tsx";
import { usePageContext } from "./use-page-context.ts";

type Props = {
  /** Without a unit, the link leads to the viewer's own entries and those to confirm. */
  readonly unitId?: string | undefined;
};

export const earlierAwardsAction = (language: Language, unitId?: string): ActionLink => ({
  href: unitId === undefined ? routes.earlierAwards() : routes.unitEarlierAwards(unitId),
  text: linkMessages[language].earlierAwards,
});

export function EarlierAwardsLink({ unitId }: Props) {
  const { href, text } = earlierAwardsAction(usePageContext().language, unitId);
  return (
    <p class="action">
      <a href={href}>{text}</a>
    </p>
  );
}
