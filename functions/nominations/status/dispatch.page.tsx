import { routes } from "../../../schemas/routes/routes.ts";
import { Button, ButtonLink } from "../../platform/components/forms/button.tsx";
import { CsrfField } from "../../platform/components/forms/field.tsx";
import { traceMessages } from "./trace.messages.ts";
import type { NominationView } from "./status.rules.ts";

/** Renders what the holder can do with a dossier that awaits its submission. */
export const DispatchActions = ({ pageContext, nomination, holders }: NominationView) => {
  const { language, viewer } = pageContext;
  if (!holders.some(({ id }) => id === viewer?.person.id)) return null;
  const messages = traceMessages[language].dispatch;
  return (
    <div class="acts">
      <ButtonLink href={routes.submissions()}>{messages.send}</ButtonLink>
      <form method="post" action={routes.openTask()}>
        <CsrfField />
        <input type="hidden" name="task" value="reconsider" />
        <input type="hidden" name="subject" value={nomination.id} />
        <Button kind="secondary">{messages.reconsider}</Button>
      </form>
    </div>
  );
};
