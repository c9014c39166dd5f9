import type { Decision } from "../../../schemas/decision.ts";
import type { Objection } from "../../../schemas/objection.ts";
import type { Language } from "../../../schemas/primitives.ts";
import { decisionDetailMessages } from "../../decisions/follow/decision.messages.ts";
import { Button } from "../../platform/components/button.tsx";
import { CsrfField } from "../../platform/components/field.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { toLocalDate, formatShortDate } from "../../../schemas/values/dates.ts";
import type { PageContext } from "../../platform/pure/page-context.ts";
import { deskMessages } from "./desk.messages.ts";

type ObjectionsProps = { readonly language: Language; readonly objections: readonly Objection[] };

/** Renders the nominees with unanswered objections, or nothing if there are none. */
export const OpenObjections = ({ language, objections }: ObjectionsProps) => {
  const messages = deskMessages[language];
  const nominees = Map.groupBy(objections, ({ nominationId }) => nominationId);
  return nominees.size === 0 ? null : (
    <Notice kind="warning" title={messages.objections}>
      <ul>
        {[...nominees].map(([id, [first, ...others]]) => (
          <li>
            <a href={`/desk/nominations/${id}/objections`}>{first?.nominee}</a>{" "}
            {first && messages.objected(formatShortDate(toLocalDate(first.at)), others.length + 1)}
          </li>
        ))}
      </ul>
    </Notice>
  );
};

/** Renders the button that reminds the signer. The result is shown on the decision's page. */
export const RemindSignerButton = ({
  pageContext,
  decision,
}: {
  readonly pageContext: PageContext;
  readonly decision: Decision;
}) => (
  <form method="post" action={`/decisions/${decision.id}/remind`}>
    <CsrfField pageContext={pageContext} />
    <input type="hidden" name="form" value={String(decision.version)} />
    <Button kind="secondary">{decisionDetailMessages[pageContext.language].remind}</Button>
  </form>
);
