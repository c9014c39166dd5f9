import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import { isClockStopped } from "#schemas/rules/pauses.rules.ts";
import { formatStoppedClock } from "./pause.messages.ts";
import { describeTurn } from "./turn.messages.ts";
import { isPlainWait, type Turn } from "./turn.rules.ts";

type Props = { readonly nomination: ListedNomination; readonly turn: Turn | undefined };

/** Says what a row waits for, unless its stage's title, its pause's tag or its vote's closing time does. */
export function TurnNote({ nomination, turn }: Props) {
  const { language } = usePageContext();
  if (!turn || isPlainWait(turn) || isClockStopped(nomination) || turn.waitsFor === "ballots") return null;
  return <span class="facts">{describeTurn(nomination, turn, language)}</span>;
}

/** Stands in a list where the deadline would be, while a pause stops the clock. */
export function PauseTag({ nomination }: Pick<Props, "nomination">) {
  const text = formatStoppedClock(nomination, usePageContext().language);
  return text === undefined ? null : <StateTag shape="pause" text={text} />;
}
