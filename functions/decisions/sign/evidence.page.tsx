import type { Decision } from "../../../schemas/decision.ts";
import { labelNominee } from "../../../schemas/rules/registry/namesakes.rules.ts";
import type { Session } from "../../../schemas/votes/session.ts";
import { summaryCardMessages } from "../../nominations/dossier/view/summary-card.messages.ts";
import { formatAwardeeCount } from "../../nominations/letters/grant.rules.ts";
import { Fold } from "../../platform/components/fold.tsx";
import { StateTag } from "../../platform/components/state-tag.tsx";
import { usePageContext } from "../../platform/components/use-page-context.ts";
import { pagePathname } from "../../platform/pure/page-context.ts";
import { publishedResults } from "../../votes/results/secrecy.rules.ts";
import { signMessages } from "./sign.messages.ts";

type Props = {
  readonly decision: Decision;
  readonly session: Session | undefined;
};

/** More awardees than this are folded, so that the answer stays near. */
const maxUnfolded = 8;

/** What the signer relies on: each awardee's votes and dossier, and the minutes. */
export const EvidenceCard = ({ decision, session }: Props) => {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = signMessages[language];
  const results = session?.results.flatMap(publishedResults) ?? [];
  const count = `${decision.amends ? messages.concerned : messages.count}: ${formatAwardeeCount(decision.awardees, language)}`;
  const describeVotes = (nominationId: string) => {
    const result = results.findLast((one) => one.nominationId === nominationId);
    if (!result || !session) return undefined;
    const text = summaryCardMessages[language].result({
      sessionId: session.id,
      ...(!result.withheld && { votes: result }),
    });
    return <StateTag shape="tick" text={`${text} · ${messages.needed(result.needed)}`} />;
  };
  const list = (
    <ul class="votes">
      {decision.awardees.map(({ nominationId, nominee }) => (
        <li>
          <a href={`${pagePathname(pageContext)}/nominations/${nominationId}`} target="_blank">
            {labelNominee(nominee)}
          </a>
          {describeVotes(nominationId)}
        </li>
      ))}
    </ul>
  );
  return (
    <div class="card">
      <h2>{session ? messages.voted : messages.dossiers}</h2>
      {decision.awardees.length > maxUnfolded ? (
        <Fold title={count}>{list}</Fold>
      ) : (
        <>
          <p class="muted">{count}</p>
          {list}
        </>
      )}
      <ul class="other-actions">
        {session && (
          <li>
            <a href={`${pagePathname(pageContext)}/minutes.pdf`}>{messages.minutes}</a>
          </li>
        )}
        <li>
          <a href={`${pagePathname(pageContext)}/draft.pdf`}>{messages.draft}</a>
        </li>
      </ul>
    </div>
  );
};
