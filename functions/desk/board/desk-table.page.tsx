import type { Child } from "hono/jsx";
import { getAward } from "../../../schemas/catalogue/awards.ts";
import type { Language } from "../../../schemas/primitives.ts";
import type { SessionSummary } from "../../../schemas/session.ts";
import { Button, ButtonLink } from "../../platform/components/button.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { CsrfField } from "../../platform/components/field.tsx";
import { StateTag } from "../../platform/components/state-tag.tsx";
import { toLocalDate, formatShortDate } from "../../../schemas/values/dates.ts";
import type { PageContext } from "../../platform/pure/page-context.ts";
import { uiMessages } from "../../platform/messages/ui.messages.ts";
import { nominationFormId, canReassignStage } from "../../nominations/follow/desk-actions.rules.ts";
import { activeFreeze, isFrozen } from "../../nominations/freeze.rules.ts";
import { freezeMessages } from "../../nominations/freeze.messages.ts";
import { needsDecisionDraft } from "../../nominations/waiting/waiting.rules.ts";
import { canRemindHolder, type DeskRow } from "../desk.rules.ts";
import { stageTitle, describeRowProblems } from "./desk-row.rules.ts";
import { deskMessages } from "./desk.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly rows: readonly DeskRow[];
  readonly sessions: readonly SessionSummary[];
  readonly caption: string;
  readonly empty: string;
};

/** Renders the table of open nominations with holder, dates and the desk's actions. */
export const DeskTable = ({ pageContext, rows, sessions, caption, empty }: Props) => {
  const { language } = pageContext;
  const { columns } = deskMessages[language];
  return (
    <DataTable
      caption={caption}
      columns={[
        { key: "nominee", title: columns.nominee },
        { key: "stage", title: columns.stage },
        { key: "holder", title: columns.holder },
        { key: "since", title: columns.since },
        { key: "due", title: columns.due },
        { key: "act", title: columns.act },
      ]}
      rows={rows.map((row) => ({
        nominee: <NomineeCell row={row} language={language} />,
        stage: stageTitle(row, language),
        holder: <HolderCell row={row} language={language} />,
        since: <span class="date">{formatShortDate(toLocalDate(row.nomination.since))}</span>,
        due: <DueCell row={row} language={language} />,
        act: <RowActions row={row} pageContext={pageContext} sessions={sessions} />,
      }))}
      empty={empty}
    />
  );
};

type CellProps = { readonly row: DeskRow; readonly language: Language };

/** Renders a row's nominee with award and province. */
export const NomineeCell = ({ row: { nomination }, language }: CellProps) => (
  <div>
    <a href={`/nominations/${nomination.id}`}>{nomination.nominee.name}</a>
    <span class="facts">
      {getAward(nomination.award).name[language]}, {nomination.province}
    </span>
    {isFrozen(nomination) && <StateTag shape="pause" text={freezeMessages[language].mark} />}
  </div>
);

const HolderCell = ({ row, language }: CellProps) => {
  const { holder } = row;
  const messages = deskMessages[language];
  return (
    <div>
      {holder.organisation}
      <span class="facts">
        {holder.people.length === 0 ? messages.nobody : holder.people.join(", ")}
      </span>
      {describeRowProblems(row.overdue ? { ...row, stall: undefined } : row, language).map(
        (text) => (
          <StateTag shape="alert" text={text} />
        ),
      )}
    </div>
  );
};

const DueCell = ({ row: { nomination, overdue, daysLeft }, language }: CellProps) => (
  <div>
    {nomination.due !== undefined && (
      <span class="date">{formatShortDate(toLocalDate(nomination.due))}</span>
    )}
    {overdue && <StateTag shape="alert" text={deskMessages[language].late} />}
    {daysLeft !== undefined && !isFrozen(nomination) && (
      <span class="facts">{uiMessages[language].daysLeft(daysLeft)}</span>
    )}
  </div>
);

type RowActionsProps = Pick<Props, "pageContext" | "sessions"> & {
  readonly row: DeskRow;
  /** A more specific action, shown first. When present, the freeze link is omitted. */
  readonly children?: Child;
};

/** Renders the desk's actions for one open nomination. */
export const RowActions = ({
  row: { nomination },
  pageContext,
  sessions,
  children,
}: RowActionsProps) => {
  const messages = deskMessages[pageContext.language];
  const canRemind = canRemindHolder(nomination, sessions);
  const canReassign = canReassignStage(nomination);
  const freezeAction = activeFreeze(nomination) ? "lift" : "freeze";
  const hiddenLabel = <span class="hidden"> {messages.aboutNominee(nomination.nominee.name)}</span>;
  return (
    <div class="row-acts">
      {children}
      {needsDecisionDraft(nomination) && (
        <ButtonLink href={`/decisions?season=${nomination.seasonId}`} kind="secondary">
          {messages.draft}
          {hiddenLabel}
        </ButtonLink>
      )}
      {canRemind && (
        <form method="post" action={`/desk/nominations/${nomination.id}/remind`}>
          <CsrfField pageContext={pageContext} />
          <input type="hidden" name="form" value={nominationFormId(nomination)} />
          <input type="hidden" name="to" value={pageContext.path} />
          <Button kind="secondary">
            {messages.remind}
            {hiddenLabel}
          </Button>
        </form>
      )}
      {canReassign && (
        <a href={`/desk/nominations/${nomination.id}/reassign`}>
          {messages.reassign}
          {hiddenLabel}
        </a>
      )}
      {children === undefined && (
        <a href={`/desk/nominations/${nomination.id}/freeze`}>
          {freezeMessages[pageContext.language].links[freezeAction]}
          {hiddenLabel}
        </a>
      )}
    </div>
  );
};
