import { Timeline, type TimelineItem } from "#functions/platform/components/timeline.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Decision } from "#schemas/decision.ts";
import type { ReplacementProgress } from "#schemas/documents/copy-replacement.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { listManualReminders } from "#schemas/rules/deadline.rules.ts";
import { yearOf, formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { printedName } from "#schemas/rules/decisions/issued-award.rules.ts";
import { isRestoredAmendment } from "../archive/legal-status.rules.ts";
import { formatCancellationReason } from "../document/decision-names.rules.ts";
import { describeFinding } from "../external/findings.messages.ts";
import { signingMessages } from "../external/signing.messages.ts";
import { decisionDetailMessages } from "./decision.messages.ts";

type Props = { readonly decision: Decision; readonly replacement: ReplacementProgress | undefined };

/** Renders a decision's amendments and its timeline, newest first. */
export function DecisionHistory({ decision, replacement }: Props) {
  const { language } = usePageContext();
  const messages = decisionDetailMessages[language];
  const { amendedBy = [] } = decision;
  const items = [
    ...listDraftEvents(decision, language),
    ...listSignedCopyEvents(decision, language),
    ...listIssueEvents(decision, language),
    ...(replacement ? listReplacementEvents(replacement, language) : []),
    ...listCancellation(decision, language),
  ];

  return (
    <section class="card" aria-labelledby="history">
      <h2 id="history">{messages.historyTitle}</h2>
      {amendedBy.length > 0 && (
        <>
          <h3>{messages.amendedTitle}</h3>
          <ul>
            {amendedBy.map(({ by, act, number: amendmentNumber, date: amendmentDate }) => (
              <li>
                {messages.events[act]}
                {": "}
                <a
                  href={
                    isRestoredAmendment(decision, by)
                      ? routes.verifyDecision(amendmentNumber, yearOf(amendmentDate))
                      : routes.decision(by)
                  }
                >
                  {messages.byNumber(formatDecisionNumber(amendmentNumber))}
                </a>
              </li>
            ))}
          </ul>
        </>
      )}
      <Timeline items={items.toReversed()} />
    </section>
  );
}

function listDraftEvents(decision: Decision, language: Language): TimelineItem[] {
  const { openedAt, remindedAt, approval } = decision;
  const { events } = decisionDetailMessages[language];
  const items: TimelineItem[] = [{ at: openedAt, title: events.opened }];
  items.push(...listRewordings(decision, language));
  const isReminded = listManualReminders(decision).length > 0;
  if (remindedAt !== undefined) items.push({ at: remindedAt, title: isReminded ? events.reminded : events.asked });
  if (approval) items.push({ at: approval.at, title: events.signed, by: approval.name });
  return items;
}

/** A wording that came from a cancelled draft is in that draft's history. */
function listRewordings({ awardees, openedAt }: Decision, language: Language): TimelineItem[] {
  const title = decisionDetailMessages[language].events.reworded;
  return awardees
    .flatMap((awardee) => (awardee.reworded ? { at: awardee.reworded.at, title, detail: printedName(awardee) } : []))
    .filter(({ at }) => at >= openedAt)
    .toSorted((a, b) => a.at.localeCompare(b.at));
}

function listSignedCopyEvents({ external, signedCopy }: Decision, language: Language): TimelineItem[] {
  const { events } = signingMessages[language];
  const { filing, returned } = external ?? {};
  const { confirmer, findings = [] } = signedCopy ?? {};
  const detail = findings.map((finding) => describeFinding(finding, language)).join(" ");

  const items: TimelineItem[] = [];
  if (returned) items.push({ at: returned.at, title: events.returned, by: returned.name, detail: returned.reason });
  if (filing) items.push({ at: filing.at, title: events.filed, by: filing.by.name });
  if (confirmer)
    items.push({ at: confirmer.at, title: events.confirmed, by: confirmer.name, ...(detail !== "" && { detail }) });
  return items;
}

function listIssueEvents({ approval, number, signedCopy, publishedAt }: Decision, language: Language): TimelineItem[] {
  const { events, byNumber } = decisionDetailMessages[language];
  const items: TimelineItem[] = [];
  // A signed copy was numbered by the office, not by the system.
  if (approval && number !== undefined && !signedCopy?.confirmer)
    items.push({ at: approval.at, title: events.numbered, detail: byNumber(formatDecisionNumber(number)) });
  if (publishedAt !== undefined) items.push({ at: publishedAt, title: events.published });
  return items;
}

function listReplacementEvents({ confirmed, filing }: ReplacementProgress, language: Language): TimelineItem[] {
  const { events } = signingMessages[language];
  const items: TimelineItem[] = confirmed.flatMap(({ filer, reason, copy }) => [
    { at: filer.at, title: events.replacementFiled, by: filer.name, detail: reason },
    { at: copy.confirmer.at, title: events.replaced, by: copy.confirmer.name },
  ]);
  if (filing) items.push({ at: filing.at, title: events.replacementFiled, by: filing.by.name, detail: filing.reason });
  return items;
}

function listCancellation({ cancelled }: Decision, language: Language): TimelineItem[] {
  if (!cancelled) return [];
  const { events } = decisionDetailMessages[language];
  return [{ at: cancelled.at, title: events.cancelled, detail: formatCancellationReason(cancelled, language) }];
}
