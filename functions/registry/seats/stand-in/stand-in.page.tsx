import { BulletList } from "#functions/platform/components/bullet-list.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { routes } from "#schemas/routes/routes.ts";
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
export function StandInPage(props: Props) {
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
          <BulletList items={current} />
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
}
