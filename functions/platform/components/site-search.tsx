import { routes } from "#schemas/routes/routes.ts";
import { uiMessages } from "../messages/ui.messages.ts";
import { audiences } from "../pure/audiences.ts";
import { pagePathname } from "../pure/page-context.ts";
import { findViewerSeat } from "../pure/permissions.ts";
import { Icon } from "./state-tag.tsx";
import { usePageContext } from "./use-page-context.ts";

/** The header's search field, for those who may search. On the results it keeps what was typed. */
export function SiteSearch() {
  const pageContext = usePageContext();
  const { language, path, viewer } = pageContext;
  if (!findViewerSeat(viewer, audiences.provinceManagers.roles)) return null;
  const { label, hint, act } = uiMessages[language].search;
  const query = pagePathname(pageContext) === routes.search() ? path.slice(routes.search().length) : "";
  return (
    <form class="search" role="search" aria-label={label} method="get" action={routes.search()}>
      <input
        type="search"
        name="q"
        aria-label={label}
        placeholder={hint}
        value={new URLSearchParams(query).get("q") ?? ""}
      />
      <button class="plain" type="submit" aria-label={act}>
        <Icon name="search" />
      </button>
    </form>
  );
}
