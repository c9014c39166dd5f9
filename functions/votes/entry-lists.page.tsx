import type { Language } from "../../schemas/primitives.ts";
import type { Session } from "../../schemas/session.ts";
import { receiptWords } from "./receipts/receipts.messages.ts";
import { publishedResults } from "./secrecy.rules.ts";
import { voteWords } from "./votes.messages.ts";

type Props = {
  readonly language: Language;
  readonly session: Pick<Session, "results">;
  /** Codes of the ballot whose receipt was shown; no others are known to anybody. */
  readonly own?: ReadonlySet<string>;
};

/** Every ballot that was counted, for each round and nominee in an order that tells nothing; none where they are too few. */
export const EntryLists = ({ language, session, own }: Props) => {
  const words = receiptWords[language];
  const { choices, noQuorum, withheld } = voteWords[language];
  return (
    <>
      <h2>{words.entries}</h2>
      {session.results.some(({ quorate }) => quorate) && <p>{words.entriesLead}</p>}
      {session.results.map((result) => (
        <>
          {session.results.length > 1 && <h3>{words.round(result.round)}</h3>}
          {!result.quorate && <p>{noQuorum(result.present, result.mayVote, result.quorum)}</p>}
          {result.quorate &&
            publishedResults(result).map(({ name, entries, withheld: isWithheld }) =>
              isWithheld ? (
                <p>
                  {name}: {withheld}
                </p>
              ) : (
                <details>
                  <summary>{words.entriesOf(name, entries.length)}</summary>
                  <ul>
                    {entries.map(({ code, choice }) => (
                      <li>
                        <code>{code}</code> – {choices[choice]}
                        {own?.has(code) === true && <strong> ({words.own})</strong>}
                      </li>
                    ))}
                  </ul>
                </details>
              ),
            )}
        </>
      ))}
    </>
  );
};
