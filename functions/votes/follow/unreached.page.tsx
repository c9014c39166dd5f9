import type { Session } from "../../../schemas/session.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { deskSeat } from "../../platform/pure/permissions.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { sessionWords } from "./sessions.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly session: Pick<Session, "id" | "state">;
  readonly names: readonly string[] | undefined;
};

/** People whom no mail about a session has reached, and what whoever runs it can do. */
export const Unreached = ({ frame, session: { id, state }, names = [] }: Props) => {
  const { unreached } = sessionWords[frame.language].show;
  if (names.length === 0) return null;
  const next = state === "open" || state === "tied" ? unreached[state] : unreached.over;
  return (
    <Notice kind="warning" title={unreached.title(names.join(", "))}>
      <p>{next}</p>
      <div class="acts">
        {state === "open" && (
          <ButtonLink href={`/sessions/${id}/remind`}>{unreached.again}</ButtonLink>
        )}
        {deskSeat(frame.viewer) && <a href="/registry">{unreached.registry}</a>}
      </div>
    </Notice>
  );
};
