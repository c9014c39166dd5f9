import type { Decision } from "../../../schemas/decision.ts";
import { Timeline, type TimelineItem } from "../../platform/components/timeline.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import { decisionNumber } from "../../../schemas/rules/decision-number.rules.ts";
import { whyCancelled } from "../decision-names.rules.ts";
import { oneDecisionWords } from "./decision.messages.ts";

type Props = { readonly frame: Frame; readonly decision: Decision };

/** What happened to a decision, newest first, as its record tells. */
export const DecisionHistory = ({ frame: { language }, decision }: Props) => {
  const words = oneDecisionWords[language];
  const {
    openedAt,
    remindedAt,
    approval,
    publishedAt,
    cancelled,
    number,
    amendedBy = [],
  } = decision;
  const items: TimelineItem[] = [
    { at: openedAt, title: words.events.opened },
    ...(remindedAt === undefined ? [] : [{ at: remindedAt, title: words.events.reminded }]),
    ...(approval ? [{ at: approval.at, title: words.events.signed, by: approval.name }] : []),
    ...(approval && number !== undefined
      ? [
          {
            at: approval.at,
            title: words.events.numbered,
            detail: words.byNumber(decisionNumber(number)),
          },
        ]
      : []),
    ...(publishedAt === undefined ? [] : [{ at: publishedAt, title: words.events.published }]),
    ...(cancelled
      ? [
          {
            at: cancelled.at,
            title: words.events.cancelled,
            detail: whyCancelled(cancelled, language),
          },
        ]
      : []),
  ];
  return (
    <section aria-labelledby="history">
      <h2 id="history">{words.historyTitle}</h2>
      {amendedBy.length > 0 && (
        <>
          <h3>{words.amendedTitle}</h3>
          <ul>
            {amendedBy.map(({ by, act, number: amending }) => (
              <li>
                {words.events[act]}
                {": "}
                <a href={`/decisions/${by}`}>{words.byNumber(decisionNumber(amending))}</a>
              </li>
            ))}
          </ul>
        </>
      )}
      <Timeline language={language} items={items.toReversed()} />
    </section>
  );
};
