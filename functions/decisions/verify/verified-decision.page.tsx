import { ButtonLink } from "../../platform/components/forms/button.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { formatLongDate, formatShortDate } from "../../../schemas/values/dates.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { amendmentMessages } from "../../nominations/dossier/nomination.messages.ts";
import type { FileComparison } from "./file-comparison.rules.ts";
import type { DecisionVerification, PublishedFacts } from "./published-facts.rules.ts";
import { ComparisonNotice } from "./comparison-notice.page.tsx";
import { RecordDigests } from "./record-digests.page.tsx";
import { CompareForm, compareScriptProps } from "./verify-form.page.tsx";
import { verifyMessages } from "./verify.messages.ts";

type Props = DecisionVerification & {
  readonly pageContext: PageContext;
  /** Localised count of the awardees. */
  readonly count: string;
  /** The comparison result, if the visitor supplied a file. */
  readonly compared: FileComparison | undefined;
};

/** Renders the public verification page of a decision: authenticity, signer, awardees and file. */
export const VerifiedDecisionPage = (props: Props) => {
  const { pageContext, number, facts, file, compared } = props;
  const { language } = pageContext;
  const messages = verifyMessages[language];
  return (
    <Layout
      pageContext={pageContext}
      title={messages.title(number)}
      {...compareScriptProps(compared?.outcome)}
    >
      {compared && <ComparisonNotice compared={compared} />}
      <PageHead title={messages.title(number)} lead={facts?.subject} />
      <VerificationNotice {...props} />
      {props.recordMissing && <p class="hint">{messages.recordMissing}</p>}
      {pageContext.mock && (
        <Notice kind="warning" title={messages.mockTitle}>
          <p>{messages.mock}</p>
        </Notice>
      )}
      {facts && <DecisionFactsSection {...props} facts={facts} />}
      {file && (
        <section aria-labelledby="issued-file">
          <h2 id="issued-file">{messages.fileTitle}</h2>
          <p>
            <ButtonLink href={`${pagePathname(pageContext)}/decision.pdf`}>
              {messages.file}
            </ButtonLink>
          </p>
          <details>
            <summary>{messages.digest}</summary>
            <p>
              <code>{file.sha256}</code>
            </p>
            <p class="hint">{messages.digestHint}</p>
          </details>
          <RecordDigests digests={facts?.digests} />
        </section>
      )}
      {file && <CompareForm action={pagePathname(pageContext)} size={file.bytes.length} />}
      <p>
        <a href={routes.verify()}>{messages.again}</a>
      </p>
    </Layout>
  );
};

type FactsProps = Pick<Props, "pageContext"> & { readonly facts: PublishedFacts };
type AwardeesProps = FactsProps & Pick<Props, "count" | "units">;

/** Renders the facts of the signed file, with amendments applied. */
const DecisionFactsSection = ({ pageContext, facts, count, units }: AwardeesProps) => {
  const { language } = pageContext;
  const messages = verifyMessages[language];
  return (
    <>
      <SummaryList
        rows={[
          { label: messages.numberRow, value: facts.number },
          { label: messages.date, value: formatLongDate(facts.date, language) },
          { label: messages.signer, value: facts.signer },
          {
            label: messages.state,
            value:
              facts.state === "published" || facts.amendedBy.length > 0
                ? messages.standings[facts.standing]
                : messages.states.issued,
          },
        ]}
      />
      <AmendedDecisionLink pageContext={pageContext} facts={facts} />
      <h2>{facts.amends ? messages.concerned(count) : messages.awardees(count)}</h2>
      {facts.amendedBy.length > 0 && <p class="hint">{messages.asNow}</p>}
      <AwardeeTable pageContext={pageContext} facts={facts} count={count} units={units} />
    </>
  );
};

const AmendedDecisionLink = ({ pageContext: { language }, facts: { amends } }: FactsProps) => {
  const messages = verifyMessages[language];
  return (
    amends && (
      <p>
        {messages.amends[amends.act]}{" "}
        <a href={amends.path}>
          {amendmentMessages[language].related(amends.number, formatShortDate(amends.date))}
        </a>
        .
      </p>
    )
  );
};

const AmendmentsNotice = ({ pageContext: { language }, facts }: FactsProps) => {
  const messages = verifyMessages[language];
  return (
    <Notice
      kind={facts.standing === "amended" ? "warning" : "problem"}
      title={messages.changedTitles[facts.standing]}
    >
      <p>{messages.realBody(formatShortDate(facts.date), facts.signer)}</p>
      {facts.amendedBy.map(({ act, number, date, path }) => (
        <p>
          {amendmentMessages[language].amendedBy[act]}{" "}
          <a href={path}>{amendmentMessages[language].related(number, formatShortDate(date))}</a>.
        </p>
      ))}
    </Notice>
  );
};

const VerificationNotice = ({ pageContext, facts, proof }: Props) => {
  const messages = verifyMessages[pageContext.language];
  if (proof !== "confirmed" || !facts) {
    const { title, next } = messages.proofs[proof];
    return (
      <>
        <Notice kind={proof === "awaited" ? "info" : "problem"} title={title}>
          <p>{next}</p>
        </Notice>
        {facts && facts.amendedBy.length > 0 && (
          <AmendmentsNotice pageContext={pageContext} facts={facts} />
        )}
      </>
    );
  }
  if (facts.amendedBy.length > 0)
    return <AmendmentsNotice pageContext={pageContext} facts={facts} />;
  return (
    <Notice kind="done" title={messages.real}>
      <p>{messages.realBody(formatShortDate(facts.date), facts.signer)}</p>
    </Notice>
  );
};

const AwardeeTable = ({ pageContext, facts, count, units }: AwardeesProps) => {
  const messages = verifyMessages[pageContext.language];
  const { awardees } = facts;
  const columns = [
    { key: "name", title: messages.name },
    ...(awardees.some(({ kind }) => kind) ? [{ key: "kind", title: messages.kind } as const] : []),
    ...(awardees.some(({ place }) => place)
      ? [{ key: "place", title: messages.place } as const]
      : []),
    ...(awardees.some(({ merit }) => merit)
      ? [{ key: "merit", title: messages.merit } as const]
      : []),
  ] as const;
  return (
    <DataTable
      caption={facts.amends ? messages.concerned(count) : messages.awardees(count)}
      captionHidden
      columns={columns}
      rows={awardees.map(({ name, kind = "", place = "", merit = "", revokedBy }, index) => ({
        name:
          revokedBy === undefined ? (
            <>
              {`${index + 1}. `}
              <AwardeeName name={name} unit={units[index]} />
            </>
          ) : (
            <>
              {`${index + 1}. `}
              <s>{name}</s>
              {` – ${messages.revokedLine(revokedBy)}`}
            </>
          ),
        kind,
        place,
        merit,
      }))}
    />
  );
};

/** Renders an awardee's name, linked to the award record if it is a unit. */
const AwardeeName = ({
  name,
  unit,
}: {
  readonly name: string;
  readonly unit: string | undefined;
}) => (unit === undefined ? <>{name}</> : <a href={routes.unitAwards(unit)}>{name}</a>);
