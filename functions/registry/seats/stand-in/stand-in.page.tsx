import { routes } from "../../../../schemas/routes/routes.ts";
import { ConfirmStep } from "../../../platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "../../../platform/components/layout.tsx";
import { Notice } from "../../../platform/components/notice.tsx";
import { usePageContext } from "../../../platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "../../../platform/forms/form.page.tsx";
import type { StateOf } from "../../../platform/forms/form.rules.ts";
import { standInMessages } from "./stand-in.messages.ts";
import type { standInForm } from "./stand-in.rules.ts";

type Props = {
  readonly form: StateOf<typeof standInForm>;
  readonly hasSeats: boolean;
  readonly needsApproval: boolean;
  readonly votes: boolean;
  /** One line for each current or future stand-in. */
  readonly current: readonly string[];
  readonly notice: "named" | "proposed" | undefined;
};

/** Renders the form that names a stand-in, and those already named. */
export const StandInPage = (props: Props) => {
  const { language } = usePageContext();
  const { form, current, notice } = props;
  const messages = standInMessages[language];
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      {notice && <Notice kind="done" title={messages[notice]} />}
      <PageHead title={messages.title} lead={props.hasSeats ? messages.lead : messages.none} />
      {props.votes && <p>{messages.voting}</p>}
      {current.length > 0 && (
        <section aria-labelledby="current">
          <h2 id="current">{messages.current}</h2>
          <ul>
            {current.map((line) => (
              <li>{line}</li>
            ))}
          </ul>
        </section>
      )}
      {props.hasSeats && (
        <ConfirmStep draftChoices action={routes.standIn()} submitLabel={messages.act}>
          <FormFields form={form} />
          {props.needsApproval && <p>{messages.approval}</p>}
        </ConfirmStep>
      )}
    </Layout>
  );
};
