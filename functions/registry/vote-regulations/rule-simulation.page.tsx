import type { Child } from "hono/jsx";
import { awardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { classifyResult, describeResult } from "#functions/votes/results/results.rules.ts";
import { voteMessages } from "#functions/votes/session/votes.messages.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate, formatShortDate } from "#schemas/values/dates.ts";
import type { CandidateResult } from "#schemas/votes/session.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { regulationMessages } from "./regulate.messages.ts";
import { describeRegulationFields } from "./regulation.rules.ts";
import type { ResultDifference, RuleSimulation } from "./rule-simulation.rules.ts";

type RegulationDetailsProps = {
  readonly regulation: VoteRegulation;
  readonly more?: readonly { readonly label: string; readonly value: string }[];
};

/** Renders a regulation's details and changes. A value that is a URL becomes a link. */
export function RegulationDetails({ regulation, more = [] }: RegulationDetailsProps) {
  const { language } = usePageContext();
  return (
    <SummaryList
      rows={[...describeRegulationFields(regulation, language), ...more].map(({ label, value }) => ({
        label,
        value: /^https?:\/\/\S+$/u.test(value) ? <a href={value}>{value}</a> : value,
      }))}
    />
  );
}

type Props = {
  readonly simulation: RuleSimulation;
  /** Control that loads older sessions; shown only if there are any. */
  readonly more: Child;
};

/** Renders the past results that a new voting rule would change, and which sessions were checked. */
export function SimulationResults({ simulation, more }: Props) {
  const { language } = usePageContext();
  const messages = regulationMessages[language].simulation;
  const { differences, days, alreadyInvited, next } = simulation;
  return (
    <section aria-labelledby="rehearsal">
      <h2 id="rehearsal">{messages.results}</h2>
      <p>
        <strong>{summariseSimulation(simulation, language)}</strong>{" "}
        {days && messages.days(formatShortDate(days.first), formatShortDate(days.last))}{" "}
        {next !== undefined && messages.older}
      </p>
      {differences.length > 0 && (
        <DataTable
          caption={messages.results}
          captionHidden
          columns={[
            { key: "nominee", title: messages.nominee },
            { key: "session", title: messages.session },
            { key: "then", title: messages.then, labelled: true, onPhone: "own-line" },
            { key: "now", title: messages.now, labelled: true, onPhone: "own-line" },
          ]}
          rows={differences.map(({ session, actual, simulated, rounds }) => ({
            nominee: (
              <div>
                {actual.name}
                <span class="facts">{awardTitle(actual.award, language)}</span>
              </div>
            ),
            session: (
              <div>
                <a href={routes.session(session.id)}>{session.title}</a>
                <span class="facts">
                  {session.bodyName}, {formatShortDate(toLocalDate(session.opensAt))}
                </span>
              </div>
            ),
            then: renderOutcome(actual, rounds.actual, language),
            now: renderOutcome(simulated, rounds.simulated, language),
          }))}
        />
      )}
      {next !== undefined && more}
      {alreadyInvited.length > 0 && <p>{messages.alreadyInvited(alreadyInvited.join("; "))}</p>}
    </section>
  );
}

function summariseSimulation({ differences, recountedCount }: RuleSimulation, language: Language): string {
  const messages = regulationMessages[language].simulation;
  if (recountedCount === 0) return messages.nothing;
  if (differences.length === 0) return messages.same(recountedCount);
  return messages.differ(differences.length, recountedCount);
}

const renderOutcome = (result: CandidateResult, round: ResultDifference["rounds"]["simulated"], language: Language) => (
  <div>
    {result.why === "tie-at-last-place" && result.outcome === "not-chosen"
      ? regulationMessages[language].simulation.chair
      : voteMessages[language].outcomes[classifyResult(result)]}
    <span class="facts">{describeResult(result, round, language)}</span>
  </div>
);
