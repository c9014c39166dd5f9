import type { SessionHead } from "../../../schemas/session.ts";
import { Button, ButtonLink } from "../../platform/components/button.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { HiddenNonce } from "../../platform/components/field.tsx";
import { StateTag } from "../../platform/components/state-tag.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import { seatOf } from "../../platform/pure/permissions.ts";
import { formIdOf } from "../../nominations/follow/desk-acts.rules.ts";
import { reasonOf, sinceWhen } from "./desk-row.rules.ts";
import { Acts, Nominee } from "./desk-table.page.tsx";
import { deskWords } from "./desk.messages.ts";
import type { StalledRow } from "../stall.rules.ts";
import { stallWords } from "./stalls.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly rows: readonly StalledRow[];
  readonly sessions: readonly SessionHead[];
  /** All are chosen to begin with. */
  readonly all: boolean;
  /** Address of the next part. */
  readonly more: string | undefined;
};

/** The form that takes what is chosen in the table, in which every row has forms of its own. */
const severalForm = "several";

/** What does not move, why, with whom and since when; the worst first, with what helps. */
export const Stalled = ({ frame, rows, sessions, all, more }: Props) => {
  const { language } = frame;
  const words = stallWords[language];
  return (
    <section aria-labelledby="stalled">
      <h2 id="stalled">{words.title}</h2>
      {rows.length > 0 && <p>{words.lead}</p>}
      <DataTable
        caption={words.caption}
        captionHidden
        columns={[
          { key: "nominee", title: deskWords[language].columns.nominee },
          { key: "why", title: words.columns.why },
          { key: "holder", title: words.columns.holder },
          { key: "act", title: words.columns.act },
        ]}
        rows={rows.map((row) => ({
          nominee: <Choice row={row} frame={frame} chosen={all} />,
          why: <Why row={row} frame={frame} />,
          holder: (
            <div>
              {row.holder.organisation}
              <span class="facts">{row.holder.people.join(", ")}</span>
            </div>
          ),
          act: (
            <Acts row={row} frame={frame} sessions={sessions}>
              <Help row={row} frame={frame} />
            </Acts>
          ),
        }))}
        empty={words.none}
      />
      {rows.length > 0 && (
        <form class="acts" id={severalForm} method="get" action="/desk/several">
          <Button kind="secondary">{words.several}</Button>
          {!all && <a href="/desk?all=yes#stalled">{words.all}</a>}
          {more !== undefined && <a href={more}>{words.more}</a>}
        </form>
      )}
    </section>
  );
};

type CellProps = { readonly row: StalledRow; readonly frame: Frame };

const Choice = ({ row, frame, chosen }: CellProps & { readonly chosen: boolean }) => {
  const { id, nominee } = row.nomination;
  return (
    <div class="choice pick">
      <input
        type="checkbox"
        form={severalForm}
        id={`pick-${id}`}
        name="n"
        value={id}
        checked={chosen}
      />
      <label for={`pick-${id}`}>
        <span class="hidden">{stallWords[frame.language].choose(nominee.name)}</span>
      </label>
      <Nominee row={row} language={frame.language} />
    </div>
  );
};

/** The reason, in words, and since when it holds. */
export const Why = ({ row: { stall }, frame: { language } }: CellProps) => (
  <div>
    <StateTag shape="alert" text={reasonOf(stall, language)} />
    <span class="facts">{sinceWhen(stall, language)}</span>
  </div>
);

/** What helps here beside reminding and reassigning. */
const Help = ({ row: { stall, nomination }, frame }: CellProps) => {
  const { helps } = stallWords[frame.language];
  const about = (
    <span class="hidden"> {deskWords[frame.language].aboutNominee(nomination.nominee.name)}</span>
  );
  const link = (href: string, text: string) => (
    <ButtonLink href={href} kind="secondary">
      {text}
      {about}
    </ButtonLink>
  );
  const { kind, personId, sessionId } = stall;
  const { holder } = nomination;
  const keepsSeats = seatOf(frame.viewer, ["administrator"]) !== undefined;
  const mayCorrect = (holder?.role === "officer" && sessionId === undefined) || keepsSeats;
  if (kind === "adrift") {
    return (
      <form method="post" action="/desk/several">
        <HiddenNonce frame={frame} />
        <input type="hidden" name="n" value={`${nomination.id} ${formIdOf(nomination)}`} />
        <Button kind="secondary" name="act" value="run">
          {helps.run}
          {about}
        </Button>
      </form>
    );
  }
  if (kind === "no-cluster") return link("/registry#clusters", helps.cluster);
  // The leader of a cluster opens its sessions, and is reminded of that.
  if (kind === "undecided" && holder?.role === "desk")
    return link(`/sessions/new?season=${nomination.seasonId}&body=council`, helps.vote);
  if (kind === "vacant" && holder) {
    const { organisationId, role } = holder;
    return keepsSeats ? (
      link(`/registry/organisations/${organisationId}/people?role=${role}`, helps.appoint)
    ) : (
      <span class="facts">{helps.appointBy}</span>
    );
  }
  if (personId !== undefined)
    return (
      <>
        {sessionId !== undefined && link(`/sessions/${sessionId}`, helps.session)}
        {mayCorrect ? (
          link(`/registry/people/${personId}`, helps.address)
        ) : (
          <span class="facts">{helps.addressBy}</span>
        )}
      </>
    );
  return nomination.decisionId === undefined
    ? null
    : link(`/decisions/${nomination.decisionId}`, helps.decision);
};
