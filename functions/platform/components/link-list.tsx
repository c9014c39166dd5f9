type LinkItem = {
  readonly href: string;
  readonly title: string;
  readonly hint?: string | undefined;
};

/** A list of links with optional hints. The whole row is clickable. */
export const LinkList = ({ items }: { readonly items: readonly LinkItem[] }) => (
  <ul class="tasks">
    {items.map(({ href, title, hint }) => (
      <li>
        <div>
          <a href={href} class="task-title">
            <strong>{title}</strong>
          </a>
          {hint !== undefined && <p class="hint">{hint}</p>}
        </div>
      </li>
    ))}
  </ul>
);
