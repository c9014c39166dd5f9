import { ConcernList } from "#functions/nominations/concerns/concerns.page.tsx";
import { formatAwardeeCount } from "#functions/nominations/letters/grant.rules.ts";
import { Fold } from "#functions/platform/components/fold.tsx";
import { maxUnfoldedItems, NameFolds } from "#functions/platform/components/folded-list.tsx";
import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { abridgeNames } from "#functions/platform/messages/long-list.messages.ts";
import { pagePathname, type PageContext } from "#functions/platform/pure/page-context.ts";
import { publishedResults } from "#functions/votes/results/secrecy.rules.ts";
import type { Decision } from "#schemas/decision.ts";
import { currentAwardeeLines } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import { compareNames } from "#schemas/values/name-order.ts";
import type { Session } from "#schemas/votes/session.ts";
import type { AwardeeConcerns } from "../concerns/awardee-concerns.rules.ts";
import { signMessages } from "./sign.messages.ts";

type Props = {
  readonly decision: Decision;
  readonly session: Session | undefined;
  /** The concerns to show on the rows. */
  readonly notes?: readonly AwardeeConcerns[];
};
type Row = ReturnType<typeof listRows>[number];

/** More awardees than this are folded, so that the answer stays near. */
const maxUnfoldedAwardees = 4;

export const hasFoldedAwardees = ({ awardees }: Decision): boolean => awardees.length > maxUnfoldedAwardees;

export const dossierUrlFor = (pageContext: PageContext) => (nominationId: string) =>
  `${pagePathname(pageContext)}/nominations/${nominationId}`;

/** Lists the awardees under their printed names, each with the council's votes and a link to the dossier. */
export function AwardeeVotes(props: Props) {
  const { language } = usePageContext();
  const { amends, awardees } = props.decision;
  const rows = listRows(props);
  const showsNeeded = findCommonNeeded(props) === undefined;
  const render = (part: readonly Row[]) => (
    <ul class="nominees voted">
      {part.map((row) => (
        <AwardeeRow {...row} showsNeeded={showsNeeded} />
      ))}
    </ul>
  );
  if (!hasFoldedAwardees(props.decision)) return render(rows);

  const messages = signMessages[language];
  const title = `${amends ? messages.concerned : messages.count}: ${formatAwardeeCount(awardees, language)}`;
  const names = rows.map(({ line }) => line.name);
  const provinces = [...Map.groupBy(rows, ({ province }) => province)].toSorted(([a], [b]) => compareNames(a, b));
  const isGrouped = rows.length > maxUnfoldedItems && provinces.length > 1;
  return (
    <Fold title={title} result={abridgeNames(names, language)}>
      {isGrouped
        ? provinces.map(([province, part]) => <NameFolds title={province} items={part} render={render} />)
        : render(rows)}
    </Fold>
  );
}

function AwardeeRow({ nominationId, line, result, concerns, showsNeeded }: Row & { readonly showsNeeded: boolean }) {
  const pageContext = usePageContext();
  const messages = signMessages[pageContext.language];
  const post = [line.kind, line.place].filter(Boolean).join(", ");
  const facts = [post, showsNeeded && result && messages.needed(result.needed)].filter(Boolean).join(" · ");
  return (
    <li>
      <a href={dossierUrlFor(pageContext)(nominationId)} target="_blank">
        {line.name}
      </a>{" "}
      {result && (
        <StateTag shape="tick" text={result.withheld ? messages.chosen : messages.agreed(result.agree, result.basis)} />
      )}
      {facts !== "" && <p class="facts">{facts}</p>}
      <ConcernList concerns={concerns} />
    </li>
  );
}

/** The votes that every awardee needed. Undefined if they differ, as they can after a recusal. */
export function findCommonNeeded(props: Props): number | undefined {
  const [first, ...others] = listRows(props).flatMap(({ result }) => result?.needed ?? []);
  return others.every((needed) => needed === first) ? first : undefined;
}

function listRows({ decision, session, notes = [] }: Props) {
  const lastResults = new Map(
    session?.results
      .flatMap((round) => publishedResults(session, round))
      .map((result) => [result.nominationId, result]),
  );
  // Without the units, a line names the province in place of the whole address.
  return currentAwardeeLines(decision, []).map(({ nominationId, line }, index) => ({
    nominationId,
    line,
    province: decision.awardees[index]?.province ?? "",
    concerns: notes.find(({ awardee }) => awardee.nominationId === nominationId)?.concerns ?? [],
    result: lastResults.get(nominationId),
  }));
}
