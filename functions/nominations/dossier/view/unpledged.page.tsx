import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { NominationObstacle } from "../../eligibility/eligibility.rules.ts";
import { formatObstacle, startMessages } from "../../eligibility/start.messages.ts";

type Props = {
  readonly obstacles: readonly NominationObstacle[];
  readonly canRegister: boolean;
  /** Whether a draft already exists and is waiting for the pledge. */
  readonly hasDraft?: boolean;
  /** For a viewer who nominates for several units. */
  readonly unitName?: string | undefined;
};

/** Renders a warning that a unit has not pledged for the year, with a link to register. */
export function UnpledgedNotice({ obstacles: [obstacle], canRegister, hasDraft, unitName }: Props) {
  const { language } = usePageContext();
  if (obstacle?.kind !== "not-pledged") return null;
  const messages = startMessages[language];
  const { year, unitId, state } = obstacle;
  return (
    <Notice kind="warning" title={[unitName, messages.unpledged(year.year)].filter(Boolean).join(": ")}>
      <p>{formatObstacle(obstacle, language)}</p>
      {hasDraft && <p>{messages.keptUnpledged}</p>}
      {canRegister && state !== "over" && (
        <ButtonLink href={routes.campaignUnit(year.id, unitId)}>{messages.register}</ButtonLink>
      )}
    </Notice>
  );
}
