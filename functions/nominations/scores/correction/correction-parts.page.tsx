import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isOwnDeskCase } from "#schemas/rules/registry/own-case.rules.ts";
import { scoreCorrectionMessages } from "./score-correction.messages.ts";
import { findScoreCorrectorSeat, findScoreLock } from "./score-correction.rules.ts";

/** Leads those who may correct a score to its form, or to the correction that waits. */
export function CorrectScoreLink({ nomination }: { readonly nomination: ListedNomination }) {
  const { language, viewer } = usePageContext();
  const messages = scoreCorrectionMessages[language];
  if (!viewer || !findScoreCorrectorSeat(viewer, nomination) || isOwnDeskCase(nomination, viewer)) return null;
  if (findScoreLock(nomination)) return null;

  return (
    <p class="action">
      <a href={routes.nominationScoreCorrection(nomination.id)}>
        {nomination.proposedScore ? messages.open : messages.title}
      </a>
    </p>
  );
}

/** Tells a bloc's organiser why it can neither vote nor meet yet. It shows no score, because she may be a rival. */
export function AwaitingScoreNotice({ nominations }: { readonly nominations: readonly ListedNomination[] }) {
  const messages = scoreCorrectionMessages[usePageContext().language];
  if (nominations.length === 0) return null;

  return (
    <Notice kind="warning" title={messages.blocWaits(nominations.map(({ nominee }) => nominee.name).join("; "))}>
      <p>{messages.blocWaitsNext}</p>
      {nominations.map((nomination) => (
        <CorrectScoreLink nomination={nomination} />
      ))}
    </Notice>
  );
}
