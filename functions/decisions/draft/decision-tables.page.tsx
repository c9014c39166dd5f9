import { signatureDue } from "../../../schemas/rules/deadline.rules.ts";
import type { Decision } from "../../../schemas/decision.ts";
import type { Season } from "../../../schemas/registry/registry.ts";
import { DataTable } from "../../platform/components/data-table.tsx";
import { SelectField } from "../../platform/components/forms/field.tsx";
import { FilterRow } from "../../platform/components/forms/filter-row.tsx";
import { type IconName, StateTag } from "../../platform/components/state-tag.tsx";
import { usePageContext } from "../../platform/components/use-page-context.ts";
import { formatDateTime, toLocalDate, formatLongDate } from "../../../schemas/values/dates.ts";
import type { PageContext } from "../../platform/pure/page-context.ts";
import { formatAwardeeCount } from "../../nominations/letters/grant.rules.ts";
import { formatDecisionNumber } from "../../../schemas/rules/decisions/decision-number.rules.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { decisionLabel, formatCancellationReason } from "../document/decision-names.rules.ts";
import { decisionDetailMessages } from "../record/decision.messages.ts";
import { formatSigner } from "../sign/signer.rules.ts";
import { decisionLegalStatus, unrevokedAwardees } from "../archive/legal-status.rules.ts";
import { decisionListMessages } from "../record/decisions.messages.ts";
import { PageLinks } from "../../platform/components/page-links.tsx";

type Props = {
  readonly now: string;
  readonly waiting: readonly Decision[];
  readonly nextWaiting: string | undefined;
  readonly seasons: readonly Season[];
  readonly season: Season | undefined;
  readonly signed: readonly Decision[];
  readonly cancelled: readonly Decision[];
  readonly earlierHref: string | undefined;
};

const stateShapes: Readonly<Record<Decision["state"], IconName>> = {
  waiting: "half",
  approved: "dot",
  numbered: "dot",
  issued: "dot",
  published: "tick",
  cancelled: "cross",
};

/** Renders the tables of decisions in progress and of a season's issued and cancelled decisions. */
export const DecisionTables = (props: Props) => {
  const pageContext = usePageContext();
  const { seasons, season, signed, cancelled, waiting, earlierHref, now } = props;
  const { language } = pageContext;
  const messages = decisionListMessages[language];
  const renderDueDate = (decision: Decision) => {
    if (decision.state !== "waiting") return "";
    const due = signatureDue(decision);
    const day = formatLongDate(toLocalDate(due), language);
    return due < now ? <strong>{`${day} – ${messages.late}`}</strong> : day;
  };
  return (
    <>
      <h2 id="waiting">{messages.waitingTitle}</h2>
      <DataTable
        caption={messages.waitingTitle}
        captionHidden
        empty={messages.waitingNone}
        columns={[
          { key: "award", title: messages.award },
          { key: "count", title: messages.count },
          { key: "state", title: messages.state },
          { key: "due", title: messages.due },
        ]}
        rows={waiting.map((decision) => ({
          award: <a href={routes.decision(decision.id)}>{decisionLabel(decision, language)}</a>,
          count: formatAwardeeCount(decision.awardees, language),
          state: (
            <StateTag shape={stateShapes[decision.state]} text={messages.states[decision.state]} />
          ),
          due: renderDueDate(decision),
        }))}
      />
      <PageLinks next={props.nextWaiting} parameter="waiting" label={messages.waitingTitle} />
      <h2 id="signed">{messages.signedTitle}</h2>
      {seasons.length > 1 && (
        <FilterRow action={routes.decisions()} label={messages.filter}>
          <SelectField
            name="season"
            label={messages.season}
            value={season?.id}
            options={seasons.map(({ id, name }) => ({ value: id, label: name }))}
          />
        </FilterRow>
      )}
      <DataTable
        caption={messages.signedTitle}
        captionHidden
        empty={messages.signedNone}
        columns={[
          { key: "number", title: messages.number },
          { key: "award", title: messages.award },
          { key: "count", title: messages.count },
          { key: "state", title: messages.state },
          { key: "date", title: messages.date },
          { key: "signer", title: messages.signer },
          { key: "print", title: messages.print },
        ]}
        rows={signed.map((decision) => buildSignedRow(pageContext, decision))}
      />
      <CancelledDecisions cancelled={cancelled} />
      {earlierHref !== undefined && (
        <p>
          <a href={earlierHref}>{messages.earlier}</a>
        </p>
      )}
    </>
  );
};

const buildSignedRow = ({ language }: PageContext, decision: Decision) => {
  const { id, awardees, number = 0, date = "", approval, amends } = decision;
  const certificateCount = unrevokedAwardees(decision).length;
  return {
    number: <a href={routes.decision(id)}>{formatDecisionNumber(number)}</a>,
    award: decisionLabel(decision, language),
    print: !amends && certificateCount > 0 && (
      <a href={routes.decisionCertificatesPdf(id)}>
        {decisionListMessages[language].certificates(certificateCount)}
        <span class="hidden"> – {formatDecisionNumber(number)}</span>
      </a>
    ),
    count: formatAwardeeCount(awardees, language),
    state: decisionDetailMessages[language].standings[decisionLegalStatus(decision)],
    date: formatLongDate(date, language),
    signer: approval && (
      <>
        {formatSigner(approval)}
        <p class="hint">
          {decisionListMessages[language].signedBy(
            formatDateTime(approval.at, language),
            approval.link.email,
          )}
        </p>
      </>
    ),
  };
};

type CancelledDecisionsProps = {
  readonly cancelled: readonly Decision[];
};

/** Renders a season's cancelled drafts with their reasons, or nothing if there are none. */
const CancelledDecisions = ({ cancelled }: CancelledDecisionsProps) => {
  const { language } = usePageContext();
  const messages = decisionListMessages[language];
  if (cancelled.length === 0) return null;
  return (
    <>
      <h2 id="cancelled">{messages.cancelledTitle}</h2>
      <DataTable
        caption={messages.cancelledTitle}
        captionHidden
        columns={[
          { key: "award", title: messages.award },
          { key: "count", title: messages.proposed },
          { key: "date", title: messages.cancelledOn },
          { key: "why", title: messages.cancelledWhy },
        ]}
        rows={cancelled.map((decision) => ({
          award: <a href={routes.decision(decision.id)}>{decisionLabel(decision, language)}</a>,
          count: formatAwardeeCount(decision.awardees, language),
          date: decision.cancelled && formatLongDate(toLocalDate(decision.cancelled.at), language),
          why: decision.cancelled && formatCancellationReason(decision.cancelled, language),
        }))}
      />
    </>
  );
};
