import type { Child } from "hono/jsx";
import { Icon, type IconName } from "./state-tag.tsx";

/** The severity of a notice. Screen readers announce a `problem` immediately. */
export type NoticeKind = "done" | "info" | "warning" | "problem";

const icons: Readonly<Record<NoticeKind, IconName>> = {
  done: "tick",
  info: "info",
  warning: "alert",
  problem: "cross",
};

type Props = {
  readonly kind: NoticeKind;
  readonly title: Child;
  /** For the outcome of the act that loaded the page. At most one notice on a page may take it. */
  readonly takesFocus?: boolean;
  readonly children?: Child;
};

/** A status banner. The title says what happened; the children say what was saved and what comes next. */
export const Notice = ({ kind, title, takesFocus = false, children }: Props) => (
  <section
    class={`notice ${kind}`}
    role={kind === "problem" ? "alert" : "status"}
    {...(takesFocus && { tabindex: -1, autofocus: true })}
  >
    <h2>
      <Icon name={icons[kind]} />
      {title}
    </h2>
    {children !== undefined && <div class="notice-body">{children}</div>}
  </section>
);
