import { scoreRules } from "../../../schemas/catalogue/score-rules.ts";
import type { Cluster } from "../../../schemas/registry.ts";
import type { Criterion, Scale } from "../../../schemas/scale.ts";
import { Button, ButtonLink } from "../../platform/components/button.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { ErrorSummary, HiddenNonce } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SpreadsheetField, WrongCells } from "../../platform/components/spreadsheet.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { spreadsheetWords } from "../../platform/messages/spreadsheet.messages.ts";
import type { ReadScale } from "./scale-sheet.rules.ts";
import { scaleWords } from "./scale.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly cluster: Cluster;
  readonly year: number;
  readonly scale: Scale | undefined;
  /** That of the year before, as long as there is none. */
  readonly last: Scale | undefined;
  /** Why the file that was sent is no scale. */
  readonly problem?:
    | Exclude<ReadScale, { readonly outcome: "read" }>
    | { readonly outcome: "damaged" | "none" | "old" | "too-large" };
  readonly kept?: boolean;
};

/** By what the members of a cluster are scored in a year, and the ways to say it. */
export const ScalePage = (props: Props) => {
  const { frame, cluster, year, scale, last, problem, kept = false } = props;
  const { language } = frame;
  const words = scaleWords[language];
  const errors =
    problem && problem.outcome !== "wrong"
      ? [{ field: "file", message: messageOf(problem, language) }]
      : [];
  return (
    <Layout frame={frame} title={words.title(year)} width="board">
      <ErrorSummary language={language} errors={errors} />
      {problem?.outcome === "wrong" && (
        <WrongCells
          language={language}
          wrong={problem.wrong.map((one) => ({ ...one, right: words.wrong[one.problem] }))}
        />
      )}
      {kept && (
        <Notice kind="done" title={words.kept.title}>
          <p>{words.kept.next}</p>
        </Notice>
      )}
      <PageHead title={words.title(year)} over={cluster.name} lead={words.lead} />
      {scale ? (
        <Criteria frame={frame} title={words.title(year)} criteria={scale.criteria} />
      ) : (
        <p>{words.none}</p>
      )}
      {scale?.used ? (
        <Notice kind="info" title={words.used.title}>
          <p>{words.used.next}</p>
        </Notice>
      ) : (
        <>
          {last && <LastYear frame={frame} last={last} />}
          <Sending frame={frame} errors={errors} />
        </>
      )}
    </Layout>
  );
};

const messageOf = (
  problem: Exclude<NonNullable<Props["problem"]>, { readonly outcome: "wrong" }>,
  language: Frame["language"],
): string => {
  const words = scaleWords[language];
  return problem.outcome === "sum"
    ? words.sum(problem.sum)
    : { ...spreadsheetWords[language].unread, ...words.unread }[problem.outcome];
};

const Criteria = (props: {
  readonly frame: Frame;
  readonly title: string;
  readonly criteria: readonly Criterion[];
}) => {
  const words = scaleWords[props.frame.language];
  return (
    <DataTable
      caption={props.title}
      captionHidden
      columns={[
        { key: "name", title: words.columns.name },
        { key: "unit", title: words.columns.unit },
        { key: "target", title: words.columns.target },
        { key: "source", title: words.columns.source },
        { key: "most", title: words.columns.most, numeric: true },
      ]}
      rows={props.criteria.map(({ name, unit, target = "–", source, most }) => ({
        name,
        unit,
        target,
        source,
        most,
      }))}
      total={{ name: words.total, unit: "", target: "", source: "", most: scoreRules.whole }}
    />
  );
};

const LastYear = ({ frame, last }: { readonly frame: Frame; readonly last: Scale }) => {
  const words = scaleWords[frame.language];
  return (
    <section aria-labelledby="last">
      <h2 id="last">{words.last(last.year)}</h2>
      <Criteria frame={frame} title={words.last(last.year)} criteria={last.criteria} />
      <form method="post" enctype="multipart/form-data" action={pathOf(frame)}>
        <HiddenNonce frame={frame} />
        <div class="acts">
          <Button name="take" value="last">
            {words.takeOver(last.year)}
          </Button>
        </div>
      </form>
    </section>
  );
};

const Sending = (props: {
  readonly frame: Frame;
  readonly errors: readonly { readonly field: string; readonly message: string }[];
}) => {
  const { frame, errors } = props;
  const words = scaleWords[frame.language];
  return (
    <section aria-labelledby="change">
      <h2 id="change">{words.change}</h2>
      <p>{words.changeLead}</p>
      <p>
        <ButtonLink kind="secondary" href={`${pathOf(frame)}.xlsx`}>
          {words.get}
        </ButtonLink>
      </p>
      <form method="post" enctype="multipart/form-data" action={pathOf(frame)}>
        <HiddenNonce frame={frame} />
        <SpreadsheetField language={frame.language} errors={errors} />
        <div class="acts">
          <Button>{words.send}</Button>
        </div>
      </form>
    </section>
  );
};
