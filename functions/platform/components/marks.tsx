import type { Child } from "hono/jsx";
import { countMarks, type MarkKind, type MarkRuns, placeMarks } from "../pure/marks.ts";

/** Each kind has its own shape, so that the marks read without colour. */
export const markShapes: Readonly<Record<MarkKind, () => Child>> = {
  awarded: () => <circle class="as-awarded" cx="5" cy="5" r="4.3" />,
  "not-awarded": () => (
    <path class="as-ink" d="M2.2 1 5 3.8 7.8 1 9 2.2 6.2 5 9 7.8 7.8 9 5 6.2 2.2 9 1 7.8 3.8 5 1 2.2Z" />
  ),
  open: () => <circle class="as-open" cx="5" cy="5" r="3.3" />,
  late: () => <path class="as-late" d="M5 .6 9.6 9H.4Z" />,
};

/** A page with marks needs this once. They are markers, because Chromium prints a pattern as a blurred picture. */
export const MarkDefinitions = () => (
  <svg class="hidden" aria-hidden="true">
    {Object.entries(markShapes).map(([kind, draw]) => (
      <marker id={`mark-${kind}`} viewBox="0 0 10 10" markerWidth="1" markerHeight="1">
        {draw()}
      </marker>
    ))}
  </svg>
);

type Props = { readonly runs: MarkRuns; readonly columns: number; readonly isPile?: boolean };

/** A mark is 1em wide. Screen readers skip the marks, because the figures beside them say the same. */
export function Marks({ runs, columns, isPile = false }: Props) {
  const rows = Math.ceil(countMarks(runs) / columns);
  return rows === 0 ? null : (
    <svg
      class="marked"
      width={`${columns}em`}
      viewBox={`0 ${isPile ? -rows : 0} ${columns} ${rows}`}
      aria-hidden="true"
    >
      {runs.map(([kind, count], index) => {
        const points = placeMarks(countMarks(runs.slice(0, index)), count, columns, isPile);
        // Only the inner points of a line get a marker.
        return <polyline fill="none" marker-mid={`url(#mark-${kind})`} points={`0,0 ${points.join(" ")} 0,0`} />;
      })}
    </svg>
  );
}
