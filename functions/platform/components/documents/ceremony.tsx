import type { Child } from "hono/jsx";

type Props = {
  readonly caption: string;
  readonly title: string;
  readonly lead: string;
  /** The document's number and date, as ordinary text. */
  readonly facts: readonly { readonly label: string; readonly value: string }[];
  readonly miniature: Child;
  readonly children?: Child;
};

/** The deep red head of a page that presents an issued document. It holds the page's `h1`. */
export const Ceremony = ({ caption, title, lead, facts, miniature, children }: Props) => (
  <div class="ceremony">
    <div>
      <p class="over">{caption}</p>
      <h1>{title}</h1>
      <p class="lead">{lead}</p>
      <dl>
        {facts.map(({ label, value }) => (
          <div>
            <dt>{label}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <div class="acts">{children}</div>
    </div>
    <div class="miniature">{miniature}</div>
  </div>
);
