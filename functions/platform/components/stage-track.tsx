import type { Child } from "hono/jsx";
import { uiMessages } from "../messages/ui.messages.ts";
import { Icon, type IconName } from "./state-tag.tsx";
import { usePageContext } from "./use-page-context.ts";

export type TrackStage = {
  readonly title: string;
  /** `yours`, `stalled` and `held` are kinds of `current`. */
  readonly state: "done" | "current" | "yours" | "stalled" | "held" | "returned" | "todo" | "stopped";
  /** Short lines below the title: the result and date, or the holder and deadline. */
  readonly notes?: readonly string[];
  readonly tag?: Child;
};

/** The other states show the stage's number. */
const icons: Readonly<Partial<Record<TrackStage["state"], IconName>>> = {
  done: "check",
  stalled: "alert",
  held: "pause",
  returned: "back",
  stopped: "cross",
};

type Props = { readonly stages: readonly TrackStage[] };

export function StageTrack({ stages }: Props) {
  const { language } = usePageContext();
  return (
    <ol class="track">
      {stages.map(({ title, state, notes = [], tag }, index) => {
        const icon = icons[state];
        const isCurrent = ["current", "yours", "stalled", "held"].includes(state);
        return (
          <li class={`is-${state}`} aria-current={isCurrent ? "step" : undefined}>
            <span class="node" aria-hidden="true">
              {icon ? <Icon name={icon} /> : index + 1}
            </span>
            <div>
              <strong>{title}</strong>
              <span class={state === "returned" || state === "stopped" ? "facts" : "hidden"}>
                {" "}
                {uiMessages[language].stages[state]}
              </span>
              {notes.map((note) => (
                <span class="facts"> {note}</span>
              ))}{" "}
              {tag}
            </div>
          </li>
        );
      })}
    </ol>
  );
}

type DotsProps = {
  /** Zero-based. */
  readonly current: number;
  readonly count: number;
};

/** The track's small form, for a row of a list. Put the stage's name beside it. */
export function StageDots({ current, count }: DotsProps) {
  const { language } = usePageContext();
  return (
    <svg
      class="dots"
      width={count * 14}
      height={12}
      role="img"
      aria-label={uiMessages[language].stepOf(current + 1, count)}
    >
      {Array.from({ length: count }, (_, index) => (
        <circle cx={index * 14 + 6} cy={6} r={3.5} class={chooseDotClass(index, current)} />
      ))}
    </svg>
  );
}

function chooseDotClass(index: number, current: number): string | undefined {
  if (index > current) return undefined;
  return index < current ? "is-done" : "is-current";
}
