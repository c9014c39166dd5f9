import type { Child } from "hono/jsx";
import { keepNumbersWhole } from "./document-numbers.tsx";

/** A list of people or things, which holds `NameRow`s. */
export const NameList = ({ children }: { readonly children?: Child }) => <ul class="nominees name-rows">{children}</ul>;

type RowProps = {
  readonly name: string;
  readonly href?: string | undefined;
  /** For a page that has no way back. */
  readonly opensNewTab?: true;
  /** The parts of the grey line. Empty ones are left out. */
  readonly facts?: readonly Child[];
  /** Ends the grey line, and so leaves a long name the whole width. */
  readonly status?: Child;
  /** What stands beside the name: a tag or a `RowMenu`. */
  readonly children?: Child;
};

/** A name above one grey line. */
export function NameRow({ name, href, opensNewTab, facts = [], status, children }: RowProps) {
  const given = facts.filter(Boolean).map(keepNumbersWhole);
  return (
    <li>
      {href === undefined ? (
        <strong>{name}</strong>
      ) : (
        <a href={href} target={opensNewTab && "_blank"}>
          {name}
        </a>
      )}
      {children}
      {(given.length > 0 || status) && (
        <p class="facts">
          {given.map((fact, index) => (index === 0 ? fact : <> · {fact}</>))}
          {status && <> {status}</>}
        </p>
      )}
    </li>
  );
}
