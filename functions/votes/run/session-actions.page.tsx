import type { Child } from "hono/jsx";
import type { Instant } from "../../../schemas/primitives.ts";
import type { Session } from "../../../schemas/session.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import {
  ErrorSummary,
  type FieldError,
  TextArea,
  TextField,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { formatDateTime } from "../../../schemas/values/dates.ts";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { sessionActionMessages } from "./session-actions.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly session: Session;
  readonly formInput?: string;
  readonly problem?: "missing" | "long";
  /** Why the cancellation failed although the reason was valid. */
  readonly failure?: "changed" | "notBegun";
};

/** Renders the form for cancelling a session, with a required reason. */
export const CancelSessionPage = ({
  pageContext,
  session,
  formInput = "",
  problem,
  failure,
}: Props) => {
  const messages = sessionActionMessages[pageContext.language];
  const { cancel } = messages;
  const errors =
    problem === undefined ? [] : [{ field: "reason", message: cancel.errors[problem] }];
  const notice = {
    changed: messages.changed,
    notBegun: { title: cancel.notBegun, next: cancel.notBegunNext },
  };
  return (
    <SessionActionPage
      pageContext={pageContext}
      session={session}
      title={cancel.title}
      lead={cancel.lead}
      errors={errors}
    >
      {failure !== undefined && (
        <Notice kind="warning" title={notice[failure].title}>
          <p>{notice[failure].next}</p>
        </Notice>
      )}
      <ConfirmStep
        pageContext={pageContext}
        action={pagePathname(pageContext)}
        submitLabel={cancel.act}
        kind="danger"
        back={{ href: `/sessions/${session.id}`, label: messages.back }}
      >
        <TextArea
          language={pageContext.language}
          name="reason"
          label={cancel.reason}
          hint={cancel.reasonHint}
          errors={errors}
          value={formInput}
          rows={4}
        />
      </ConfirmStep>
    </SessionActionPage>
  );
};

type CloseSessionPageProps = {
  readonly pageContext: PageContext;
  readonly session: Session;
  readonly missing: number;
};

/** Renders the confirmation page for closing a session early. */
export const CloseSessionPage = ({ pageContext, session, missing }: CloseSessionPageProps) => {
  const messages = sessionActionMessages[pageContext.language];
  const { close } = messages;
  return (
    <SessionActionPage
      pageContext={pageContext}
      session={session}
      title={close.title}
      lead={close.lead(missing)}
    >
      <ConfirmStep
        pageContext={pageContext}
        action={pagePathname(pageContext)}
        submitLabel={close.act}
        back={{ href: `/sessions/${session.id}`, label: messages.back }}
      >
        <p>{close.consequence}</p>
      </ConfirmStep>
    </SessionActionPage>
  );
};

type ExtendSessionPageProps = {
  readonly pageContext: PageContext;
  readonly session: Session;
  readonly formInput: { readonly date: string; readonly time: string };
  /** The current closing time, submitted with the form to detect concurrent changes. */
  readonly from: Instant;
  readonly problem?: "date-unreadable" | "not-later" | "too-late";
  readonly changed?: boolean;
};

/** Renders the form for extending a session. */
export const ExtendSessionPage = (props: ExtendSessionPageProps) => {
  const { pageContext, session, formInput, from, problem, changed = false } = props;
  const { language } = pageContext;
  const messages = sessionActionMessages[language];
  const { extend } = messages;
  const errors = problem === undefined ? [] : [{ field: "date", message: extend.errors[problem] }];
  const fields = { language, errors };
  return (
    <SessionActionPage
      pageContext={pageContext}
      session={session}
      title={extend.title}
      lead={extend.lead(formatDateTime(from, language))}
      errors={errors}
    >
      {changed && (
        <Notice kind="warning" title={messages.changed.title}>
          <p>{messages.changed.next}</p>
        </Notice>
      )}
      <ConfirmStep
        pageContext={pageContext}
        action={pagePathname(pageContext)}
        submitLabel={extend.act}
        values={{ from }}
        back={{ href: `/sessions/${session.id}`, label: messages.back }}
      >
        <TextField
          {...fields}
          name="date"
          type="date"
          label={extend.date}
          value={formInput.date}
          width="medium"
        />
        <TextField
          {...fields}
          name="time"
          label={extend.time}
          hint={extend.timeHint}
          value={formInput.time}
          width="short"
          maxlength={5}
        />
        <p>{extend.consequence}</p>
      </ConfirmStep>
    </SessionActionPage>
  );
};

type RemindVotersPageProps = {
  readonly pageContext: PageContext;
  readonly session: Session;
  readonly changed: boolean;
};

/** Renders the confirmation page for reminding members who have not voted, without naming them. */
export const RemindVotersPage = ({ pageContext, session, changed }: RemindVotersPageProps) => {
  const messages = sessionActionMessages[pageContext.language];
  const { remind } = messages;
  const reminderCount = session.reminders?.length ?? 0;
  const back = `/sessions/${session.id}`;
  return (
    <SessionActionPage pageContext={pageContext} session={session} title={remind.title}>
      {changed && (
        <Notice kind="warning" title={messages.changed.title}>
          <p>{messages.changed.next}</p>
        </Notice>
      )}
      <p>{messages.lead}</p>
      {reminderCount > 0 && <p>{remind.earlier(reminderCount)}</p>}
      <ConfirmStep
        pageContext={pageContext}
        action={pagePathname(pageContext)}
        submitLabel={remind.act}
        values={{ number: String(reminderCount + 1) }}
        back={{ href: back, label: messages.back }}
      >
        <p>{remind.consequence}</p>
      </ConfirmStep>
    </SessionActionPage>
  );
};

type SessionActionPageProps = {
  readonly pageContext: PageContext;
  readonly session: Pick<Session, "id" | "title">;
  readonly title: string;
  readonly lead?: string;
  readonly errors?: readonly FieldError[];
  readonly children?: Child;
};

/** The shared layout of the session action pages. */
const SessionActionPage = ({
  pageContext,
  session,
  title,
  lead,
  errors,
  children,
}: SessionActionPageProps) => (
  <Layout pageContext={pageContext} title={title}>
    <ErrorSummary language={pageContext.language} errors={errors} />
    <PageHead title={title} caption={session.title} lead={lead} />
    {children}
  </Layout>
);

type SessionActionRefusedPageProps = Pick<SessionActionPageProps, "pageContext" | "session"> & {
  readonly title: string;
  readonly next: string;
};

/** Renders the page that explains why an action on a session was refused, with a link back. */
export const SessionActionRefusedPage = ({
  pageContext,
  session,
  title,
  next,
}: SessionActionRefusedPageProps) => (
  <Layout pageContext={pageContext} title={title}>
    <PageHead title={session.title} />
    <Notice kind="warning" title={title}>
      <p>{next}</p>
    </Notice>
    <ButtonLink href={`/sessions/${session.id}`} kind="secondary">
      {sessionActionMessages[pageContext.language].back}
    </ButtonLink>
  </Layout>
);
