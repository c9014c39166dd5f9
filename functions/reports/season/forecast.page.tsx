import { DataTable } from "#functions/platform/components/data-table.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import { SilentVotesNotice } from "#functions/votes/turnout/silence.page.tsx";
import type { WaitingCount } from "#schemas/nominations/stage.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { seasonPath } from "#schemas/routes/season-path.ts";
import type { SilentVote } from "#schemas/runtime/operation.ts";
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
  /** The forecast leaves out the dossiers in a vote, so it names the votes that may fail. */
  readonly silentVotes: readonly SilentVote[];
  readonly today: LocalDate;
  readonly nameOf: HolderNameResolver;
};

export function ForecastPage({ season, year, late, ...facts }: Props) {
  const { language } = usePageContext();
  const messages = seasonMessages[language].late;
  const yearTitle = year === undefined ? undefined : seasonMessages[language].title(year);
  const yearPath = routes.deskSeason() + (year === undefined ? "" : `?year=${year}`);

  return (
    <Layout title={messages.title} width="board">
      <PageHead title={messages.title} caption={season?.name ?? yearTitle} />
      <SilentVotesNotice votes={facts.silentVotes} />
      {late === undefined ? <p>{messages.unknown}</p> : <Forecast {...facts} days={late} />}
      <div class="acts">
        <a href={season ? seasonPath(season) : yearPath}>{messages.back}</a>
      </div>
    </Layout>
  );
}

type ForecastProps = Pick<Props, "nameOf" | "silentVotes" | "today"> & { readonly days: readonly DueDayForecast[] };

function Forecast(props: ForecastProps) {
  const { days, today } = props;
  const messages = seasonMessages[usePageContext().language].late;
  const overdue = sum(days.filter(({ due }) => due < today).map(({ count }) => count));

  return (
    <>
      {overdue > 0 && (
        <p>
          <strong>{messages.overdue(overdue)}</strong>
        </p>
      )}
      <WorstDay {...props} />
      {days.length > 0 && <ForecastTable {...props} />}
      <p class="hint">{messages.how}</p>
    </>
  );
}

/** Names the coming deadline that most dossiers are expected to miss. */
function WorstDay({ days, today, silentVotes }: ForecastProps) {
  const messages = seasonMessages[usePageContext().language].late;
  const [worst] = days.filter(({ due }) => due >= today).toSorted((day, other) => other.expected - day.expected);
  const expectsLateness = worst !== undefined && Math.round(worst.expected) > 0;
  if (!expectsLateness) return silentVotes.length > 0 ? null : <p>{messages.noneLate}</p>;

  const topHolders = topLateHolders(worst);
  const lateAtTopHolders = sum(topHolders.map(({ late }) => late));
  return (
    <p>
      <strong>
        {messages.summary(Math.round(worst.expected), worst.count, formatShortDate(worst.due))}{" "}
        {lateAtTopHolders > 0 && messages.held(topHolders.length, lateAtTopHolders)}
      </strong>
    </p>
  );
}

function ForecastTable({ days, today, nameOf }: ForecastProps) {
  const messages = seasonMessages[usePageContext().language].late;
  return (
    <DataTable
      caption={messages.caption}
      columns={[
        { key: "due", title: messages.due },
        { key: "count", title: messages.count, numeric: true },
        { key: "expected", title: messages.expected, numeric: true },
        { key: "range", title: messages.between, numeric: true },
        { key: "places", title: messages.places, labelled: true, onPhone: "own-line" },
      ]}
      rows={days.map((day) => ({
        due: (
          <>
            <span class="date">{formatShortDate(day.due)}</span>{" "}
            {day.due < today && <StateTag shape="alert" text={messages.isOverdue} />}
          </>
        ),
        count: day.count,
        expected: day.due < today ? "" : Math.round(day.expected),
        range: day.low === day.high || day.due < today ? "" : `${day.low}–${day.high}`,
        places: <LateHolders day={day} nameOf={nameOf} />,
      }))}
    />
  );
}

function LateHolders({ day, nameOf }: Pick<Props, "nameOf"> & { readonly day: DueDayForecast }) {
  const { language, viewer } = usePageContext();
  const messages = seasonMessages[language].late;
  const holders = topLateHolders(day);
  if (holders.length === 0) return null;

  return (
    <ul>
      {holders.map((place) => {
        const { name, people } = nameOf(place);
        const [firstPerson] = people;
        const label = messages.place(name, people.join(", "), place.late);
        if (firstPerson === undefined || !findDeskSeat(viewer)) return <li>{label}</li>;

        const query = new URLSearchParams({ name: firstPerson }).toString();
        return (
          <li>
            <a href={`${routes.desk()}?${query}`}>{label}</a>
          </li>
        );
      })}
    </ul>
  );
}
