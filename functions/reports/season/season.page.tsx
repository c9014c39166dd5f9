import { stageOf } from "../../../schemas/catalogue/stages.ts";
import type { Instant, Language } from "../../../schemas/primitives.ts";
import type { Season } from "../../../schemas/registry.ts";
import type { Waiting } from "../../../schemas/stage.ts";
import { DataTable } from "../../platform/components/data-table.tsx";
import { SelectField } from "../../platform/components/field.tsx";
import { FilterRow } from "../../platform/components/filter-row.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { dateAndTime, shortDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { deskSeat } from "../../platform/pure/permissions.ts";
import type { DueDay } from "./forecast.rules.ts";
import { heldMost, type Stand } from "./season.rules.ts";
import { seasonWords } from "./season.messages.ts";

/** Whose turn it is, in words. */
export type PlaceNames = (place: Pick<Waiting, "awaited" | "placeId">) => {
  readonly name: string;
  readonly people: readonly string[];
};

type Props = {
  readonly frame: Frame;
  readonly at: Instant | undefined;
  readonly seasons: readonly Season[];
  readonly season: string;
  readonly stands: readonly Stand[];
  /** Absent where too little is known to tell. */
  readonly late: readonly DueDay[] | undefined;
  readonly nameOf: PlaceNames;
};

/** How many stand where and how old they are, as a picture with its figures, and what will be late. */
export const SeasonPage = (props: Props) => {
  const { frame, at, seasons, season } = props;
  const { language } = frame;
  const words = seasonWords[language];
  const all = { value: "", label: words.all };
  return (
    <Layout frame={frame} title={words.title} width="board">
      <PageHead
        title={words.title}
        lead={at === undefined ? words.none : words.lead(dateAndTime(at, language))}
      />
      {deskSeat(frame.viewer) && (
        <p>
          <a href="/desk">{words.desk}</a>
        </p>
      )}
      <FilterRow
        language={language}
        action="/desk/season"
        label={words.filter}
        filtered={season !== ""}
      >
        <SelectField
          language={language}
          name="season"
          label={words.season}
          value={season}
          options={[all, ...seasons.map(({ id, name }) => ({ value: id, label: name }))]}
        />
      </FilterRow>
      <Stands {...props} />
      <WillBeLate {...props} />
    </Layout>
  );
};

const titleOf = (awaited: Waiting["awaited"], language: Language): string =>
  awaited === "revision" ? seasonWords[language].stands.revision : stageOf(awaited).title[language];

const Stands = ({ frame: { language }, stands }: Props) => {
  const words = seasonWords[language].stands;
  const most = Math.max(1, ...stands.map(({ count }) => count));
  const sum = (numbers: readonly number[]) => numbers.reduce((all, one) => all + one, 0);
  // Noughts would hide the others, and on a phone each is a line.
  const figures = (byAge: readonly number[], count: number) => {
    const [a0 = "", a1 = "", a2 = "", a3 = ""] = byAge.map((some) => (some === 0 ? "" : some));
    return { count, a0, a1, a2, a3 };
  };
  const [a0 = "", a1 = "", a2 = "", a3 = ""] = words.ages;
  return (
    <section aria-labelledby="stands">
      <h2 id="stands">{words.title}</h2>
      <DataTable
        caption={words.caption}
        columns={[
          { key: "stage", title: words.stage },
          { key: "count", title: words.count, numeric: true },
          { key: "picture", title: words.picture },
          { key: "a0", title: a0, numeric: true },
          { key: "a1", title: a1, numeric: true },
          { key: "a2", title: a2, numeric: true },
          { key: "a3", title: a3, numeric: true },
        ]}
        rows={stands.map(({ awaited, byAge, count }) => ({
          stage: titleOf(awaited, language),
          picture: <Bar byAge={byAge} most={most} />,
          ...figures(byAge, count),
        }))}
        total={{
          stage: words.sum,
          picture: "",
          ...figures(
            [0, 1, 2, 3].map((age) => sum(stands.map(({ byAge }) => byAge[age] ?? 0))),
            sum(stands.map(({ count }) => count)),
          ),
        }}
      />
    </section>
  );
};

/** How dark an age is drawn. */
const shades = [0.25, 0.45, 0.7, 1] as const;

/** As long as the stage is full; what the figures beside it say. */
const Bar = ({ byAge, most }: { readonly byAge: readonly number[]; readonly most: number }) => (
  <svg class="bar-chart" viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
    {byAge.map((count, age) => {
      const before = byAge.slice(0, age).reduce((all, one) => all + one, 0);
      return count === 0 ? null : (
        <rect
          class="fill"
          x={(before / most) * 100}
          y="0"
          width={(count / most) * 100}
          height="10"
          fill-opacity={shades[age]}
        />
      );
    })}
  </svg>
);

const WillBeLate = ({ frame: { language, viewer }, late, nameOf }: Props) => {
  const words = seasonWords[language].late;
  const worst = (late ?? []).toSorted((one, two) => two.expected - one.expected).at(0);
  const held = worst ? heldMost(worst) : [];
  const whole = (number: number) => Math.round(number);
  const heldCount = held.reduce((sum, one) => sum + one.late, 0);
  return (
    <section aria-labelledby="late">
      <h2 id="late">{words.title}</h2>
      {late === undefined ? (
        <p>{words.unknown}</p>
      ) : (
        <>
          <p>
            {worst && whole(worst.expected) > 0 ? (
              <strong>
                {words.said(whole(worst.expected), worst.count, shortDate(worst.due))}{" "}
                {heldCount > 0 && words.held(held.length, heldCount)}
              </strong>
            ) : (
              words.calm
            )}
          </p>
          {late.length > 0 && (
            <DataTable
              caption={words.caption}
              columns={[
                { key: "due", title: words.due },
                { key: "count", title: words.count, numeric: true },
                { key: "expected", title: words.expected, numeric: true },
                { key: "range", title: words.between, numeric: true },
                { key: "places", title: words.places },
              ]}
              rows={late.map((day) => ({
                due: <span class="date">{shortDate(day.due)}</span>,
                count: day.count,
                expected: whole(day.expected),
                range: day.least === day.most ? "" : `${day.least}–${day.most}`,
                places: (
                  <ul>
                    {heldMost(day).map((place) => {
                      const { name, people } = nameOf(place);
                      const [first] = people;
                      const said = words.place(name, people.join(", "), place.late);
                      const query = new URLSearchParams({ name: first ?? "" }).toString();
                      const isLink = first !== undefined && deskSeat(viewer);
                      return <li>{isLink ? <a href={`/desk?${query}`}>{said}</a> : said}</li>;
                    })}
                  </ul>
                ),
              }))}
            />
          )}
          <p class="hint">{words.how}</p>
        </>
      )}
    </section>
  );
};
