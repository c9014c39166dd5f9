import { dossierMessages } from "#functions/nominations/dossier/dossier.messages.ts";
import { amendmentMessages } from "#functions/nominations/dossier/nomination.messages.ts";
import { Fold } from "#functions/platform/components/fold.tsx";
import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Icon } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { isMiniatureFaithful } from "../archive/legal-status.rules.ts";
import { DecisionText } from "../document/decision-text.page.tsx";
import { findingMessages } from "../external/findings.messages.ts";
import { FindingNotices } from "../external/findings.page.tsx";
import { ReplacementList } from "../replace/replacement-list.page.tsx";
import { ComparisonNotice } from "./comparison-notice.page.tsx";
import type { FileComparison } from "./file-comparison.rules.ts";
import type { DecisionVerification, PublishedFacts } from "./published-facts.rules.ts";
import { RecordDigests } from "./record-digests.page.tsx";
import { Verdict } from "./verdict.page.tsx";
import { VerifiedAwardees } from "./verified-awardees.page.tsx";
import { CompareForm, compareScriptProps, needsUpload } from "./verify-form.page.tsx";
import { verifyMessages } from "./verify.messages.ts";

type Props = DecisionVerification & {
  /** The comparison result, if the visitor supplied a file. */
  readonly compared: FileComparison | undefined;
};

type FactsProps = { readonly facts: PublishedFacts };

/** Renders the public verification page of a decision: authenticity, signer, awardees and file. */
export function VerifiedDecisionPage(props: Props) {
  const { number, facts, compared } = props;
  const messages = verifyMessages[usePageContext().language];
  const miniature = hasFaithfulMiniature(props) ? props.paper : undefined;
  return (
    <Layout
      title={messages.title(number)}
      width={miniature ? "board" : "reading"}
      {...compareScriptProps(compared?.outcome)}
    >
      {compared && <ComparisonNotice compared={compared} />}
      <PageHead title={messages.title(number)} />
      <div class={miniature && "beside verified"}>
        <DecisionCard {...props} />
        {miniature && (
          <div class="miniature">
            <DecisionText paper={{ ...miniature, appendix: undefined }} />
          </div>
        )}
        <div>
          <ReplacementList replacements={facts?.replacements ?? []} />
          <FileFolds {...props} />
          <p class="action">
            <a href={routes.verify()}>{messages.again}</a>
          </p>
        </div>
      </div>
    </Layout>
  );
}

const hasFaithfulMiniature = ({ proof, facts }: Props): boolean =>
  proof === "confirmed" &&
  facts?.followedBy.length === 0 &&
  isMiniatureFaithful(facts.standing, facts.signedExternally !== undefined);

function DecisionCard(props: Props) {
  const pageContext = usePageContext();
  const { facts, file, proof, compared } = props;
  const messages = verifyMessages[pageContext.language];
  return (
    <div class="card verdict">
      <div class={compared ? "band compared" : "band"}>
        <Verdict facts={facts} proof={proof} />
      </div>
      {props.isSample && (
        <p class="sample">
          <Icon name="alert" /> <strong>{messages.mockTitle}.</strong> {messages.mock}
        </p>
      )}
      <FindingNotices findings={facts?.findings ?? []} />
      {file && (
        <div class="gist">
          {props.recordMissing && <p class="facts">{messages.recordMissing}</p>}
          {facts && (
            <>
              <h2 lang="vi">{facts.subject}</h2>
              <TranslatedAward paper={props.paper} />
              <AmendedDecisionLink facts={facts} />
              <VerifiedAwardees {...props} facts={facts} />
              <ExternalSigningNote facts={facts} />
            </>
          )}
          <ButtonLink href={`${pagePathname(pageContext)}/decision.pdf`}>{messages.file}</ButtonLink>
        </div>
      )}
    </div>
  );
}

/** The signed subject names the award only in Vietnamese. An amendment grants none, and says what it amends instead. */
function TranslatedAward({ paper }: Pick<Props, "paper">) {
  const { language } = usePageContext();
  if (language === "vi" || !paper || paper.record.amends) return null;
  return <p>{`${dossierMessages[language].award}: ${getAward(paper.record.award).name[language]}`}</p>;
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

function ExternalSigningNote({ facts: { signedExternally, findings } }: FactsProps) {
  const { language } = usePageContext();
  const { kinds, notRecorded } = findingMessages[language];
  return signedExternally === undefined ? null : (
    <p class="facts">
      {kinds[signedExternally]}. {verifyMessages[language].external} {!findings && notRecorded}
    </p>
  );
}

function FileFolds({ file, facts, compared }: Props) {
  const pageContext = usePageContext();
  const messages = verifyMessages[pageContext.language];
  if (!file) return null;

  const mayTryAgain = compared !== undefined && compared.outcome !== "same";
  return (
    <div class="card folds">
      <Fold title={messages.compareTitle} open={mayTryAgain}>
        <CompareForm action={pagePathname(pageContext)} size={file.size} uploads={needsUpload(compared?.outcome)} />
      </Fold>
      <Fold title={messages.digest}>
        <p>
          <code>{file.sha256}</code>
        </p>
        <p class="hint">{messages.digestHint}</p>
      </Fold>
      <RecordDigests digests={facts?.digests} />
    </div>
  );
}
