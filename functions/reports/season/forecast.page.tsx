import { DataTable } from "#functions/platform/components/data-table.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import type { WaitingCount } from "#schemas/nominations/stage.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { seasonPath } from "#schemas/routes/season-path.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { sum } from "#schemas/values/sum.ts";
import { type DueDayForecast, topLateHolders } from "./forecast.rules.ts";
import { seasonMessages } from "./season.messages.ts";

/** Resolves a stage and organisation to the names of the responsible organisation and people. */
export type HolderNameResolver = (place: Pick<WaitingCount, "awaited" | "placeId">) => {
  readonly name: string;
  readonly people: readonly string[];
};

type Props = {
  readonly season?: Season | undefined;
  readonly year?: number | undefined;
  /** Undefined if there is too little history for a forecast. */
  readonly late: readonly DueDayForecast[] | undefined;
  readonly today: LocalDate;
  readonly nameOf: HolderNameResolver;
};

export function ForecastPage({ season, year, late, today, nameOf }: Props) {
  const { language, viewer } = usePageContext();
  const messages = seasonMessages[language].late;
  const overdue = sum((late ?? []).filter(({ due }) => due < today).map(({ count }) => count));
  const worst = (late ?? [])
    .filter(({ due }) => due >= today)
    .toSorted((entry, other) => other.expected - entry.expected)
    .at(0);
  const topHolders = worst ? topLateHolders(worst) : [];
  const round = (number: number) => Math.round(number);
  const topHoldersCount = sum(topHolders.map((entry) => entry.late));
  return (
    <Layout title={messages.title} width="board">
      <PageHead
        title={messages.title}
        caption={season?.name ?? (year === undefined ? undefined : seasonMessages[language].title(year))}
      />
      {late === undefined ? (
        <p>{messages.unknown}</p>
      ) : (
        <>
          {overdue > 0 && (
            <p>
              <strong>{messages.overdue(overdue)}</strong>
            </p>
          )}
          <p>
            {worst && round(worst.expected) > 0 ? (
              <strong>
                {messages.summary(round(worst.expected), worst.count, formatShortDate(worst.due))}{" "}
                {topHoldersCount > 0 && messages.held(topHolders.length, topHoldersCount)}
              </strong>
            ) : (
              messages.noneLate
            )}
          </p>
          {late.length > 0 && (
            <DataTable
              caption={messages.caption}
              columns={[
                { key: "due", title: messages.due },
                { key: "count", title: messages.count, numeric: true },
                { key: "expected", title: messages.expected, numeric: true },
                { key: "range", title: messages.between, numeric: true },
                { key: "places", title: messages.places },
              ]}
              rows={late.map((day) => ({
                due: <span class="date">{formatShortDate(day.due)}</span>,
                count: day.count,
                expected: day.due < today ? messages.isOverdue : round(day.expected),
                range: day.low === day.high || day.due < today ? "" : `${day.low}–${day.high}`,
                places: (
                  <ul>
                    {topLateHolders(day).map((place) => {
                      const { name, people } = nameOf(place);
                      const [first] = people;
                      const label = messages.place(name, people.join(", "), place.late);
                      const query = new URLSearchParams({ name: first ?? "" }).toString();
                      const isLink = first !== undefined && findDeskSeat(viewer);
                      return <li>{isLink ? <a href={`${routes.desk()}?${query}`}>{label}</a> : label}</li>;
                    })}
                  </ul>
                ),
              }))}
            />
          )}
          <p class="hint">{messages.how}</p>
        </>
      )}
      <div class="acts">
        <a href={season ? seasonPath(season) : routes.deskSeason() + (year === undefined ? "" : `?year=${year}`)}>
          {messages.back}
        </a>
      </div>
    </Layout>
  );
}
