import { nominationMessages } from "#functions/nominations/dossier/nomination.messages.ts";
import { findReturnStageSeq } from "#functions/nominations/dossier/view/resubmission.rules.ts";
import { Fold } from "#functions/platform/components/fold.tsx";
import { Timeline, type TimelineItem } from "#functions/platform/components/timeline.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { hasMailFailed } from "#schemas/messaging/mail.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { NominationView } from "../status.rules.ts";
import { traceMessages } from "../trace/trace.messages.ts";
import { buildMailEntries, type NominationTimelineEntry } from "./timeline.rules.ts";

const shownDraftEntries = 4;

/** Renders what people did with a nomination and, for the desk, the emails about it and to its holders. */
export function HistoryCard(view: NominationView) {
  const { language } = usePageContext();
  const { history, trace } = view;
  if (history.length === 0) return null;

  const { folds } = traceMessages[language];
  const items = listHistoryItems(view, language);
  const holderMails = (trace?.holderMails ?? []).flatMap((holder) => holder.mails);
  const otherMails = holderMails.filter(({ id }) => !view.mails.some((listed) => listed.id === id));
  const mails = [...view.mails, ...otherMails];
  // The entries before the first submission are folded, because they are many and small: each file, each edit.
  const firstSubmission = history.findLastIndex(({ kind }) => kind === "submitted");
  const shown = firstSubmission === -1 ? shownDraftEntries : firstSubmission + 1;

  return (
    <div class="card">
      <h2>{nominationMessages[language].history}</h2>
      <Timeline items={items.slice(0, shown)} />
      {history.length > shown && (
        <Fold title={folds.earlier(history.length - shown)}>
          <Timeline items={items.slice(shown)} />
        </Fold>
      )}
      {mails.length > 0 && (
        <Fold
          title={otherMails.length > 0 ? folds.mailsWithHolder : folds.mails}
          result={folds.mailCount(mails.length, mails.filter(hasMailFailed).length)}
        >
          <Timeline items={buildMailEntries(mails, language).map(toTimelineItem)} />
        </Fold>
      )}
    </div>
  );
}

/** Gives each return a link to its notice. */
function listHistoryItems({ nomination, events, history }: NominationView, language: Language): TimelineItem[] {
  const returns = history.filter(({ kind }) => kind === "returned").toReversed();
  return history.map((entry) => {
    const seq = entry.kind === "returned" ? findReturnStageSeq(events, returns.indexOf(entry) + 2) : undefined;
    if (seq === undefined || seq >= nomination.visit) return toTimelineItem(entry);

    // The notice belongs to the revision, which follows the stage that returned the dossier.
    const href = routes.nominationReturnNoticePdf(nomination.id, seq + 1);
    const link = (
      <a class="action" href={href}>
        {nominationMessages[language].returnNotice}
      </a>
    );
    return { ...entry, detail: [`${entry.lines.join("\n")}\n`, link] };
  });
}

const toTimelineItem = ({ lines, ...entry }: NominationTimelineEntry): TimelineItem => ({
  ...entry,
  ...(lines.length > 0 && { detail: lines.join("\n") }),
});
