import type { Session, SessionHead } from "../../../schemas/session.ts";
import { Button } from "../../platform/components/button.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { ErrorSummary, type FieldError, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { dateAndTime } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { EntryLists } from "../entry-lists.page.tsx";
import { voteWords } from "../votes.messages.ts";
import type { ReceiptStanding } from "./receipts.rules.ts";
import { receiptWords } from "./receipts.messages.ts";

type Props = {
  readonly frame: Frame;
  /** The session, when an address or a form names one that there is. */
  readonly session: SessionHead | undefined;
  readonly typed: { readonly session: string; readonly receipt: string };
  readonly errors?: readonly FieldError[];
  /** What was typed could be read, and no ballot has it. */
  readonly unknown?: boolean;
};

/** Asks for a receipt. It is posted, so that it stands in no address, history or log. */
export const ReceiptFormPage = ({ frame, session, typed, errors = [], unknown }: Props) => {
  const { language } = frame;
  const words = receiptWords[language];
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={errors} />
      {unknown === true && (
        <Notice kind="problem" title={words.unknownTitle}>
          <p>{words.unknown}</p>
          <p>{words.unknownNext}</p>
        </Notice>
      )}
      <PageHead title={words.title} lead={words.lead} />
      <form method="post" action="/receipts" autocomplete="off">
        {session ? (
          <>
            <input type="hidden" name="session" value={session.id} />
            <SummaryList
              rows={[{ label: words.session, value: `${session.title} – ${session.bodyName}` }]}
            />
          </>
        ) : (
          <TextField
            language={language}
            errors={errors}
            name="session"
            label={words.sessionCode}
            hint={words.sessionHint}
            value={typed.session}
          />
        )}
        <TextField
          language={language}
          errors={errors}
          name="receipt"
          label={words.receipt}
          hint={words.receiptHint}
          value={typed.receipt}
          width="medium"
          autocomplete="off"
        />
        <p class="hint">{words.keptNowhere}</p>
        <Button>{words.act}</Button>
      </form>
    </Layout>
  );
};

type Standing = Exclude<ReceiptStanding, { readonly standing: "unknown" }>;
type ReceiptStandingPageProps = {
  readonly frame: Frame;
  readonly session: Session;
  readonly found: Standing;
};

/** What became of the ballot of a receipt, and after the announcement how each answer was counted. */
export const ReceiptStandingPage = ({ frame, session, found }: ReceiptStandingPageProps) => {
  const { language } = frame;
  const words = receiptWords[language];
  const { title, kind, said, next } = told(frame, session, found);
  return (
    <Layout frame={frame} title={title}>
      <PageHead
        title={session.title}
        over={
          found.round > 1 ? `${session.bodyName} – ${words.round(found.round)}` : session.bodyName
        }
      />
      <Notice kind={kind} title={title}>
        <p>{said}</p>
        <p>{next}</p>
      </Notice>
      {found.standing === "counted" && (
        <>
          <Votes frame={frame} found={found} />
          <EntryLists
            language={language}
            session={session}
            own={new Set(found.votes.map(({ code }) => code))}
          />
        </>
      )}
      <p>
        <a href={`/receipts?session=${session.id}`}>{words.again}</a>
      </p>
    </Layout>
  );
};

const Votes = ({
  frame,
  found,
}: {
  readonly frame: Frame;
  readonly found: Extract<Standing, { readonly standing: "counted" }>;
}) => {
  const words = receiptWords[frame.language];
  const { choices } = voteWords[frame.language];
  return (
    <DataTable
      caption={words.votes}
      columns={[
        { key: "name", title: words.columns.name },
        { key: "choice", title: words.columns.choice },
        { key: "code", title: words.columns.code },
      ]}
      rows={found.votes.map(({ name, code, choice }) => ({
        name,
        choice: choice === undefined ? words.noVote : <strong>{choices[choice]}</strong>,
        code: choice === undefined ? words.noCode : <code>{code}</code>,
      }))}
    />
  );
};

const told = ({ language }: Frame, { closesAt }: Session, { standing }: Standing) => {
  const words = receiptWords[language];
  switch (standing) {
    case "waiting": {
      const next = words.waitingNext(dateAndTime(closesAt, language));
      return { kind: "info", title: words.waitingTitle, said: words.waiting, next } as const;
    }
    case "cancelled": {
      const { cancelledTitle: title, cancelled: said, cancelledNext: next } = words;
      return { kind: "warning", title, said, next } as const;
    }
    case "missing": {
      const { missingTitle: title, missing: said, missingNext: next } = words;
      return { kind: "problem", title, said, next } as const;
    }
    case "counted": {
      const { countedTitle: title, counted: said, countedNext: next } = words;
      return { kind: "done", title, said, next } as const;
    }
  }
};
