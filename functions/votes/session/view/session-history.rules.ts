import { abridgeNames } from "#functions/platform/messages/long-list.messages.ts";
import type { Language } from "#schemas/primitives.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import type { RoundExtension } from "#schemas/votes/session-actions.ts";
import type { Session } from "#schemas/votes/session.ts";
import { seatMessages } from "../../seats/seats.messages.ts";
import { listSeatHandovers } from "../../seats/seats.rules.ts";
import { blocVoteMessages } from "../bloc-votes.messages.ts";
import { sessionActionMessages } from "../manage/session-actions.messages.ts";
import { formatAgenda } from "../meeting/agenda.rules.ts";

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
  const { agenda = [], extensions = [], cancelledBefore = [] } = session;
  const reminders = (session.reminders ?? []).filter(({ invitationsOnly }) => !invitationsOnly);

  return [
    ...(agenda.length === 0 ? [] : [{ label: messages.agenda, value: formatAgenda(agenda) }]),
    ...cancelledBefore.map(({ title, by, at: time, cast = 0, reason }) => ({
      label: messages.cancelledBefore,
      value: messages.cancelling(title, names.get(by) ?? by, formatTime(time), cast, reason),
    })),
    ...describeKeptBack(session, language),
    ...extensions.map((extension) => ({
      label: messages.extended,
      value: messages.extension(
        formatTime(extension.from),
        formatTime(extension.to),
        describeExtensionCause(extension, names, language),
      ),
    })),
    ...listSeatHandovers(session).map(({ next, before, at: time }) => ({
      label: seatText.historyLabel,
      value: seatText.handoverLine(next, before, formatTime(time)),
    })),
    ...(reminders.length === 0 ? [] : [{ label: messages.reminded, value: messages.times(reminders.length) }]),
    ...describeEarlyClosing(session, language),
    ...describeChairDecision(session, language),
  ];
}

function describeKeptBack({ keptBack }: Session, language: Language): SessionFact[] {
  if (!keptBack) return [];

  const names = keptBack.nominees.map(({ name }) => name);
  const label = sessionActionMessages[language].facts.keptBack;
  return [{ label, value: `${abridgeNames(names, language)}\n${keptBack.reason}` }];
}

function describeExtensionCause(
  { by, unreached, lostSeconds }: RoundExtension,
  names: ReadonlyMap<string, string>,
  language: Language,
): string {
  const messages = sessionActionMessages[language].facts;
  if (lostSeconds !== undefined) return messages.outage(lostSeconds / 60);
  if (unreached) return messages.unreached(unreached.join(", "));
  return names.get(by) ?? by;
}

function describeEarlyClosing({ closedEarly }: Session, language: Language): SessionFact[] {
  if (!closedEarly) return [];

  const messages = sessionActionMessages[language].facts;
  const value = messages.early(formatDateTime(closedEarly.at, language), formatDateTime(closedEarly.from, language));
  return [{ label: messages.closedEarly, value }];
}

function describeChairDecision({ chairDecision, allianceId }: Session, language: Language): SessionFact[] {
  if (!chairDecision) return [];

  const { name, at, reason } = chairDecision;
  const messages = sessionActionMessages[language].facts;
  const label = allianceId === undefined ? messages.chair : blocVoteMessages[language].tie.decision;
  return [{ label, value: `${messages.chairBy(name, formatDateTime(at, language))}\n${reason}` }];
}
