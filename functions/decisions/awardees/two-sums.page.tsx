import { FoldedList } from "#functions/platform/components/folded-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Decision } from "#schemas/decision.ts";
import { printedName } from "#schemas/rules/decisions/issued-award.rules.ts";
import { describeTwoSums } from "./awardees.rules.ts";
import type { PrizeDeductions } from "./prize-deductions.rules.ts";

type Props = { readonly decision: Decision; readonly deductions: PrizeDeductions };

/** States both sums of each awardee whom a draft's total leaves out. */
export function TwoSumsList({ decision, deductions }: Props) {
  const { language } = usePageContext();
  const leftOut = decision.awardees.flatMap((awardee) => {
    const deduction = deductions.get(awardee.nominationId);
    if (deduction?.kind !== "two-sums") return [];
    return { name: printedName(awardee), sums: describeTwoSums(deduction, language) };
  });

  const renderPart = (part: Readonly<typeof leftOut>) =>
    part.map(({ name, sums }) => (
      <p class="facts">
        <strong>{name}</strong>: {sums}
      </p>
    ));
  return <FoldedList items={leftOut} render={renderPart} />;
}
