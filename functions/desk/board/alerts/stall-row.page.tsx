import type { Instant } from "../../../../schemas/primitives.ts";
import { routes } from "../../../../schemas/routes/routes.ts";
import { labelNominee } from "../../../../schemas/rules/registry/namesakes.rules.ts";
import { formatShortDate, toLocalDate } from "../../../../schemas/values/dates.ts";
import { ActionList } from "../../../platform/components/action-list.tsx";
import { PhoneLink, phoneHref } from "../../../platform/components/phone-link.tsx";
import { StateTag } from "../../../platform/components/state-tag.tsx";
import { usePageContext } from "../../../platform/components/use-page-context.ts";
import { uiMessages } from "../../../platform/messages/ui.messages.ts";
import { findViewerSeat } from "../../../platform/pure/permissions.ts";
import { labelHelpActions, listHelpActions, type HelpAction } from "../../../work/stalls/help.rules.ts";
import type { DossierWait } from "../../../work/stalls/stall.rules.ts";
import { formatStallReason, stallMessages } from "../../../work/stalls/stalls.messages.ts";
import { maxBulkSelection } from "../../actions/bulk-action.rules.ts";
import { describeUnreached, describeDossier, formatStallSince, stageTitle } from "../desk-row.rules.ts";
import { deskMessages } from "../desk.messages.ts";
import type { StalledRow } from "../desk.rules.ts";
import type { StallGroup } from "./stall-groups.rules.ts";

/** Nominees of a group that are shown without unfolding it. */
const maxNamesShown = 3;

export const bulkUrl = (rows: readonly StalledRow[]): string => {
  const ids = rows.slice(0, maxBulkSelection).map(({ nomination }) => `n=${nomination.id}`);
  return `${routes.deskBulkAction()}?${ids.join("&")}`;
};

type GroupRowProps = {
  readonly group: StallGroup;
  readonly groups: readonly StallGroup[];
  readonly now: Instant;
  readonly isPrimary: boolean;
  readonly isCut: boolean;
};

const shortDay = (at: Instant) => formatShortDate(toLocalDate(at));

export const GroupRow = (props: GroupRowProps) => {
  const { language } = usePageContext();
  const { group, isPrimary } = props;
  const messages = stallMessages[language];
  const [first] = group;
  const { nomination, stall, wait, daysLeft = 0 } = first;
  const actions = listGroupActions(props);
  const notes = labelHelpActions(actions, language).filter(({ href }) => href === undefined);
  const buttons = labelHelpActions(chooseButton(actions, wait), language).map((action) =>
    action.name === "remind" && action.fields === undefined
      ? { ...action, text: messages.remindAll(Math.min(group.length, maxBulkSelection)) }
      : action,
  );
  const isLate = first.overdue && daysLeft < 0;
  return (
    <li>
      <div>
        <h3>
          {formatStallReason(stall, nomination, language)}{" "}
          <StateTag
            shape="alert"
            text={isLate ? uiMessages[language].daysLeft(daysLeft) : formatStallSince(stall, language)}
          />
        </h3>
        {group.slice(0, maxNamesShown).map((row) => (
          <DossierLine {...row} />
        ))}
        {group.length > maxNamesShown && (
          <details>
            <summary>{messages.others(group.length - maxNamesShown, props.isCut)}</summary>
            {group.slice(maxNamesShown).map((row) => (
              <DossierLine {...row} />
            ))}
          </details>
        )}
      </div>
      <div>
        {wait.holders.length === 0 && <p>{deskMessages[language].nobody}</p>}
        {wait.holders.map(({ name, phone }) => (
          <p>
            <strong>{name}</strong>
            {phone && (
              <>
                {" · "}
                <PhoneLink phone={phone} />
              </>
            )}
          </p>
        ))}{" "}
        <p class="facts">
          {first.holder.organisation}. {stageTitle(first, language)},{" "}
          {stall.kind === "overdue"
            ? uiMessages[language].due(shortDay(stall.since))
            : formatStallSince(stall, language)}
          .
        </p>
        {[...describeUnreached(first, language), ...notes.map(({ text }) => text)].map((text) => (
          <p class="facts">{text}</p>
        ))}
      </div>
      <div class="help">
        <ActionList
          actions={buttons}
          about={messages.about(nomination.nominee.name, group.length - 1)}
          isPrimary={isPrimary}
        />
      </div>
    </li>
  );
};

const DossierLine = ({ nomination, wait }: StalledRow) => {
  const { language } = usePageContext();
  const remindedAt = wait.work?.kind === "sign" ? wait.decision?.remindedAt : nomination.wait?.remindedAt?.at(-1);
  return (
    <p>
      <a href={routes.nomination(nomination.id)}>{labelNominee(nomination.nominee)}</a>{" "}
      <span class="facts">{describeDossier(nomination, language)}</span>{" "}
      {remindedAt !== undefined && (
        <StateTag shape="half" text={stallMessages[language].reminded(shortDay(remindedAt))} />
      )}
    </p>
  );
};

/**
 * A row has one button; the other actions are on the dossier's page. When the reminders are used up
 * it hands the work over, or else phones. After today's reminder it phones.
 */
function chooseButton(actions: readonly HelpAction[], { holders }: DossierWait): HelpAction[] {
  const has = (name: HelpAction["name"]) => actions.some((action) => action.name === name);
  const buttons = actions.filter(({ href }) => href !== undefined);
  const calls = holders.flatMap(({ phone }): HelpAction[] => (phone ? [{ name: "call", href: phoneHref(phone) }] : []));
  if (!has("phone") && !has("remindedToday")) return buttons.slice(0, 1);
  const remedies = buttons.filter(({ name }) => name === "address" || name === "run");
  const handOvers = buttons.filter(({ name }) => name === "reassign" || name === "standIn");
  return [...remedies, ...(has("phone") ? handOvers : []), ...calls, ...buttons].slice(0, 1);
}

/** In a group, the actions that concern one nomination lead to the bulk action page. */
const listGroupActions = (props: GroupRowProps): readonly HelpAction[] => {
  const { viewer, path } = usePageContext();
  const { group, groups, now } = props;
  const [{ wait, stall }] = group;
  const voteKey = ({ work, nomination }: DossierWait) => work?.group && `${work.group.key} ${nomination.clusterId}`;
  const queue = groups.flat().filter((row) => voteKey(wait) !== undefined && voteKey(row.wait) === voteKey(wait));
  const actions = listHelpActions({
    wait,
    stall,
    queueHead: queue.map(({ nomination }) => nomination).toSorted((a, b) => a.since.localeCompare(b.since))[0],
    isAdministrator: findViewerSeat(viewer, ["administrator"]) !== undefined,
    viewerId: viewer?.person.id,
    returnTo: path,
    now,
  });
  if (group.length === 1) return actions;
  return actions.map((action) =>
    action.href?.startsWith(`${routes.desk()}/`) ? { name: action.name, href: bulkUrl(group) } : action,
  );
};
