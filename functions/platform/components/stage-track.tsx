import type { Language } from "../../../schemas/primitives.ts";
import { uiMessages } from "../messages/ui.messages.ts";
import { Icon, type IconName } from "./state-tag.tsx";

/** One stage of a nomination's route, as displayed. */
type TrackStage = {
  readonly title: string;
  readonly state: "done" | "current" | "todo" | "stopped";
};

const icons: Readonly<Record<TrackStage["state"], IconName>> = {
  done: "tick",
  current: "dot",
  todo: "ring",
  stopped: "cross",
};

type Props = { readonly language: Language; readonly stages: readonly TrackStage[] };

/**
 * A progress indicator of completed, current and upcoming stages. Horizontal, or vertical on a
 * phone.
 */
export const StageTrack = ({ language, stages }: Props) => (
  <ol class="track">
    {stages.map(({ title, state }) => (
      <li class={`is-${state}`} aria-current={state === "current" ? "step" : undefined}>
        <Icon name={icons[state]} />
        <div>
          <strong>{title}</strong>
          <span class="track-state">{uiMessages[language].stages[state]}</span>
        </div>
      </li>
    ))}
  </ol>
);
