import type { Session } from "../../../schemas/session.ts";
import { CheckboxGroup, RadioGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { ErrorSummary, TextArea } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { formatDateTime } from "../../../schemas/values/dates.ts";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import type { TieBreakError, TieBreakOptions } from "./chair.rules.ts";
import type { PlacePool } from "../../../schemas/rules/rounds.rules.ts";
import { publishedResults } from "../secrecy.rules.ts";
import { chairMessages } from "./chair.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly session: Session;
  readonly options: TieBreakOptions;
  readonly formInput: { readonly chosen: readonly string[]; readonly reason: string };
  readonly errors: readonly TieBreakError[];
};

/**
 * Renders the form on which the chair chooses which tied nominees get the remaining places, and
 * gives a reason.
 */
export const DecideTiePage = ({
  pageContext,
  session,
  options,
  formInput,
  errors: problems,
}: Props) => {
  const { language } = pageContext;
  const messages = chairMessages[language];
  const errors = problems.map((problem) => ({
    field: problem === "count" || problem === "kinds" ? "chosen" : "reason",
    message: messages.errors[problem](options.places),
  }));
  const due = session.chairWait?.due;
  const fields = { language, errors };
  const pools = (options.pools ?? []).filter(({ places }) => places > 0);
  const describePool = ({ nominationIds, places }: PlacePool): string =>
    messages.chooseAmong(
      places,
      session.candidates
        .filter(({ nominationId }) => nominationIds.includes(nominationId))
        .map(({ name }) => name)
        .join("; "),
    );
  const choice = {
    ...fields,
    name: "chosen",
    label: messages.choose(options.places),
    hint: [...(pools.length > 1 ? pools.map(describePool) : []), messages.chooseHint].join(" "),
    options: session.candidates
      .filter(({ nominationId }) => options.offered.includes(nominationId))
      .map(({ nominationId, name, organisationName, province }) => ({
        value: nominationId,
        label: name,
        hint: [organisationName, province].filter((fact) => fact !== name).join(" · "),
      })),
  };
  return (
    <Layout pageContext={pageContext} title={messages.title}>
      <ErrorSummary language={language} errors={errors} />
      <PageHead
        title={messages.title}
        caption={session.title}
        lead={messages.lead(session.bodyName, options.places)}
      />
      {due !== undefined && <p>{messages.deadline(formatDateTime(due, language))}</p>}
      <RoundCountsTable pageContext={pageContext} session={session} options={options} />
      <ConfirmStep
        pageContext={pageContext}
        action={pagePathname(pageContext)}
        submitLabel={messages.act}
      >
        {options.places === 1 ? (
          <RadioGroup {...choice} value={formInput.chosen[0]} />
        ) : (
          <CheckboxGroup {...choice} values={formInput.chosen} />
        )}
        <TextArea
          {...fields}
          name="reason"
          label={messages.reason}
          hint={messages.reasonHint}
          value={formInput.reason}
          rows={4}
        />
        <p>{messages.consequence}</p>
      </ConfirmStep>
    </Layout>
  );
};

const countFields = ["agree", "disagree", "returned", "abstain", "absent"] as const;

/** Renders one row per tied nominee, with the counts of every round side by side. */
const RoundCountsTable = ({
  pageContext,
  session,
  options,
}: Pick<Props, "pageContext" | "session" | "options">) => {
  const { rounds, columns } = chairMessages[pageContext.language];
  const candidates = session.candidates.filter(({ nominationId }) =>
    options.offered.includes(nominationId),
  );
  const published = session.results.map((result) => ({
    round: result.round,
    counted: publishedResults(result),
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
    cellFor: (id: string) =>
      String(candidates.find(({ nominationId }) => nominationId === id)?.appraisedScore ?? "–"),
  };
  // On a phone each row becomes a card, so omit columns that are zero or empty for every nominee.
  const visibleColumns = [...counts, scores].filter(({ cellFor }) =>
    options.offered.some((id) => !["0", "–"].includes(cellFor(id))),
  );
  return (
    <DataTable
      caption={rounds}
      columns={[
        { key: "name", title: columns.name },
        ...visibleColumns.map(({ key, title }) => ({ key, title, numeric: true })),
      ]}
      rows={candidates.map(({ nominationId, name }) => ({
        name,
        ...Object.fromEntries(
          visibleColumns.map(({ key, cellFor }) => [key, cellFor(nominationId)]),
        ),
      }))}
    />
  );
};

type TieDecidedPageProps = {
  readonly pageContext: PageContext;
  readonly session: Session;
  /** The user submitted the form, but it changed nothing. */
  readonly isRepeatSubmission: boolean;
};

/** Renders the chair's decision on a tie, or a notice that a decision is no longer needed. */
export const TieDecidedPage = ({
  pageContext,
  session,
  isRepeatSubmission,
}: TieDecidedPageProps) => {
  const { language } = pageContext;
  const messages = chairMessages[language];
  const { chairDecision: decision } = session;
  if (!decision) {
    return (
      <Layout pageContext={pageContext} title={messages.overTitle}>
        <PageHead title={session.title} caption={session.bodyName} />
        <Notice kind="warning" title={messages.overTitle}>
          <p>{messages.over}</p>
        </Notice>
      </Layout>
    );
  }
  const chosen = session.candidates
    .filter(({ nominationId }) => decision.chosen.includes(nominationId))
    .map(({ name }) => name);
  return (
    <Layout pageContext={pageContext} title={messages.doneTitle}>
      <PageHead title={session.title} caption={session.bodyName} />
      <Notice kind={isRepeatSubmission ? "info" : "done"} title={messages.doneTitle}>
        <p>{messages.done(decision.name, formatDateTime(decision.at, language))}</p>
        {isRepeatSubmission && <p>{messages.already}</p>}
      </Notice>
      <SummaryList
        rows={[
          { label: messages.chosen, value: chosen.join("; ") },
          { label: messages.reason, value: decision.reason },
        ]}
      />
      <p>{messages.next}</p>
    </Layout>
  );
};
