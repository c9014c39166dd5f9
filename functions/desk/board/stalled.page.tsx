import type { SessionSummary } from "../../../schemas/session.ts";
import { Button, ButtonLink } from "../../platform/components/button.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { CsrfField } from "../../platform/components/field.tsx";
import { StateTag } from "../../platform/components/state-tag.tsx";
import type { PageContext } from "../../platform/pure/page-context.ts";
import { findViewerSeat } from "../../platform/pure/permissions.ts";
import { nominationFormId } from "../../nominations/follow/desk-actions.rules.ts";
import { formatStallReason, formatStallSince } from "./desk-row.rules.ts";
import { RowActions, NomineeCell } from "./desk-table.page.tsx";
import { deskMessages } from "./desk.messages.ts";
import type { StalledRow } from "../stall.rules.ts";
import { stallMessages } from "./stalls.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly rows: readonly StalledRow[];
  readonly sessions: readonly SessionSummary[];
  /** Whether all rows are selected initially. */
  readonly all: boolean;
  /** URL of the next page. */
  readonly more: string | undefined;
};

/**
 * Id of the bulk action form. Checkboxes refer to it by id, because rows contain their own forms
 * and forms cannot nest.
 */
const bulkFormId = "several";

/** Renders the stalled nominations, most severe first, with reason, holder and suggested action. */
export const StalledSection = ({ pageContext, rows, sessions, all, more }: Props) => {
  const { language } = pageContext;
  const messages = stallMessages[language];
  return (
    <section aria-labelledby="stalled">
      <h2 id="stalled">{messages.title}</h2>
      {rows.length > 0 && <p>{messages.lead}</p>}
      <DataTable
        caption={messages.caption}
        captionHidden
        columns={[
          { key: "nominee", title: deskMessages[language].columns.nominee },
          { key: "why", title: messages.columns.why },
          { key: "holder", title: messages.columns.holder },
          { key: "act", title: messages.columns.act },
        ]}
        rows={rows.map((row) => ({
          nominee: <SelectCell row={row} pageContext={pageContext} chosen={all} />,
          why: <StallReason row={row} pageContext={pageContext} />,
          holder: (
            <div>
              {row.holder.organisation}
              <span class="facts">{row.holder.people.join(", ")}</span>
            </div>
          ),
          act: (
            <RowActions row={row} pageContext={pageContext} sessions={sessions}>
              <StallAction row={row} pageContext={pageContext} />
            </RowActions>
          ),
        }))}
        empty={messages.none}
      />
      {rows.length > 0 && (
        <form class="acts" id={bulkFormId} method="get" action="/desk/several">
          <Button kind="secondary">{messages.several}</Button>
          {!all && <a href="/desk?all=yes#stalled">{messages.all}</a>}
          {more !== undefined && <a href={more}>{messages.more}</a>}
        </form>
      )}
    </section>
  );
};

type CellProps = { readonly row: StalledRow; readonly pageContext: PageContext };

const SelectCell = ({ row, pageContext, chosen }: CellProps & { readonly chosen: boolean }) => {
  const { id, nominee } = row.nomination;
  return (
    <div class="choice pick">
      <input
        type="checkbox"
        form={bulkFormId}
        id={`pick-${id}`}
        name="n"
        value={id}
        checked={chosen}
      />
      <label for={`pick-${id}`}>
        <span class="hidden">{stallMessages[pageContext.language].choose(nominee.name)}</span>
      </label>
      <NomineeCell row={row} language={pageContext.language} />
    </div>
  );
};

/** Renders why and since when a nomination has stalled. */
export const StallReason = ({ row: { stall }, pageContext: { language } }: CellProps) => (
  <div>
    <StateTag shape="alert" text={formatStallReason(stall, language)} />
    <span class="facts">{formatStallSince(stall, language)}</span>
  </div>
);

/** Renders the action specific to this kind of stall, in addition to remind and reassign. */
const StallAction = ({ row: { stall, nomination }, pageContext }: CellProps) => {
  const { actions } = stallMessages[pageContext.language];
  const hiddenLabel = (
    <span class="hidden">
      {" "}
      {deskMessages[pageContext.language].aboutNominee(nomination.nominee.name)}
    </span>
  );
  const link = (href: string, text: string) => (
    <ButtonLink href={href} kind="secondary">
      {text}
      {hiddenLabel}
    </ButtonLink>
  );
  const { kind, personId, sessionId } = stall;
  const { holder } = nomination;
  const isAdministrator = findViewerSeat(pageContext.viewer, ["administrator"]) !== undefined;
  const canCorrectAddress =
    (holder?.role === "officer" && sessionId === undefined) || isAdministrator;
  if (kind === "adrift") {
    return (
      <form method="post" action="/desk/several">
        <CsrfField pageContext={pageContext} />
        <input type="hidden" name="n" value={`${nomination.id} ${nominationFormId(nomination)}`} />
        <Button kind="secondary" name="act" value="run">
          {actions.run}
          {hiddenLabel}
        </Button>
      </form>
    );
  }
  if (kind === "no-cluster") return link("/registry#clusters", actions.cluster);
  // Council votes only: a cluster's leader opens its sessions and gets a reminder instead.
  if (kind === "undecided" && holder?.role === "desk")
    return link(`/sessions/new?season=${nomination.seasonId}&body=council`, actions.vote);
  if (kind === "vacant" && holder) {
    const { organisationId, role } = holder;
    return isAdministrator ? (
      link(`/registry/organisations/${organisationId}/people?role=${role}`, actions.appoint)
    ) : (
      <span class="facts">{actions.appointBy}</span>
    );
  }
  if (personId !== undefined)
    return (
      <>
        {sessionId !== undefined && link(`/sessions/${sessionId}`, actions.session)}
        {canCorrectAddress ? (
          link(`/registry/people/${personId}`, actions.address)
        ) : (
          <span class="facts">{actions.addressBy}</span>
        )}
      </>
    );
  return nomination.decisionId === undefined
    ? null
    : link(`/decisions/${nomination.decisionId}`, actions.decision);
};
