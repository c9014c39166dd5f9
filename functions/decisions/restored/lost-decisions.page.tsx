import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { abridgeNames } from "#functions/platform/messages/long-list.messages.ts";
import type { Decision } from "#schemas/decision.ts";
import type { NumberInYear } from "#schemas/documents/produced-document.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { DecisionNumberAndDate } from "#schemas/rules/decisions/decision-citation.rules.ts";
import { formatDecisionNumber, padDecisionNumber, yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { decisionLabel } from "../document/decision-names.rules.ts";
import { lostDecisionMessages } from "./lost-decisions.messages.ts";
import type { RepeatedDecision } from "./repeated-awardees.rules.ts";

/** What a restore means for a draft that may be signed. */
export type RestoreFindings = {
  /** The number and date that the draft had before the restore, and gets back. */
  readonly regained?: DecisionNumberAndDate;
  readonly lostNumbers?: readonly NumberInYear[];
};

type PageProps = { readonly decision: Decision; readonly repeated: readonly RepeatedDecision[] };

/** Stands in place of each form that would issue the draft. */
export function RepeatedDecisionPage({ decision, repeated }: PageProps) {
  const { language } = usePageContext();
  const messages = lostDecisionMessages[language].repeated;
  return (
    <Layout title={messages.title}>
      <PageHead title={messages.title} caption={decisionLabel(decision, language)} lead={messages.lead} />
      {repeated.map((issued) => (
        <section class="card">
          <h2>
            <a href={routes.verifyDecision(issued.number, yearOf(issued.date))}>{citeDecision(issued, language)}</a>
          </h2>
          <p>{messages.names(listNames(issued, language))}</p>
          {issued.isSameDraft && <p>{messages.sameDraft}</p>}
          {issued.original && <p>{messages.amendsDraft(citeDecision(issued.original, language))}</p>}
        </section>
      ))}
      <h2>{messages.nextTitle}</h2>
      <p>{decision.amends ? messages.amendment : messages.award}</p>
    </Layout>
  );
}

export function RestoreNotice({
  regained,
  lostNumbers = [],
  isExternal,
}: RestoreFindings & { readonly isExternal: boolean }) {
  const { language } = usePageContext();
  const messages = lostDecisionMessages[language];
  if (regained) {
    return (
      <Notice kind="warning" title={messages.regainedTitle}>
        <p>{messages.regained(citeDecision(regained, language))}</p>
      </Notice>
    );
  }
  if (lostNumbers.length === 0) return null;

  // The latest come first, because a long list is cut.
  const numbers = lostNumbers.map(({ number, year }) => `${padDecisionNumber(number)}/${year}`).toReversed();
  return (
    <Notice kind="warning" title={messages.lostTitle}>
      <p>{messages.lost(abridgeNames(numbers, language))}</p>
      <p>{isExternal ? messages.ifIssuedOnPaper : messages.ifIssued}</p>
    </Notice>
  );
}

const citeDecision = ({ number, date }: DecisionNumberAndDate, language: Language): string =>
  lostDecisionMessages[language].decision(formatDecisionNumber(number), formatShortDate(date));

function listNames({ awardees }: RepeatedDecision, language: Language): string {
  const names = awardees.map(({ nominee }) => labelNominee(nominee));
  return abridgeNames(names, language);
}
