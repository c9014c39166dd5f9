import { usePageContext } from "../components/use-page-context.ts";
import { pagePathname } from "../pure/page-context.ts";
import { pagerMessages } from "./pager.messages.ts";
import type { ListPage } from "./paging.rules.ts";

type Props = {
  readonly page: ListPage<unknown>;
  /** The filter to carry to other pages. Empty values are left out. */
  readonly parameters?: Readonly<Record<string, string>>;
  /** The id of the list, if it stands far down its page. */
  readonly fragment?: string;
};

/** Renders the links to the previous and next page of a list, if it has more than one. */
export function Pager({ page: { number, count }, parameters = {}, fragment }: Props) {
  const pageContext = usePageContext();
  if (count === 1) return null;
  const messages = pagerMessages[pageContext.language];
  const filter = Object.entries(parameters).filter(([, value]) => value !== "");
  const hash = fragment === undefined ? "" : `#${fragment}`;
  const urlOf = (page: number) =>
    `${pagePathname(pageContext)}?${new URLSearchParams([...filter, ["page", String(page)]]).toString()}${hash}`;
  return (
    <nav class="acts" aria-label={messages.label}>
      {number > 1 && (
        <a href={urlOf(number - 1)} rel="prev">
          {messages.previous}
        </a>
      )}
      <span>{messages.position(number, count)}</span>
      {number < count && (
        <a href={urlOf(number + 1)} rel="next">
          {messages.next}
        </a>
      )}
    </nav>
  );
}
