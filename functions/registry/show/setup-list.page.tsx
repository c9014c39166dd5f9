import type { Language } from "../../../schemas/primitives.ts";
import { TaskList } from "../../platform/components/task-list.tsx";
import type { SetupTask } from "./setup.rules.ts";
import { setupMessages } from "./setup.messages.ts";

type Props = { readonly language: Language; readonly tasks: readonly SetupTask[] };

/**
 * Renders the checklist of tasks to complete before nominations can be accepted. Renders nothing
 * for an empty list.
 */
export const SetupChecklist = ({ language, tasks }: Props) => {
  if (tasks.length === 0) return null;
  const messages = setupMessages[language];
  const doneCount = tasks.filter((task) => task.done).length;
  return (
    <section aria-labelledby="setup">
      <h2 id="setup">{messages.title}</h2>
      <p>{messages.lead(doneCount, tasks.length)}</p>
      <TaskList
        language={language}
        items={tasks.map(({ name, done: isDone, href, lacking = [], missing = 0 }) => ({
          title: messages.tasks[name].title,
          ...(isDone
            ? { state: "done" as const, stateLabel: messages.done }
            : {
                state: "missing" as const,
                href,
                hint: [
                  ...(lacking.length > 0 ? [messages.lacking(lacking)] : []),
                  ...(missing > 0 ? [messages.missing(missing)] : []),
                  messages.tasks[name].hint,
                ].join(" "),
              }),
        }))}
      />
    </section>
  );
};
