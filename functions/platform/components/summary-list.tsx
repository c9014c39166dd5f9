import type { Child } from "hono/jsx";

/** A label and value in a `SummaryList`, with an optional link to change the value. */
export type SummaryRow = {
  readonly label: string;
  readonly value: Child;
  readonly change?: { readonly href: string; readonly label: string } | undefined;
};

/** A list of labels and values, such as form input to check. Line breaks in values are preserved. */
export const SummaryList = ({ rows }: { readonly rows: readonly SummaryRow[] }) => (
  <dl class="summary">
    {rows.map(({ label, value, change }) => (
      <div>
        <dt>{label}</dt>
        <dd>{value}</dd>
        {change !== undefined && (
          <dd class="change">
            <a href={change.href}>
              {change.label}
              <span class="hidden"> – {label}</span>
            </a>
          </dd>
        )}
      </div>
    ))}
  </dl>
);
