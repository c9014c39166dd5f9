import { amendMessages } from "#functions/decisions/amend/amend.messages.ts";
import { findAmendmentObstacle } from "#functions/decisions/archive/legal-status.rules.ts";
import { decisionDetailMessages } from "#functions/decisions/record/decision.messages.ts";
import { LinkList } from "#functions/platform/components/link-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Id } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";

type Props = { readonly decision: Decision; readonly nominationId: Id };

/** Offers the desk to correct or revoke one award that stands, or says why it cannot now. */
export function AwardActions({ decision, nominationId }: Props) {
  const { language } = usePageContext();
  const { one } = amendMessages[language];
  const { blocked, seePending } = decisionDetailMessages[language];
  const obstacle = findAmendmentObstacle(decision);
  return (
    <section class="card">
      <h2>{one.title}</h2>
      {obstacle === undefined ? (
        <>
          <LinkList
            items={(["correct", "revoke"] as const).map((act) => ({
              ...one[act],
              href: `${routes.decisionAmendment(decision.id, act)}?nomination=${nominationId}`,
            }))}
          />
          <p class="facts">{one.consequence}</p>
        </>
      ) : (
        <p>
          {blocked[obstacle]} {decision.pending && <a href={routes.decision(decision.pending)}>{seePending}</a>}
        </p>
      )}
    </section>
  );
}
