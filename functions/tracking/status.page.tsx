import {
  amendmentMessages,
  describeLapse,
  formatCurrentEnding,
  nominationMessages,
} from "#functions/nominations/dossier/nomination.messages.ts";
import { offersAward } from "#functions/nominations/eligibility/eligibility.rules.ts";
import { freezeMessages } from "#functions/nominations/eligibility/freeze.messages.ts";
import { isFrozen } from "#functions/nominations/eligibility/freeze.rules.ts";
import { formatObstacle } from "#functions/nominations/eligibility/start.messages.ts";
import { Fold } from "#functions/platform/components/fold.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { MissedVoteNotice } from "#functions/votes/session/early/early-vote.page.tsx";
import { routes } from "#schemas/routes/routes.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { verifyPathForCitation, formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { awaitsDispatch, getStageTitles, isProvincial } from "#schemas/rules/provincial.rules.ts";
import { lacksCluster } from "#schemas/rules/registry/cluster.rules.ts";
import { toLocalDate, formatLongDate, formatShortDate } from "#schemas/values/dates.ts";
import { DispatchActions, Proposed } from "./dispatch.page.tsx";
import { missedSeasonMessages } from "./missed-season.messages.ts";
import { ReturnedStatus } from "./returned.page.tsx";
import { hasQuestionToAnswer, type NominationView } from "./status.rules.ts";
import { traceMessages } from "./trace/trace.messages.ts";
import { TraceSection } from "./trace/trace.page.tsx";

/** Renders a nomination's status: its state, holder, due date and next stage. */
export function StatusSummary(view: NominationView) {
  const { language } = usePageContext();
  if (view.ownerEnded)
    return (
      <Notice kind="warning" title={missedSeasonMessages[language].unitEnded}>
        <p>{formatObstacle(view.ownerEnded, language)}</p>
      </Notice>
    );
  switch (view.nomination.state) {
    case "draft":
      return <Draft {...view} />;
    case "returned":
      return <ReturnedStatus {...view} />;
    case "in-stage":
      return <InStage {...view} />;
    case "closed":
      return view.nomination.ending === "proposed" ? <Proposed {...view} /> : <Closed {...view} />;
  }
}

/** Reports the action that led to this page. */
export function ActionNotice({ notice }: NominationView) {
  const { language } = usePageContext();
  if (!notice) return null;
  const { title, next } = {
    ...nominationMessages[language].said,
    ...freezeMessages[language].said,
  }[notice];
  const isWarning = ["sealed", "changed", "nobody", "undeclared", "unheld", "enough"].includes(notice);
  return (
    <Notice kind={isWarning ? "warning" : "done"} title={title}>
      <p>{next}</p>
    </Notice>
  );
}

export function MissedSeasonNotice({ season, nomination }: NominationView) {
  const { language } = usePageContext();
  const { title, next, nextInProvince, unoffered, removed } = missedSeasonMessages[language];
  if (!offersAward(season, nomination.award)) {
    const cause = season.removed ? removed : unoffered;
    return (
      <Notice kind="warning" title={cause.title}>
        <p>{cause.next}</p>
      </Notice>
    );
  }
  return (
    <Notice kind="warning" title={title(formatLongDate(season.closes, language))}>
      <p>{season.allianceId === undefined ? next : nextInProvince}</p>
    </Notice>
  );
}

const Draft = (view: NominationView) =>
  view.hasMissedSeason ? (
    <MissedSeasonNotice {...view} />
  ) : (
    <h2>{nominationMessages[usePageContext().language].prepare}</h2>
  );

function InStage(view: NominationView) {
  const { language, viewer } = usePageContext();
  const { nomination, season, holder, holders, is, trace } = view;
  const messages = nominationMessages[language];
  // To its unit, the stage at which a dossier waits is still to come.
  const coming = nomination.route
    .slice(nomination.current, nomination.current + 2)
    .map(({ name }) => getStageTitles(name, nomination).title[language]);
  const mustDispatch = awaitsDispatch(nomination) && holders.some(({ id }) => id === viewer?.person.id);
  const lacksReviewer = trace?.stall?.kind === "recused" && trace.work?.kind === "review";
  const isStuck = lacksReviewer || isFrozen(nomination) || trace?.stall?.kind === "places";
  const hasRemedy = is.desk && trace?.stall !== undefined;
  const hasNothingToDo = is.owner && !mustDispatch && !hasQuestionToAnswer(view) && !isStuck && !hasRemedy;
  return (
    <>
      {hasNothingToDo && <h2>{messages.ownerRests}</h2>}
      {nomination.visit === 0 && holder && <p>{messages.movingTo(holder.organisationName)}</p>}
      {hasNothingToDo && (
        <p class="muted">
          {messages.next(coming)} {messages.ownerRestsNext}
        </p>
      )}
      {hasNothingToDo && !is.desk && !view.trace?.stall ? (
        <Fold title={traceMessages[language].folds.holder}>
          <TraceSection {...view} />
        </Fold>
      ) : (
        <TraceSection {...view} />
      )}
      {lacksReviewer && !is.desk && <p>{messages.allRecused[isProvincial(nomination) ? "province" : "national"]}</p>}
      {trace?.mailAt !== undefined && (
        <p>
          {traceMessages[language].mailAt(formatLongDate(toLocalDate(trace.mailAt), language))}{" "}
          {trace.actions.some(({ name }) => name === "remind") && traceMessages[language].remindNow}
        </p>
      )}
      {trace?.missedVote && <MissedVoteNotice {...trace.missedVote} />}
      {lacksCluster(nomination) && (
        <Notice kind="info" title={messages.noCluster(season.year)}>
          <p>{messages.noClusterNext}</p>
          {is.desk && (
            <p class="action">
              <a href={`${routes.registry()}?year=${season.year}#clusters`}>{messages.seeClusters}</a>
            </p>
          )}
        </Notice>
      )}
      {awaitsDispatch(nomination) && <DispatchActions {...view} />}
    </>
  );
}

function Closed({ nomination, season, amended, now }: NominationView) {
  const { language } = usePageContext();
  const messages = nominationMessages[language];
  const ending = nomination.ending ?? "lapsed";
  const number = nomination.decisionNumber;
  const { state } = awardStanding(nomination);
  const revoked = state === "revoked";
  return (
    <Notice
      kind={revoked ? "warning" : state === "held" ? "done" : "info"}
      title={formatCurrentEnding(nomination, language)}
    >
      {nomination.endingReason !== undefined && (
        <p class="as-typed">
          {messages.reason}: {nomination.endingReason}
        </p>
      )}
      {!revoked && (
        <p>{ending === "lapsed" ? describeLapse(nomination, season, now, language) : messages.endedNext[ending]}</p>
      )}
      {number !== undefined && (
        <p class="action">
          <a href={verifyPathForCitation(number, toLocalDate(nomination.since))}>{messages.seeDecision(number)}</a>
        </p>
      )}
      {state === "held" && (
        <p class="action">
          <a href={routes.nominationCertificatePdf(nomination.id)}>{messages.certificate}</a>
        </p>
      )}
      {amended.map((amendment) => (
        <p>
          {amendmentMessages[language].amendedBy[amendment.act]}{" "}
          <a href={verifyPathForCitation(formatDecisionNumber(amendment.number), amendment.date)}>
            {amendmentMessages[language].related(
              formatDecisionNumber(amendment.number),
              formatShortDate(amendment.date),
            )}
          </a>
          .
        </p>
      ))}
    </Notice>
  );
}
