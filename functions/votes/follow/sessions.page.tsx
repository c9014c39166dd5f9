import type { Instant } from "../../../schemas/primitives.ts";
import type { Cluster, Season } from "../../../schemas/registry.ts";
import type { SessionHead } from "../../../schemas/session.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { type ShapeName, StateTag } from "../../platform/components/state-tag.tsx";
import { dateAndTime } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { shownState, type ShownState } from "../../../schemas/rules/rounds.rules.ts";
import { sessionWords } from "./sessions.messages.ts";

/** A season with what the viewer may see and open in it. */
export type SeasonSessions = {
  readonly season: Season;
  readonly sessions: readonly SessionHead[];
  readonly openable: readonly {
    readonly kind: "council" | "cluster";
    readonly name: string;
    readonly waits: boolean;
  }[];
};

type Props = {
  readonly frame: Frame;
  readonly seasons: readonly SeasonSessions[];
  readonly now: Instant;
  /** The clusters of this year that the viewer leads, and for which the viewer says by what they score. */
  readonly leads: readonly Cluster[];
  /** Where earlier ones are, if there are any. */
  readonly earlier: string | undefined;
};

export const stateShapes: Readonly<Record<ShownState, ShapeName>> = {
  called: "ring",
  open: "dot",
  tied: "half",
  counted: "half",
  announced: "tick",
  cancelled: "cross",
};

/** The sessions that the viewer may see, by season, and the way to open another. */
export const SessionsPage = ({ frame, seasons, now, leads, earlier }: Props) => {
  const { language } = frame;
  const words = sessionWords[language];
  return (
    <Layout frame={frame} title={words.title} width="board">
      <PageHead title={words.title} lead={words.lead} />
      {seasons.length === 0 && <p class="empty">{words.none}</p>}
      {seasons.map(({ season, sessions, openable }) => (
        <section aria-labelledby={season.id}>
          <h2 id={season.id}>{season.name}</h2>
          <DataTable
            caption={season.name}
            captionHidden
            empty={words.none}
            columns={[
              { key: "title", title: words.columns.title },
              { key: "body", title: words.columns.body },
              { key: "closes", title: words.columns.closes },
              { key: "state", title: words.columns.state },
            ]}
            rows={sessions.map((session) => ({
              title: <a href={`/sessions/${session.id}`}>{session.title}</a>,
              body: session.bodyName,
              closes: dateAndTime(session.closesAt, language),
              state: (
                <StateTag
                  shape={stateShapes[shownState(session, now)]}
                  text={words.states[shownState(session, now)]}
                />
              ),
            }))}
          />
          {openable.map(({ kind, name, waits }) => (
            <div class="acts">
              <span>{waits ? words.waits : words.noneWaits}</span>
              {waits && (
                <ButtonLink
                  kind="secondary"
                  href={`/sessions/new?season=${season.id}&body=${kind}`}
                >
                  {words.open(name)}
                </ButtonLink>
              )}
            </div>
          ))}
        </section>
      ))}
      {earlier !== undefined && (
        <p>
          <a href={earlier}>{words.earlier}</a>
        </p>
      )}
      {leads.map(({ id, year, name }) => (
        <p>
          <a href={`/registry/clusters/${year}/${id}/scale`}>{words.scale(year, name)}</a>
        </p>
      ))}
      <section aria-labelledby="power">
        <h2 id="power">{words.power.title}</h2>
        <ul>
          {(["vote", "run", "written", "cancel", "seats"] as const).map((what) => (
            <li>{words.power[what]}</li>
          ))}
        </ul>
      </section>
    </Layout>
  );
};
