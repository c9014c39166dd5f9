import { SubmitScope, Button } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { routes } from "#schemas/routes/routes.ts";
import { joinMessages } from "./join.messages.ts";
import type { joinForm } from "./join.rules.ts";

type Props = { readonly form: StateOf<typeof joinForm>; readonly hasRequested?: boolean };

/** Renders the join request form, which asks for the cooperative's and the applicant's details. */
export function JoinPage({ form, hasRequested = false }: Props) {
  const { language } = usePageContext();
  const messages = joinMessages[language];
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      <PageHead title={messages.title} lead={messages.lead} />
      <form method="post" action={routes.join()}>
        {hasRequested && <FormFields form={form} names={["corrects"]} />}
        <h2>{messages.aboutUnit}</h2>
        <FormFields form={form} names={["unit", "registrationNumber", "province", "place"]} />
        <h2>{messages.aboutYou}</h2>
        <FormFields form={form} names={["name", "position", "email", "phone"]} />
        <SubmitScope action={routes.join()}>
          <Button>{messages.next}</Button>
        </SubmitScope>
      </form>
    </Layout>
  );
}
