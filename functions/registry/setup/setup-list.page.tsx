import { UnconfirmedTextsNotice } from "#functions/platform/components/documents/unconfirmed-texts.tsx";
import { type TaskListItem, TaskList } from "#functions/platform/components/task-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { LegalRowOf } from "#schemas/law/legal-register.ts";
import type { Language } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { appointPath } from "#schemas/work/obligation.ts";
import { setupMessages } from "./setup.messages.ts";
import { hasLoneOverseer, type SetupTask } from "./setup.rules.ts";

type Props = {
  readonly tasks: readonly SetupTask[];
  readonly seats: readonly PersonRole[];
  readonly unconfirmedTexts: readonly LegalRowOf<"basis">[];
};

/** Renders the checklist of tasks to complete before nominations can be accepted. Renders nothing for an empty list. */
export function SetupChecklist({ tasks, seats, unconfirmedTexts }: Props) {
  const { language, ownAlliance } = usePageContext();
  if (tasks.length === 0) return null;
  const messages = setupMessages[language];
  const doneCount = tasks.filter((task) => task.done).length;
  return (
    <section aria-labelledby="setup">
      <h2 id="setup">{messages.title}</h2>
      <p>{messages.lead(doneCount, tasks.length)}</p>
      <p class="action">
        <a href={routes.registryProvince()}>
          {ownAlliance ? messages.changeProvince(ownAlliance.province) : messages.oneProvince}
        </a>
      </p>
      {!ownAlliance && (
        <p class="action">
          <a href={`${routes.registryUpload()}#staff`}>{messages.staffSheet}</a>
        </p>
      )}
      <TaskList items={tasks.map((task) => toListItem(task, language))} />
      <p class="action">
        <a href={`${routes.registryLaw()}#deadlines`}>{messages.deadlines}</a>
      </p>
      {seats.filter(({ role }) => role === "administrator").length < 2 && (
        <p class="action">
          <a href={appointPath(nationalAllianceId, "administrator")}>{messages.secondAdministrator}</a>
        </p>
      )}
      {!ownAlliance && hasLoneOverseer(seats) && <p>{messages.secondOfficer}</p>}
      <UnconfirmedTextsNotice texts={unconfirmedTexts} />
    </section>
  );
}

function toListItem(task: SetupTask, language: Language): TaskListItem {
  const { name, href, coverage, opens, lacking = [], outside = [], missing = 0 } = task;
  const messages = setupMessages[language];
  const { title, hint } = messages.tasks[name];
  const covered = coverage && messages.coverage(coverage.year, coverage.inClusters, coverage.all);
  if (task.done) return { title, hint: covered, state: "done", stateLabel: messages.done };
  if (opens !== undefined)
    return {
      title,
      href,
      hint: messages.opens(formatShortDate(opens)),
      state: "waiting",
      stateLabel: messages.notOpen,
    };
  const hints = [
    covered,
    outside.length > 0 && messages.outside(outside),
    lacking.length > 0 && messages.lacking(lacking),
    missing > 0 && messages.missing(missing),
    hint,
  ];
  return { title, href, hint: hints.filter(Boolean).join(" "), state: "missing" };
}
