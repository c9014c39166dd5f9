import type { BallotBox, Mandate } from "../../../schemas/ballots/ballot-box.ts";
import type { Session } from "../../../schemas/session.ts";
import { DataTable } from "../../platform/components/data-table.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { LinkList } from "../../platform/components/link-list.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { StateTag } from "../../platform/components/state-tag.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { dateAndTime } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { awardTitle } from "../../nominations/past-awards.rules.ts";
import { opinionStory, type ToldOpinion } from "../opinion/opinion-story.rules.ts";
import { opinionWords } from "../opinion/opinion.messages.ts";
import { lastTie } from "../results.rules.ts";
import { candidatesOf, type ShownState } from "../../../schemas/rules/rounds.rules.ts";
import { sessionActWords } from "../run/session-acts.messages.ts";
import { asCounted } from "../seats.rules.ts";
import { SessionResultPart } from "./session-result.page.tsx";
import { sessionStory } from "./session-story.rules.ts";
import { stateShapes } from "./sessions.page.tsx";
import { sessionWords } from "./sessions.messages.ts";
import { Unreached } from "./unreached.page.tsx";

type Props = {
  readonly frame: Frame;
  readonly session: Session;
  readonly seasonName: string;
  readonly openedBy: string;
  /** The box of the round that is open or was last; undefined before the members were invited. */
  readonly box: BallotBox | undefined;
  /** The names of the people who acted on the session. */
  readonly names?: ReadonlyMap<string, string> | undefined;
  /** For whoever may run the session while it is open. */
  readonly run?: { readonly idle: boolean } | undefined;
  /** Whom no mail about the session has reached, for whoever may run it. */
  readonly unreached?: readonly string[];
  readonly shown: ShownState;
  /** What was just done. */
  readonly said?: SessionAct | undefined;
  readonly mandates?: readonly Pick<Mandate, "memberId" | "name" | "position">[];
  readonly opinions?: readonly ToldOpinion[];
  /** The viewer types in or compares papers of absent members. */
  readonly readsOpinions?: boolean;
};

/** An act on a session that its page can confirm; `elsewhere`: another one was to be opened over its list. */
export type SessionAct = "extend" | "remind" | "close" | "cancel" | "elsewhere";

/** One session: how many have voted while it is open, the whole result once it is announced. */
export const SessionPage = (props: Props) => {
  const {
    frame,
    session,
    seasonName,
    openedBy,
    box,
    run,
    said,
    shown,
    mandates = [],
    opinions = [],
    readsOpinions = false,
    names = new Map(),
  } = props;
  const { language } = frame;
  const papers = opinionStory(opinions, names, language);
  const words = sessionWords[language];
  const { show } = words;
  const members = box?.members ?? session.electorate.length;
  const ended = isEnded(props);
  return (
    <Layout frame={frame} title={session.title} width="board">
      <PageHead title={session.title} over={session.bodyName} />
      {said !== undefined && <Notice kind="done" title={sessionActWords[language][said].said} />}
      <State {...props} />
      <Unreached frame={frame} session={session} names={props.unreached} />
      <SummaryList
        rows={[
          {
            label: show.state,
            value: (
              <StateTag
                shape={ended ? "half" : stateShapes[shown]}
                text={ended ? show.ended : words.states[shown]}
              />
            ),
          },
          { label: show.season, value: seasonName },
          { label: show.opens, value: dateAndTime(session.opensAt, language) },
          {
            label: session.state === "open" && !ended ? show.closesBy : show.closes,
            value: dateAndTime(session.closesAt, language),
          },
          ...(session.round > 1 ? [{ label: show.round, value: String(session.round) }] : []),
          { label: show.members, value: String(session.electorate.length) },
          { label: show.turnout, value: show.turnoutOf(box?.cast ?? 0, members) },
          { label: show.openedBy, value: openedBy },
          ...(session.note === "" ? [] : [{ label: show.note, value: session.note }]),
          ...sessionStory(session, names, language),
          ...(papers.length === 0
            ? []
            : [{ label: opinionWords[language].story.label, value: papers.join(".\n") }]),
        ]}
      />
      {session.state === "open" && <p class="hint">{show.turnoutSecret}</p>}
      <SessionAbsence frame={frame} session={session} mandates={mandates} mayRead={readsOpinions} />
      {run && session.state === "open" && !ended && (
        <SessionActs frame={frame} session={session} idle={run.idle} called={shown === "called"} />
      )}
      {session.state === "announced" ? (
        <SessionResultPart language={language} session={session} />
      ) : (
        <DataTable
          caption={show.list}
          columns={[
            { key: "name", title: show.listColumns.name },
            { key: "award", title: show.listColumns.award },
            { key: "province", title: show.listColumns.province },
          ]}
          rows={candidatesOf(session, session.round).map(({ name, award, province }) => ({
            name,
            award: awardTitle(award, language),
            province,
          }))}
        />
      )}
    </Layout>
  );
};

/** No ballot is awaited any more, though the count has yet to say so. */
const isEnded = ({ session: { state, closedEarly, round }, box }: Props): boolean =>
  state === "open" &&
  (closedEarly?.round === round ||
    (box !== undefined && box.members > 0 && box.cast >= box.members));

const State = (props: Props) => {
  const { frame, session, names, shown } = props;
  const { show, states } = sessionWords[frame.language];
  switch (shown) {
    case "called":
      return (
        <Notice kind="info" title={states.called}>
          <p>{show.opensLater(dateAndTime(session.opensAt, frame.language))}</p>
        </Notice>
      );
    case "open":
      return isEnded(props) ? (
        <Notice kind="info" title={show.ended}>
          <p>{show.endedNext}</p>
        </Notice>
      ) : (
        <Notice kind="info" title={states.open}>
          <p>
            {session.round > 1
              ? show.secondRound(candidatesOf(session, session.round).length)
              : show.notYet}
          </p>
        </Notice>
      );
    case "tied":
      return (
        <Notice kind="info" title={states.tied}>
          <p>
            {show.tied(
              lastTie(session)
                ?.tied.map(({ name }) => name)
                .join("; ") ?? "",
            )}
          </p>
        </Notice>
      );
    case "counted":
      return <Notice kind="info" title={show.counting} />;
    case "cancelled":
      return <Cancelled frame={frame} session={session} names={names} />;
    case "announced":
      return null;
  }
};

const Cancelled = ({ frame, session, names }: Pick<Props, "frame" | "session" | "names">) => {
  const { language } = frame;
  const { cancel } = sessionActWords[language];
  const { cancelled } = session;
  return (
    <Notice kind="warning" title={sessionWords[language].show.cancelled}>
      {cancelled && (
        <>
          <p>
            {cancel.record(
              names?.get(cancelled.by) ?? cancelled.by,
              dateAndTime(cancelled.at, language),
            )}
          </p>
          <p class="detail">
            {cancel.recordReason}: {cancelled.reason}
          </p>
        </>
      )}
    </Notice>
  );
};

type SessionAbsenceProps = {
  readonly frame: Frame;
  readonly session: Session;
  /** Who stands in for whom in the round that is open or was last. */
  readonly mandates: readonly Pick<Mandate, "memberId" | "name" | "position">[];
  /** The viewer types in or compares written opinions. */
  readonly mayRead: boolean;
};

/** Who stands in for whom, never whether they voted; and the way to the written opinions. */
const SessionAbsence = ({ frame, session, mandates, mayRead }: SessionAbsenceProps) => {
  const words = sessionWords[frame.language].absence;
  const counted = session.results.at(-1);
  const { electorate } = counted ? asCounted(session, counted) : session;
  const memberOf = (id: string) => electorate.find(({ personId }) => personId === id)?.name ?? id;
  return (
    <>
      {mandates.length > 0 && (
        <>
          <h2>{words.deputies}</h2>
          <ul>
            {mandates.map(({ memberId, name, position }) => (
              <li>{words.standsIn(name, position, memberOf(memberId))}</li>
            ))}
          </ul>
        </>
      )}
      {mayRead && (
        <p>
          <a href={`/sessions/${session.id}/opinions`}>{words.opinions}</a>
        </p>
      )}
    </>
  );
};

type SessionActsProps = {
  readonly frame: Frame;
  readonly session: Session;
  /** Whether no ballot that is missing can matter. */
  readonly idle: boolean;
  /** Nobody can be late before the opening, so nobody is reminded. */
  readonly called: boolean;
};

/** What whoever runs an open session may do with it. */
const SessionActs = ({ frame, session, idle, called }: SessionActsProps) => {
  const words = sessionActWords[frame.language];
  const acts = [
    ...(idle ? (["close"] as const) : called ? [] : (["remind"] as const)),
    "extend" as const,
    ...(session.round === 1 ? (["cancel"] as const) : []),
  ];
  return (
    <section aria-labelledby="acts">
      <h2 id="acts">{words.heading}</h2>
      <LinkList
        items={acts.map((act) => ({
          href: `/sessions/${session.id}/${act}`,
          title: words[act].link,
          hint: words[act].hint,
        }))}
      />
    </section>
  );
};
