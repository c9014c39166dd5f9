import { nominationMessages } from "#functions/nominations/dossier/nomination.messages.ts";
import { freezeMessages } from "#functions/nominations/eligibility/freeze.messages.ts";
import { formatPause } from "#functions/nominations/turn/pause.messages.ts";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { NominationNotice, NominationView } from "./status.rules.ts";

/** The notices which say that an action had no effect. */
const warningNotices: ReadonlySet<NominationNotice> = new Set([
  "noMerit",
  "sealed",
  "changed",
  "nobody",
  "undeclared",
  "unheld",
  "enough",
]);

/** Reports the action that led to this page. */
export function ActionNotice({ notice, nomination, nextNomination }: NominationView) {
  const { language } = usePageContext();
  if (!notice) return null;

  const remainingPause = notice === "unfrozen" ? formatPause(nomination, language) : undefined;
  if (remainingPause !== undefined) return <StillPausedNotice pause={remainingPause} />;

  const { title, next } = {
    ...nominationMessages[language].said,
    ...freezeMessages[language].said,
  }[notice];
  return (
    <Notice kind={warningNotices.has(notice) ? "warning" : "done"} title={title}>
      <p>{next}</p>
      {nextNomination && (
        <p class="action">
          <a href={nextNomination.href}>{nominationMessages[language].nextNomination[nextNomination.kind]}</a>
        </p>
      )}
    </Notice>
  );
}

function StillPausedNotice({ pause }: { readonly pause: string }) {
  const { title, next } = freezeMessages[usePageContext().language].stillPaused;
  return (
    <Notice kind="done" title={title}>
      <p>{next(pause)}</p>
    </Notice>
  );
}
