import { DataTable } from "#functions/platform/components/data-table.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { formatFigure } from "#functions/platform/pure/number-input.ts";
import type { ScoreLine } from "#schemas/nominations/scores.ts";
import type { Pledge } from "#schemas/registry/pledge.ts";
import { toLocalDate, formatShortDate } from "#schemas/values/dates.ts";
import { pledgeMessages } from "./pledge.messages.ts";
import { matchTargetsToResults } from "./targets.rules.ts";

type Props = {
  readonly pledge: Pledge;
  /** The unit's self-assessment, which reports what it achieved. */
  readonly lines?: readonly Pick<ScoreLine, "criterion" | "self">[] | undefined;
};

/** Renders the targets that a unit pledged at the start of the year next to the results it reports. */
export function PledgeSummary({ pledge, lines = [] }: Props) {
  const { language } = usePageContext();
  const messages = pledgeMessages[language];
  const { signed, late, enteredBy } = pledge;
  const targets = matchTargetsToResults(pledge.targets, lines);
  const hasResults = targets.some(({ reached }) => reached !== undefined);
  return (
    <>
      <DataTable
        // A result is free text, for which a phone has no room in a column.
        kind={hasResults ? "list" : "figures"}
        caption={messages.target}
        captionHidden
        columns={[
          { key: "target", title: messages.target },
          { key: "pledged", title: messages.pledged, numeric: true },
          ...(hasResults
            ? [
                { key: "reached" as const, title: messages.reached, numeric: true },
                { key: "share" as const, title: messages.share, numeric: true },
              ]
            : []),
        ]}
        rows={targets.map(({ name, unit, figure, reached = "–", percent }) => ({
          target: unit === "" ? name : `${name} (${unit})`,
          pledged: formatFigure(figure, language),
          reached,
          share: percent === undefined ? "–" : messages.percent(percent),
        }))}
      />
      {signed && (
        <p class="hint">{messages.signed(signed.name, signed.position, formatShortDate(toLocalDate(signed.at)))}</p>
      )}
      {enteredBy !== undefined && <p class="hint">{`${messages.enteredBy}: ${enteredBy}.`}</p>}
      {late && <p>{messages.late(late.reason, late.by)}</p>}
    </>
  );
}
