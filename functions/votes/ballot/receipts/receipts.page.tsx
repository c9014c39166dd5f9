import { DataTable } from "#functions/platform/components/data-table.tsx";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { FieldDefinition } from "#functions/platform/forms/field-types.rules.ts";
import { FormField, FormProblems } from "#functions/platform/forms/form.page.tsx";
import { type StateOf, defineForm } from "#functions/platform/forms/form.rules.ts";
import type { PageContext } from "#functions/platform/pure/page-context.ts";
import { LostWorkNotice } from "#functions/serving/middleware/lost-work.page.tsx";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { hasRoundFailed, withdrawnIds, roundCandidates } from "#schemas/rules/votes/rounds.rules.ts";
import type { LostWork } from "#schemas/runtime/operation.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import type { Session, SessionSummary } from "#schemas/votes/session.ts";
import { PublishedVoteLists } from "../../results/entry-lists.page.tsx";
import { describeRecusalGround } from "../../session/recusal.messages.ts";
import { voteMessages } from "../../session/votes.messages.ts";
import { FoldedAnswers } from "../answer-summary.page.tsx";
import { ballotMessages } from "../ballot.messages.ts";
import { receiptMessages } from "./receipts.messages.ts";
import { type ReceiptStatus, parseReceipt, parseSessionId } from "./receipts.rules.ts";

const readCode =
  (parse: (text: string) => string | undefined, error: string): FieldDefinition<string>["read"] =>
  (input, name) => {
    const value = parse(input.get(name) ?? "");
    return value === undefined ? { error } : { value };
  };

/** The form on which a voter looks up a receipt. */
export function receiptForm(language: Language) {
  const messages = receiptMessages[language];
  return defineForm(language, {
    session: {
      control: { kind: "text", label: messages.sessionCode, hint: messages.sessionHint },
      read: readCode(parseSessionId, messages.sessionWrong),
    },
    receipt: {
      control: {
        kind: "text",
        label: messages.receipt,
        hint: messages.receiptHint,
        width: "medium",
        autocomplete: "off",
      },
      read: readCode(parseReceipt, messages.receiptWrong),
    },
  });
}

type Props = {
  /** The session named by the URL or the form, if it exists. */
  readonly session: SessionSummary | undefined;
  readonly form: StateOf<typeof receiptForm>;
  /** The input was well-formed, but no ballot has this receipt. */
  readonly unknown?: boolean;
  readonly loss?: LostWork | undefined;
};

/** Renders the receipt form. It uses POST to keep the receipt out of URLs, browser history and logs. */
export function ReceiptFormPage({ session, form, unknown, loss }: Props) {
  const { language } = usePageContext();
  const messages = receiptMessages[language];
  return (
    <Layout title={messages.title} script="secret">
      <FormProblems form={form} />
      {unknown === true && (
        <Notice kind="problem" title={messages.unknownTitle}>
          <p>{messages.unknown}</p>
          <p>{messages.unknownNext(nameContact(session, language))}</p>
        </Notice>
      )}
      {loss && <LostWorkNotice loss={loss} missing="receipt" />}
      <PageHead title={messages.title} lead={messages.lead} />
      <form method="post" action={routes.receipts()} autocomplete="off">
        {session ? (
          <>
            <input type="hidden" name="session" value={session.id} />
            <SummaryList rows={[{ label: messages.session, value: `${session.title} – ${session.bodyName}` }]} />
          </>
        ) : (
          <FormField form={form} name="session" />
        )}
        <FormField form={form} name="receipt" />
        <p class="hint">{messages.privacyNote}</p>
        <Button>{messages.act}</Button>
      </form>
    </Layout>
  );
}

type KnownReceiptStatus = Exclude<ReceiptStatus, { readonly status: "unknown" }>;
type ReceiptStatusPageProps = {
  readonly session: Session;
  readonly result: KnownReceiptStatus;
};

/** Renders the status of a receipt's ballot and, after the announcement, how each of its votes was counted. */
export function ReceiptStatusPage({ session, result }: ReceiptStatusPageProps) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = receiptMessages[language];
  const { title, kind, body, next } = statusNotice(pageContext, session, result);
  return (
    <Layout title={title} script="secret">
      <PageHead
        title={session.title}
        caption={result.round > 1 ? `${session.bodyName} – ${messages.round(result.round)}` : session.bodyName}
      />
      <Notice kind={kind} title={title}>
        <p>{body}</p>
        <p>{next}</p>
      </Notice>
      {result.status === "counted" && (
        <>
          <FoldedAnswers
            candidates={roundCandidates(session, result.round)}
            answers={result.votes}
            render={(part) => {
              const ids = new Set(part.map(({ nominationId }) => nominationId));
              const votes = result.votes.filter(({ nominationId }) => ids.has(nominationId));
              return <CountedVotesTable session={session} result={{ ...result, votes }} />;
            }}
          />
          <PublishedVoteLists session={session} ownCodes={new Set(result.votes.map(({ code }) => code))} />
        </>
      )}
      <p class="action">
        <a href={`${routes.receipts()}?session=${session.id}`}>{messages.again}</a>
      </p>
    </Layout>
  );
}

function CountedVotesTable({
  session,
  result,
}: {
  readonly session: Session;
  readonly result: Extract<KnownReceiptStatus, { readonly status: "counted" }>;
}) {
  const { language } = usePageContext();
  const messages = receiptMessages[language];
  const { choices } = voteMessages[language];
  const withdrawn = withdrawnIds(session, result.round);
  const explainNoVote = (id: string) =>
    withdrawn.has(id)
      ? messages.withdrawn
      : describeRecusalGround(
          session,
          session.candidates.filter(({ nominationId }) => nominationId === id),
          language,
        );
  return (
    <DataTable
      caption={messages.votes}
      columns={[
        { key: "name", title: messages.columns.name },
        { key: "choice", title: messages.columns.choice, onPhone: "own-line" },
        { key: "code", title: messages.columns.code, labelled: true },
      ]}
      rows={result.votes.map(({ nominationId, name, code, choice }) => ({
        name,
        choice:
          choice === undefined ? messages.noVote(explainNoVote(nominationId)) : <strong>{choices[choice]}</strong>,
        code: choice === undefined ? messages.noCode : <code>{code}</code>,
      }))}
    />
  );
}

const nameContact = (session: SessionSummary | undefined, language: Language): string =>
  receiptMessages[language].contact[session?.allianceId === undefined ? "national" : "bloc"];

function statusNotice({ language }: PageContext, session: Session, { status, round }: KnownReceiptStatus) {
  const messages = receiptMessages[language];
  switch (status) {
    case "waiting": {
      const next = messages.waitingNext(formatDateTime(session.closesAt, language));
      return { kind: "info", title: messages.waitingTitle, body: messages.waiting, next } as const;
    }
    case "cancelled": {
      const { cancelledTitle: title, cancelled: body, cancelledNext: next } = messages;
      return { kind: "warning", title, body, next } as const;
    }
    case "missing": {
      const { missingTitle: title, missing: body } = messages;
      const next = messages.missingNext(nameContact(session, language));
      return { kind: "problem", title, body, next } as const;
    }
    case "counted":
    case "counted-in-secret": {
      const title = messages.countedTitle;
      const body = status === "counted" ? messages.counted : messages.countedInSecret;
      const next = status === "counted" ? messages.countedNext(nameContact(session, language)) : messages.maybeEmailed;
      if (!hasRoundFailed(session, round)) return { kind: "done", title, body, next } as const;
      return { kind: "warning", title, body: `${ballotMessages[language].failedRound} ${body}`, next } as const;
    }
  }
}
