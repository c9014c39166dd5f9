import { DataTable } from "#functions/platform/components/data-table.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { formatFigure } from "#functions/platform/pure/number-input.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { publishedResults } from "../results/secrecy.rules.ts";
import { blocVoteMessages } from "../session/bloc-votes.messages.ts";
import { chairMessages } from "./chair.messages.ts";
import type { TieBreakOptions } from "./chair.rules.ts";

type Props = {
  readonly session: Session;
  readonly options: TieBreakOptions;
  readonly form: FormState;
};

/** Renders the form on which the chair chooses which tied nominees get the remaining places, and gives a reason. */
export function DecideTiePage({ session, options, form }: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = chairMessages[language];
  const due = session.chairWait?.due;
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      <PageHead
        title={messages.title}
        caption={session.title}
        lead={
          session.allianceId === undefined
            ? messages.lead(session.bodyName, options.places)
            : blocVoteMessages[language].tie.lead(session.bodyName)
        }
      />
      {due !== undefined && <p>{messages.deadline(formatDateTime(due, language))}</p>}
      <RoundCountsTable session={session} options={options} />
      <HoldNotice session={session} options={options} />
      <ConfirmStep action={pagePathname(pageContext)} submitLabel={messages.act}>
        <FormFields form={form} />
        <p>{messages.consequence}</p>
      </ConfirmStep>
    </Layout>
  );
}

function HoldNotice({ session, options }: Pick<Props, "session" | "options">) {
  const { hold } = chairMessages[usePageContext().language];
  const onHold = session.candidates.filter(({ nominationId }) => options.onHold.includes(nominationId));
  if (onHold.length === 0) return null;

  return (
    <Notice kind="warning" title={hold.title(onHold.map(({ name }) => name).join("; "))}>
      <p>{hold.consequence}</p>
    </Notice>
  );
}

const countFields = ["agree", "disagree", "returned", "abstain", "absent"] as const;

/** Renders one row per tied nominee, with the counts of every round side by side. */
function RoundCountsTable({ session, options }: Pick<Props, "session" | "options">) {
  const { language } = usePageContext();
  const { rounds, columns } = chairMessages[language];
  const candidates = session.candidates.filter(({ nominationId }) => options.offered.includes(nominationId));
  const published = session.results.map((result) => ({
    round: result.round,
    counted: publishedResults(session, result),
  }));
  const counts = published.flatMap(({ round, counted }) =>
    countFields.map((field) => ({
      key: `${field}-${round}`,
      title:
        session.results.length === 1
          ? columns[field]
          : `${columns[field]}, ${columns.round.toLocaleLowerCase()} ${round}`,
      cellFor: (id: string) => {
        const result = counted.find(({ nominationId }) => nominationId === id);
        if (!result || result.withheld) return "–";
        return field === "agree" ? `${result.agree}/${result.basis}` : String(result[field]);
      },
    })),
  );

  const scores = {
    key: "score",
    title: columns.score,
    cellFor: (id: string) => {
      const score = candidates.find(({ nominationId }) => nominationId === id)?.appraisedScore;
      return score === undefined ? "–" : formatFigure(score, language);
    },
  };

  // On a phone each row becomes a card, so omit columns that are zero or empty for every nominee.
  const visibleColumns = [...counts, scores].filter(({ cellFor }) =>
    options.offered.some((id) => !["0", "–"].includes(cellFor(id))),
  );

  return (
    <DataTable
      kind="figures"
      caption={rounds}
      columns={[
        { key: "name", title: columns.name },
        ...visibleColumns.map(({ key, title }) => ({ key, title, numeric: true })),
      ]}
      rows={candidates.map(({ nominationId, name }) => ({
        name,
        ...Object.fromEntries(visibleColumns.map(({ key, cellFor }) => [key, cellFor(nominationId)])),
      }))}
    />
  );
}

type TieDecidedPageProps = {
  readonly session: Session;
};

/** Renders the chair's decision on a tie, or a notice that a decision is no longer needed. */
export function TieDecidedPage({ session }: TieDecidedPageProps) {
  const { language } = usePageContext();
  const messages = chairMessages[language];
  const { chairDecision: decision } = session;
  if (!decision) return <TieOverPage session={session} />;

  const chosen = session.candidates
    .filter(({ nominationId }) => decision.chosen.includes(nominationId))
    .map(({ name, nominationId }) =>
      decision.runnersUp?.includes(nominationId) ? `${name} (${blocVoteMessages[language].tie.merit})` : name,
    );
  const heldBack = session.candidates.filter(
    ({ nominationId: id }) => decision.chosen.includes(id) && session.heldBack?.nominationIds.includes(id),
  );
  const title = session.allianceId === undefined ? messages.doneTitle : blocVoteMessages[language].tie.recorded;

  return (
    <Layout title={title}>
      <PageHead title={session.title} caption={session.bodyName} />
      <Notice kind="done" title={title}>
        <p>{messages.done(decision.name, formatDateTime(decision.at, language))}</p>
      </Notice>
      <SummaryList
        rows={[
          { label: messages.chosen, value: chosen.join("; ") },
          { label: messages.reason, value: decision.reason },
        ]}
      />
      {heldBack.length > 0 && <p>{messages.hold.heldBack(heldBack.map(({ name }) => name).join("; "))}</p>}
      <p>{messages.next}</p>
    </Layout>
  );
}

function TieOverPage({ session }: TieDecidedPageProps) {
  const { language } = usePageContext();
  const messages = chairMessages[language];
  return (
    <Layout title={messages.overTitle}>
      <PageHead title={session.title} caption={session.bodyName} />
      <Notice kind="warning" title={messages.overTitle}>
        <p>{messages.over}</p>
      </Notice>
    </Layout>
  );
}
