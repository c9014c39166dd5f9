import { abridgeNames } from "#functions/platform/messages/long-list.messages.ts";
import type { Language } from "#schemas/primitives.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { seatMessages } from "../../seats/seats.messages.ts";
import { listSeatHandovers } from "../../seats/seats.rules.ts";
import { blocVoteMessages } from "../bloc-votes.messages.ts";
import { sessionActionMessages } from "../manage/session-actions.messages.ts";

type SessionFact = { readonly label: string; readonly value: string };

/**
 * Builds the summary rows for a session's agenda and history, such as extensions, seat handovers, reminders and the
 * chair's decision. `names` maps person ids to names.
 */
export function buildSessionHistory(
  session: Session,
  names: ReadonlyMap<string, string>,
  language: Language,
): SessionFact[] {
  const messages = sessionActionMessages[language].facts;
  const seatText = seatMessages[language];
  const formatTime = (time: string) => formatDateTime(time, language);
  const { agenda = [], extensions = [], cancelledBefore = [], keptBack, closedEarly, chairDecision } = session;
  const reminders = (session.reminders ?? []).filter(({ invitationsOnly }) => !invitationsOnly);
  return [
    ...(agenda.length === 0 ? [] : [{ label: messages.agenda, value: agenda.join("\n") }]),
    ...cancelledBefore.map(({ title, by, at: time, cast = 0, reason }) => ({
      label: messages.cancelledBefore,
      value: messages.cancelling(title, names.get(by) ?? by, formatTime(time), cast, reason),
    })),
    ...(keptBack
      ? [
          {
            label: messages.keptBack,
            value: `${abridgeNames(
              keptBack.nominees.map(({ name }) => name),
              language,
            )}\n${keptBack.reason}`,
          },
        ]
      : []),
    ...extensions.map(({ from, to, by, unreached, lostSeconds }) => ({
      label: messages.extended,
      value: messages.extension(
        formatTime(from),
        formatTime(to),
        lostSeconds !== undefined
          ? messages.outage(lostSeconds / 60)
          : unreached
            ? messages.unreached(unreached.join(", "))
            : (names.get(by) ?? by),
      ),
    })),
    ...listSeatHandovers(session).map(({ next, before, at: time }) => ({
      label: seatText.historyLabel,
      value: seatText.handoverLine(next, before, formatTime(time)),
    })),
    ...(reminders.length === 0 ? [] : [{ label: messages.reminded, value: messages.times(reminders.length) }]),
    ...(closedEarly
      ? [
          {
            label: messages.closedEarly,
            value: messages.early(formatTime(closedEarly.at), formatTime(closedEarly.from)),
          },
        ]
      : []),
    ...(chairDecision
      ? [
          {
            label: session.allianceId === undefined ? messages.chair : blocVoteMessages[language].tie.decision,
            value: `${messages.chairBy(chairDecision.name, formatTime(chairDecision.at))}\n${chairDecision.reason}`,
          },
        ]
      : []),
  ];
}
