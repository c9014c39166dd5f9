import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import { blocMeetingMessages } from "./bloc-meeting.messages.ts";

export type MinutedMeeting = {
  readonly meeting: BlocMeeting;
  readonly minutes: readonly AcceptedFile[];
};

/** Tells a council member that the cluster met instead of voting by ballot. */
export function ConferenceMinutes({ meeting, minutes, at }: MinutedMeeting & { readonly at: string }) {
  const messages = blocMeetingMessages[usePageContext().language];
  return (
    <section>
      <h2>{messages.fromMeeting}</h2>
      <p>{messages.minutesLead(formatShortDate(meeting.date), meeting.present, meeting.members)}</p>
      {minutes.map(({ id, name }) => (
        <p class="action">
          <a href={`${at}/${id}`} target="_blank" rel="noopener">
            {messages.openMinutes(name)}
          </a>
        </p>
      ))}
    </section>
  );
}
