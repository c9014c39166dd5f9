import { nominationMessages } from "#functions/nominations/dossier/nomination.messages.ts";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { NominationView } from "./status.rules.ts";

export function TakeOverCard({ nomination: { id, writing, current }, names, takeOver }: NominationView) {
  const messages = nominationMessages[usePageContext().language].writing.takeOver;
  if (!takeOver || !writing) return null;
  const writer = names.people.find((person) => person.id === writing.personId);
  return (
    <section class="card" aria-labelledby="take-over">
      <h2 id="take-over">{messages.title(writer?.name ?? writing.personId)}</h2>
      <p>
        {messages.offer} {current === 0 ? messages.thenNoAppraisal : messages.thenNoComparison}{" "}
        {takeOver.lacksAppraiser && <strong>{messages.onlyReviewer}</strong>}
      </p>
      <form method="post" action={routes.nominationConfirm(id)}>
        <CsrfField />
        <input type="hidden" name="takeOver" value={writing.personId} />
        <Button kind="secondary">{messages.act}</Button>
      </form>
    </section>
  );
}
