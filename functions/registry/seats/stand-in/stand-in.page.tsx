import { BulletList } from "#functions/platform/components/bullet-list.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { LinkList } from "#functions/platform/components/link-list.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { routes } from "#schemas/routes/routes.ts";
import { registryMessages } from "../../registry.messages.ts";
import { standInMessages } from "./stand-in.messages.ts";
import { describeStandIn, type standInForm } from "./stand-in.rules.ts";

type Props = {
  readonly form: StateOf<typeof standInForm>;
  readonly hasSeats: boolean;
  readonly needsApproval: boolean;
  readonly votes: boolean;
  /** One line for each current or future stand-in. */
  readonly current: readonly string[];
  /** The viewer's own proposals of stand-ins that await their approval. */
  readonly proposals: readonly Proposal[];
  readonly isJustNamed: boolean;
};

/** Renders the form that names a stand-in, and those already named. */
export function StandInPage(props: Props) {
  const { language } = usePageContext();
  const { form, current, isJustNamed } = props;
  const messages = standInMessages[language];
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      {isJustNamed && <Notice kind="done" title={messages.named} />}
      <PageHead title={messages.title} lead={props.hasSeats ? messages.lead : messages.none} />
      {props.votes && <p>{messages.voting}</p>}
      {current.length > 0 && (
        <section aria-labelledby="current">
          <h2 id="current">{messages.current}</h2>
          <BulletList items={current} />
        </section>
      )}
      {props.proposals.length > 0 && <WaitingProposals proposals={props.proposals} />}
      {props.hasSeats && (
        <ConfirmStep draftChoices action={routes.standIn()} submitLabel={messages.act}>
          <FormFields form={form} />
          {props.needsApproval && <p>{messages.approval}</p>}
        </ConfirmStep>
      )}
    </Layout>
  );
}

function WaitingProposals({ proposals }: Pick<Props, "proposals">) {
  const { language } = usePageContext();
  const { roleNames } = registryMessages[language];
  const links = proposals.flatMap(({ id, seat, to, standsIn }) =>
    standsIn
      ? [
          {
            href: routes.registryProposal(id),
            title: describeStandIn(to.name, roleNames[seat.role], standsIn, language),
          },
        ]
      : [],
  );
  return (
    <section aria-labelledby="waiting">
      <h2 id="waiting">{standInMessages[language].waiting}</h2>
      <LinkList items={links} />
    </section>
  );
}
