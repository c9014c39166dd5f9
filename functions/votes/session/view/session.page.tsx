import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { BallotBox, Mandate } from "#schemas/ballots/ballot-box.ts";
import { routes } from "#schemas/routes/routes.ts";
import { remainingCandidates, withdrawnIds, type SessionDisplayState } from "#schemas/rules/votes/rounds.rules.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { summarizeOpinions, type OpinionSummary } from "../../opinion/opinion-summary.rules.ts";
import { opinionMessages } from "../../opinion/opinion.messages.ts";
import { findFinalTie } from "../../results/results.rules.ts";
import { ChangedVoters } from "../../seats/changed-voters/changed-voters.page.tsx";
import { SilentVoteNotice } from "../../turnout/silence.page.tsx";
import type { Silence } from "../../turnout/silence.rules.ts";
import { blocVoteMessages } from "../bloc-votes.messages.ts";
import { sessionActionMessages } from "../manage/session-actions.messages.ts";
import { meetingMessages } from "../meeting.messages.ts";
import { canCorrectMeeting, describeMeeting, withCorrectedMeeting } from "../meeting.rules.ts";
import { sessionMessages } from "../sessions.messages.ts";
import { CancelledNotice } from "./cancelled-notice.page.tsx";
import { NomineeList } from "./nominee-list.page.tsx";
import { labelOpenRound } from "./open-round.rules.ts";
import { OwnBallot } from "./own-ballot.page.tsx";
import { SessionAbsence, SessionActions } from "./session-actions.page.tsx";
import { buildSessionHistory } from "./session-history.rules.ts";
import { SessionResultSection, WinnersCard } from "./session-result.page.tsx";
import { labelSessionState, sessionStateShapes } from "./sessions.page.tsx";
import { UndeliveredMailNotice } from "./unreached.page.tsx";

type Props = {
  readonly session: Session;
  readonly seasonName: string;
  readonly openedBy: string;
  /** The ballot box of the current or last round. Undefined until the members are invited. */
  readonly silence?: Silence | undefined;
  readonly box: BallotBox | undefined;
  /** The names of the people who acted on the session. */
  readonly names?: ReadonlyMap<string, string> | undefined;
  /** Set if the session is open and the viewer may manage it. */
  readonly management?: { readonly canCloseEarly: boolean } | undefined;
  /**
   * Names of the people whose emails were not delivered. Shown only to those who manage the
   * session.
   */
  readonly unreached?: readonly string[];
  readonly mayManage?: boolean;
  readonly displayState: SessionDisplayState;
  /** The action to confirm in a notice. */
  readonly confirmedAction?: SessionAction | undefined;
  readonly mandates?: readonly Pick<Mandate, "memberId" | "name" | "position">[];
  readonly opinions?: readonly OpinionSummary[];
  /** The viewer may enter or check written opinions of absent members. */
  readonly readsOpinions?: boolean;
  readonly isLinkSent?: boolean;
};

/**
 * An action that the session page confirms in a notice. `elsewhere`: the user tried to open a new
 * session, but this one already covers the same nominations.
 */
export type SessionAction = "extend" | "remind" | "invite" | "close" | "cancel" | "elsewhere";

/** Renders a session: its turnout while it is open, and the full result once it is announced. */
export const SessionPage = (props: Props) => {
  const { language, viewer } = usePageContext();
  const {
    session,
    seasonName,
    openedBy,
    box,
    management,
    confirmedAction,
    displayState,
    mandates = [],
    opinions = [],
    readsOpinions = false,
    names = new Map(),
  } = props;
  const opinionSummary = summarizeOpinions(opinions, names, language);
  const messages = sessionMessages[language];
  const { show } = messages;
  const members = box?.members ?? session.electorate.length;
  const ended = hasVotingEnded(props);
  return (
    <Layout title={session.title} width="board">
      <PageHead title={session.title} caption={session.bodyName} />
      {confirmedAction !== undefined && (
        <Notice kind="done" title={sessionActionMessages[language][confirmedAction].success} />
      )}
      {session.state === "announced" && <WinnersCard session={session} />}
      <StateNotice {...props} />
      {session.state === "open" && !ended && <OwnBallot session={session} isSent={props.isLinkSent === true} />}
      {props.silence && <SilentVoteNotice silence={props.silence} title={session.title} />}
      <ChangedVoters voterChanges={session.voterChanges} />
      <UndeliveredMailNotice session={session} names={props.unreached} />
      <SummaryList
        rows={[
          {
            label: show.state,
            value: (
              <StateTag
                shape={ended ? "half" : sessionStateShapes[displayState]}
                text={ended ? show.ended : labelSessionState(session, displayState, language)}
              />
            ),
          },
          { label: show.season, value: seasonName },
          { label: show.opens, value: formatDateTime(session.opensAt, language) },
          {
            label: session.state === "open" && !ended ? show.closesBy : show.closes,
            value: formatDateTime(session.closesAt, language),
          },
          ...(session.round > 1 ? [{ label: show.round, value: String(session.round) }] : []),
          { label: show.members, value: String(session.electorate.length) },
          { label: show.turnout, value: show.turnoutOf(box?.cast ?? 0, members) },
          { label: show.openedBy, value: openedBy },
          ...(session.note === "" ? [] : [{ label: show.note, value: session.note }]),
          ...describeMeeting(withCorrectedMeeting(session), language),
          ...(session.meetingCorrections ?? []).map(({ by, at }) => ({
            label: meetingMessages[language].correct.corrected,
            value: `${names.get(by) ?? by}, ${formatDateTime(at, language)}`,
          })),
          ...buildSessionHistory(session, names, language),
          ...(opinionSummary.length === 0
            ? []
            : [
                {
                  label: opinionMessages[language].summary.label,
                  value: opinionSummary.join(".\n"),
                },
              ]),
        ]}
      />
      {session.state === "open" && (
        <p
          class="hint"
          data-open-round={displayState === "open" && !ended ? labelOpenRound(session) : undefined}
          data-member={viewer?.person.id}
        >
          {show.turnoutSecret}
        </p>
      )}
      {props.mayManage === true && canCorrectMeeting(session) && (
        <p>
          <a href={routes.sessionMeeting(session.id)}>{meetingMessages[language].correct.title}</a>
        </p>
      )}
      <SessionAbsence session={session} mandates={mandates} mayRead={readsOpinions} />
      {management && session.state === "open" && !ended && (
        <SessionActions
          session={session}
          canCloseEarly={management.canCloseEarly}
          isBeforeOpening={displayState === "called"}
          hasBallots={box !== undefined && box.cast > 0}
        />
      )}
      {session.state === "announced" ? (
        <SessionResultSection session={session} mayManage={props.mayManage === true} />
      ) : (
        <NomineeList session={session} />
      )}
    </Layout>
  );
};

/** Whether voting has ended although the session has not been counted yet. */
const hasVotingEnded = ({ session: { state, closedEarly, round }, box }: Props): boolean =>
  state === "open" &&
  (closedEarly?.round === round || (box !== undefined && box.members > 0 && box.cast >= box.members));

const StateNotice = (props: Props) => {
  const { language } = usePageContext();
  const { session, names, displayState } = props;
  const { show, states } = sessionMessages[language];
  const describeTie = session.allianceId === undefined ? show.tied : blocVoteMessages[language].tie.asked;
  switch (displayState) {
    case "called":
      return (
        <Notice kind="info" title={states.called}>
          <p>{show.opensLater(formatDateTime(session.opensAt, language))}</p>
        </Notice>
      );
    case "open":
      return hasVotingEnded(props) ? (
        <Notice kind="info" title={show.ended}>
          <p>{show.endedNext}</p>
        </Notice>
      ) : (
        <Notice kind="info" title={states.open}>
          <p>
            {session.round > 1 ? show.secondRound(remainingCandidates(session, session.round).length) : show.notYet}
          </p>
        </Notice>
      );
    case "tied":
      return (
        <Notice kind="info" title={labelSessionState(session, "tied", language)}>
          <p>
            {describeTie(
              findFinalTie(session)
                ?.tied.filter(({ nominationId }) => !withdrawnIds(session).has(nominationId))
                .map(({ name }) => name)
                .join("; ") ?? "",
            )}
          </p>
        </Notice>
      );
    case "counted":
      return <Notice kind="info" title={show.counting} />;
    case "cancelled":
      return <CancelledNotice session={session} names={names} />;
    case "announced":
      return null;
  }
};
