import { formatAwardeeCount } from "#functions/nominations/letters/grant.rules.ts";
import { FoldedList } from "#functions/platform/components/folded-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { AwardeeLineChange } from "#schemas/decision.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { DecisionVerification, PublishedFacts } from "./published-facts.rules.ts";
import { verifyMessages } from "./verify.messages.ts";

type Props = Pick<DecisionVerification, "changes" | "honoured" | "units"> & { readonly facts: PublishedFacts };

type Row = {
  readonly number: number;
  readonly line: PublishedFacts["awardees"][number];
  /** Only a collective has a public record of awards. */
  readonly unitId: string | undefined;
  readonly changes: readonly AwardeeLineChange[];
};

/** Lists the awardees of the signed file, with amendments applied. */
export function VerifiedAwardees({ facts, honoured, units, changes = [] }: Props) {
  const { language } = usePageContext();
  const messages = verifyMessages[language];
  const standing = honoured.filter((_, index) => facts.awardees[index]?.revokedBy === undefined);
  const count = facts.amends
    ? messages.concerned(formatAwardeeCount(honoured, language))
    : messages.awardees(formatAwardeeCount(standing, language));
  const rows = facts.awardees.map((line, index): Row => ({
    number: index + 1,
    line,
    unitId: units[index],
    changes: changes[index] ?? [],
  }));

  return (
    <>
      <p class="facts" id="awardee-count">
        {standing.length === 0 ? messages.noneStands : count}
      </p>
      {[...facts.amendedBy, ...facts.followedBy].some(({ act }) => act !== "revoke") && (
        <p class="facts">{messages.asNow}</p>
      )}
      <FoldedList
        items={rows}
        isException={(row) => row.line.revokedBy !== undefined || row.changes.length > 0}
        render={(part) => (
          <table aria-labelledby="awardee-count">
            <tbody>
              {part.map((row) => (
                <AwardeeRow {...row} />
              ))}
            </tbody>
          </table>
        )}
      />
    </>
  );
}

function AwardeeRow(row: Row) {
  const messages = verifyMessages[usePageContext().language];
  const { kind, place, merit } = row.line;
  return (
    <tr>
      <th scope="row">
        <AwardeeName {...row} />
        <FormerTexts changes={row.changes.filter(({ part }) => part === "name")} />
      </th>
      <td class="facts">
        {[kind, place].filter(Boolean).join(", ")}
        <FormerTexts changes={row.changes.filter(({ part }) => part !== "name")} />
        {merit !== undefined && <div>{`${messages.merit}: ${merit}`}</div>}
      </td>
    </tr>
  );
}

function AwardeeName(row: Row) {
  const { revokedLine } = verifyMessages[usePageContext().language];
  const { number, line, unitId } = row;
  if (line.revokedBy !== undefined) {
    return (
      <>
        {number}. <s>{line.name}</s> <div class="facts">{revokedLine(line.revokedBy)}</div>
      </>
    );
  }

  const label = `${number}. ${line.name}`;
  return unitId === undefined ? <>{label}</> : <a href={routes.unitAwards(unitId)}>{label}</a>;
}

/** A visitor may hold the paper from before a correction, or from after it. */
function FormerTexts({ changes }: Pick<Row, "changes">) {
  const { formerly } = verifyMessages[usePageContext().language];
  const texts = changes.map(({ from }) => from).filter((text) => text !== "");
  return texts.length === 0 ? null : <div class="facts"> {formerly(texts.join("; "))}</div>;
}
