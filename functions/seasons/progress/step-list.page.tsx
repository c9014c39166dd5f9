import { Marks } from "#functions/platform/components/marks.tsx";
import { type IconName, StateTag } from "#functions/platform/components/state-tag.tsx";
import { type TaskListItem, TaskList } from "#functions/platform/components/task-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { countMarks, findMarkUnit, scaleRuns } from "#functions/platform/pure/marks.ts";
import { progressMessages } from "./progress.messages.ts";
import type { StepState } from "./progress.rules.ts";
import type { Step } from "./step.rules.ts";

const looks: Readonly<Record<StepState, readonly [TaskListItem["state"], IconName]>> = {
  done: ["done", "tick"],
  yours: ["missing", "dot"],
  late: ["fix", "alert"],
  running: ["fix", "half"],
  undone: ["fix", "ring"],
  clear: ["waiting", "ring"],
  behind: ["waiting", "ring"],
  later: ["waiting", "ring"],
};

const marksPerRow = 40;

type Props = { readonly id: string; readonly steps: readonly Step[]; readonly isAcross?: boolean };

export function StepList({ id, steps, isAcross = false }: Props) {
  const { states } = progressMessages[usePageContext().language];
  const toTask = ({ title, href, state, figure, hint, runs = [] }: Step): TaskListItem => ({
    title,
    href,
    state: state ? looks[state][0] : "missing",
    badge: state ? <StateTag shape={looks[state][1]} text={states[state]} /> : "",
    hint: hint && (
      <>
        {figure !== undefined && <strong>{figure}</strong>}
        {hint}
        <Marks runs={scaleRuns(runs, findMarkUnit(countMarks(runs)))} columns={marksPerRow} />
      </>
    ),
  });
  return <TaskList id={id} class={isAcross ? "steps across" : "steps"} items={steps.map(toTask)} />;
}
