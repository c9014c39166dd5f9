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
import { dateAndTime } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { sessionActWords } from "./session-acts.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly session: Session;
  readonly typed?: string;
  readonly problem?: "missing" | "long";
  /** Why nothing was done, though the reason is good. */
  readonly stands?: "changed" | "notBegun";
};

/** Ends a session without a count, with a reason. */
export const CancelSessionPage = ({ frame, session, typed = "", problem, stands }: Props) => {
  const words = sessionActWords[frame.language];
  const { cancel } = words;
  const errors =
    problem === undefined ? [] : [{ field: "reason", message: cancel.errors[problem] }];
  const notice = {
    changed: words.changed,
    notBegun: { title: cancel.notBegun, next: cancel.notBegunNext },
  };
  return (
    <SessionActPage
      frame={frame}
      session={session}
      title={cancel.title}
      lead={cancel.lead}
      errors={errors}
    >
      {stands !== undefined && (
        <Notice kind="warning" title={notice[stands].title}>
          <p>{notice[stands].next}</p>
        </Notice>
      )}
      <ConfirmStep
        frame={frame}
        action={pathOf(frame)}
        act={cancel.act}
        kind="danger"
        back={{ href: `/sessions/${session.id}`, label: words.back }}
      >
        <TextArea
          language={frame.language}
          name="reason"
          label={cancel.reason}
          hint={cancel.reasonHint}
          errors={errors}
          value={typed}
          rows={4}
        />
      </ConfirmStep>
    </SessionActPage>
  );
};

type CloseSessionPageProps = {
  readonly frame: Frame;
  readonly session: Session;
  readonly missing: number;
};

/** Closes a session before its time, when no ballot that is missing can matter. */
export const CloseSessionPage = ({ frame, session, missing }: CloseSessionPageProps) => {
  const words = sessionActWords[frame.language];
  const { close } = words;
  return (
    <SessionActPage frame={frame} session={session} title={close.title} lead={close.lead(missing)}>
      <ConfirmStep
        frame={frame}
        action={pathOf(frame)}
        act={close.act}
        back={{ href: `/sessions/${session.id}`, label: words.back }}
      >
        <p>{close.then}</p>
      </ConfirmStep>
    </SessionActPage>
  );
};

type ExtendSessionPageProps = {
  readonly frame: Frame;
  readonly session: Session;
  readonly typed: { readonly date: string; readonly time: string };
  /** The closing that the form is about. */
  readonly from: Instant;
  readonly problem?: "date-unreadable" | "not-later" | "too-late";
  readonly changed?: boolean;
};

/** Moves the closing of a session. */
export const ExtendSessionPage = (props: ExtendSessionPageProps) => {
  const { frame, session, typed, from, problem, changed = false } = props;
  const { language } = frame;
  const words = sessionActWords[language];
  const { extend } = words;
  const errors = problem === undefined ? [] : [{ field: "date", message: extend.errors[problem] }];
  const fields = { language, errors };
  return (
    <SessionActPage
      frame={frame}
      session={session}
      title={extend.title}
      lead={extend.lead(dateAndTime(from, language))}
      errors={errors}
    >
      {changed && (
        <Notice kind="warning" title={words.changed.title}>
          <p>{words.changed.next}</p>
        </Notice>
      )}
      <ConfirmStep
        frame={frame}
        action={pathOf(frame)}
        act={extend.act}
        values={{ from }}
        back={{ href: `/sessions/${session.id}`, label: words.back }}
      >
        <TextField
          {...fields}
          name="date"
          type="date"
          label={extend.date}
          value={typed.date}
          width="medium"
        />
        <TextField
          {...fields}
          name="time"
          label={extend.time}
          hint={extend.timeHint}
          value={typed.time}
          width="short"
          maxlength={5}
        />
        <p>{extend.then}</p>
      </ConfirmStep>
    </SessionActPage>
  );
};

type RemindVotersPageProps = {
  readonly frame: Frame;
  readonly session: Session;
  readonly changed: boolean;
};

/** Reminds whoever has not voted, without saying who that is. */
export const RemindVotersPage = ({ frame, session, changed }: RemindVotersPageProps) => {
  const words = sessionActWords[frame.language];
  const { remind } = words;
  const times = session.reminders?.length ?? 0;
  const back = `/sessions/${session.id}`;
  return (
    <SessionActPage frame={frame} session={session} title={remind.title}>
      {changed && (
        <Notice kind="warning" title={words.changed.title}>
          <p>{words.changed.next}</p>
        </Notice>
      )}
      <p>{words.lead}</p>
      {times > 0 && <p>{remind.earlier(times)}</p>}
      <ConfirmStep
        frame={frame}
        action={pathOf(frame)}
        act={remind.act}
        values={{ number: String(times + 1) }}
        back={{ href: back, label: words.back }}
      >
        <p>{remind.then}</p>
      </ConfirmStep>
    </SessionActPage>
  );
};

type SessionActPageProps = {
  readonly frame: Frame;
  readonly session: Pick<Session, "id" | "title">;
  readonly title: string;
  readonly lead?: string;
  readonly errors?: readonly FieldError[];
  readonly children?: Child;
};

/** The page of one act on a session: what it means first, then its form. */
const SessionActPage = ({ frame, session, title, lead, errors, children }: SessionActPageProps) => (
  <Layout frame={frame} title={title}>
    <ErrorSummary language={frame.language} errors={errors} />
    <PageHead title={title} over={session.title} lead={lead} />
    {children}
  </Layout>
);

type RefusedProps = Pick<SessionActPageProps, "frame" | "session"> & {
  readonly title: string;
  readonly next: string;
};

/** That an act on a session changed nothing, why, and the way back. */
export const SessionActRefused = ({ frame, session, title, next }: RefusedProps) => (
  <Layout frame={frame} title={title}>
    <PageHead title={session.title} />
    <Notice kind="warning" title={title}>
      <p>{next}</p>
    </Notice>
    <ButtonLink href={`/sessions/${session.id}`} kind="secondary">
      {sessionActWords[frame.language].back}
    </ButtonLink>
  </Layout>
);
