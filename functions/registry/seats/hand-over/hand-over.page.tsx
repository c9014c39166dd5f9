import type { Child } from "hono/jsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { LinkList } from "#functions/platform/components/link-list.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { seatMessages } from "#functions/votes/seats/seats.messages.ts";
import type { Seat, SeatHolder } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isVotingRole } from "#schemas/rules/votes/voting-seats.rules.ts";
import { appointPath } from "#schemas/work/obligation.ts";
import { registryMessages } from "../../registry.messages.ts";
import { noApproverMessages } from "../../second-approval/no-approver.messages.ts";
import { describeTermLimit } from "../term.messages.ts";
import { listOutgoingHolders } from "./hand-over.rules.ts";

type Props = {
  readonly seat: Seat;
  readonly organisation: string;
  /** The role's current holders. */
  readonly holders: readonly SeatHolder[];
  readonly form: FormState;
  /** Names of the possible second approvers, if approval is needed. */
  readonly approvers?: readonly string[];
  /** Identifies this rendering of the form, so that resubmitting it creates no second proposal. */
  readonly formVersion?: string;
  /** The form was posted after the last holder who could hand the role over had left. */
  readonly isTooLate?: boolean;
};

/** Renders the form that hands a role over from its holder to a successor, effective today. */
export function HandOverPage(props: Props) {
  const { language } = usePageContext();
  const { seat, organisation, holders, form } = props;
  const registryText = registryMessages[language];
  const messages = registryText.handOver;
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      {props.isTooLate === true && <Notice kind="warning" title={messages.notHandedOver} takesFocus />}
      <PageHead title={messages.title} lead={messages.lead(registryText.roleNames[seat.role], organisation)} />
      {holders.length > 0 && (
        <p class="action">
          <a href={routes.registryRoleEnd(seat.organisationId, seat.role)}>{messages.endWithoutSuccessor}</a>
        </p>
      )}
      <StandIns {...props} />
      <FormOrObstacle {...props} />
    </Layout>
  );
}

function StandIns({ seat, holders }: Props) {
  const { language } = usePageContext();
  const messages = registryMessages[language].handOver.standIns;
  const links = holders
    .filter(({ role }) => role.isStandIn)
    .map(({ person, role }) => ({
      href: `${routes.registryRoleEnd(seat.organisationId, seat.role)}?from=${person.id}`,
      title: messages.end(person.name),
      hint: describeTermLimit(role, language),
    }));
  if (links.length === 0) return null;

  return (
    <Notice kind="info" title={messages.title}>
      <p>{messages.next}</p>
      <LinkList items={links} />
    </Notice>
  );
}

function FormOrObstacle(props: Props) {
  const { language } = usePageContext();
  const messages = registryMessages[language].handOver;

  if (props.holders.length === 0)
    return <BlockedNotice title={messages.nobody} next={messages.nobodyNext} back={messages.back} />;
  if (listOutgoingHolders(props.holders).length === 0)
    return (
      <p class="action">
        <a href={appointPath(props.seat.organisationId, props.seat.role)}>{messages.standIns.appoint}</a>
      </p>
    );
  if (props.approvers?.length === 0)
    return (
      <BlockedNotice title={messages.alone} next={messages.aloneNext} back={messages.back}>
        {isVotingRole(props.seat.role) && <p>{noApproverMessages[language].nameDeputy}</p>}
      </BlockedNotice>
    );
  return <HandOverForm {...props} />;
}

type BlockedNoticeProps = {
  readonly title: string;
  readonly next: string;
  readonly back: string;
  readonly children?: Child;
};

/** Explains why the form is unavailable and what to do instead. */
const BlockedNotice = ({ title, next, back, children }: BlockedNoticeProps) => (
  <Notice kind="info" title={title}>
    <p>{next}</p>
    {children}
    <p class="action">
      <a href={routes.registry()}>{back}</a>
    </p>
  </Notice>
);

function HandOverForm({ seat, form, approvers, formVersion }: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = registryMessages[language].handOver;
  return (
    <ConfirmStep
      draftChoices
      action={pagePathname(pageContext)}
      submitLabel={approvers ? messages.propose : messages.act}
      {...(formVersion !== undefined && { values: { shown: formVersion } })}
      back={{ href: routes.registry(), label: messages.back }}
    >
      <FormFields form={form} />
      <p>{approvers ? messages.proposalConsequence(approvers.join("; ")) : messages.consequence}</p>
      {isVotingRole(seat.role) && <p>{seatMessages[language].handOver.before}</p>}
    </ConfirmStep>
  );
}
