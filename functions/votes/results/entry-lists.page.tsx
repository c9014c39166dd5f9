import { Fold } from "#functions/platform/components/fold.tsx";
import { FoldedList } from "#functions/platform/components/folded-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Session, SessionResult } from "#schemas/votes/session.ts";
import { receiptMessages } from "../ballot/receipts/receipts.messages.ts";
import { voteMessages } from "../session/votes.messages.ts";
import { provinceLookup } from "./result-rows.page.tsx";
import { mayHaveEmailedReceipts, publishedResults, type PublishedResult } from "./secrecy.rules.ts";

type Props = {
  readonly session: Pick<Session, "candidates" | "lastRoundWithEmailedReceipts" | "results" | "rules">;
  /** Codes of the visitor's own votes, derived from the receipt they entered. */
  readonly ownCodes?: ReadonlySet<string>;
};

/**
 * Renders the published votes of each round and nominee in shuffled order. Omits them where they would reveal a ballot.
 */
export function PublishedVoteLists({ session, ownCodes }: Props) {
  const { language } = usePageContext();
  const messages = receiptMessages[language];
  const { choices, noQuorum } = voteMessages[language];
  const isListed = ({ quorate, round }: SessionResult) => quorate && !mayHaveEmailedReceipts(session, round);
  return (
    <Fold title={messages.entries} open={ownCodes !== undefined}>
      {session.results.some(isListed) && <p>{messages.entriesLead}</p>}
      {session.results.map((result) => (
        <>
          {session.results.length > 1 && <h3>{messages.round(result.round)}</h3>}
          {!result.quorate && <p>{noQuorum(result.present, result.mayVote, result.quorum)}</p>}
          {result.quorate && !isListed(result) && <p>{messages.maybeEmailed}</p>}
          {isListed(result) && (
            <FoldedList
              items={publishedResults(session, result)}
              groupBy={provinceLookup(session)}
              render={(part) =>
                part.map((nominee) =>
                  nominee.withheld ? (
                    <p>
                      {nominee.name}: {explainWithholding(nominee, language)}
                    </p>
                  ) : (
                    <details>
                      <summary>{messages.entriesOf(nominee.name, nominee.entries.length)}</summary>
                      <ul>
                        {nominee.entries.map(({ code, choice }) => (
                          <li>
                            <code>{code}</code> – {choices[choice]}
                            {ownCodes?.has(code) === true && <strong> ({messages.own})</strong>}
                          </li>
                        ))}
                      </ul>
                    </details>
                  ),
                )
              }
            />
          )}
        </>
      ))}
    </Fold>
  );
}

function explainWithholding({ why, isFailedBySilence, isFrozenAtCount }: PublishedResult, language: Language): string {
  const messages = voteMessages[language];
  if (why === "withdrawn") return messages.why.withdrawn();
  if (isFrozenAtCount) return messages.why.frozen({ isFrozenAtCount });
  return isFailedBySilence ? messages.withheldUntilNextVote : messages.withheld;
}
