import type { Instant, Language } from "../../../../schemas/primitives.ts";
import type { Cluster, Season } from "../../../../schemas/registry/registry.ts";
import type { SessionSummary } from "../../../../schemas/votes/session.ts";
import { ButtonLink } from "../../../platform/components/forms/button.tsx";
import { DataTable } from "../../../platform/components/data-table.tsx";
import { Layout, PageHead } from "../../../platform/components/layout.tsx";
import { type IconName, StateTag } from "../../../platform/components/state-tag.tsx";
import { usePageContext } from "../../../platform/components/use-page-context.ts";
import { formatDateTime } from "../../../../schemas/values/dates.ts";
import {
  sessionDisplayState,
  type SessionDisplayState,
} from "../../../../schemas/rules/votes/rounds.rules.ts";
import { OwnBallotForm } from "./own-ballot.page.tsx";
import { sessionMessages } from "../sessions.messages.ts";
import type { SilentVote } from "../../../../schemas/runtime/operation.ts";
import { routes } from "../../../../schemas/routes/routes.ts";
import { blocVoteMessages } from "../bloc-votes.messages.ts";
import { SilentVoteNotices } from "../../turnout/silence.page.tsx";

/** A season with its visible sessions and the bodies for which the viewer may open one. */
export type SeasonSessions = {
  readonly season: Season;
  readonly sessions: readonly SessionSummary[];
  readonly openable: readonly {
    readonly kind: "council" | "cluster";
    readonly name: string;
    readonly hasWaitingNominations: boolean;
  }[];
};

type Props = {
  readonly seasons: readonly SeasonSessions[];
  readonly now: Instant;
  /** The open sessions in which the viewer has a ballot. */
  readonly ownVotes?: readonly SessionSummary[];
  readonly silentVotes?: readonly SilentVote[];
  /** This year's clusters that the viewer leads, and whose scoring scale the viewer sets. */
  readonly ledClusters: readonly Cluster[];
  /** URL of the next page, with earlier sessions, if there is one. */
  readonly earlierUrl: string | undefined;
};

/** The icon shape of the status tag for each displayed session state. */
export const sessionStateShapes: Readonly<Record<SessionDisplayState, IconName>> = {
  called: "ring",
  open: "dot",
  tied: "half",
  counted: "half",
  announced: "tick",
  cancelled: "cross",
};

/** Renders the sessions that the viewer may see, by season, with links to open new ones. */
export const SessionsPage = ({
  seasons,
  now,
  ledClusters,
  earlierUrl,
  ownVotes = [],
  silentVotes = [],
}: Props) => {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = sessionMessages[language];
  const isOnlyPage = earlierUrl === undefined && !pageContext.path.includes("after=");
  return (
    <Layout title={messages.title} width="board">
      <PageHead title={messages.title} lead={messages.lead} />
      <SilentVoteNotices votes={silentVotes} />
      {ownVotes.map((session) => (
        <OwnBallotForm sessionId={session.id} title={session.title} />
      ))}
      {seasons.length === 0 && (
        <p class="empty">{isOnlyPage ? messages.none : messages.noneOnPage}</p>
      )}
      {seasons.map(({ season, sessions, openable }) => (
        <section aria-labelledby={season.id}>
          <h2 id={season.id}>{season.name}</h2>
          <DataTable
            caption={season.name}
            captionHidden
            empty={messages.noneInSeason}
            columns={[
              { key: "title", title: messages.columns.title },
              { key: "body", title: messages.columns.body },
              { key: "closes", title: messages.columns.closes },
              { key: "state", title: messages.columns.state },
            ]}
            rows={sessions.map((session) => ({
              title: <a href={routes.session(session.id)}>{session.title}</a>,
              body: session.bodyName,
              closes: formatDateTime(session.closesAt, language),
              state: (
                <StateTag
                  shape={sessionStateShapes[sessionDisplayState(session, now)]}
                  text={labelSessionState(session, sessionDisplayState(session, now), language)}
                />
              ),
            }))}
          />
          {openable.map(({ kind, name, hasWaitingNominations }) => (
            <div class="acts">
              <span>{hasWaitingNominations ? messages.waits : messages.noneWaits}</span>
              {hasWaitingNominations && (
                <ButtonLink
                  kind="secondary"
                  href={`${routes.newSession()}?season=${season.id}&body=${kind}`}
                >
                  {messages.open(name)}
                </ButtonLink>
              )}
            </div>
          ))}
        </section>
      ))}
      {earlierUrl !== undefined && (
        <p>
          <a href={earlierUrl}>{messages.earlier}</a>
        </p>
      )}
      {ledClusters.map(({ id, year, name }) => (
        <p>
          <a href={routes.registryClusterScale(year, id)}>{messages.scale(year, name)}</a>
        </p>
      ))}
      <details>
        <summary>{messages.power.title}</summary>
        <ul>
          {(["vote", "run", "written", "cancel", "seats"] as const).map((topic) => (
            <li>{messages.power[topic]}</li>
          ))}
        </ul>
      </details>
    </Layout>
  );
};

/** A bloc's tie waits for its province's reviewer, not for the chair. */
export const labelSessionState = (
  { allianceId }: Pick<SessionSummary, "allianceId">,
  state: SessionDisplayState,
  language: Language,
): string =>
  state === "tied" && allianceId !== undefined
    ? blocVoteMessages[language].tie.waiting
    : sessionMessages[language].states[state];
