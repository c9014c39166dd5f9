import { UnprintableNotice } from "#functions/platform/components/forms/unprintable-notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Decision } from "#schemas/decision.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { CurrentAwardeeLine } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import { spellingMessages } from "../document/spelling.messages.ts";
import { findSigningObstacles, listUnprintableParts } from "../document/spelling.rules.ts";

type Props = {
  readonly decision: Decision;
  readonly lines: readonly CurrentAwardeeLine[];
  /** Other printed names: the season's and the signer's. */
  readonly names: readonly (string | undefined)[];
};

/** Tells the desk which texts of an unsigned decision cannot be printed, and where to correct them. */
export function SpellingNotice({ decision, lines, names }: Props) {
  const { language } = usePageContext();
  if (decision.state !== "waiting") return null;
  const messages = spellingMessages[language];
  const canRespell = !decision.amends && Object.keys(listUnprintableParts(lines)).length > 0;
  const texts = findSigningObstacles(decision, [lines, names, decision.amends]);
  return (
    <UnprintableNotice texts={texts}>
      {canRespell ? (
        <a href={routes.decisionAmendment(decision.id, "spelling")}>{messages.title}</a>
      ) : (
        messages.elsewhere
      )}
    </UnprintableNotice>
  );
}
