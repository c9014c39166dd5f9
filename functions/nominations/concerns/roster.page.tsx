import type { Child } from "hono/jsx";
import { NameFolds } from "#functions/platform/components/folded-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Concern } from "#schemas/nominations/concern.ts";
import { selectMarked } from "#schemas/rules/concerns.rules.ts";
import { concernMessages, describeNominee } from "./concerns.messages.ts";
import { ConcernTags } from "./concerns.page.tsx";
import { describeWholeList, groupByMark, splitShared } from "./roster.rules.ts";

export type NomineeConcerns = {
  readonly name: string;
  readonly concerns: readonly Concern[];
  /** What tells it from its namesakes, such as position, unit and province. */
  readonly about?: string | undefined;
  readonly province?: string | undefined;
  readonly href?: string | undefined;
  readonly actions?: Child;
};

type Props<Item = NomineeConcerns> = { readonly nominees: readonly Item[] };

type RosterProps<Item> = Props<Item> & {
  /** Shows only each name and its marks, because the details follow on the page. */
  readonly isBrief?: boolean;
  /** Replaces the rows that are not folded. */
  readonly renderUnfolded?: (nominees: readonly Item[]) => Child;
};

/** Names the nominees that have a concern, gravest first. A mark that many have is a fold with its count. */
export function ConcernRoster<Item extends NomineeConcerns>(props: RosterProps<Item>) {
  const render = (part: readonly Item[]) => <Rows nominees={part} isBrief={props.isBrief === true} />;
  const { nominees: all, renderUnfolded = render } = props;
  return (
    <div class={props.isBrief ? "nominee-roster brief" : "nominee-roster"}>
      {groupByMark(all).map(({ concern, nominees, isFolded }) =>
        isFolded ? (
          <NameFolds
            title={<ConcernTags concerns={[concern]} />}
            items={nominees}
            groupBy={({ province = "" }) => province}
            render={render}
          />
        ) : (
          nominees.length > 0 && renderUnfolded(nominees)
        ),
      )}
    </div>
  );
}

function Rows({ nominees, isBrief }: Props & { readonly isBrief: boolean }) {
  const { language } = usePageContext();
  return (
    <ul class="nominees">
      {nominees.map(({ name, about, href, concerns, actions }) => (
        <li>
          {href === undefined ? <span>{name}</span> : <a href={href}>{name}</a>} <ConcernTags concerns={concerns} />
          {!isBrief && <p class="facts">{describeNominee(about, concerns, language)}</p>}
          {actions}
        </li>
      ))}
    </ul>
  );
}

/** What is true of a whole list: the marks that all share, and that nobody has complained. */
export function SharedConcerns({ nominees }: Props<Pick<NomineeConcerns, "concerns">>) {
  const text = describeWholeList(nominees, usePageContext().language);
  return text === "" ? null : <p>{text}</p>;
}

/** For a page that puts many nominees on one list. */
export function ListedConcerns({ nominees: all, children }: Props & { readonly children?: Child }) {
  const messages = concernMessages[usePageContext().language];
  const { nominees } = splitShared(all);
  const count = nominees.filter(({ concerns }) => selectMarked(concerns).length > 0).length;
  if (all.length === 0) return null;
  if (count === 0) {
    return (
      <div class="card folds">
        {children}
        <ChecksFold nominees={all} />
      </div>
    );
  }

  return (
    <div class="card">
      <h2>{messages.marked(count, all.length)}</h2>
      {children}
      <ConcernRoster nominees={nominees} />
      <SharedConcerns nominees={all} />
      <p class="facts">{messages.checked}</p>
    </div>
  );
}

/** One line on a whole list, which unfolds to what the system has checked. */
export function ChecksFold({ nominees }: Props<Pick<NomineeConcerns, "concerns">>) {
  const { language } = usePageContext();
  const messages = concernMessages[language];
  return (
    <details class="fold facts">
      <summary>{describeWholeList(nominees, language) || messages.checksTitle}</summary>
      <p>{messages.checked}</p>
    </details>
  );
}
