import type { Seat } from "../../../schemas/registry.ts";
import { RadioGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { isVotingRole } from "../../../schemas/rules/voting-seats.rules.ts";
import { registryMessages } from "../show/registry.messages.ts";
import type { EndRoleInput, vacancyAfterLeaving } from "./end-role.rules.ts";
import { endRoleMessages } from "./end-role.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly seat: Seat;
  readonly organisation: string;
  readonly holders: readonly { readonly id: string; readonly name: string }[];
  readonly form: EndRoleInput;
  /** The role that the organisation would be left without. */
  readonly vacancy: ReturnType<typeof vacancyAfterLeaving>;
  /** Names of the possible second approvers, if approval is needed. */
  readonly approvers?: readonly string[] | undefined;
  /** Identifies this rendering of the form, so that resubmitting it creates no second proposal. */
  readonly formVersion: string;
  /** URL of the page to return to. */
  readonly back: string;
  readonly canHandOver: boolean;
  readonly errors?: readonly (keyof EndRoleInput)[];
};

/** Renders the form that ends a role without a successor, warning about any vacancy it leaves. */
export const EndRolePage = (props: Props) => {
  const { pageContext, seat, organisation, holders, errors = [], vacancy, approvers } = props;
  const { language } = pageContext;
  const messages = endRoleMessages[language];
  const fieldErrors = errors.map((field) => ({ field, message: messages.errors[field] }));
  const blocker =
    (holders.length === 0 && ("nobody" as const)) ||
    (vacancy === "administrator" && ("last" as const)) ||
    (approvers?.length === 0 && ("alone" as const));
  return (
    <Layout pageContext={pageContext} title={messages.title}>
      <ErrorSummary language={language} errors={fieldErrors} />
      <PageHead
        title={messages.title}
        caption={`${registryMessages[language].roleNames[seat.role]}, ${organisation}`}
        lead={messages.lead}
      />
      {props.canHandOver && (
        <p>
          <a href={`/registry/roles/${seat.organisationId}/${seat.role}`}>{messages.handOver}</a>
        </p>
      )}
      {blocker ? (
        <Notice kind="info" title={messages[blocker]}>
          <p>{messages[`${blocker}Next`]}</p>
          <p>
            <a href={props.back}>{messages.back}</a>
          </p>
        </Notice>
      ) : (
        <>
          {vacancy && (
            <Notice kind="warning" title={messages.vacancyTitle}>
              <p>{messages.vacancy[vacancy]}</p>
            </Notice>
          )}
          <EndRoleForm {...props} fieldErrors={fieldErrors} />
        </>
      )}
    </Layout>
  );
};

type FormProps = Props & {
  readonly fieldErrors: readonly { readonly field: string; readonly message: string }[];
};

const EndRoleForm = ({
  pageContext,
  seat,
  holders,
  form,
  approvers,
  formVersion,
  back,
  fieldErrors,
}: FormProps) => {
  const { language } = pageContext;
  const messages = endRoleMessages[language];
  const shared = { language, errors: fieldErrors };
  const onlyHolderId = holders.length === 1 ? holders[0]?.id : undefined;
  return (
    <ConfirmStep
      pageContext={pageContext}
      action={pagePathname(pageContext)}
      submitLabel={approvers ? messages.propose : messages.act}
      kind="danger"
      values={{ shown: formVersion }}
      back={{ href: back, label: messages.back }}
    >
      <RadioGroup
        {...shared}
        name="from"
        label={messages.from}
        value={form.from === "" ? onlyHolderId : form.from}
        options={holders.map(({ id, name }) => ({ value: id, label: name }))}
      />
      <TextField
        {...shared}
        name="until"
        label={messages.until}
        hint={messages.untilHint}
        type="date"
        width="medium"
        value={form.until}
      />
      <TextField
        {...shared}
        name="reason"
        label={messages.reason}
        hint={messages.reasonHint}
        value={form.reason}
        maxlength={500}
      />
      <p>{approvers ? messages.proposed(approvers.join("; ")) : messages.consequence}</p>
      {isVotingRole(seat.role) && <p>{messages.voting}</p>}
    </ConfirmStep>
  );
};
