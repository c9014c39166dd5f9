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

type Props = { readonly kind: NoticeKind; readonly title: string; readonly children?: Child };

/** A status banner. The title says what happened; the children say what was saved and what comes next. */
export const Notice = ({ kind, title, children }: Props) => (
  <section class={`notice ${kind}`} role={kind === "problem" ? "alert" : "status"}>
    <h2>
      <Icon name={icons[kind]} />
      {title}
    </h2>
    {children !== undefined && <div class="notice-body">{children}</div>}
  </section>
);
