import { pagingMessages } from "../messages/paging.messages.ts";
import { pagePathname } from "../pure/page-context.ts";
import { usePageContext } from "./use-page-context.ts";

type Props = {
  /** The `next` cursor of the `Page` that is shown. */
  readonly next: string | undefined;
  /** The query parameter that carries the cursor. Each list of a page needs its own. */
  readonly parameter?: string;
  /** Names the list for screen readers. Required if a page has several. */
  readonly label?: string;
  /** Replaces "The list continues", where it may not. */
  readonly note?: string;
};

/**
 * Says that a list is cut and links to the rest, keeping the URL's other parameters. Renders
 * nothing if the whole list fits on one page.
 *
 * @example
 * const { items, next } = await store.list(query.get("after") ?? undefined);
 * <PageLinks next={next} />
 */
export function PageLinks({ next, parameter = "after", label, note }: Props) {
  const pageContext = usePageContext();
  const pathname = pagePathname(pageContext);
  const query = new URLSearchParams(pageContext.path.slice(pathname.length));
  const isFirst = !query.has(parameter);
  if (isFirst && next === undefined) return null;

  const messages = pagingMessages[pageContext.language];
  const urlOf = (cursor?: string) => {
    const target = new URLSearchParams(query);
    if (cursor === undefined) target.delete(parameter);
    else target.set(parameter, cursor);
    return target.size === 0 ? pathname : `${pathname}?${target.toString()}`;
  };

  return (
    <nav class="acts" aria-label={label ?? messages.label}>
      {next !== undefined && (
        <>
          <span>{note ?? messages.cut}</span>
          <a href={urlOf(next)} rel="next">
            {messages.next}
          </a>
        </>
      )}
      {!isFirst && <a href={urlOf()}>{messages.first}</a>}
    </nav>
  );
}
