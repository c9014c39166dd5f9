import { withReference } from "#functions/nominations/dossier/view/reference.page.tsx";
import {
  LastAnswerNotice,
  type QueueProps,
  ReviewQueue,
} from "#functions/nominations/review/list/review-queue.page.tsx";
import { chooseFirstPath } from "#functions/nominations/review/list/review-queue.rules.ts";
import { pendingReviewMessages } from "#functions/nominations/stages/waiting.messages.ts";
import {
  pendingDueDate,
  excludeBlocked,
  pendingRowPath,
  groupPendingRows,
  type Urgency,
  classifyUrgency,
  type PendingReview,
  type PendingRow,
} from "#functions/nominations/stages/waiting.rules.ts";
import { TaskList, type TaskListItem } from "#functions/platform/components/task-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { toLocalDate, formatShortDate } from "#schemas/values/dates.ts";
import { taskMessages } from "./home.messages.ts";
import { type HomeView, TasksPage } from "./home.page.tsx";

type Props = {
  readonly reviews: readonly PendingReview[];
  /** The review that the email's subject names. */
  readonly named?: PendingReview | undefined;
  /** Whether there are more reviews beyond those listed. */
  readonly more: boolean;
  readonly view: HomeView;
  readonly queue: QueueProps;
  readonly query: URLSearchParams;
};

/** Renders the home page behind a reviewer's link, whose buttons open reviews without an email. */
export function PendingReviewsPage(props: Props) {
  const pageContext = usePageContext();
  const { reviews, more, view, queue } = props;
  const { language } = pageContext;
  const messages = pendingReviewMessages[language];
  const linkPath = pagePathname(pageContext);

  const hasTable = queue.rows.length > 0;
  const open = excludeBlocked(reviews);
  const waiting = open.map(({ nomination }) => nomination);
  const firstPath = (more ? queue.rows[0]?.path : undefined) ?? (waiting[0] && chooseFirstPath(waiting[0], waiting));
  const rows = groupPendingRows([...open, ...reviews.filter((review) => !open.includes(review))]);
  const tasks = view.rows.map((task) => {
    if (task.href?.startsWith(routes.submissions())) return { ...task, href: linkPath + task.href };
    return task.kind === "review" && firstPath !== undefined ? { ...task, href: `${linkPath}/${firstPath}` } : task;
  });

  return (
    <TasksPage
      {...view}
      rows={tasks}
      linkPath={linkPath}
      notice={<LastAnswerNotice query={props.query} />}
      featured={<NamedReview {...props} />}
    >
      {hasTable && <ReviewQueue {...queue} />}
      {rows.length > 0 && (
        <details open={!hasTable}>
          <summary>{more ? messages.some : taskMessages[language].allReviews}</summary>
          <TaskList items={rows.map((row) => toTask(row, props))} />
          {more && <p class="hint">{messages.more}</p>}
        </details>
      )}
    </TasksPage>
  );
}

/** The only review needs no row of its own, because its task names it. */
function NamedReview(props: Props) {
  const messages = pendingReviewMessages[usePageContext().language];
  const { named, reviews } = props;
  if (!named || reviews.length === 1) return null;
  return (
    <div class="card">
      <h2>{messages.named}</h2>
      <TaskList items={[toTask({ first: named, listId: undefined, people: 1 }, props)]} />
    </div>
  );
}

const taskStates: Readonly<Record<Urgency, TaskListItem["state"]>> = {
  late: "fix",
  due: "missing",
  frozen: "waiting",
  open: "missing",
};

function toTask(row: PendingRow, { view: { now }, more }: Props): TaskListItem {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = pendingReviewMessages[language];
  const { nomination } = row.first;
  const { nominee, award, province } = nomination;
  const urgency = classifyUrgency(row.first, now);
  const due = messages.due(formatShortDate(toLocalDate(pendingDueDate(row.first))));
  const about = [getAward(award).name[language], province, due].join(" · ");
  return {
    title: row.people > 1 ? messages.listOf(nominee.name, row.people - 1, more) : labelNominee(nominee),
    href: `${pagePathname(pageContext)}/${pendingRowPath(row)}`,
    // Each person of a list has a reference of her own.
    hint: row.people > 1 ? about : withReference(about, nomination, language),
    state: taskStates[urgency],
    stateLabel: messages.states[urgency],
  };
}
