import type { Child } from "hono/jsx";
import type { Language } from "../../schemas/primitives.ts";
import type { CandidateResult } from "../../schemas/session.ts";
import type { VoteRegulation } from "../../schemas/vote-regulation.ts";
import { DataTable } from "../platform/components/data-table.tsx";
import { SummaryList } from "../platform/components/summary-list.tsx";
import { dayOf, shortDate } from "../../schemas/values/dates.ts";
import { awardTitle } from "../nominations/past-awards.rules.ts";
import { resultSentence } from "../votes/results.rules.ts";
import { voteWords } from "../votes/votes.messages.ts";
import type { Difference, Rehearsal } from "./rehearsal.rules.ts";
import { regulateWords } from "./regulate/regulate.messages.ts";
import { regulationRows } from "./regulate/regulation.rules.ts";

type FactsProps = {
  readonly language: Language;
  readonly regulation: VoteRegulation;
  readonly more?: readonly { readonly label: string; readonly value: string }[];
};

/** What a regulation is and changes; a link in it can be followed. */
export const RegulationFacts = ({ language, regulation, more = [] }: FactsProps) => (
  <SummaryList
    rows={[...regulationRows(regulation, language), ...more].map(({ label, value }) => ({
      label,
      value: /^https?:\/\/\S+$/u.test(value) ? <a href={value}>{value}</a> : value,
    }))}
  />
);

type Props = {
  readonly language: Language;
  readonly rehearsal: Rehearsal;
  /** The way to older sessions, shown when there are any. */
  readonly more: Child;
};

/** Which results of past sessions a new rule would change, and how far it was looked. */
export const RehearsedResults = ({ language, rehearsal, more }: Props) => {
  const words = regulateWords[language].rehearsal;
  const { differences, looked, days, called, next } = rehearsal;
  return (
    <section aria-labelledby="rehearsal">
      <h2 id="rehearsal">{words.results}</h2>
      <p>
        <strong>
          {looked === 0
            ? words.nothing
            : differences.length === 0
              ? words.same(looked)
              : words.differ(differences.length, looked)}
        </strong>{" "}
        {days && words.days(shortDate(days.first), shortDate(days.last))}{" "}
        {next !== undefined && words.older}
      </p>
      {differences.length > 0 && (
        <DataTable
          caption={words.results}
          captionHidden
          columns={[
            { key: "nominee", title: words.nominee },
            { key: "session", title: words.session },
            { key: "then", title: words.then },
            { key: "now", title: words.now },
          ]}
          rows={differences.map(({ session, then, now, rounds }) => ({
            nominee: (
              <div>
                {then.name}
                <span class="facts">{awardTitle(then.award, language)}</span>
              </div>
            ),
            session: (
              <div>
                <a href={`/sessions/${session.id}`}>{session.title}</a>
                <span class="facts">
                  {session.bodyName}, {shortDate(dayOf(session.opensAt))}
                </span>
              </div>
            ),
            then: outcomeOf(then, rounds.then, language),
            now: outcomeOf(now, rounds.now, language),
          }))}
        />
      )}
      {next !== undefined && more}
      {called.length > 0 && <p>{words.called(called.join("; "))}</p>}
    </section>
  );
};

const outcomeOf = (
  result: CandidateResult,
  round: Difference["rounds"]["now"],
  language: Language,
) => (
  <div>
    {result.why === "tie-at-last-place" && result.outcome === "not-chosen"
      ? regulateWords[language].rehearsal.chair
      : voteWords[language].outcomes[result.outcome]}
    <span class="facts">{resultSentence(result, round, language)}</span>
  </div>
);
