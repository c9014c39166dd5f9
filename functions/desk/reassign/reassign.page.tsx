import type { Nomination } from "../../../schemas/nomination.ts";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { nominationFormId } from "../../nominations/follow/desk-actions.rules.ts";
import { ReassignFields } from "../reassign-fields.page.tsx";
import { reassignFieldMessages } from "../reassign-fields.messages.ts";
import type { SeatChoice } from "./reassign.rules.ts";
import { reassignMessages } from "./reassign.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly nomination: Nomination;
  readonly holder: string;
  readonly choices: readonly SeatChoice[];
  readonly formInput?: { readonly to: string; readonly reason: string };
  readonly invalidFields?: readonly ("to" | "reason")[];
};

/** Renders the form that reassigns a review to another seat. */
export const ReassignPage = ({
  pageContext,
  nomination,
  holder,
  choices,
  formInput,
  invalidFields = [],
}: Props) => {
  const { language } = pageContext;
  const messages = reassignMessages[language];
  const errors = invalidFields.map((field) => ({
    field,
    message: reassignFieldMessages[language].errors[field],
  }));
  return (
    <Layout pageContext={pageContext} title={messages.title}>
      <ErrorSummary language={language} errors={errors} />
      <PageHead title={messages.title} lead={messages.lead(nomination.nominee.name, holder)} />
      <ConfirmStep
        pageContext={pageContext}
        action={pagePathname(pageContext)}
        submitLabel={messages.act}
        values={{ form: nominationFormId(nomination) }}
        back={{ href: "/desk", label: messages.back }}
      >
        <ReassignFields
          language={language}
          choices={choices}
          formInput={formInput}
          errors={errors}
        />
        <p>{messages.then}</p>
      </ConfirmStep>
    </Layout>
  );
};
