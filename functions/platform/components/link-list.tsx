import type { Child } from "hono/jsx";

type LinkItem = {
  /** The row's anchor. */
  readonly id?: string | undefined;
  /** Absent if the page would refuse the viewer. */
  readonly href: string | undefined;
  readonly title: string;
  readonly hint?: Child;
};

/** A list of links with optional hints. The whole row is clickable. */
export const LinkList = ({ items }: { readonly items: readonly LinkItem[] }) => (
  <ul class="tasks">
    {items.map(({ id, href, title, hint }) => (
      <li id={id}>
        <div>
          {href === undefined ? (
            <strong>{title}</strong>
          ) : (
            <a href={href} class="task-title">
              <strong>{title}</strong>
            </a>
          )}
          {hint !== undefined && <p class="hint">{hint}</p>}
        </div>
      </li>
    ))}
  </ul>
);
