import type { Instant, Language } from "../../../schemas/primitives.ts";
import { toLocalDate, formatLongDate } from "../../../schemas/values/dates.ts";
import { uiMessages } from "../messages/ui.messages.ts";
import { Icon } from "./state-tag.tsx";

type Props = {
  readonly language: Language;
  /** The organisation that holds the nomination: "Liên minh HTX tỉnh Kon Tum". */
  readonly place: string;
  readonly person?: string | undefined;
  readonly since: Instant;
  readonly due?: Instant | undefined;
  /** Working days until `due`. Negative when overdue. */
  readonly workingDaysLeft?: number | undefined;
};

/** Shows who currently holds a nomination, since when, and the due date. */
export const HolderLine = ({ language, place, person, since, due, workingDaysLeft }: Props) => {
  const messages = uiMessages[language];
  const late = workingDaysLeft !== undefined && workingDaysLeft < 0;
  return (
    <p class={late ? "holder late" : "holder"}>
      <strong>{messages.heldBy(place, person)}</strong>,{" "}
      {messages.since(formatLongDate(toLocalDate(since), language))}
      {due !== undefined && <>, {messages.due(formatLongDate(toLocalDate(due), language))}</>}
      {workingDaysLeft !== undefined && (
        <span class="left">
          {" – "}
          {late && <Icon name="alert" />}
          {messages.daysLeft(workingDaysLeft)}
        </span>
      )}
    </p>
  );
};
