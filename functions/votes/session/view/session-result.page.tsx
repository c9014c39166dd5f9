import { summaryCardMessages } from "#functions/nominations/dossier/view/summary-card.messages.ts";
import { awardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { maxUnfoldedItems } from "#functions/platform/components/folded-list.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { abridgeNames } from "#functions/platform/messages/long-list.messages.ts";
import { shortAwardName } from "#schemas/catalogue/awards.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { receiptMessages } from "../../ballot/receipts/receipts.messages.ts";
import { signedMinutesMessages } from "../../minutes/signed-minutes.messages.ts";
import { PublishedVoteLists } from "../../results/entry-lists.page.tsx";
import { FoldedResults } from "../../results/folded-results.page.tsx";
import { finalResults, findFailedQuorum, describeResult, resultAward } from "../../results/results.rules.ts";
import type { PublishedResult } from "../../results/secrecy.rules.ts";
import { sessionRule } from "../applicable-rule.rules.ts";
import { blocVoteMessages } from "../bloc-votes.messages.ts";
import { describeRanking } from "../describe-rule.rules.ts";
import { sessionMessages } from "../sessions.messages.ts";
import { voteMessages } from "../votes.messages.ts";

type Props = { readonly session: Session };

/**
 * Renders an announced session's result: the counts, the explanation of each outcome and the
 * published votes.
 */
export const SessionResultSection = ({ session, mayManage }: Props & { readonly mayManage: boolean }) => {
  const { language } = usePageContext();
  const messages = sessionMessages[language].show;
  const results = finalResults(session);
  const awards = [...new Set(results.map(({ award }) => award))];
  const unanimous = results.filter((result) => result.unanimous).map(({ name }) => name);
  const anyQuorum = session.results.some(({ quorate }) => quorate);
  const ranked = results.find(({ rank }) => rank !== undefined);
  const bases = new Set(
    awards.map((award) => {
      const { absent, basis } = sessionRule(session, award, toLocalDate(session.opensAt));
      return session.allianceId === undefined
        ? voteMessages[language].basis[absent][basis]
        : blocVoteMessages[language].basis;
    }),
  );
  return (
    <>
      <h2>{messages.results}</h2>
      <p>
        <a href={routes.sessionMinutesPdf(session.id)}>{messages.minutes}</a>
      </p>
      {mayManage && (
        <p>
          <a href={routes.sessionMinutes(session.id)}>{signedMinutesMessages[language].title}</a>
        </p>
      )}
      {session.results.map(({ round, present, mayVote, quorum, quorate }) => (
        <p>
          {session.results.length > 1 && `${messages.round} ${round}: `}
          {quorate || mayVote === 0
            ? `${messages.quorum(present, mayVote, quorum)} ${quorate ? messages.quorate : messages.inquorate}`
            : voteMessages[language].noQuorum(present, mayVote, quorum)}
        </p>
      ))}
      {session.results.map(
        ({ damage }) =>
          damage && (
            <Notice kind="problem" title={voteMessages[language].damagedTitle}>
              <p>{voteMessages[language].damaged(damage)}</p>
            </Notice>
          ),
      )}
      {anyQuorum && Array.from(bases, (basis) => <p>{basis}</p>)}
      {ranked && (
        <p>{describeRanking(sessionRule(session, ranked.award, toLocalDate(session.opensAt)), session, language)}</p>
      )}
      {anyQuorum && session.placesByKind && <p>{voteMessages[language].placesByKind(session.placesByKind)}</p>}
      {results.length <= maxUnfoldedItems && <ResultTables session={session} results={results} />}

      {unanimous.length > 0 && (
        <Notice kind="warning" title={messages.unanimousTitle}>
          <p>{messages.unanimous(abridgeNames(unanimous, language))}</p>
        </Notice>
      )}
      {anyQuorum && <PublishedVoteLists session={session} />}
      <p>
        <a href={`${routes.receipts()}?session=${session.id}`}>{receiptMessages[language].link}</a>
      </p>
      {session.results.map(({ round, digest }) => (
        <p class="hint">
          {messages.digest}
          {session.results.length > 1 && ` (${messages.round.toLocaleLowerCase()} ${round})`}: <code>{digest}</code>
        </p>
      ))}
    </>
  );
};

type TableProps = Props & {
  readonly caption: string;
  readonly results: readonly PublishedResult[];
};

const ResultTables = ({ session, results }: Omit<TableProps, "caption">) => {
  const { language } = usePageContext();
  const { resultsOf } = sessionMessages[language].show;
  return (
    <>
      {[...Map.groupBy(results, ({ award }) => award)].map(([award, part]) => (
        <ResultTable session={session} caption={resultsOf(awardTitle(award, language))} results={part} />
      ))}
    </>
  );
};

const ResultTable = ({ session, caption, results }: TableProps) => {
  const { language } = usePageContext();
  const messages = sessionMessages[language].show;
  const { columns } = messages;
  const hasRanks = results.some(({ rank }) => rank !== undefined);
  const scores = new Map(session.candidates.map(({ nominationId, appraisedScore }) => [nominationId, appraisedScore]));
  const findScore = ({ nominationId, rank }: PublishedResult) =>
    rank === undefined ? undefined : scores.get(nominationId);
  const hasScores = results.some((result) => findScore(result) !== undefined);
  const hasCounts = results.some(({ withheld }) => !withheld);
  const countColumn = (key: "agree" | "disagree" | "returned" | "abstain" | "recused" | "absent") =>
    ({ key, title: columns[key], numeric: true }) as const;
  return (
    <DataTable
      caption={caption}
      columns={[
        { key: "name", title: columns.name },
        ...(hasRanks ? [{ key: "rank", title: columns.rank, numeric: true } as const] : []),
        ...(hasScores ? [{ key: "score", title: columns.score, numeric: true } as const] : []),
        ...(hasCounts
          ? [countColumn("agree"), countColumn("disagree"), countColumn("returned"), countColumn("abstain")]
          : []),
        countColumn("recused"),
        countColumn("absent"),
        { key: "needed", title: columns.needed, numeric: true },
        { key: "outcome", title: columns.outcome },
      ]}
      rows={results.map((result) => ({
        name: result.name,
        rank: result.rank === undefined ? "–" : String(result.rank),
        score: String(findScore(result) ?? "–"),
        agree: result.withheld ? "–" : String(result.agree),
        disagree: result.withheld ? "–" : String(result.disagree),
        returned: result.withheld ? "–" : String(result.returned),
        abstain: result.withheld ? "–" : String(result.abstain),
        recused: String(result.recused),
        absent: result.withheld && result.why === "withdrawn" ? "–" : String(result.absent),
        needed: messages.neededOf(result.needed, result.basis),
        outcome: (
          <span>
            <strong>{voteMessages[language].outcomes[result.outcome]}.</strong>{" "}
            {describeResult(result, session.results.length, language)}
          </span>
        ),
      }))}
    />
  );
};

/** The chosen nominees, which lead an announced session's page. Of a long list, the whole result does. */
export const WinnersCard = ({ session }: Props) => {
  const { language } = usePageContext();
  const winners = finalResults(session)
    .filter(({ outcome }) => outcome === "chosen")
    .toSorted((a, b) => Number(a.runnerUp ?? false) - Number(b.runnerUp ?? false));
  const failed = findFailedQuorum(session);
  if (session.candidates.length > maxUnfoldedItems)
    return (
      <div class="card winners">
        <h2>{sessionMessages[language].show.winners(winners.length)}</h2>
        {failed && <p>{voteMessages[language].noQuorum(failed.present, failed.mayVote, failed.quorum)}</p>}
        <FoldedResults session={session} render={(part) => <ResultTables session={session} results={part} />} />
      </div>
    );
  if (winners.length === 0) return null;
  return (
    <div class="card winners">
      <h2>{sessionMessages[language].show.winners(winners.length)}</h2>
      <ul class="votes">
        {winners.map((winner) => (
          <li>
            <p>
              <strong>{winner.name}</strong> <span class="facts">{shortAwardName(resultAward(winner))[language]}</span>
            </p>
            <StateTag
              shape="tick"
              text={summaryCardMessages[language].result({
                sessionId: session.id,
                ...(!winner.withheld && { votes: winner }),
              })}
            />
          </li>
        ))}
      </ul>
    </div>
  );
};
