import type { Language } from "../../../schemas/primitives.ts";
import type { Session } from "../../../schemas/session.ts";
import { DataTable } from "../../platform/components/data-table.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { dayOf } from "../../../schemas/values/dates.ts";
import { awardTitle } from "../../nominations/past-awards.rules.ts";
import { sessionRule } from "../applicable-rule.rules.ts";
import { EntryLists } from "../entry-lists.page.tsx";
import { receiptWords } from "../receipts/receipts.messages.ts";
import { finalResults, resultSentence } from "../results.rules.ts";
import type { PublishedResult } from "../secrecy.rules.ts";
import { voteWords } from "../votes.messages.ts";
import { sessionWords } from "./sessions.messages.ts";

type Props = { readonly language: Language; readonly session: Session };

/** The announced result: every number, why, and every ballot that was counted. */
export const SessionResultPart = ({ language, session }: Props) => {
  const words = sessionWords[language].show;
  const results = finalResults(session);
  const awards = [...new Set(results.map(({ award }) => award))];
  const unanimous = results.filter((result) => result.unanimous).map(({ name }) => name);
  const anyQuorum = session.results.some(({ quorate }) => quorate);
  const bases = new Set(
    awards.map((award) => {
      const { absent, basis } = sessionRule(session, award, dayOf(session.opensAt));
      return voteWords[language].basis[absent][basis];
    }),
  );
  return (
    <>
      <h2>{words.results}</h2>
      <p>
        <a href={`/sessions/${session.id}/minutes.pdf`}>{words.minutes}</a>
      </p>
      {session.results.map(({ round, present, mayVote, quorum, quorate }) => (
        <p>
          {session.results.length > 1 && `${words.round} ${round}: `}
          {quorate || mayVote === 0
            ? `${words.quorum(present, mayVote, quorum)} ${quorate ? words.quorate : words.inquorate}`
            : voteWords[language].noQuorum(present, mayVote, quorum)}
        </p>
      ))}
      {session.results.map(
        ({ damage }) =>
          damage && (
            <Notice kind="problem" title={voteWords[language].damagedTitle}>
              <p>{voteWords[language].damaged(damage)}</p>
            </Notice>
          ),
      )}
      {anyQuorum && Array.from(bases, (basis) => <p>{basis}</p>)}
      {anyQuorum && session.placesByKind && (
        <p>{voteWords[language].placesByKind(session.placesByKind)}</p>
      )}
      {awards.map((award) => (
        <ResultTable
          language={language}
          session={session}
          caption={words.resultsOf(awardTitle(award, language))}
          results={results.filter((result) => result.award === award)}
        />
      ))}
      {unanimous.length > 0 && (
        <Notice kind="warning" title={words.unanimousTitle}>
          <p>{words.unanimous(unanimous.join("; "))}</p>
        </Notice>
      )}
      {anyQuorum && <EntryLists language={language} session={session} />}
      <p>
        <a href={`/receipts?session=${session.id}`}>{receiptWords[language].link}</a>
      </p>
      {session.results.map(({ round, digest }) => (
        <p class="hint">
          {words.digest}
          {session.results.length > 1 && ` (${words.round.toLocaleLowerCase()} ${round})`}:{" "}
          <code>{digest}</code>
        </p>
      ))}
    </>
  );
};

type TableProps = Props & {
  readonly caption: string;
  readonly results: readonly PublishedResult[];
};

const ResultTable = ({ language, session, caption, results }: TableProps) => {
  const words = sessionWords[language].show;
  const { columns } = words;
  const ranked = results.some(({ rank }) => rank !== undefined);
  const hasCounts = results.some(({ withheld }) => !withheld);
  const counted = (key: "agree" | "disagree" | "returned" | "abstain" | "recused" | "absent") =>
    ({ key, title: columns[key], numeric: true }) as const;
  return (
    <DataTable
      caption={caption}
      columns={[
        { key: "name", title: columns.name },
        ...(ranked ? [{ key: "rank", title: columns.rank, numeric: true } as const] : []),
        ...(hasCounts
          ? [counted("agree"), counted("disagree"), counted("returned"), counted("abstain")]
          : []),
        counted("recused"),
        counted("absent"),
        { key: "needed", title: columns.needed, numeric: true },
        { key: "outcome", title: columns.outcome },
      ]}
      rows={results.map((result) => ({
        name: result.name,
        rank: result.rank === undefined ? "–" : String(result.rank),
        agree: result.withheld ? "–" : String(result.agree),
        disagree: result.withheld ? "–" : String(result.disagree),
        returned: result.withheld ? "–" : String(result.returned),
        abstain: result.withheld ? "–" : String(result.abstain),
        recused: String(result.recused),
        absent: String(result.absent),
        needed: words.neededOf(result.needed, result.basis),
        outcome: (
          <span>
            <strong>{voteWords[language].outcomes[result.outcome]}.</strong>{" "}
            {resultSentence(result, session.results.length, language)}
          </span>
        ),
      }))}
    />
  );
};
