import { Notice } from "#functions/platform/components/notice.tsx";
import { type IconName, StateTag } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import type { Concern } from "#schemas/nominations/concern.ts";
import { routes } from "#schemas/routes/routes.ts";
import { getGravity, type Gravity, needsOwnAnswer, selectMarked } from "#schemas/rules/concerns.rules.ts";
import { concernMessages, formatConcernDetails, formatConcernMark } from "./concerns.messages.ts";

type Props = { readonly concerns: readonly Concern[] };

const shapes: Readonly<Record<Gravity, IconName>> = {
  upheld: "alert",
  blocked: "pause",
  open: "info",
  dismissed: "check",
  fact: "page",
};

export function ConcernTags({ concerns }: Props) {
  const { language } = usePageContext();
  return (
    <span>
      {selectMarked(concerns).map((concern) => (
        <>
          <StateTag shape={shapes[getGravity(concern)]} text={formatConcernMark(concern, language)} />{" "}
        </>
      ))}
    </span>
  );
}

/** Each concern with its details. */
export function ConcernList({ concerns }: Props) {
  const { language, viewer } = usePageContext();
  return concerns.length === 0 ? null : (
    <ul class="concerns">
      {concerns.map((concern) => (
        <li>
          <ConcernTags concerns={[concern]} />
          {formatConcernDetails(concern, language).map((sentence) => (
            <div>{sentence} </div>
          ))}
          {"otherId" in concern && concern.otherId !== undefined && findDeskSeat(viewer) && (
            <a href={routes.nomination(concern.otherId)}>{concernMessages[language].openOther}</a>
          )}
        </li>
      ))}
    </ul>
  );
}

/** Only the marks, as plain text, for a row that is one of hundreds. */
export function ConcernMarks({ concerns }: Props) {
  const { language } = usePageContext();
  const marked = selectMarked(concerns);
  return marked.length === 0 ? null : (
    <span class="marks">{marked.map((concern) => formatConcernMark(concern, language)).join(" · ")}</span>
  );
}

/** For the top of a dossier's page. */
export function ConcernNotice({ concerns }: Props) {
  const { language } = usePageContext();
  return concerns.length === 0 ? null : (
    <Notice kind={concerns.some(needsOwnAnswer) ? "warning" : "info"} title={concernMessages[language].title}>
      <ConcernList concerns={concerns} />
    </Notice>
  );
}
