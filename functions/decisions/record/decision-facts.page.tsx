import { BaseSalaryNote } from "#functions/nominations/prize/base-salary.page.tsx";
import type { BaseSalary } from "#functions/nominations/prize/prize.rules.ts";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Decision } from "#schemas/decision.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { unrevokedAwardees } from "../archive/legal-status.rules.ts";
import { awardeeMessages } from "../awardees/awardees.messages.ts";
import { describePrizeTotal, grantsAwards } from "../awardees/awardees.rules.ts";
import type { PrizeDeductions } from "../awardees/prize-deductions.rules.ts";
import { decisionDetailMessages } from "./decision.messages.ts";

type Props = {
  readonly decision: Decision;
  readonly salary: BaseSalary | undefined;
  readonly deductions: PrizeDeductions | undefined;
};

/** An amendment's grounds, or the prize money that a decision grants. */
export function DecisionFacts({ decision, salary, deductions }: Props) {
  const { language } = usePageContext();
  const messages = decisionDetailMessages[language];
  const { amends } = decision;
  if (amends) {
    const original = (
      <a href={routes.decision(amends.decisionId)}>{messages.amends(formatDecisionNumber(amends.number))}</a>
    );
    return (
      <SummaryList
        rows={[
          { label: messages.subject, value: original },
          { label: messages.reason, value: amends.reason },
          { label: messages.basis, value: amends.basis },
          { label: messages.askedBy, value: amends.askedBy },
        ]}
      />
    );
  }
  if (!grantsAwards(decision)) return <BaseSalaryNote salary={salary} />;

  const total = describePrizeTotal(decision, unrevokedAwardees(decision), deductions, language);
  return (
    <>
      <SummaryList rows={[{ label: awardeeMessages[language].total, value: total }]} />
      <BaseSalaryNote salary={salary} />
    </>
  );
}
