import { stages } from "../../../schemas/catalogue/stages.ts";
import type { Decision } from "../../../schemas/decision.ts";
import type { MailRecord } from "../../../schemas/mail.ts";
import type { Objection } from "../../../schemas/objection.ts";
import type { Language } from "../../../schemas/primitives.ts";
import type { Season } from "../../../schemas/registry.ts";
import type { SessionHead } from "../../../schemas/session.ts";
import { nameOfDecision } from "../../decisions/decision-names.rules.ts";
import { oneDecisionWords } from "../../decisions/follow/decision.messages.ts";
import { Button } from "../../platform/components/button.tsx";
import {
  CheckboxField,
  HiddenNonce,
  SelectField,
  TextField,
} from "../../platform/components/field.tsx";
import { FilterRow } from "../../platform/components/filter-row.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { StateTag } from "../../platform/components/state-tag.tsx";
import { dateAndTime, dayOf, shortDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { RemindedToday } from "../../nominations/reminded.page.tsx";
import type { DeskRow } from "../desk.rules.ts";
import { Stalled } from "./stalled.page.tsx";
import { isFiltered, type DeskFilter } from "./desk-filter.rules.ts";
import { DeskTable } from "./desk-table.page.tsx";
import { deskWords } from "./desk.messages.ts";

/** What the desk has just done, told on the list. */
export const deskSaid = ["reminded", "reassigned", "changed", "several", "none"] as const;
export type DeskSaid = (typeof deskSaid)[number];

type Props = {
  readonly frame: Frame;
  /** What does not move, where that is asked for. */
  readonly stalled: Pick<Parameters<typeof Stalled>[0], "all" | "more" | "rows"> | undefined;
  readonly rows: readonly DeskRow[];
  readonly filter: DeskFilter;
  readonly seasons: readonly Season[];
  readonly sessions: readonly SessionHead[];
  readonly decisions: readonly Decision[];
  /** Those that nobody has answered, the oldest first. */
  readonly objections: readonly Objection[];
  /** Whom no mail has reached, by the session or decision that it was about. */
  readonly unreached: ReadonlyMap<string, readonly string[]>;
  /** Addresses of the next part of the list, and of its start when this is not it. */
  readonly more: string | undefined;
  readonly first: string | undefined;
  /** Where the same list lies as a spreadsheet. */
  readonly sheet: string;
  readonly said: DeskSaid | undefined;
  /** By which mails of today those were reminded whom the desk has just wanted to remind. */
  readonly remindedBefore: readonly MailRecord[] | undefined;
  /** How many of those that were chosen together were helped, and how many stayed as they are. */
  readonly helped: { readonly done: number; readonly left: number };
};

/** What is stalled, with whom, and the button that helps. */
export const DeskPage = (props: Props) => {
  const { frame, rows, filter, sessions, decisions, more, first, said } = props;
  const { language } = frame;
  const words = deskWords[language];
  const late = rows.filter(({ overdue }) => overdue).length;
  const empty = !isFiltered(filter)
    ? words.none
    : more === undefined
      ? words.noneFits
      : words.noneFitsYet(filter.name.trim() !== "");
  return (
    <Layout frame={frame} title={words.title} width="board">
      {said !== undefined && <Said {...props} said={said} />}
      {props.remindedBefore && <RemindedToday language={language} mails={props.remindedBefore} />}
      <PageHead title={words.title} lead={words.lead} />
      <p>
        <a href="/desk/season">{words.season}</a>
      </p>
      <ObjectionsWaiting language={language} objections={props.objections} />
      {props.stalled && (
        <>
          <Stalled frame={frame} sessions={sessions} {...props.stalled} />
          <DeskWaiting
            frame={frame}
            sessions={sessions}
            decisions={decisions}
            unreached={props.unreached}
          />
          <h2>{words.all}</h2>
        </>
      )}
      <Filter {...props} />
      <DeskTable
        frame={frame}
        rows={rows}
        sessions={sessions}
        caption={words.counts(rows.length, late)}
        empty={empty}
      />
      <div class="acts">
        {more !== undefined && <a href={more}>{words.more}</a>}
        {first !== undefined && <a href={first}>{words.first}</a>}
        {rows.length > 0 && <a href={props.sheet}>{words.download}</a>}
        {rows.length > 0 && (
          <a href={`${props.sheet}${props.sheet.includes("?") ? "&" : "?"}as=csv`}>{words.csv}</a>
        )}
      </div>
    </Layout>
  );
};

const Said = ({ frame, said, helped }: Props & { readonly said: DeskSaid }) => {
  const words = deskWords[frame.language].said;
  if (said === "several") {
    const { title, next } = words.several(helped.done, helped.left);
    return (
      <Notice kind={helped.done === 0 ? "warning" : "done"} title={title}>
        {next}
      </Notice>
    );
  }
  const kind = said === "changed" || said === "none" ? "warning" : "done";
  return (
    <Notice kind={kind} title={words[said].title}>
      <p>{words[said].next}</p>
    </Notice>
  );
};

const Filter = ({ frame: { language }, filter, seasons }: Props) => {
  const words = deskWords[language].filter;
  const all = { value: "", label: words.all };
  return (
    <FilterRow language={language} action="/desk" label={words.label} filtered={isFiltered(filter)}>
      <TextField
        language={language}
        name="name"
        label={words.name}
        type="search"
        value={filter.name}
        maxlength={80}
      />
      <SelectField
        language={language}
        name="season"
        label={words.season}
        value={filter.season}
        options={[all, ...seasons.map(({ id, name }) => ({ value: id, label: name }))]}
      />
      <SelectField
        language={language}
        name="stage"
        label={words.stage}
        value={filter.stage}
        options={[
          all,
          ...Object.entries(stages).map(([value, { title }]) => ({
            value,
            label: title[language],
          })),
          { value: "returned", label: words.returned },
        ]}
      />
      <TextField
        language={language}
        name="province"
        label={words.province}
        type="search"
        value={filter.province}
        maxlength={80}
      />
      <CheckboxField
        language={language}
        name="overdue"
        label={words.overdue}
        checked={filter.overdueOnly}
      />
      <CheckboxField
        language={language}
        name="frozen"
        label={words.frozen}
        checked={filter.frozenOnly}
      />
    </FilterRow>
  );
};

type ObjectionsProps = { readonly language: Language; readonly objections: readonly Objection[] };

/** Nominees who rest until the desk has answered somebody; nothing without any. */
const ObjectionsWaiting = ({ language, objections }: ObjectionsProps) => {
  const words = deskWords[language];
  const nominees = Map.groupBy(objections, ({ nominationId }) => nominationId);
  return nominees.size === 0 ? null : (
    <Notice kind="warning" title={words.objections}>
      <ul>
        {[...nominees].map(([id, [first, ...more]]) => (
          <li>
            <a href={`/desk/nominations/${id}/objections`}>{first?.nominee}</a>{" "}
            {first && words.objected(shortDate(dayOf(first.at)), more.length + 1)}
          </li>
        ))}
      </ul>
    </Notice>
  );
};

type DeskWaitingProps = Pick<Props, "frame" | "sessions" | "decisions" | "unreached">;

/** Sessions and decisions under way, in brief; nothing when there are none. */
const DeskWaiting = ({ frame, sessions, decisions, unreached }: DeskWaitingProps) => {
  const { language } = frame;
  const words = deskWords[language].waiting;
  const isStuck = ({ id }: { readonly id: string }) => (unreached.get(id) ?? []).length > 0;
  const NotReached = ({ id }: { readonly id: string }) =>
    isStuck({ id }) ? (
      <StateTag shape="alert" text={words.unreached((unreached.get(id) ?? []).join(", "))} />
    ) : null;
  if (sessions.length + decisions.length === 0) return null;
  return (
    <section class="waiting" aria-labelledby="waiting">
      <h2 id="waiting">{words.title}</h2>
      {sessions.length > 0 && (
        <details open={sessions.some(isStuck)}>
          <summary>{words.sessions(sessions.length)}</summary>
          <ul>
            {sessions.map(({ id, title, closesAt }) => (
              <li>
                <a href={`/sessions/${id}`}>
                  {words.session(title, dateAndTime(closesAt, language))}
                </a>{" "}
                <NotReached id={id} />
              </li>
            ))}
          </ul>
        </details>
      )}
      {decisions.length > 0 && (
        <details open={decisions.some(isStuck)}>
          <summary>{words.decisions(decisions.length)}</summary>
          <ul>
            {decisions.map((decision) => (
              <li>
                <a href={`/decisions/${decision.id}`}>
                  {words.decision(
                    nameOfDecision(decision, language),
                    decision.awardees.length,
                    words.states[decision.state],
                  )}
                </a>
                <NotReached id={decision.id} />
                {decision.state === "waiting" && <Remind frame={frame} decision={decision} />}
              </li>
            ))}
          </ul>
        </details>
      )}
    </section>
  );
};

/** Asks the signer again; the page of the decision then says so. */
const Remind = ({ frame, decision }: { readonly frame: Frame; readonly decision: Decision }) => (
  <form method="post" action={`/decisions/${decision.id}/remind`}>
    <HiddenNonce frame={frame} />
    <input type="hidden" name="form" value={String(decision.version)} />
    <Button kind="secondary">{oneDecisionWords[frame.language].remind}</Button>
  </form>
);
