import { writingMessages } from "#functions/nominations/achievement-report/writing.messages.ts";
import { freezeMessages } from "#functions/nominations/eligibility/freeze.messages.ts";
import { activeFreeze } from "#functions/nominations/eligibility/freeze.rules.ts";
import { findAwardRefusalSeat, isRefusable } from "#functions/nominations/stages/desk-actions.rules.ts";
import { ownCaseMessages } from "#functions/nominations/stages/own-case.messages.ts";
import { ActionList } from "#functions/platform/components/action-list.tsx";
import { PhoneLink } from "#functions/platform/components/phone-link.tsx";
import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { SummaryList, type SummaryRow } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { uiMessages } from "#functions/platform/messages/ui.messages.ts";
import { labelHelpActions } from "#functions/work/stalls/help.rules.ts";
import { formatStallReason, stallMessages } from "#functions/work/stalls/stalls.messages.ts";
import type { Instant, Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { findRevisingOfficeSeat, getStageTitles } from "#schemas/rules/provincial.rules.ts";
import { formatLongDate, formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import { workingDaysBetween } from "#schemas/values/working-days.ts";
import type { Deadline } from "#schemas/work/obligation.ts";
import type { NominationView } from "../status.rules.ts";
import { traceMessages } from "./trace.messages.ts";
import { describeWait, type HolderContact, isAlarming } from "./trace.rules.ts";

const shortDay = (at: Instant) => formatShortDate(toLocalDate(at));

/** Renders why a nomination waits, with whom, since and until when, and what the desk can do. */
export function TraceSection(view: NominationView) {
  const { language, viewer } = usePageContext();
  const { nomination, holder, trace, is, now } = view;
  if (!trace) return null;
  const messages = traceMessages[language];
  const ownCase = ownCaseMessages[language];
  const { people, since, remindedAt, deadline, stall, session, actions } = trace;
  const stage = nomination.route[nomination.current];
  const isWithAuthors = nomination.state === "returned" && !findRevisingOfficeSeat(nomination);
  const writer = isWithAuthors && view.names.people.find(({ id }) => id === nomination.writing?.personId);
  const mayPassOn = !session && trace.work?.kind !== "clusterConference";
  const meetingId = nomination.clusterVotes?.meetingId;
  const offersAwardRefusal =
    findAwardRefusalSeat(viewer, nomination) !== undefined &&
    isRefusable(nomination) &&
    !trace.isOwnCase &&
    !actions.some(({ href }) => href === routes.deskNominationRefuse(nomination.id));
  const rows: readonly SummaryRow[] = [
    {
      label: messages.stage,
      value:
        nomination.state === "returned"
          ? messages.revision
          : stage && getStageTitles(stage.name, nomination).title[language],
    },
    {
      label: messages.holder,
      value: (
        <>
          {holder?.organisationName}
          {people.length === 0 && !writer ? <div>{messages.nobody}</div> : people.map(renderContact)}
        </>
      ),
    },
    ...(writer ? [{ label: writingMessages[language].label, value: writer.name }] : []),
    { label: messages.since, value: formatLongDate(toLocalDate(since), language) },
    ...(deadline ? deadlineRows(deadline, now, language) : []),
    ...(remindedAt === undefined ? [] : [{ label: messages.reminded, value: shortDay(remindedAt) }]),
    ...(deadline && mayPassOn ? takeOverRows(deadline, now, language) : []),
  ];
  return (
    <section class="trace" aria-labelledby="trace">
      <h2 id="trace">
        {stall ? (
          <StateTag
            shape={isAlarming(stall) ? "alert" : "info"}
            text={formatStallReason(stall, nomination, language)}
          />
        ) : (
          describeWait(nomination, trace, language)
        )}
      </h2>
      <SummaryList rows={rows} />
      {view.otherDeciders && <p>{`${ownCase.lead} ${ownCase.others(view.otherDeciders)}`}</p>}
      {(is.desk || offersAwardRefusal || actions.length > 0) && (
        <div class="acts">
          <ActionList actions={labelHelpActions(actions, language)} isPrimary />
          {session && <a href={routes.session(session.id)}>{messages.seeSession}</a>}
          {is.desk && meetingId !== undefined && (
            <a href={routes.meeting(meetingId)}>{stallMessages[language].actions.meeting}</a>
          )}
          {is.desk && !trace.isOwnCase && (
            <a href={routes.deskNominationFreeze(nomination.id)}>
              {freezeMessages[language].links[activeFreeze(nomination) ? "lift" : "freeze"]}
            </a>
          )}
          {is.desk && view.season.allianceId !== undefined && (
            <a href={routes.registrySeason(view.season.id)}>{messages.changeSeasonDates}</a>
          )}
          {offersAwardRefusal && (
            <a href={routes.deskNominationRefuse(nomination.id)}>
              {freezeMessages[language].links[nomination.refusal ? "proposal" : "refuse"]}
            </a>
          )}
        </div>
      )}
    </section>
  );
}

const renderContact = ({ name, email, phone }: HolderContact) => (
  <div class="contact">
    <span>{name}</span>{" "}
    {phone && (
      <>
        <PhoneLink phone={phone} />{" "}
      </>
    )}
    {email !== undefined && <a href={`mailto:${email}`}>{email}</a>}
  </div>
);

type DueProps = {
  readonly deadline: Deadline;
  readonly now: Instant;
};

/** Renders the deadline in force with the time left, or marks it as missed. */
export function DueDate({ deadline: { due, isOverdue }, now }: DueProps) {
  const { language } = usePageContext();
  const days = workingDaysBetween(now, due);
  const left = uiMessages[language].daysLeft(days);
  return (
    <>
      {formatLongDate(toLocalDate(due), language)} –{" "}
      {isOverdue ? <StateTag shape="alert" text={days < 0 ? left : traceMessages[language].missed} /> : left}
    </>
  );
}

function deadlineRows(deadline: Deadline, now: Instant, language: Language): SummaryRow[] {
  const messages = traceMessages[language];
  const { due, originalDue = due, extensions = [] } = deadline;
  const moves = extensions.map(({ to, at, reason }) =>
    messages.extension(shortDay(to), shortDay(at), messages.extensionReasons[reason]),
  );
  const history = [shortDay(originalDue), ...moves].join("\n");
  return [
    { label: messages.due, value: <DueDate deadline={deadline} now={now} /> },
    ...(moves.length > 0 ? [{ label: messages.originalDue, value: history }] : []),
  ];
}

/** Says who has taken over from a silent holder, or who will once the deadline is missed. */
function takeOverRows({ passedOn, passesOn, isOverdue }: Deadline, now: Instant, language: Language): SummaryRow[] {
  const messages = traceMessages[language];
  if (passedOn) {
    const value = messages.passedSince(messages.fallbacks[passedOn.to], shortDay(passedOn.at));
    return [{ label: messages.passedOn, value }];
  }
  if (!isOverdue || !passesOn || passesOn.at < now) return [];
  // A province's own server has no desk, so the sweep asks an administrator.
  const { at } = passesOn;
  const to = passesOn.to === "desk" && usePageContext().ownAlliance ? "administrator" : passesOn.to;
  return to === "desk" || to === "administrator"
    ? [{ label: messages.ifSilent, value: messages.passesOn(messages.fallbacks[to], shortDay(at)) }]
    : [];
}
