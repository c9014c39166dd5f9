import type { Decision } from "../../../schemas/decision.ts";
import type { MailRecord } from "../../../schemas/messaging/mail.ts";
import type { Objection } from "../../../schemas/nominations/objection.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { Season } from "../../../schemas/registry/registry.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { formatDateTime } from "../../../schemas/values/dates.ts";
import type { SessionSummary } from "../../../schemas/votes/session.ts";
import { decisionLabel } from "../../decisions/document/decision-names.rules.ts";
import { ActionList } from "../../platform/components/action-list.tsx";
import { Fold } from "../../platform/components/fold.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { PageLinks } from "../../platform/components/page-links.tsx";
import { StateTag } from "../../platform/components/state-tag.tsx";
import { usePageContext } from "../../platform/components/use-page-context.ts";
import { AlreadyRemindedNotice } from "../../work/stalls/reminded.page.tsx";
import { stallMessages } from "../../work/stalls/stalls.messages.ts";
import type { TaskRow } from "../../work/task.rules.ts";
import { LateWork } from "./alerts/late-work.page.tsx";
import { OperationNotices, type OperationWarnings } from "./alerts/operation.page.tsx";
import type { StallGroup } from "./alerts/stall-groups.rules.ts";
import { StalledSection } from "./alerts/stalled.page.tsx";
import { FilterForm } from "./desk-filter.page.tsx";
import { isFiltered, type DeskFilter } from "./desk-filter.rules.ts";
import { DeskTable } from "./desk-table.page.tsx";
import { deskMessages } from "./desk.messages.ts";
import type { DeskRow } from "./desk.rules.ts";
import { Pipeline, type PipelineProps } from "./pipeline.page.tsx";

/** Notices shown on the desk's list after an action, passed in the `said` query parameter. */
export const deskNotices = ["reminded", "reassigned", "changed", "several", "none", "unheld", "enough"] as const;
export type DeskNotice = (typeof deskNotices)[number];

type Props = {
  readonly now: Instant;
  /** False while the user filters or pages through the list. */
  readonly showsOverview: boolean;
  readonly pipeline?: PipelineProps | undefined;
  readonly groups: readonly StallGroup[];
  /** More nominations may be stalled than this page shows. */
  readonly hasMoreStalled: boolean;
  /** Late work other than a stage. */
  readonly lateWork?: readonly TaskRow[];
  /** URL of the next page of stalls. */
  readonly moreStalled: string | undefined;
  readonly warnings?: OperationWarnings;
  /** The nominations that are not stalled. */
  readonly rows: readonly DeskRow[];
  /** How many match the filter on all pages, if that is known. */
  readonly total?: number | undefined;
  /** Stalled nominations that the counters know of, beyond those in `groups`. */
  readonly unlistedStalls?: number;
  readonly filter: DeskFilter;
  readonly seasons: readonly Season[];
  readonly sessions: readonly SessionSummary[];
  readonly decisions: readonly Decision[];
  readonly nextDecisions?: string | undefined;
  /** Unanswered objections, oldest first. */
  readonly objections: readonly Objection[];
  readonly nextObjections?: string | undefined;
  /** Names of the recipients whom emails have not reached, by session or decision id. */
  readonly unreached: ReadonlyMap<string, readonly string[]>;
  /** URLs of the next page and, on later pages, of the first page. */
  readonly more: string | undefined;
  readonly first: string | undefined;
  /** URL of the same list as a spreadsheet. */
  readonly sheetHref: string;
  readonly notice: DeskNotice | undefined;
  /** Reminders already sent today, when the desk has just tried to send another. */
  readonly remindedBefore: readonly MailRecord[] | undefined;
  /** Result of a bulk action: how many nominations were processed and how many were skipped. */
  readonly bulkResult: { readonly done: number; readonly left: number };
};

/** Renders the desk's board: the pipeline, the stalled nominations, then the other open ones. */
export const DeskPage = (props: Props) => {
  const { language } = usePageContext();
  const { rows, groups, filter, showsOverview, more, first, notice } = props;
  const messages = deskMessages[language];
  const overdueCount = rows.filter(({ overdue }) => overdue).length;
  const isEmpty = rows.length + groups.length + props.objections.length === 0;
  const empty = !isFiltered(filter)
    ? messages.none
    : more === undefined
      ? messages.noMatches
      : messages.noMatchesYet(filter.name.trim() !== "");
  return (
    <Layout title={messages.title} width="board">
      {notice !== undefined && <ActionNotice {...props} notice={notice} />}
      {props.remindedBefore && <AlreadyRemindedNotice mails={props.remindedBefore} />}
      <PageHead title={messages.title} />
      {props.warnings && <OperationNotices {...props.warnings} />}
      {props.pipeline && <Pipeline {...props.pipeline} />}
      {!showsOverview && <FilterForm {...props} />}
      {(showsOverview || groups.length > 0) && <StalledSection {...props} more={props.moreStalled} />}
      <LateWork rows={props.lateWork ?? []} />
      {rows.length > 0 && (
        <h2>
          {more === undefined && first === undefined
            ? messages.counts(rows.length, overdueCount)
            : messages.part(rows.length, props.total)}
        </h2>
      )}
      {showsOverview && <FilterForm {...props} />}
      {rows.length > 0 && <DeskTable rows={rows} />}
      {isEmpty && <p class="empty">{empty}</p>}
      {showsOverview && <InProgressFolds {...props} />}
      <div class="acts">
        {more !== undefined && <a href={more}>{messages.more}</a>}
        {first !== undefined && <a href={first}>{messages.first}</a>}
        <a href={routes.deskSeason()}>{messages.season}</a>
        {!isEmpty && <a href={props.sheetHref}>{messages.download}</a>}
        {!isEmpty && (
          <a href={`${props.sheetHref}${props.sheetHref.includes("?") ? "&" : "?"}as=csv`}>{messages.csv}</a>
        )}
      </div>
    </Layout>
  );
};

const ActionNotice = ({ notice, bulkResult }: Props & { readonly notice: DeskNotice }) => {
  const { language } = usePageContext();
  const messages = deskMessages[language].notices;
  if (notice === "several") {
    const { title, next } = messages.several(bulkResult.done, bulkResult.left);
    return (
      <Notice kind={bulkResult.done === 0 ? "warning" : "done"} title={title}>
        {next}
      </Notice>
    );
  }
  const kind = notice === "reminded" || notice === "reassigned" ? "done" : "warning";
  return (
    <Notice kind={kind} title={messages[notice].title}>
      <p>{messages[notice].next}</p>
    </Notice>
  );
};

type InProgressProps = Pick<Props, "sessions" | "decisions" | "nextDecisions" | "unreached">;

/** Renders a summary of the sessions and decisions in progress, or nothing if there are none. */
const InProgressFolds = ({ sessions, decisions, nextDecisions, unreached }: InProgressProps) => {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = deskMessages[language].waiting;
  const isLaterPage = /[?&]decisions=/u.test(pageContext.path);
  const decisionsTitle = messages.decisions(decisions.length, isLaterPage || nextDecisions !== undefined);
  const hasUnreached = ({ id }: { readonly id: string }) => (unreached.get(id) ?? []).length > 0;
  const UnreachedTag = ({ id }: { readonly id: string }) =>
    hasUnreached({ id }) ? (
      <StateTag shape="alert" text={messages.unreached((unreached.get(id) ?? []).join(", "))} />
    ) : null;
  return (
    <>
      {sessions.length > 0 && (
        <Fold title={messages.sessions(sessions.length)} open={sessions.some(hasUnreached)}>
          <ul>
            {sessions.map(({ id, title, closesAt }) => (
              <li>
                <a href={routes.session(id)}>{messages.session(title, formatDateTime(closesAt, language))}</a>{" "}
                <UnreachedTag id={id} />
              </li>
            ))}
          </ul>
        </Fold>
      )}
      {decisions.length > 0 && (
        <Fold title={decisionsTitle} open={decisions.some(hasUnreached) || isLaterPage}>
          <ul>
            {decisions.map((decision) => (
              <li>
                <a href={routes.decision(decision.id)}>
                  {messages.decision(
                    decisionLabel(decision, language),
                    decision.awardees.length,
                    messages.states[decision.state],
                  )}
                </a>
                <UnreachedTag id={decision.id} />
                {decision.state === "waiting" && hasUnreached(decision) && (
                  <ActionList
                    actions={[
                      {
                        text: stallMessages[language].actions.remind,
                        href: routes.decisionRemind(decision.id),
                        fields: { form: String(decision.version) },
                      },
                    ]}
                    about={decisionLabel(decision, language)}
                    isPrimary={false}
                  />
                )}
              </li>
            ))}
          </ul>
        </Fold>
      )}
      <PageLinks next={nextDecisions} parameter="decisions" label={decisionsTitle} />
    </>
  );
};
