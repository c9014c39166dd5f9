import type { Child } from "hono/jsx";
import { amendmentMessages } from "#functions/nominations/dossier/nomination.messages.ts";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { FoldedList } from "#functions/platform/components/folded-list.tsx";
import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { AwardeeLinePart } from "#schemas/decision.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatLongDate, formatShortDate } from "#schemas/values/dates.ts";
import { findingMessages } from "../external/findings.messages.ts";
import { FindingNotices } from "../external/findings.page.tsx";
import { ReplacementList } from "../replace/replacement-list.page.tsx";
import { ComparisonNotice } from "./comparison-notice.page.tsx";
import type { FileComparison } from "./file-comparison.rules.ts";
import type { DecisionVerification, PublishedFacts } from "./published-facts.rules.ts";
import { RecordDigests } from "./record-digests.page.tsx";
import { CompareForm, compareScriptProps } from "./verify-form.page.tsx";
import { verifyMessages } from "./verify.messages.ts";

type Props = DecisionVerification & {
  /** Localised count of the awardees whose award stands. */
  readonly count: string;
  /** The comparison result, if the visitor supplied a file. */
  readonly compared: FileComparison | undefined;
};

/** Renders the public verification page of a decision: authenticity, signer, awardees and file. */
export function VerifiedDecisionPage(props: Props) {
  const pageContext = usePageContext();
  const { number, facts, file, compared } = props;
  const { language } = pageContext;
  const messages = verifyMessages[language];
  return (
    <Layout title={messages.title(number)} {...compareScriptProps(compared?.outcome)}>
      {compared && <ComparisonNotice compared={compared} />}
      <PageHead title={messages.title(number)} lead={facts?.subject} />
      <VerificationNotice {...props} />
      <FindingNotices findings={facts?.findings ?? []} />
      {facts?.signedExternally && (
        <p class="hint">
          {findingMessages[language].kinds[facts.signedExternally]}. {messages.external}{" "}
          {!facts.findings && findingMessages[language].notRecorded}
        </p>
      )}
      {props.recordMissing && <p class="hint">{messages.recordMissing}</p>}
      {props.isSample && (
        <Notice kind="warning" title={messages.mockTitle}>
          <p>{messages.mock}</p>
        </Notice>
      )}
      {facts && <DecisionFactsSection {...props} facts={facts} />}
      {file && (
        <section aria-labelledby="issued-file">
          <h2 id="issued-file">{messages.fileTitle}</h2>
          <p>
            <ButtonLink href={`${pagePathname(pageContext)}/decision.pdf`}>{messages.file}</ButtonLink>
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
      <ReplacementList replacements={facts?.replacements ?? []} />
      {file && <CompareForm action={pagePathname(pageContext)} size={file.size} />}
      <p class="action">
        <a href={routes.verify()}>{messages.again}</a>
      </p>
    </Layout>
  );
}

type FactsProps = { readonly facts: PublishedFacts };
type AwardeesProps = FactsProps & Pick<Props, "changes" | "count" | "units">;

/** Renders the facts of the signed file, with amendments applied. */
function DecisionFactsSection(props: AwardeesProps) {
  const { facts, count } = props;
  const { language } = usePageContext();
  const messages = verifyMessages[language];
  return (
    <>
      <SummaryList
        rows={[
          { label: messages.numberRow, value: facts.number },
          { label: messages.date, value: formatLongDate(facts.date, language) },
          { label: facts.signedExternally ? messages.approver : messages.signer, value: facts.signer },
          {
            label: messages.state,
            value:
              facts.state === "published" || facts.amendedBy.length > 0
                ? messages.standings[facts.standing]
                : messages.states.issued,
          },
        ]}
      />
      <AmendedDecisionLink facts={facts} />
      <h2>{facts.amends ? messages.concerned(count) : messages.awardees(count)}</h2>
      {facts.amendedBy.length > 0 && <p class="hint">{messages.asNow}</p>}
      <AwardeeTable {...props} />
    </>
  );
}

function AmendedDecisionLink({ facts: { amends } }: FactsProps) {
  const { language } = usePageContext();
  const messages = verifyMessages[language];
  return (
    amends && (
      <p>
        {messages.amends[amends.act]}{" "}
        <a href={amends.path}>{amendmentMessages[language].related(amends.number, formatShortDate(amends.date))}</a>.
      </p>
    )
  );
}

/** The system saw the approval of a decision that was signed elsewhere, but not who signed the paper. */
function IssuedBy({ facts: { date, signer, signedExternally } }: FactsProps) {
  const { realBody, approvedBody } = verifyMessages[usePageContext().language];
  return <p>{(signedExternally ? approvedBody : realBody)(formatShortDate(date), signer)}</p>;
}

function AmendmentsNotice({ facts }: FactsProps) {
  const { language } = usePageContext();
  const messages = verifyMessages[language];
  const isPartial = facts.standing === "partly-revoked";
  const revoked = facts.awardees.filter(({ revokedBy }) => revokedBy !== undefined).length;
  return (
    <Notice kind={facts.standing === "amended" ? "warning" : "problem"} title={messages.changedTitles[facts.standing]}>
      <IssuedBy facts={facts} />
      {isPartial && <p>{messages.revokedAndStanding(revoked, facts.awardees.length - revoked)}</p>}
      {facts.amendedBy.map(({ act, number, date, path }) => (
        <p>
          {isPartial && act === "revoke" ? messages.partlyRevokedBy : amendmentMessages[language].amendedBy[act]}{" "}
          <a href={path}>{amendmentMessages[language].related(number, formatShortDate(date))}</a>.
        </p>
      ))}
    </Notice>
  );
}

function VerificationNotice({ facts, proof }: Props) {
  const { language } = usePageContext();
  const messages = verifyMessages[language];
  if (proof !== "confirmed" || !facts) {
    const { title, next } = messages.proofs[proof];
    return (
      <>
        <Notice kind={proof === "awaited" ? "info" : "problem"} title={title}>
          <p>{next}</p>
        </Notice>
        {facts && facts.amendedBy.length > 0 && <AmendmentsNotice facts={facts} />}
      </>
    );
  }
  if (facts.amendedBy.length > 0) return <AmendmentsNotice facts={facts} />;
  const hasWarning = facts.findings?.some(({ warning }) => warning);
  return (
    <Notice kind={hasWarning ? "warning" : "done"} title={hasWarning ? messages.doubtful : messages.real}>
      <IssuedBy facts={facts} />
    </Notice>
  );
}

function AwardeeTable({ facts, count, units, changes = [] }: AwardeesProps) {
  const { language } = usePageContext();
  const messages = verifyMessages[language];
  const { awardees } = facts;
  const columns = [
    { key: "name", title: messages.name },
    ...(awardees.some(({ kind }) => kind) ? [{ key: "kind", title: messages.kind } as const] : []),
    ...(awardees.some(({ place }) => place) ? [{ key: "place", title: messages.place } as const] : []),
    ...(awardees.some(({ merit }) => merit) ? [{ key: "merit", title: messages.merit } as const] : []),
  ] as const;
  // A visitor may hold the paper from before a correction, or from after it.
  const showPart = (part: AwardeeLinePart, index: number, render = (text: string): Child => text) => {
    const own = changes[index]?.filter((change) => change.part === part) ?? [];
    const former = own.map(({ from }) => from).filter((text) => text !== "");
    return (
      <>
        {render(own.at(-1)?.to ?? awardees[index]?.[part] ?? "")}
        {former.length > 0 && <span class="facts"> {messages.formerly(former.join("; "))}</span>}
      </>
    );
  };
  const rows = awardees.map(({ name, merit = "", revokedBy }, index) => ({
    name:
      revokedBy === undefined ? (
        <>
          {`${index + 1}. `}
          {showPart("name", index, (text) => (
            <AwardeeName name={text} unit={units[index]} />
          ))}
        </>
      ) : (
        <>
          {`${index + 1}. `}
          <s>{name}</s>
          {` – ${messages.revokedLine(revokedBy)}`}
        </>
      ),
    kind: showPart("kind", index),
    place: showPart("place", index),
    merit,
    isChanged: revokedBy !== undefined || Boolean(changes[index]?.length),
  }));
  return (
    <FoldedList
      items={rows}
      isException={({ isChanged }) => isChanged}
      render={(part) => (
        <DataTable
          caption={facts.amends ? messages.concerned(count) : messages.awardees(count)}
          captionHidden
          columns={columns}
          rows={part}
        />
      )}
    />
  );
}

/** Renders an awardee's name, linked to the award record if it is a unit. */
const AwardeeName = ({ name, unit }: { readonly name: string; readonly unit: string | undefined }) =>
  unit === undefined ? <>{name}</> : <a href={routes.unitAwards(unit)}>{name}</a>;
