import type { Language } from "../../schemas/primitives.ts";
import { ButtonLink } from "../platform/components/button.tsx";
import { Notice } from "../platform/components/notice.tsx";
import type { Obstacle } from "./start/eligibility.rules.ts";
import { obstacleSentence, startWords } from "./start/start.messages.ts";

type Props = {
  readonly language: Language;
  readonly obstacles: readonly Obstacle[];
  readonly mayRegister: boolean;
  /** Whether a nomination was begun, which waits for it. */
  readonly begun?: boolean;
};

/** Says what a unit does that has not pledged for the year, and leads there. */
export const Unpledged = ({ language, obstacles: [obstacle], mayRegister, begun }: Props) => {
  if (obstacle?.kind !== "not-pledged") return null;
  const words = startWords[language];
  const { year, unitId, state } = obstacle;
  return (
    <Notice kind="warning" title={words.unpledged(year.year)}>
      <p>{obstacleSentence(obstacle, language)}</p>
      {begun && <p>{words.keptUnpledged}</p>}
      {mayRegister && state !== "over" && (
        <ButtonLink href={`/campaigns/${year.id}/units/${unitId}`}>{words.register}</ButtonLink>
      )}
    </Notice>
  );
};
