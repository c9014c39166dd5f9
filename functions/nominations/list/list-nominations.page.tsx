import { awardOf } from "../../../schemas/catalogue/awards.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Organisation, Season } from "../../../schemas/registry.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { TaskList, type Task } from "../../platform/components/task-list.tsx";
import { dayOf, shortDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { amendedBy, endedToday } from "../follow/nomination.messages.ts";
import { isFrozen } from "../freeze.rules.ts";
import { freezeWords } from "../freeze.messages.ts";
import { UnlistedNotice } from "../unlisted.page.tsx";
import { listWords } from "./list.messages.ts";
import { type Registration, Registrations } from "./registrations.page.tsx";
import { firstOfLists, listWith, type WorkOrder } from "./work-order.rules.ts";

type Props = {
  readonly frame: Frame;
  /** Of the viewer's own organisations; absent for whoever nominates nobody. */
  readonly mine: WorkOrder | undefined;
  /** At the viewer's provincial alliance; absent for whoever reviews nothing. */
  readonly waiting: readonly Nomination[] | undefined;
  /** Drafts that the viewer writes for cooperatives. */
  readonly written: readonly Nomination[];
  readonly seasons: readonly Season[];
  readonly registrations: readonly Registration[];
  readonly organisations: readonly Organisation[];
  /** Those for which the viewer nominates. */
  readonly own: readonly Organisation[];
  readonly older: string | undefined;
  readonly later: boolean;
};

/** What needs the viewer first, then what others have, then what is over. */
export const ListNominationsPage = (props: Props) => {
  const { frame, mine, waiting, older, later } = props;
  const words = listWords[frame.language];
  const title = mine ? words.title : words.allianceTitle;
  const signed = props.registrations.filter(({ state }) => state === "signed");
  const invited = props.registrations.filter(({ state }) => state !== "signed");
  return (
    <Layout frame={frame} title={title}>
      <PageHead title={title} {...(mine && { lead: leadOf(mine, props) })} />
      {props.own.map((unit) => (
        <UnlistedNotice language={frame.language} unit={unit} />
      ))}
      <Registrations {...props} registrations={invited} />
      {mine && <Part {...props} title={words.toDo} id="to-do" nominations={mine.toDo} />}
      {mine && !isEmpty(mine) && (
        <p>
          <ButtonLink href="/nominations/new" kind={mine.toDo.length > 0 ? "secondary" : "primary"}>
            {words.start}
          </ButtonLink>
        </p>
      )}
      {waiting && (
        <section aria-labelledby="waiting">
          <h2 id="waiting">{words.waiting}</h2>
          <p class="hint">{waiting.length > 0 ? words.waitingHint : words.noneWaiting}</p>
          <Rows {...props} nominations={waiting} />
        </section>
      )}
      <Part {...props} title={words.written} id="written" nominations={props.written} />
      {mine && isEmpty(mine) && (
        <>
          <Notice kind="info" title={words.none}>
            <p>{words.noneNext}</p>
          </Notice>
          <ButtonLink href="/nominations/new">{words.start}</ButtonLink>
        </>
      )}
      {mine && (
        <Part {...props} title={words.underWay} id="under-way" nominations={mine.underWay} />
      )}
      {mine && <Part {...props} title={words.ended} id="ended" nominations={mine.ended} />}
      <Registrations {...props} registrations={signed} />
      <div class="acts">
        {older !== undefined && (
          <a href={`/nominations?after=${encodeURIComponent(older)}`}>{words.older}</a>
        )}
        {later && <a href="/nominations">{words.newest}</a>}
      </div>
      {props.own.filter(wasAwarded(mine)).map(({ id, name }) => (
        <p>
          <a href={`/units/${id}/awards`}>{words.awards(name)}</a>
        </p>
      ))}
    </Layout>
  );
};

const isEmpty = ({ toDo, underWay, ended }: WorkOrder) =>
  toDo.length + underWay.length + ended.length === 0;

const wasAwarded =
  (mine: WorkOrder | undefined) =>
  ({ id }: Organisation): boolean =>
    mine?.ended.some(({ ownerId, ending }) => ownerId === id && ending === "decided") ?? false;

const leadOf = ({ toDo }: WorkOrder, { frame: { language } }: Props) =>
  toDo.length > 0
    ? listWords[language].leadTodo(firstOfLists(toDo).length)
    : listWords[language].leadNothing;

type Part = Props & {
  readonly title: string;
  readonly id: string;
  readonly nominations: readonly Nomination[];
};

const Part = ({ title, id, ...props }: Part) =>
  props.nominations.length === 0 ? null : (
    <section aria-labelledby={id}>
      <h2 id={id}>{title}</h2>
      <Rows {...props} nominations={firstOfLists(props.nominations)} byList />
    </section>
  );

type Rows = Props & {
  readonly nominations: readonly Nomination[];
  /** Whether those who share a list share a row. */
  readonly byList?: true;
};

const Rows = (props: Rows) => (
  <TaskList
    language={props.frame.language}
    items={props.nominations.map((nomination) => taskOf(nomination, props))}
  />
);

const taskOf = (nomination: Nomination, { frame, seasons, organisations, byList }: Rows): Task => {
  const { language } = frame;
  const words = listWords[language];
  const { state, nominee, award, holder, due, ending, amended } = nomination;
  const season = seasons.find(({ id }) => id === nomination.seasonId);
  const place = organisations.find(({ id }) => id === holder?.organisationId)?.name;
  const facts = [
    awardOf(award).name[language],
    state === "in-stage" && place !== undefined ? words.at(place) : season?.name,
    due === undefined || state === "closed" ? undefined : words.due(shortDate(dayOf(due))),
    amendedBy(nomination, language),
  ];
  const listId = byList && listWith(nomination);
  return {
    title: listId === undefined ? nominee.name : words.listOf(nominee.name),
    href: listId === undefined ? `/nominations/${nomination.id}` : `/nominations/lists/${listId}`,
    hint: facts.filter((fact) => fact !== undefined).join(" · "),
    ...(state === "closed"
      ? {
          state: ending === "decided" && amended?.act !== "revoke" ? "done" : "waiting",
          stateLabel: endedToday(nomination, language),
        }
      : {
          state: state === "returned" ? "fix" : state === "draft" ? "missing" : "waiting",
          stateLabel: isFrozen(nomination) ? freezeWords[language].mark : words.states[state],
        }),
  };
};
