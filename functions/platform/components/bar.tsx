import { sum } from "#schemas/values/sum.ts";

export type BarTone = "abstain" | "agree" | "disagree" | "gold" | "returned";

type Props = {
  readonly parts: readonly (readonly [BarTone, number])[];
  readonly whole: number;
  /** Drawn as a line, in the unit of `whole`. */
  readonly needed?: number | undefined;
  /** For screen readers, if no figures stand beside the bar. */
  readonly label?: string;
};

/** Shares of a whole. Lengths are SVG attributes, because the content security policy forbids inline styles. */
export function Bar({ parts, whole, needed, label }: Props) {
  const toPercent = (count: number) =>
    `${Math.round((1000 * Math.min(Math.max(count, 0), whole)) / (whole || 1)) / 10}%`;
  return (
    <svg
      class="bar-chart"
      {...(label === undefined ? { "aria-hidden": "true" } : { role: "img", "aria-label": label })}
    >
      <rect class="as-whole" y="4" width="100%" height="10" rx="2" />
      {parts.map(([tone, count], index) => {
        const before = sum(parts.slice(0, index).map(([, one]) => one));
        return (
          count > 0 && <rect class={`as-${tone}`} x={toPercent(before)} y="4" width={toPercent(count)} height="10" />
        );
      })}
      {needed !== undefined && <line x1={toPercent(needed)} x2={toPercent(needed)} y2="18" />}
    </svg>
  );
}
