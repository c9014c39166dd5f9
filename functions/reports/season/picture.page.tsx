import type { Child } from "hono/jsx";
import { deskMessages } from "#functions/desk/board/desk.messages.ts";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { Marks, markShapes } from "#functions/platform/components/marks.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { countMarks, scaleRuns } from "#functions/platform/pure/marks.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { type Axis, placeMilestones } from "./calendar.rules.ts";
import { seasonMessages } from "./season.messages.ts";
import type { PlaceTally, SeasonPicture, SeasonTally, Tally } from "./season.rules.ts";

const Legend = ({ lead, keys }: { readonly lead?: string; readonly keys: readonly (readonly [Child, string])[] }) => (
  <p class="facts legend">
    {lead}
    {keys.map(([shape, text]) => (
      <span class="date">
        <svg class="shape" viewBox="-1 -1 12 12" aria-hidden="true">
          {shape}
        </svg>{" "}
        {text}
      </span>
    ))}
  </p>
);

const Share = ({ awarded, nominated }: Tally) => (
  <span>
    <strong>{awarded}</strong>
    <span class="muted">/{nominated}</span>
  </span>
);

export const CalendarLegend = () => {
  const messages = seasonMessages[usePageContext().language].calendar;
  return (
    <Legend
      keys={[
        [<rect class="as-span" y="1" width="10" height="8" />, messages.intake],
        [<rect class="as-ink" x="4" width="1.4" height="10" />, messages.today],
        [markShapes.open(), messages.due],
      ]}
    />
  );
};

export const Timeline = ({
  season,
  axis,
  today,
}: {
  readonly season: SeasonTally;
  readonly axis: Axis;
  readonly today: LocalDate;
}) => {
  const messages = seasonMessages[usePageContext().language].calendar;
  const { all, labelled } = placeMilestones(season, axis);
  const dots = all.filter(({ kind }) => kind === "due");
  const start = axis(season.opens);
  // Within the intake, a whole line could strike through the last day's label.
  const isOpen = season.opens <= today && today <= season.closes;
  const todayParts = isOpen ? [0, 19].map((y) => ({ y, height: 5 })) : [{ height: 24 }];
  const description = [
    `${messages.intake} ${formatShortDate(season.opens)} – ${formatShortDate(season.closes)}`,
    ...dots.map(({ day }) => `${messages.due} ${formatShortDate(day)}`),
  ];
  return (
    <svg height="24" role="img" aria-label={description.join("; ")}>
      <rect
        class="as-span"
        x={`${start}%`}
        y="11"
        width={`${Math.max(...all.map(({ x }) => x)) - start}%`}
        height="2"
      />
      <rect class="as-span" x={`${start}%`} y="2" width={`${axis(season.closes) - start || 1}%`} height="20" rx="4" />
      {todayParts.map((part) => (
        <rect class="as-ink" x={`${axis(today)}%`} width="2" {...part} />
      ))}
      {dots.map(({ x }) => (
        <circle class="as-open" cx={`${x}%`} cy="12" r="8" />
      ))}
      {labelled.map(({ kind, day, x }) => (
        <text x={`${x}%`} y="17" {...(kind === "closes" ? { dx: -9, "text-anchor": "end" } : { dx: 12 })}>
          {formatShortDate(day).slice(0, 5)}
        </text>
      ))}
    </svg>
  );
};

/** A place with more than four rows of marks takes the whole width. */
const marksPerRow = { narrow: 17, wide: 70 };

type ProvincesProps = {
  readonly places: readonly PlaceTally[];
  readonly unit: number;
  readonly hrefOf: (province: string) => string | undefined;
};

export const ProvinceGrid = ({ places, unit, hrefOf }: ProvincesProps) => {
  const { language } = usePageContext();
  const { provinces: messages, states } = seasonMessages[language];
  return (
    <>
      <div class="slot-head">
        <h2>{messages.title(places.filter(({ province }) => province !== undefined).length)}</h2>
        <Legend
          lead={messages.unit(unit)}
          keys={[
            [markShapes.awarded(), states.awarded],
            [markShapes["not-awarded"](), states.notAwarded],
            [markShapes.open(), states.open],
            [markShapes.late(), states.late],
          ]}
        />
      </div>
      <ul class="roster provinces">
        {places.map((place) => {
          const { province, awarded, notAwarded, open, late } = place;
          const runs = scaleRuns(
            [
              ["awarded", awarded],
              ["not-awarded", notAwarded],
              ["open", open - late],
              ["late", late],
            ],
            unit,
          );
          const isWide = countMarks(runs) > 4 * marksPerRow.narrow;
          const href = province !== undefined && open > 0 ? hrefOf(province) : undefined;
          return (
            <li class={isWide ? "wide" : undefined}>
              {href === undefined ? <span>{province ?? messages.national}</span> : <a href={href}>{province}</a>}{" "}
              <Share {...place} />
              <Marks runs={runs} columns={isWide ? marksPerRow.wide : marksPerRow.narrow} />
              {late > 0 && <span class="marks">{deskMessages[language].pipeline.overdue(late)}</span>}
            </li>
          );
        })}
      </ul>
    </>
  );
};

const tallyKeys = ["nominated", "awarded", "notAwarded", "open", "late"] as const;

export const ProvinceTable = ({ places, total }: SeasonPicture) => {
  const { provinces, states, note } = seasonMessages[usePageContext().language];
  return (
    <>
      <DataTable
        caption={provinces.caption}
        columns={[
          { key: "name", title: provinces.name },
          ...tallyKeys.map((key) => ({ key, title: states[key], numeric: true })),
        ]}
        rows={places.map((place) => ({ ...place, name: place.province ?? provinces.national }))}
        total={{ ...total, name: provinces.sum }}
      />
      <p class="facts">{note}</p>
    </>
  );
};
