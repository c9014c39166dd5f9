import type { Child } from "hono/jsx";
import { uiMessages } from "../../messages/ui.messages.ts";
import { usePageContext } from "../use-page-context.ts";
import { Button } from "./button.tsx";

type Props = {
  /** The page's path, without its query string. */
  readonly action: string;
  /** The form's accessible name: "Lọc hồ sơ". */
  readonly label: string;
  /** Whether a filter is active. Shows a link that clears it. */
  readonly filtered?: boolean;
  readonly children?: Child;
};

/** A filter form for a list. It uses GET, so the result's URL can be bookmarked and shared. */
export function FilterRow({ action, label, filtered = false, children }: Props) {
  const { language } = usePageContext();
  return (
    <form class="filter" method="get" action={action} role="search" aria-label={label}>
      {children}
      <div class="filter-acts">
        <Button kind="secondary">{uiMessages[language].filter}</Button>
        {filtered && <a href={action}>{uiMessages[language].clearFilter}</a>}
      </div>
      {filtered && <p class="hint">{uiMessages[language].keepFilter}</p>}
    </form>
  );
}
