import { Timeline, type TimelineItem } from "#functions/platform/components/timeline.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Decision } from "#schemas/decision.ts";
import type { ReplacementProgress } from "#schemas/documents/copy-replacement.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { formatCancellationReason } from "../document/decision-names.rules.ts";
import { describeFinding } from "../external/findings.messages.ts";
import { signingMessages } from "../external/signing.messages.ts";
import { decisionDetailMessages } from "./decision.messages.ts";

type Props = { readonly decision: Decision; readonly replacement: ReplacementProgress | undefined };

/** Renders a decision's amendments and its timeline, newest first. */
export function DecisionHistory({ decision, replacement }: Props) {
  const { language } = usePageContext();
  const messages = decisionDetailMessages[language];
  const { openedAt, remindedAt, approval, publishedAt, cancelled, number, amendedBy = [] } = decision;
  const { events } = signingMessages[language];
  const { filing, returned } = decision.external ?? {};
  const { confirmer, findings = [] } = decision.signedCopy ?? {};
  const found = findings.map((finding) => describeFinding(finding, language)).join(" ");
  const waiting = replacement?.filing;
  const items: TimelineItem[] = [
    { at: openedAt, title: messages.events.opened },
    ...(remindedAt === undefined ? [] : [{ at: remindedAt, title: messages.events.reminded }]),
    ...(approval ? [{ at: approval.at, title: messages.events.signed, by: approval.name }] : []),
    ...(returned ? [{ at: returned.at, title: events.returned, by: returned.name, detail: returned.reason }] : []),
    ...(filing ? [{ at: filing.at, title: events.filed, by: filing.by.name }] : []),
    ...(confirmer
      ? [{ at: confirmer.at, title: events.confirmed, by: confirmer.name, ...(found !== "" && { detail: found }) }]
      : []),
    ...(approval && number !== undefined && !confirmer
      ? [
          {
            at: approval.at,
            title: messages.events.numbered,
            detail: messages.byNumber(formatDecisionNumber(number)),
          },
        ]
      : []),
    ...(publishedAt === undefined ? [] : [{ at: publishedAt, title: messages.events.published }]),
    ...(replacement?.confirmed ?? []).flatMap(({ filer, reason, copy }) => [
      { at: filer.at, title: events.replacementFiled, by: filer.name, detail: reason },
      { at: copy.confirmer.at, title: events.replaced, by: copy.confirmer.name },
    ]),
    ...(waiting
      ? [{ at: waiting.at, title: events.replacementFiled, by: waiting.by.name, detail: waiting.reason }]
      : []),
    ...(cancelled
      ? [
          {
            at: cancelled.at,
            title: messages.events.cancelled,
            detail: formatCancellationReason(cancelled, language),
          },
        ]
      : []),
  ];
  return (
    <section aria-labelledby="history">
      <h2 id="history">{messages.historyTitle}</h2>
      {amendedBy.length > 0 && (
        <>
          <h3>{messages.amendedTitle}</h3>
          <ul>
            {amendedBy.map(({ by, act, number: amendmentNumber }) => (
              <li>
                {messages.events[act]}
                {": "}
                <a href={routes.decision(by)}>{messages.byNumber(formatDecisionNumber(amendmentNumber))}</a>
              </li>
            ))}
          </ul>
        </>
      )}
      <Timeline items={items.toReversed()} />
    </section>
  );
}
