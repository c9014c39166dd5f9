import { meritMessages } from "#functions/nominations/achievement-report/merit.messages.ts";
import { normaliseMerit } from "#functions/nominations/achievement-report/merit.rules.ts";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { Form, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import { type StateOf, defineForm } from "#functions/platform/forms/form.rules.ts";
import type { NomineeKind } from "#schemas/catalogue/awards.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import { maxMeritChars } from "#schemas/nominations/merit.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { editMeritMessages } from "./edit-merit.messages.ts";

/** The desk's form for one awardee's merit line. The limit applies to the line as it is printed. */
export function meritForm(language: Language, kind: NomineeKind) {
  const { label, hint } = meritMessages[language];
  const options = { label, hint: hint(kind, maxMeritChars), maxChars: maxMeritChars, rows: 3 };
  const { control, read } = field.prose({ ...options, printed: true });
  return defineForm(language, {
    merit: field.optional({
      control,
      read: (input, name) =>
        read(new URLSearchParams({ [name]: normaliseMerit(input.get(name) ?? "") }), name, language),
    }),
  });
}

type Props = {
  readonly decision: Decision;
  readonly awardee: Awardee;
  readonly form: StateOf<typeof meritForm>;
};

/** Renders the desk's form for one awardee's merit line. */
export function EditMeritPage({ decision, awardee, form }: Props) {
  const { language } = usePageContext();
  const messages = editMeritMessages[language];
  const { nominationId, nominee, merit: stored = "" } = awardee;
  const isOpen = decision.state === "waiting";
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      {!isOpen && (
        <Notice kind="warning" title={messages.closed}>
          <p>{stored === "" ? messages.storedNone : messages.stored(stored)}</p>
        </Notice>
      )}
      <PageHead title={messages.title} caption={labelNominee(nominee)} lead={messages.lead} />
      <Form form={form} action={`${routes.decisionAmendment(decision.id, "merit")}?nomination=${nominationId}`}>
        <input type="hidden" name="seen" value={stored} />
        <FormFields form={form} />
        <div class="acts">
          {isOpen && <Button>{messages.save}</Button>}
          <a href={routes.decision(decision.id)}>{messages.back}</a>
        </div>
      </Form>
    </Layout>
  );
}
