import { pendingReviewMessages } from "#functions/nominations/stages/waiting.messages.ts";
import { Button, type ButtonKind, ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { PhoneLink } from "#functions/platform/components/phone-link.tsx";
import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { uiMessages } from "#functions/platform/messages/ui.messages.ts";
import { describeIntake } from "#functions/votes/session/early/early-vote.messages.ts";
import { workLabels } from "#functions/who-may-act/asked/kinds.messages.ts";
import type { TaskRow } from "#functions/who-may-act/asked/task.rules.ts";
import { rowGroup, rowSubjects, rowTitle } from "#functions/work/row-text.rules.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDateTime, formatLongDate, formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import { workingDaysBetween } from "#schemas/values/working-days.ts";
import { taskMessages } from "./home.messages.ts";

type Props = {
  readonly task: TaskRow;
  readonly now: Instant;
  readonly kind: ButtonKind;
  /** The path of the emailed link that opened the page. Empty for a signed-in person. */
  readonly linkPath: string;
  /** The address that gets a new link. */
  readonly email: string;
};

/** Renders one task: the act, until when, and one button. */
export function TaskListItem(props: Props) {
  const { language } = usePageContext();
  const { task, now } = props;
  const messages = taskMessages[language];
  const notes = [
    rowGroup(task),
    rowSubjects(task, language),
    task.kind === "ballot" ? messages.voted : "",
    task.kind === "secondPerson" ? messages.secondPerson : "",
    task.intakeEnds === undefined
      ? ""
      : `${messages.duringIntake} ${describeIntake(task.intakeEnds, task.seasonCloses, language)}`,
    task.isPassedOn ? messages.passedOn : "",
    task.tasks.some(({ isUnheld }) => isUnheld) ? messages.unheld : "",
  ].filter((note) => note !== "");
  return (
    <li>
      <div>
        <h2>{rowTitle(task, language)}</h2>
        {notes.length > 0 && <p>{notes.join(" ")}</p>}
        {task.kind === "bloc" && <AwardRefusalLinks task={task} />}
        {task.kind === "noPlace" && task.nomination && (
          <p class="action">
            <a href={routes.provinceSeason(task.nomination.seasonId)}>{messages.allowMorePlaces}</a>
          </p>
        )}
        {task.contacts?.map(({ name, phone, email }) => (
          <p>
            {name}: {phone === undefined ? <a href={`mailto:${email}`}>{email}</a> : <PhoneLink phone={phone} />}
          </p>
        ))}
      </div>
      <div>
        <Deadline task={task} now={now} />
      </div>
      <div>
        <TaskButton {...props} />
      </div>
    </li>
  );
}

/** A unit may belong in no bloc, for example if its own has voted. */
const maxAwardRefusalLinks = 3;

function AwardRefusalLinks({ task }: Pick<Props, "task">) {
  const { language } = usePageContext();
  const others = task.tasks.filter(({ isOwnCase }) => !isOwnCase);
  return (
    <>
      {others.slice(0, maxAwardRefusalLinks).map(({ subject }) => (
        <p class="action">
          <a href={routes.deskNominationRefuse(subject.id)}>{taskMessages[language].refuseWithoutBloc(subject.name)}</a>
        </p>
      ))}
    </>
  );
}

/** A deadline further away needs no countdown. */
const countdownDays = 10;

function Deadline(props: Pick<Props, "now" | "task">) {
  const { language } = usePageContext();
  const { task, now } = props;
  const { kind, deadline, stalledSince, isOptional } = task;
  const due = deadline?.due;
  const messages = taskMessages[language];
  const isOverdue = due !== undefined && due < now;
  const days = due === undefined ? 0 : workingDaysBetween(now, due);
  const daysLeft = uiMessages[language].daysLeft(days);
  const late = days < 0 ? daysLeft : pendingReviewMessages[language].states.late;

  const alert =
    stalledSince === undefined
      ? isOverdue && !isOptional && late.charAt(0).toUpperCase() + late.slice(1)
      : messages.stalledSince(formatShortDate(toLocalDate(stalledSince)));
  const isToday = due !== undefined && toLocalDate(due) === toLocalDate(now);
  const isNear = !isOverdue && (isToday || (days > 0 && days <= countdownDays));
  return (
    <>
      {task.isUrgent === true && kind !== "blockedDecision" && (
        <p>
          <StateTag shape="alert" text={messages.urgent} />
        </p>
      )}
      {alert !== false && (
        <p>
          <StateTag shape="alert" text={alert} />
        </p>
      )}
      {due !== undefined && (
        <p>
          {isOverdue ? messages.missed : messages.due}{" "}
          {["ballot", "chair", "seat", "refusal", "turnout", "callMembers"].includes(kind)
            ? formatDateTime(due, language)
            : formatLongDate(toLocalDate(due), language)}
        </p>
      )}
      {isNear && <p class="facts">{daysLeft}</p>}
    </>
  );
}

/** A reviewer's link must not yield a link of another purpose, so behind it the button sends an email. */
function TaskButton({ task, kind, linkPath, email }: Props) {
  const { language } = usePageContext();
  const messages = taskMessages[language];
  const [, , label] = workLabels[language][task.kind];
  const opens = task.kind === "review" && task.tasks.length > 1 ? pendingReviewMessages[language].begin : label;
  if (task.isNoticeOnly) return null;
  if (task.href !== undefined)
    return (
      <ButtonLink href={task.href} kind={kind}>
        {opens}
      </ButtonLink>
    );
  const isEmailed = linkPath !== "" || task.needsEmail === true;
  const action = isEmailed ? `${linkPath}${routes.resend()}` : (task.openPath ?? routes.openTask());
  return (
    <form method="post" action={action}>
      <CsrfField />
      <input type="hidden" name="task" value={task.kind} />
      <input type="hidden" name="subject" value={task.subject.id} />
      <Button kind={kind}>{isEmailed ? messages.emailLink : opens}</Button>
      {isEmailed && <p class="hint">{messages.mailTo(email)}</p>}
    </form>
  );
}
