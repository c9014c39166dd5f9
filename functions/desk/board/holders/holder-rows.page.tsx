import { ActionList } from "#functions/platform/components/action-list.tsx";
import { Fold } from "#functions/platform/components/fold.tsx";
import { PhoneLink, phoneHref } from "#functions/platform/components/phone-link.tsx";
import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { uiMessages } from "#functions/platform/messages/ui.messages.ts";
import { labelHelpActions } from "#functions/work/stalls/help.rules.ts";
import type { HelpAction } from "#functions/work/stalls/remedies.rules.ts";
import { stallMessages } from "#functions/work/stalls/stalls.messages.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { sumCounts, isCountBlocked } from "#schemas/rules/open-counts.rules.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { endOfDay, formatDateTime, formatShortDate } from "#schemas/values/dates.ts";
import { sum } from "#schemas/values/sum.ts";
import { workingDaysBetween } from "#schemas/values/working-days.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { type DeskFilter, deskUrl, isFiltered } from "../desk-filter.rules.ts";
import { formatStallSince } from "../desk-row.rules.ts";
import { deskMessages } from "../desk.messages.ts";
import type { Cause } from "./causes.rules.ts";
import { type HolderRow, needsAttention } from "./holder-rows.rules.ts";

export type HolderListProps = {
  readonly rows: readonly HolderRow[];
  readonly filter: DeskFilter;
  readonly sessions: readonly SessionSummary[];
  readonly now: Instant;
};

/** Keeps the board within four phone screens. */
const maxUnfoldedRows = 8;
const maxExamples = 3;

/** Renders the holders that are late or obstructed, worst first, and folds those on time. */
export function HolderRows(props: HolderListProps) {
  const { language } = usePageContext();
  const messages = deskMessages[language].holders;
  const needingAttention = props.rows.filter(needsAttention);
  const onTime = props.rows.filter((row) => !needsAttention(row));
  const late = needingAttention.filter((row) => row.late > 0);
  const folded = needingAttention.slice(maxUnfoldedRows);
  const countLate = (rows: readonly HolderRow[]) => sum(rows.map((row) => row.late));
  return (
    <section aria-labelledby="stalled">
      <h2 id="stalled">
        {late.length > 0 ? messages.late(countLate(late), late.length) : messages.stalled(needingAttention.length)}
      </h2>
      <HolderList {...props} rows={needingAttention.slice(0, maxUnfoldedRows)} isFirst />
      {folded.length > 0 && (
        <Fold title={messages.others(folded.length, countLate(folded))}>
          <HolderList {...props} rows={folded} />
        </Fold>
      )}
      {onTime.length > 0 && (
        <Fold
          title={messages.onTime(onTime.length, sumCounts(onTime.flatMap(({ shown }) => shown)))}
          open={isFiltered(props.filter) || needingAttention.length === 0}
        >
          <HolderList {...props} rows={onTime} />
        </Fold>
      )}
    </section>
  );
}

export const HolderList = (props: HolderListProps & { readonly isFirst?: boolean }) =>
  props.rows.length === 0 ? null : (
    <ol class="holders">
      {props.rows.map((row, index) => (
        <HolderItem {...props} row={row} isPrimary={props.isFirst === true && index === 0} />
      ))}
    </ol>
  );

type ItemProps = HolderListProps & { readonly row: HolderRow; readonly isPrimary: boolean };

function HolderItem({ row, filter, sessions, now, isPrimary }: ItemProps) {
  const { language } = usePageContext();
  const { holders: messages, pipeline, waiting } = deskMessages[language];
  const { key, name, shown, late, earliestDue, people, causes } = row;
  const session = sessions.find(({ id }) => id === key);
  const href = session ? routes.session(key) : deskUrl(filter, { holder: key });
  const held = sumCounts(shown.filter(isCountBlocked));
  const remindedOn = shown
    .flatMap((count) => count.remindedOn ?? [])
    .toSorted()
    .at(-1);
  const due = earliestDue && uiMessages[language].due(formatShortDate(earliestDue));
  const facts = [
    shown.length > 0 && late === 0 && messages.total(sumCounts(shown)),
    held > 0 && pipeline.held(held),
    session ? waiting.closes(formatDateTime(session.closesAt, language)) : late === 0 && due,
    remindedOn && stallMessages[language].reminded(formatShortDate(remindedOn)),
  ].filter(Boolean);
  return (
    <li>
      <div>
        <h3>
          {shown.length > 0 ? <a href={href}>{name}</a> : name}{" "}
          {late > 0 && earliestDue !== undefined && (
            <StateTag shape="alert" text={messages.delay(late, -workingDaysBetween(now, endOfDay(earliestDue)))} />
          )}
        </h3>
        {people.map((person) => (
          <Contact {...person} />
        ))}
        {facts.length > 0 && <p class="facts">{facts.join(" · ")}</p>}
      </div>
      <div>
        {causes.map((cause, index) => (
          <CauseLine cause={cause} row={row} isPrimary={isPrimary && index === 0} />
        ))}
      </div>
    </li>
  );
}

export const Contact = ({ name, phone }: { readonly name: string; readonly phone?: string | undefined }) => (
  <p>
    {name}
    {phone && (
      <>
        {" · "}
        <PhoneLink phone={phone} />
      </>
    )}
  </p>
);

type CauseProps = Pick<ItemProps, "isPrimary" | "row"> & { readonly cause: Cause };

function CauseLine({ cause: { text, notes = [], examples, actions }, row, isPrimary }: CauseProps) {
  const { language } = usePageContext();
  const [first] = examples;
  const advice = labelHelpActions(actions, language).flatMap((one) => (one.href === undefined ? [one.text] : []));
  const buttons = labelHelpActions(chooseButton(actions, first?.wait.holders ?? row.people), language);
  return (
    <div class={buttons.length > 0 ? "cause" : "cause wide"}>
      <div>
        <p>
          {text} {first && formatStallSince(first.stall, language)}
        </p>
        {examples.slice(0, maxExamples).map(({ nomination }) => (
          <p class="action">
            <a href={routes.nomination(nomination.id)}>{labelNominee(nomination.nominee)}</a>
          </p>
        ))}
        {examples.length > maxExamples && (
          <p class="facts">{stallMessages[language].others(examples.length - maxExamples)}</p>
        )}
        {!row.seat && first?.nomination.state === "returned" && first.wait.holders.map((one) => <Contact {...one} />)}
        {[...notes, ...advice].map((note) => (
          <p class="facts">{note}</p>
        ))}
      </div>
      <div class="help">
        <ActionList
          actions={buttons}
          about={examples.length === 1 && first ? first.nomination.nominee.name : row.name}
          isPrimary={isPrimary}
        />
      </div>
    </div>
  );
}

/**
 * A cause has one button, its first remedy; the other actions are on the dossier's page. Calling the holder comes
 * before handing over the work after today's reminder, and before appointing anybody once no reminder is left.
 */
function chooseButton(actions: readonly HelpAction[], people: HolderRow["people"]): HelpAction[] {
  const has = (name: HelpAction["name"]) => actions.some((action) => action.name === name);
  const links = actions.filter(({ href }) => href !== undefined);
  const calls = people.flatMap(({ phone }): HelpAction[] => (phone ? [{ name: "call", href: phoneHref(phone) }] : []));
  const buttons = links.filter(({ isPlain }) => !isPlain);
  const afterCall = has("phone") ? ["appointSecond"] : has("remindedToday") ? ["reassign", "standIn"] : undefined;
  const first = buttons.filter(({ name }) => !afterCall?.includes(name));
  return [...first, ...(afterCall ? calls : []), ...buttons, ...links].slice(0, 1);
}
