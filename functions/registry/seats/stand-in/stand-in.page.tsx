import { Button } from "#functions/platform/components/forms/button.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { LinkList } from "#functions/platform/components/link-list.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import type { SeatHolder } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isDecidingRole } from "#schemas/rules/registry/seat-log.rules.ts";
import { registryMessages } from "../../registry.messages.ts";
import { standInMessages } from "./stand-in.messages.ts";
import { describeAbsence, describeStandIn, type standInForm, toTermKey } from "./stand-in.rules.ts";

/** One current or future term of a stand-in. */
export type ListedStandIn = SeatHolder & { readonly seatLabel: string; readonly isEndProposed: boolean };

type Props = {
  readonly form: StateOf<typeof standInForm>;
  readonly hasSeats: boolean;
  readonly needsApproval: boolean;
  readonly votes: boolean;
  readonly current: readonly ListedStandIn[];
  /** The viewer's own proposals of stand-ins that await their approval. */
  readonly proposals: readonly Proposal[];
  readonly said: "ended" | "named" | undefined;
  /** Nobody can approve the end that she has just asked for. */
  readonly lacksApprover?: boolean;
};

/** Renders the form that names a stand-in, and those already named. */
export function StandInPage(props: Props) {
  const { language } = usePageContext();
  const { form, current, said } = props;
  const messages = standInMessages[language];
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      {said && <Notice kind="done" title={messages[said]} />}
      {props.lacksApprover === true && (
        <Notice kind="problem" title={messages.notEnded}>
          <p>{messages.errors.nobody}.</p>
        </Notice>
      )}
      <PageHead title={messages.title} lead={props.hasSeats ? messages.lead : messages.none} />
      {props.votes && <p>{messages.voting}</p>}
      {current.length > 0 && (
        <section aria-labelledby="current">
          <h2 id="current">{messages.current}</h2>
          <ul class="tasks">
            {current.map((standIn) => (
              <StandInItem {...standIn} />
            ))}
          </ul>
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

function StandInItem({ person, role, seatLabel, isEndProposed }: ListedStandIn) {
  const { language } = usePageContext();
  const messages = standInMessages[language];
  const dates = describeAbsence(role, language);
  return (
    <li>
      <div>
        <strong>{person.name}</strong> ({person.email})
        <p class="hint">
          {seatLabel}: {dates}
        </p>
        {isEndProposed && <p>{messages.endWaits}</p>}
      </div>
      {!isEndProposed && <EndStandInButton person={person} role={role} />}
    </li>
  );
}

export function EndStandInButton({ person, role }: SeatHolder) {
  const { language } = usePageContext();
  const messages = standInMessages[language];
  return (
    <form method="post" action={routes.standIn()}>
      <CsrfField />
      <Button kind="secondary" name="end" value={toTermKey(role)}>
        {isDecidingRole(role.role) ? messages.proposeEnd : messages.end}
        <span class="hidden">{` – ${person.name}, ${describeAbsence(role, language)}`}</span>
      </Button>
    </form>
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
