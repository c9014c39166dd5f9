import type { Objection } from "../../../../schemas/nominations/objection.ts";
import type { Instant } from "../../../../schemas/primitives.ts";
import { routes } from "../../../../schemas/routes/routes.ts";
import { formatShortDate, toLocalDate } from "../../../../schemas/values/dates.ts";
import { ActionList } from "../../../platform/components/action-list.tsx";
import { PageLinks } from "../../../platform/components/page-links.tsx";
import { usePageContext } from "../../../platform/components/use-page-context.ts";
import { stallMessages } from "../../../work/stalls/stalls.messages.ts";
import { deskMessages } from "../desk.messages.ts";
import type { StallGroup } from "./stall-groups.rules.ts";
import { bulkUrl, GroupRow } from "./stall-row.page.tsx";

type Props = {
  readonly groups: readonly StallGroup[];
  /** Unanswered objections, oldest first. */
  readonly objections: readonly Objection[];
  readonly nextObjections?: string | undefined;

  readonly now: Instant;
  readonly hasMoreStalled: boolean;
  readonly unlistedStalls?: number;
  /** URL of the next page of stalls. */
  readonly more: string | undefined;
};

/** Renders the stalled nominations, one row per reason and holder, with the button that helps. */
export const StalledSection = (props: Props) => {
  const { language } = usePageContext();
  const { groups, objections, more, unlistedStalls = 0 } = props;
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
        {count + unlistedStalls === 0 ? messages.none : messages.count(count + unlistedStalls, props.hasMoreStalled)}
      </h2>
      {unlistedStalls > 0 && <p class="hint">{messages.unlisted(unlistedStalls)}</p>}
      {count > 0 && (
        <ol class="stalls">
          {objected.map((list, index) => (
            <ObjectionRow objections={list} isPrimary={index === 0} />
          ))}
          {groups.map((group, index) => (
            <GroupRow
              {...props}
              group={group}
              isCut={props.hasMoreStalled || unlistedStalls > 0}
              isPrimary={objected.length + index === 0}
            />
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
