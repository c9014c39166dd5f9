import { MarkDefinitions, Marks } from "#functions/platform/components/marks.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { countMarks, scaleRuns } from "#functions/platform/pure/marks.ts";
import { deskMessages } from "./desk.messages.ts";
import type { Pile } from "./pipeline.rules.ts";

/** A pile that would be higher than it is wide grows sideways. */
const pileSide = 13;

/** `unit` is the number of dossiers that a mark stands for. Empty piles are left out. */
export const Pipeline = ({ piles, unit }: { readonly piles: readonly Pile[]; readonly unit: number }) => (
  <>
    <MarkDefinitions />
    <ol class="roster pipeline" aria-label={deskMessages[usePageContext().language].pipeline.label}>
      {piles
        .filter(({ runs }) => countMarks(runs) > 0)
        .map(({ title, notes = [], heldNote, href, runs }) => {
          const scaled = scaleRuns(runs, unit);
          const label = [
            title,
            ...notes.map((note) => [" ", <span class="marks">{note}</span>]),
            heldNote && [" ", <span class="marks is-held">{heldNote}</span>],
          ];
          return (
            <li>
              <b>{countMarks(runs)}</b> {href === undefined ? <span>{label}</span> : <a href={href}>{label}</a>}
              <Marks runs={scaled} columns={Math.max(pileSide, Math.ceil(countMarks(scaled) / pileSide))} isPile />
            </li>
          );
        })}
    </ol>
  </>
);
