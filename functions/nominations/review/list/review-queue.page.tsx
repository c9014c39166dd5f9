import { DataTable } from "#functions/platform/components/data-table.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { shortAwardName } from "#schemas/catalogue/awards.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { isCountOverdue, sumCounts, isCountBlocked } from "#schemas/rules/open-counts.rules.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { AnswerRecordedNotice } from "../../dossier/view/dossier-parts.page.tsx";
import { parseReviewPath, pendingReviewsUrl } from "../../stages/waiting.rules.ts";
import { reviewListMessages } from "./review-list.messages.ts";
import { listKeptTables, type QueueRow } from "./review-queue.rules.ts";

export type QueueProps = {
  readonly rows: readonly QueueRow[];
  readonly alliances: readonly Organisation[];
  readonly now: Instant;
};

/** The most frequent awards get a column, and the rest share one. */
const maxAwardColumns = 3;

export function ReviewQueue({ rows, alliances, now }: QueueProps) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = reviewListMessages[language].queue;

  const all = rows.flatMap(({ counts }) => counts);
  const awards = listAwardsByFrequency(all);
  const named = awards.slice(0, maxAwardColumns);

  return (
    <section aria-labelledby="places" class="queue">
      <h2 id="places">{messages.title}</h2>
      <DataTable<string>
        kind="figures"
        caption={messages.title}
        captionHidden
        columns={[
          { key: "place", title: messages.place },
          ...named.map((key) => ({
            key,
            title: shortAwardName(key)[language],
            numeric: true,
            onPhone: "omitted" as const,
          })),
          ...(awards.length > named.length
            ? [{ key: "other", title: messages.other, numeric: true, onPhone: "omitted" as const }]
            : []),
          { key: "all", title: messages.all, numeric: true },
          { key: "due", title: messages.due },
        ]}
        rows={rows.map(({ path, allianceId, counts }) => ({
          place: <a href={`${pendingReviewsUrl(pageContext)}/${path}`}>{nameAlliance(alliances, allianceId)}</a>,
          ...countCells(counts, named),
          due: <EarliestDue counts={counts} now={now} />,
        }))}
        total={rows.length > 1 ? { place: messages.all, ...countCells(all, named) } : undefined}
      />
    </section>
  );
}

function listAwardsByFrequency(counts: readonly OpenCount[]) {
  return [...Map.groupBy(counts, ({ award }) => award)]
    .toSorted(([codeA, a], [codeB, b]) => sumCounts(b) - sumCounts(a) || codeA.localeCompare(codeB))
    .map(([award]) => award);
}

function countCells(counts: readonly OpenCount[], namedAwards: readonly OpenCount["award"][]) {
  const byColumn = Map.groupBy(counts, ({ award }) => (namedAwards.includes(award) ? award : "other"));
  return {
    ...Object.fromEntries([...byColumn].map(([key, part]) => [key, sumCounts(part)])),
    all: <strong>{sumCounts(counts)}</strong>,
  };
}

function nameAlliance(alliances: QueueProps["alliances"], allianceId: string): string {
  const alliance = alliances.find(({ id }) => id === allianceId);
  if (alliance?.kind === "provincial-alliance") return alliance.province;
  return alliance?.name ?? allianceId;
}

export function EarliestDue({ counts, now }: Pick<QueueRow, "counts"> & Pick<QueueProps, "now">) {
  const messages = reviewListMessages[usePageContext().language].queue;
  const [due] = counts.flatMap((count) => count.due ?? []).toSorted();
  const overdue = sumCounts(counts.filter((count) => isCountOverdue(count, now)));
  const held = sumCounts(counts.filter(isCountBlocked));
  return (
    <span>
      {due !== undefined && formatShortDate(due)}{" "}
      {overdue > 0 && <StateTag shape="alert" text={messages.overdue(overdue)} />}{" "}
      {held > 0 && <StateTag shape="pause" text={messages.held(held)} />}
    </span>
  );
}

/**
 * Confirms the answer that led here: `after` names one review, `approved` counts a table's, and `kept` names each table
 * in which some were held back.
 */
export function LastAnswerNotice({ query }: { readonly query: URLSearchParams }) {
  const pageContext = usePageContext();
  const messages = reviewListMessages[pageContext.language];
  const approved = query.get("approved") ?? "";
  const keptLinks = listKeptTables(query).map((table, index, all) => (
    <p class="action">
      <a href={`${pendingReviewsUrl(pageContext)}/${table}`}>
        {messages.kept}
        {all.length > 1 && ` (${index + 1})`}
      </a>
    </p>
  ));
  if (/^\d{1,3}$/u.test(approved))
    return (
      <Notice kind="done" title={messages.approved(Number(approved))}>
        {keptLinks}
      </Notice>
    );

  const after = query.get("after") ?? "";
  return (
    <>
      <AnswerRecordedNotice
        done={parseReviewPath(...after.split("/")) && `${pendingReviewsUrl(pageContext)}/${after}`}
      />
      {keptLinks}
    </>
  );
}
