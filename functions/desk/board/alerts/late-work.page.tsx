import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { uiMessages } from "#functions/platform/messages/ui.messages.ts";
import { dueOf, type TaskRow, type Work } from "#functions/who-may-act/asked/task.rules.ts";
import { rowTitle, subjectName } from "#functions/work/row-text.rules.ts";
import { stallMessages } from "#functions/work/stalls/stalls.messages.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";

/** A subject links to its dossier, or else to the page of its work if the desk may open that. */
function pathOf(work: Work): string | undefined {
  if (work.nomination) return routes.nomination(work.nomination.id);
  return work.kind === "sign" ? routes.decision(work.subject.id) : work.href;
}

/** Renders the late work that holds up no stage, such as a newcomer's confirmation. */
export function LateWork({ rows }: { readonly rows: readonly TaskRow[] }) {
  const { language } = usePageContext();
  if (rows.length === 0) return null;
  return (
    <section aria-labelledby="late-work">
      <h2 id="late-work">{stallMessages[language].lateWork}</h2>
      <ol class="holders">
        {rows.map((row) => (
          <li>
            <div>
              <h3>{rowTitle(row, language)}</h3>
              {row.tasks.map((task) => (
                <p>
                  <a href={pathOf(task)}>{subjectName(task, language)}</a>{" "}
                  <span class="facts">{uiMessages[language].due(formatShortDate(toLocalDate(dueOf(task))))}</span>
                </p>
              ))}
              {row.hasMore && <a href={row.href}>{stallMessages[language].allLateWork}</a>}
            </div>
          </li>
        ))}
      </ol>
    </section>
  );
}
