import { getAward } from "../../../schemas/catalogue/awards.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { CsrfField } from "../../platform/components/forms/field.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { TaskList, type Task } from "../../platform/components/task-list.tsx";
import { usePageContext } from "../../platform/components/use-page-context.ts";
import { toLocalDate, formatShortDate } from "../../../schemas/values/dates.ts";
import { labelNominee } from "../../../schemas/rules/registry/namesakes.rules.ts";
import { pagePathname } from "../../platform/pure/page-context.ts";
import { AnswerRecordedNotice } from "../../nominations/dossier/view/dossier-parts.page.tsx";
import {
  pendingDueDate,
  excludeFrozen,
  pendingRowPath,
  groupPendingRows,
  type Urgency,
  classifyUrgency,
  type PendingStage,
  type PendingRow,
} from "../../nominations/stages/waiting.rules.ts";
import { pendingReviewMessages } from "../../nominations/stages/waiting.messages.ts";
import { type HomeView, TasksPage } from "./home.page.tsx";
import { taskMessages } from "./home.messages.ts";

type Props = {
  readonly reviews: readonly PendingStage[];
  /** Whether there are more reviews beyond those listed. */
  readonly more: boolean;
  readonly view: HomeView;
  /** URL of the answer that was just recorded. */
  readonly done: string | undefined;
  /**
   * Whether the link names one of these reviews, so that a program may POST its answer to this URL.
   */
  readonly acceptsAnswer?: boolean;
};

/** Renders the home page behind a reviewer's link, whose buttons open reviews without an email. */
export const PendingReviewsPage = (props: Props) => {
  const pageContext = usePageContext();
  const { reviews, more, view, done } = props;
  const { language } = pageContext;
  const messages = pendingReviewMessages[language];
  const linkPath = pagePathname(pageContext);
  const open = excludeFrozen(reviews);
  const [first] = groupPendingRows(open);
  const rows = groupPendingRows([...open, ...reviews.filter((review) => !open.includes(review))]);
  const tasks = view.rows.map((task) => {
    if (task.href?.startsWith(routes.submissions())) return { ...task, href: linkPath + task.href };
    return task.kind === "review" && first
      ? { ...task, href: `${linkPath}/${pendingRowPath(first)}` }
      : task;
  });
  return (
    <TasksPage
      {...view}
      rows={tasks}
      linkPath={linkPath}
      notice={<AnswerRecordedNotice done={done} />}
    >
      {!first && more && (
        <Notice kind="info" title={messages.soon}>
          <p>{messages.soonNext}</p>
        </Notice>
      )}
      {rows.length > 0 && (
        <details>
          <summary>{taskMessages[language].allReviews}</summary>
          <TaskList items={rows.map((row) => toTask(row, props))} />
          {first && more && <p class="hint">{messages.more}</p>}
        </details>
      )}
      {props.acceptsAnswer === true && (
        // Clients of the first release take their CSRF token from a form at this URL.
        <form method="post" action={pagePathname(pageContext)} hidden>
          <CsrfField />
        </form>
      )}
    </TasksPage>
  );
};

const taskStates: Readonly<Record<Urgency, Task["state"]>> = {
  late: "fix",
  due: "missing",
  frozen: "waiting",
  open: "missing",
};

const toTask = (row: PendingRow, { view: { now } }: Props): Task => {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = pendingReviewMessages[language];
  const { nomination } = row.first;
  const { nominee, award, province } = nomination;
  const urgency = classifyUrgency(row.first, now);
  return {
    title: row.people > 1 ? messages.listOf(nominee.name, row.people - 1) : labelNominee(nominee),
    href: `${pagePathname(pageContext)}/${pendingRowPath(row)}`,
    hint: [
      getAward(award).name[language],
      province,
      messages.due(formatShortDate(toLocalDate(pendingDueDate(row.first)))),
    ].join(" · "),
    state: taskStates[urgency],
    stateLabel: messages.states[urgency],
  };
};
