import type { Language } from "../../schemas/primitives.ts";
import type { Pledge } from "../../schemas/pledge.ts";
import type { ScoreLine } from "../../schemas/scores.ts";
import { DataTable } from "../platform/components/data-table.tsx";
import { dayOf, shortDate } from "../../schemas/values/dates.ts";
import { figureText } from "../platform/pure/typed-numbers.ts";
import { pledgeWords } from "./pledge.messages.ts";
import { reachedTargets } from "./targets.rules.ts";

type Props = {
  readonly language: Language;
  readonly pledge: Pledge;
  /** The unit's own scores, which say what it has reached. */
  readonly lines?: readonly Pick<ScoreLine, "criterion" | "self">[] | undefined;
};

/** What a unit pledged at the beginning of the year, and what it says to have reached. */
export const PledgeFacts = ({ language, pledge, lines = [] }: Props) => {
  const words = pledgeWords[language];
  const { signed, late } = pledge;
  const targets = reachedTargets(pledge.targets, lines);
  const known = targets.some(({ reached }) => reached !== undefined);
  return (
    <>
      <DataTable
        caption={words.target}
        captionHidden
        columns={[
          { key: "target", title: words.target },
          { key: "pledged", title: words.pledged, numeric: true },
          ...(known
            ? [
                { key: "reached" as const, title: words.reached, numeric: true },
                { key: "share" as const, title: words.share, numeric: true },
              ]
            : []),
        ]}
        rows={targets.map(({ name, unit, figure, reached = "–", percent }) => ({
          target: unit === "" ? name : `${name} (${unit})`,
          pledged: figureText(figure, language),
          reached,
          share: percent === undefined ? "–" : words.percent(percent),
        }))}
      />
      {signed && (
        <p class="hint">
          {words.signed(signed.name, signed.position, shortDate(dayOf(signed.at)))}
        </p>
      )}
      {late && <p>{words.late(late.reason, late.by)}</p>}
    </>
  );
};
