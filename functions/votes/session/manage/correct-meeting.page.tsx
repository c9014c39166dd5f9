import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { UnsavedInput } from "#functions/platform/components/forms/unsaved-input.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { Session } from "#schemas/votes/session.ts";
import { MeetingFields } from "../meeting/meeting-fields.page.tsx";
import { meetingMessages } from "../meeting/meeting.messages.ts";

type Props = {
  readonly session: Session;
  readonly form: FormState;
  /** The session is announced or cancelled. */
  readonly isClosed: boolean;
};

/** Renders the form that corrects what the minutes will say about the meeting. */
export function CorrectMeetingPage({ session, form, isClosed }: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = meetingMessages[language].correct;
  const back = { href: routes.session(session.id), label: messages.back };
  return (
    <Layout title={messages.title}>
      {!isClosed && <FormProblems form={form} />}
      <PageHead title={messages.title} caption={session.title} lead={messages.lead} />
      {isClosed ? (
        <Notice kind="problem" title={messages.closed}>
          <p>{messages.closedNext}</p>
          {pageContext.postedForm && <UnsavedInput form={form} />}
          <p class="action">
            <a href={back.href}>{back.label}</a>
          </p>
        </Notice>
      ) : (
        <ConfirmStep form={form} action={routes.sessionMeeting(session.id)} submitLabel={messages.save} back={back}>
          <MeetingFields form={form} />
        </ConfirmStep>
      )}
    </Layout>
  );
}
