import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { absenceRuleFor } from "../../seats/seats.rules.ts";
import { sessionActionMessages } from "../manage/session-actions.messages.ts";
import { findOpinionDeadline } from "../schedule.rules.ts";
import { sessionMessages } from "../sessions.messages.ts";

type Props = { readonly session: Session; readonly mayExtend: boolean; readonly now: Instant };

/** A late meeting must be extended before it closes, so that link is in no menu. */
export function ClosingTimes({ session, mayExtend, now }: Props) {
  const { language } = usePageContext();
  const { show, absence } = sessionMessages[language];
  const opinionsEnd = findOpinionDeadline(session);
  const describeOpinionsEnd = now > opinionsEnd ? absence.opinionsEnded : absence.opinionsEnd;

  return (
    <>
      {mayExtend && (
        <p class="action">
          <strong>{`${show.closes} ${formatDateTime(session.closesAt, language)}.`}</strong>{" "}
          <a href={routes.sessionExtend(session.id)}>{sessionActionMessages[language].extend.link}</a>
        </p>
      )}
      {absenceRuleFor(session).written === "counted" && (
        <p class="facts">{describeOpinionsEnd(formatDateTime(opinionsEnd, language))}</p>
      )}
    </>
  );
}
