import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { sum } from "#schemas/values/sum.ts";
import { awardeeMessages } from "./awardees.messages.ts";
import { getRecoveredDong, type PrizeRecovery } from "./prize-recovery.rules.ts";

/** `too-many` stands for more titles than a page may read. */
export type PrizeRecoveries = readonly PrizeRecovery[] | "too-many";

/** States the sum that a revocation takes back, and each awardee who owes less than her decision names. */
export function PrizeRecoveryNotice({ recoveries }: { readonly recoveries: PrizeRecoveries }) {
  const { recovery: messages, amount } = awardeeMessages[usePageContext().language];
  if (recoveries === "too-many") return <Notice kind="warning" title={messages.tooMany} />;
  if (recoveries.length === 0) return null;

  const reduced = recoveries.flatMap(({ kept, ...one }) => (kept ? { ...one, kept } : []));
  return (
    <Notice kind="info" title={messages.total(amount(sum(recoveries.map(getRecoveredDong))))}>
      {reduced.map((one) => (
        <p>
          {messages.reduced(one.name, amount(getRecoveredDong(one)), amount(one.prizeDong))}{" "}
          {messages.keeps(amount(one.kept.dong), formatDecisionNumber(one.kept.paidBy.number))}
        </p>
      ))}
      {reduced.length < recoveries.length && <p>{reduced.length === 0 ? messages.whole : messages.othersWhole}</p>}
    </Notice>
  );
}
