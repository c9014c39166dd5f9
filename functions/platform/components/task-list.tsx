import type { Child } from "hono/jsx";
import { uiMessages } from "../messages/ui.messages.ts";
import { type IconName, StateTag } from "./state-tag.tsx";
import { usePageContext } from "./use-page-context.ts";

/** An item of a `TaskList`. A task without `href` cannot be started yet. */
export type TaskListItem = {
  readonly title: string;
  readonly href?: string | undefined;
  readonly hint?: Child;
  /** Replaces the state's badge. */
  readonly badge?: Child;
  readonly state: "done" | "missing" | "fix" | "waiting";
  /** Overrides the default label of the state. */
  readonly stateLabel?: string | undefined;
};

const icons: Readonly<Record<TaskListItem["state"], IconName>> = {
  done: "tick",
  missing: "ring",
  fix: "back",
  waiting: "half",
};

type Props = {
  readonly items: readonly TaskListItem[];
  /** The prefix of the badges' ids. Each list of a page needs its own. */
  readonly id?: string;
  readonly class?: string;
};

/** A checklist of tasks, each with a status badge. The whole row is clickable. */
export function TaskList({ items, id = "task", class: variant }: Props) {
  const { language } = usePageContext();
  return (
    <ul class={variant === undefined ? "tasks" : `tasks ${variant}`}>
      {items.map(({ title, href, hint, badge, state, stateLabel }, index) => (
        <li class={`is-${state}`}>
          <div>
            {href === undefined ? (
              <span class="task-title">{title}</span>
            ) : (
              <a href={href} class="task-title" aria-describedby={`${id}-${index}`}>
                {title}
              </a>
            )}
            {hint !== undefined && <p class="hint">{hint}</p>}
          </div>
          <span id={`${id}-${index}`}>
            {badge ?? <StateTag shape={icons[state]} text={stateLabel ?? uiMessages[language].tasks[state]} />}
          </span>
        </li>
      ))}
    </ul>
  );
}
