import type { Child } from "hono/jsx";
import { awardOf } from "../../../schemas/catalogue/awards.ts";
import type { Language } from "../../../schemas/primitives.ts";
import type { SessionHead } from "../../../schemas/session.ts";
import { Button, ButtonLink } from "../../platform/components/button.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { HiddenNonce } from "../../platform/components/field.tsx";
import { StateTag } from "../../platform/components/state-tag.tsx";
import { dayOf, shortDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { kitWords } from "../../platform/messages/kit.messages.ts";
import { formIdOf, mayReassign } from "../../nominations/follow/desk-acts.rules.ts";
import { freezeOf, isFrozen } from "../../nominations/freeze.rules.ts";
import { freezeWords } from "../../nominations/freeze.messages.ts";
import { waitsForDraft } from "../../nominations/waiting/waiting.rules.ts";
import { mayRemind, type DeskRow } from "../desk.rules.ts";
import { stageTitle, troublesOf } from "./desk-row.rules.ts";
import { deskWords } from "./desk.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly rows: readonly DeskRow[];
  readonly sessions: readonly SessionHead[];
  readonly caption: string;
  readonly empty: string;
};

/** Open nominations: who has each, since when, until when, and what the desk can do. */
export const DeskTable = ({ frame, rows, sessions, caption, empty }: Props) => {
  const { language } = frame;
  const { columns } = deskWords[language];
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
        nominee: <Nominee row={row} language={language} />,
        stage: stageTitle(row, language),
        holder: <Holder row={row} language={language} />,
        since: <span class="date">{shortDate(dayOf(row.nomination.since))}</span>,
        due: <Due row={row} language={language} />,
        act: <Acts row={row} frame={frame} sessions={sessions} />,
      }))}
      empty={empty}
    />
  );
};

type Cell = { readonly row: DeskRow; readonly language: Language };

/** Who is nominated, for what, and where from. */
export const Nominee = ({ row: { nomination }, language }: Cell) => (
  <div>
    <a href={`/nominations/${nomination.id}`}>{nomination.nominee.name}</a>
    <span class="facts">
      {awardOf(nomination.award).name[language]}, {nomination.province}
    </span>
    {isFrozen(nomination) && <StateTag shape="pause" text={freezeWords[language].mark} />}
  </div>
);

const Holder = ({ row, language }: Cell) => {
  const { holder } = row;
  const words = deskWords[language];
  return (
    <div>
      {holder.organisation}
      <span class="facts">
        {holder.people.length === 0 ? words.nobody : holder.people.join(", ")}
      </span>
      {troublesOf(row.overdue ? { ...row, stall: undefined } : row, language).map((text) => (
        <StateTag shape="alert" text={text} />
      ))}
    </div>
  );
};

const Due = ({ row: { nomination, overdue, daysLeft }, language }: Cell) => (
  <div>
    {nomination.due !== undefined && <span class="date">{shortDate(dayOf(nomination.due))}</span>}
    {overdue && <StateTag shape="alert" text={deskWords[language].late} />}
    {daysLeft !== undefined && !isFrozen(nomination) && (
      <span class="facts">{kitWords[language].daysLeft(daysLeft)}</span>
    )}
  </div>
);

type ActsProps = Pick<Props, "frame" | "sessions"> & {
  readonly row: DeskRow;
  /** What helps more, and comes first; then nothing is offered that holds it up. */
  readonly children?: Child;
};

/** What the desk can do about any open nomination. */
export const Acts = ({ row: { nomination }, frame, sessions, children }: ActsProps) => {
  const words = deskWords[frame.language];
  const remind = mayRemind(nomination, sessions);
  const reassign = mayReassign(nomination);
  const freeze = freezeOf(nomination) ? "lift" : "freeze";
  const about = <span class="hidden"> {words.aboutNominee(nomination.nominee.name)}</span>;
  return (
    <div class="row-acts">
      {children}
      {waitsForDraft(nomination) && (
        <ButtonLink href={`/decisions?season=${nomination.seasonId}`} kind="secondary">
          {words.draft}
          {about}
        </ButtonLink>
      )}
      {remind && (
        <form method="post" action={`/desk/nominations/${nomination.id}/remind`}>
          <HiddenNonce frame={frame} />
          <input type="hidden" name="form" value={formIdOf(nomination)} />
          <input type="hidden" name="to" value={frame.path} />
          <Button kind="secondary">
            {words.remind}
            {about}
          </Button>
        </form>
      )}
      {reassign && (
        <a href={`/desk/nominations/${nomination.id}/reassign`}>
          {words.reassign}
          {about}
        </a>
      )}
      {children === undefined && (
        <a href={`/desk/nominations/${nomination.id}/freeze`}>
          {freezeWords[frame.language].links[freeze]}
          {about}
        </a>
      )}
    </div>
  );
};
