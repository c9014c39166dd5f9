import type { Child } from "hono/jsx";

type Props = {
  readonly title: string;
  /** What the folded content comes to, so that most readers need not open it. */
  readonly result?: Child;
  readonly open?: boolean;
  /** viewer.js unfolds it on a wide screen. */
  readonly opensWhenWide?: boolean;
  /** viewer.js unfolds it on a phone. */
  readonly opensWhenNarrow?: boolean;
  readonly children?: Child;
};

/** Folded details whose summary line states their result. */
export const Fold = ({
  title,
  result,
  open = false,
  opensWhenWide = false,
  opensWhenNarrow = false,
  children,
}: Props) => (
  <details
    class="fold"
    open={open}
    data-opens-when-wide={opensWhenWide ? "" : undefined}
    data-opens-when-narrow={opensWhenNarrow ? "" : undefined}
  >
    <summary>
      <strong>{title}</strong> {result !== undefined && <span class="facts">{result}</span>}
    </summary>
    {children}
  </details>
);
