import type { Session } from "../../../schemas/session.ts";
import { CheckboxGroup, RadioGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { ErrorSummary, TextArea } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { dateAndTime } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import type { ChairError, ChairPaper } from "./chair.rules.ts";
import type { PlacePool } from "../../../schemas/rules/rounds.rules.ts";
import { publishedResults } from "../secrecy.rules.ts";
import { chairWords } from "./chair.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly session: Session;
  readonly paper: ChairPaper;
  readonly typed: { readonly chosen: readonly string[]; readonly reason: string };
  readonly errors: readonly ChairError[];
};

/** Asks the chair who of the equal nominees gets the places that are left, and why. */
export const DecideTiePage = ({ frame, session, paper, typed, errors: wrong }: Props) => {
  const { language } = frame;
  const words = chairWords[language];
  const errors = wrong.map((problem) => ({
    field: problem === "count" || problem === "kinds" ? "chosen" : "reason",
    message: words.errors[problem](paper.places),
  }));
  const due = session.chairWait?.due;
  const fields = { language, errors };
  const pools = (paper.pools ?? []).filter(({ places }) => places > 0);
  const describePool = ({ nominationIds, places }: PlacePool): string =>
    words.chooseAmong(
      places,
      session.candidates
        .filter(({ nominationId }) => nominationIds.includes(nominationId))
        .map(({ name }) => name)
        .join("; "),
    );
  const choice = {
    ...fields,
    name: "chosen",
    label: words.choose(paper.places),
    hint: [...(pools.length > 1 ? pools.map(describePool) : []), words.chooseHint].join(" "),
    options: session.candidates
      .filter(({ nominationId }) => paper.offered.includes(nominationId))
      .map(({ nominationId, name, organisationName, province }) => ({
        value: nominationId,
        label: name,
        hint: [organisationName, province].filter((fact) => fact !== name).join(" · "),
      })),
  };
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={errors} />
      <PageHead
        title={words.title}
        over={session.title}
        lead={words.lead(session.bodyName, paper.places)}
      />
      {due !== undefined && <p>{words.deadline(dateAndTime(due, language))}</p>}
      <Counts frame={frame} session={session} paper={paper} />
      <ConfirmStep frame={frame} action={pathOf(frame)} act={words.act}>
        {paper.places === 1 ? (
          <RadioGroup {...choice} value={typed.chosen[0]} />
        ) : (
          <CheckboxGroup {...choice} values={typed.chosen} />
        )}
        <TextArea
          {...fields}
          name="reason"
          label={words.reason}
          hint={words.reasonHint}
          value={typed.reason}
          rows={4}
        />
        <p>{words.then}</p>
      </ConfirmStep>
    </Layout>
  );
};

const numbers = ["agree", "disagree", "returned", "abstain", "absent"] as const;

/** One line for each nominee, with the numbers of every round beside each other. */
const Counts = ({ frame, session, paper }: Pick<Props, "frame" | "session" | "paper">) => {
  const { rounds, columns } = chairWords[frame.language];
  const candidates = session.candidates.filter(({ nominationId }) =>
    paper.offered.includes(nominationId),
  );
  const published = session.results.map((result) => ({
    round: result.round,
    counted: publishedResults(result),
  }));
  const counts = published.flatMap(({ round, counted }) =>
    numbers.map((number) => ({
      key: `${number}-${round}`,
      title:
        session.results.length === 1
          ? columns[number]
          : `${columns[number]}, ${columns.round.toLocaleLowerCase()} ${round}`,
      of: (id: string) => {
        const result = counted.find(({ nominationId }) => nominationId === id);
        if (!result || result.withheld) return "–";
        return number === "agree" ? `${result.agree}/${result.basis}` : String(result[number]);
      },
    })),
  );
  const scores = {
    key: "score",
    title: columns.score,
    of: (id: string) =>
      String(candidates.find(({ nominationId }) => nominationId === id)?.appraisedScore ?? "–"),
  };
  // On a phone every line is a card: what nobody answered, and a score nobody gave, is left out.
  const told = [...counts, scores].filter(({ of }) =>
    paper.offered.some((id) => !["0", "–"].includes(of(id))),
  );
  return (
    <DataTable
      caption={rounds}
      columns={[
        { key: "name", title: columns.name },
        ...told.map(({ key, title }) => ({ key, title, numeric: true })),
      ]}
      rows={candidates.map(({ nominationId, name }) => ({
        name,
        ...Object.fromEntries(told.map(({ key, of }) => [key, of(nominationId)])),
      }))}
    />
  );
};

type TieDecidedPageProps = {
  readonly frame: Frame;
  readonly session: Session;
  /** Something was sent that changed nothing. */
  readonly again: boolean;
};

/** What stands about a tie: the chair's decision, or that none is awaited any more. */
export const TieDecidedPage = ({ frame, session, again }: TieDecidedPageProps) => {
  const { language } = frame;
  const words = chairWords[language];
  const { chairDecision: decision } = session;
  if (!decision) {
    return (
      <Layout frame={frame} title={words.overTitle}>
        <PageHead title={session.title} over={session.bodyName} />
        <Notice kind="warning" title={words.overTitle}>
          <p>{words.over}</p>
        </Notice>
      </Layout>
    );
  }
  const chosen = session.candidates
    .filter(({ nominationId }) => decision.chosen.includes(nominationId))
    .map(({ name }) => name);
  return (
    <Layout frame={frame} title={words.doneTitle}>
      <PageHead title={session.title} over={session.bodyName} />
      <Notice kind={again ? "info" : "done"} title={words.doneTitle}>
        <p>{words.done(decision.name, dateAndTime(decision.at, language))}</p>
        {again && <p>{words.already}</p>}
      </Notice>
      <SummaryList
        rows={[
          { label: words.chosen, value: chosen.join("; ") },
          { label: words.reason, value: decision.reason },
        ]}
      />
      <p>{words.next}</p>
    </Layout>
  );
};
