import type { Language } from "../../../schemas/primitives.ts";
import { TaskList } from "../../platform/components/task-list.tsx";
import type { SetupTask } from "./setup.rules.ts";
import { setupWords } from "./setup.messages.ts";

type Props = { readonly language: Language; readonly tasks: readonly SetupTask[] };

/** What is left to do before nominations can come, and where; nothing when all is done. */
export const SetupList = ({ language, tasks }: Props) => {
  if (tasks.length === 0) return null;
  const words = setupWords[language];
  const done = tasks.filter((task) => task.done).length;
  return (
    <section aria-labelledby="setup">
      <h2 id="setup">{words.title}</h2>
      <p>{words.lead(done, tasks.length)}</p>
      <TaskList
        language={language}
        items={tasks.map(({ name, done: isDone, href, lacking = [], missing = 0 }) => ({
          title: words.tasks[name].title,
          ...(isDone
            ? { state: "done" as const, stateLabel: words.done }
            : {
                state: "missing" as const,
                href,
                hint: [
                  ...(lacking.length > 0 ? [words.lacking(lacking)] : []),
                  ...(missing > 0 ? [words.missing(missing)] : []),
                  words.tasks[name].hint,
                ].join(" "),
              }),
        }))}
      />
    </section>
  );
};
