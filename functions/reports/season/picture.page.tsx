import type { Child } from "hono/jsx";
import { deskMessages } from "#functions/desk/board/desk.messages.ts";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { Fold } from "#functions/platform/components/fold.tsx";
import { Marks, markShapes } from "#functions/platform/components/marks.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { countMarks, scaleRuns } from "#functions/platform/pure/marks.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { sum } from "#schemas/values/sum.ts";
import { seasonMessages } from "./season.messages.ts";
import type { PlaceTally, SeasonPicture, SeasonTally, Tally } from "./season.rules.ts";
import { listSilentNames } from "./silent-provinces.rules.ts";

const Legend = ({ lead, keys }: { readonly lead: string; readonly keys: readonly (readonly [Child, string])[] }) => (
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

/** The days of the intake. A deadline within it is left out, because it would read as the last day. */
export function Intake({ season }: { readonly season: SeasonTally }) {
  const messages = seasonMessages[usePageContext().language].calendar;
  const { opens, closes, due } = season;
  const first = formatShortDate(opens).slice(0, opens.slice(0, 4) === closes.slice(0, 4) ? 5 : undefined);
  return (
    <div>
      <p class="facts">{`${messages.intake} ${first} – ${formatShortDate(closes)}`}</p>
      {due !== undefined && due > closes && <p class="facts">{`${messages.due} ${formatShortDate(due)}`}</p>}
    </div>
  );
}

/** A place with more than four rows of marks takes the whole width. */
const marksPerRow = { narrow: 17, wide: 70 };

type ProvincesProps = {
  readonly places: readonly PlaceTally[];
  readonly unit: number;
  readonly hrefOf: (province: string) => string | undefined;
  /** The page lists the provinces without nominations elsewhere. */
  readonly omitsSilent?: boolean;
};

export function ProvinceGrid({ places, unit, hrefOf, omitsSilent = false }: ProvincesProps) {
  const { language } = usePageContext();
  const { provinces: messages, states } = seasonMessages[language];
  const named = places.filter(({ nominated }) => nominated > 0);
  const silent = omitsSilent ? [] : listSilentNames(places);
  const count = named.filter(({ province }) => province !== undefined).length;
  return (
    <>
      <div class="slot-head">
        <h2>{count > 0 ? messages.title(count) : messages.national}</h2>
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
        {named.map((place) => {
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
      {silent.length > 0 && (
        <Fold title={messages.without(silent.length)}>
          <p>{silent.join(", ")}</p>
        </Fold>
      )}
    </>
  );
}

const tallyKeys = ["nominated", "awarded", "notAwarded", "open", "late"] as const;

export function ProvinceTable({ places, total }: SeasonPicture) {
  const { provinces, states, note } = seasonMessages[usePageContext().language];
  return (
    <>
      <DataTable
        kind="figures"
        caption={provinces.caption}
        columns={[
          { key: "name", title: provinces.name },
          ...tallyKeys.map((key) => ({ key, title: states[key], numeric: true })),
        ]}
        rows={places.map((place) => ({ ...place, name: place.province ?? provinces.national }))}
        total={{ ...total, late: sum(places.map(({ late }) => late)), name: provinces.sum }}
      />
      <p class="facts">{note}</p>
    </>
  );
}
