import { shortAwardName } from "../../../../schemas/catalogue/awards.ts";
import type { Objection } from "../../../../schemas/nominations/objection.ts";
import type { Instant } from "../../../../schemas/primitives.ts";
import { formatShortDate, toLocalDate } from "../../../../schemas/values/dates.ts";
import { routes } from "../../../../schemas/routes/routes.ts";
import { labelNominee } from "../../../../schemas/rules/registry/namesakes.rules.ts";
import { ActionList } from "../../../platform/components/action-list.tsx";
import { uiMessages } from "../../../platform/messages/ui.messages.ts";
import { findViewerSeat } from "../../../platform/pure/permissions.ts";
import { maxBulkSelection } from "../../actions/bulk-action.rules.ts";
import type { StalledRow } from "../desk.rules.ts";
import { PageLinks } from "../../../platform/components/page-links.tsx";
import {
  describeUnreached,
  formatHolder,
  formatStallSince,
  stageTitle,
} from "../desk-row.rules.ts";
import { deskMessages } from "../desk.messages.ts";
import {
  labelHelpActions,
  listHelpActions,
  type HelpAction,
} from "../../../work/stalls/help.rules.ts";
import type { DossierWait } from "../../../work/stalls/stall.rules.ts";
import { formatStallReason, stallMessages } from "../../../work/stalls/stalls.messages.ts";
import type { StallGroup } from "./stall-groups.rules.ts";
import { PhoneLink } from "../../../platform/components/phone-link.tsx";
import { StateTag } from "../../../platform/components/state-tag.tsx";
import { usePageContext } from "../../../platform/components/use-page-context.ts";

type Props = {
  readonly groups: readonly StallGroup[];
  /** Unanswered objections, oldest first. */
  readonly objections: readonly Objection[];
  readonly nextObjections?: string | undefined;

  readonly now: Instant;
  readonly hasMoreStalled: boolean;
  /** URL of the next page of stalls. */
  readonly more: string | undefined;
};

/** Nominees of a group that are shown without unfolding it. */
const maxNamesShown = 3;

const bulkUrl = (rows: readonly StalledRow[]): string => {
  const ids = rows.slice(0, maxBulkSelection).map(({ nomination }) => `n=${nomination.id}`);
  return `${routes.deskBulkAction()}?${ids.join("&")}`;
};

/** Renders the stalled nominations, one row per reason and holder, with the button that helps. */
export const StalledSection = (props: Props) => {
  const { language } = usePageContext();
  const { groups, objections, more } = props;
  const messages = stallMessages[language];
  const deskText = deskMessages[language];
  const objected = [...Map.groupBy(objections, ({ nominationId }) => nominationId).values()];
  const rows = groups.flat();
  const count = new Set([
    ...rows.map(({ nomination }) => nomination.id),
    ...objections.map(({ nominationId }) => nominationId),
  ]).size;
  return (
    <section aria-labelledby="stalled">
      <h2 id="stalled">
        {count === 0 ? messages.none : messages.count(count, props.hasMoreStalled)}
      </h2>
      {count > 0 && (
        <ol class="stalls">
          {objected.map((list, index) => (
            <ObjectionRow objections={list} isPrimary={index === 0} />
          ))}
          {groups.map((group, index) => (
            <GroupRow {...props} group={group} isPrimary={objected.length + index === 0} />
          ))}
        </ol>
      )}
      <PageLinks
        next={props.nextObjections}
        parameter="objections"
        label={deskText.objections}
        note={deskText.moreObjections}
      />
      {(groups.length > 1 || more !== undefined) && (
        <div class="acts">
          {groups.length > 1 && <a href={bulkUrl(rows)}>{messages.all}</a>}
          {more !== undefined && <a href={more}>{messages.more}</a>}
        </div>
      )}
    </section>
  );
};

type ObjectionRowProps = Pick<Props, "objections"> & {
  readonly isPrimary: boolean;
};

const ObjectionRow = ({ objections, isPrimary }: ObjectionRowProps) => {
  const { language } = usePageContext();
  const [first] = objections;
  if (!first) return null;
  const messages = deskMessages[language];
  const { nominationId, nominee, at } = first;
  const href = routes.deskNominationObjections(nominationId);
  return (
    <li>
      <div>
        <h3>{messages.objections}</h3>
        <p>
          <a href={routes.nomination(nominationId)}>{nominee}</a>
        </p>
      </div>
      <p>
        {messages.objected(formatShortDate(toLocalDate(at)), objections.length)}
        <span class="facts">{messages.desk}</span>
      </p>
      <div class="help">
        <ActionList
          actions={[{ text: stallMessages[language].actions.objection, href }]}
          about={nominee}
          isPrimary={isPrimary}
        />
      </div>
    </li>
  );
};

type GroupRowProps = Props & { readonly group: StallGroup; readonly isPrimary: boolean };

const GroupRow = (props: GroupRowProps) => {
  const { language } = usePageContext();
  const { group, isPrimary } = props;
  const messages = stallMessages[language];
  const [first] = group;
  const renderNominee = ({ nomination: { id, nominee, award, province } }: StalledRow) => (
    <p>
      <a href={routes.nomination(id)}>{labelNominee(nominee)}</a>{" "}
      <span class="facts">
        {shortAwardName(award)[language]}, {province}
      </span>
    </p>
  );
  return (
    <li>
      <div>
        <h3>{formatStallReason(first.stall, language)}</h3>
        {group.slice(0, maxNamesShown).map(renderNominee)}
        {group.length > maxNamesShown && (
          <details>
            <summary>{messages.others(group.length - maxNamesShown)}</summary>
            {group.slice(maxNamesShown).map(renderNominee)}
          </details>
        )}
      </div>
      <p>
        {first.overdue && (first.daysLeft ?? 0) < 0 && (
          <span class="facts">
            <StateTag
              shape="alert"
              text={uiMessages[language].daysLeft(first.daysLeft ?? 0)}
            />{" "}
          </span>
        )}
        {stageTitle(first, language)},{" "}
        {first.stall.kind === "overdue"
          ? uiMessages[language].due(formatShortDate(toLocalDate(first.stall.since)))
          : formatStallSince(first.stall, language)}
        <span class="facts">{formatHolder(first, language)}</span>
        {describeUnreached(first, language).map((text) => (
          <span class="facts">{text}</span>
        ))}
        {first.wait.holders.map(
          ({ name, phone }) =>
            phone && (
              <span class="facts">
                {" "}
                {first.wait.holders.length > 1 ? name : deskMessages[language].phone}:{" "}
                <PhoneLink phone={phone} />
              </span>
            ),
        )}
      </p>
      <div class="help">
        <ActionList
          actions={labelHelpActions(listGroupActions(props), language)}
          about={messages.about(first.nomination.nominee.name, group.length - 1)}
          isPrimary={isPrimary}
        />
      </div>
    </li>
  );
};

/** In a group, the actions that concern one nomination give way to the bulk action page. */
const listGroupActions = (props: GroupRowProps): readonly HelpAction[] => {
  const { viewer, path } = usePageContext();
  const { group, groups, now } = props;
  const [{ wait, stall }] = group;
  const voteKey = ({ work, nomination }: DossierWait) =>
    work?.group && `${work.group.key} ${nomination.clusterId}`;
  const queue = groups
    .flat()
    .filter((row) => voteKey(wait) !== undefined && voteKey(row.wait) === voteKey(wait));
  const actions = listHelpActions({
    wait,
    stall,
    queueHead: queue
      .map(({ nomination }) => nomination)
      .toSorted((a, b) => a.since.localeCompare(b.since))[0],
    isAdministrator: findViewerSeat(viewer, ["administrator"]) !== undefined,
    returnTo: path,
    now,
  });
  const shared = actions.filter(({ href }) => !href?.startsWith(`${routes.desk()}/`));
  return group.length === 1 || shared.length === actions.length
    ? actions
    : [...shared, { name: "several", href: bulkUrl(group) }];
};
