import { DossierReading } from "#functions/nominations/dossier/view/dossier-reading.page.tsx";
import type { StageResult } from "#functions/nominations/dossier/view/stage-results.rules.ts";
import type { RecordedAward } from "#functions/nominations/eligibility/declared-awards.rules.ts";
import { RequestsSection } from "#functions/nominations/questions/council-requests.page.tsx";
import type { CouncilRequest } from "#functions/nominations/questions/council-requests.rules.ts";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { shortAwardName } from "#schemas/catalogue/awards.ts";
import type { AcceptedFile, DossierVersion } from "#schemas/files/dossier.ts";
import type { Concern } from "#schemas/nominations/concern.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";

type Props = {
  readonly nomination: Nomination;
  /** As the draft prints it, which the desk may have edited. */
  readonly merit: string | undefined;
  readonly concerns: readonly Concern[];
  readonly dossier: DossierVersion | undefined;
  readonly files: readonly AcceptedFile[];
  readonly history: readonly RecordedAward[];
  readonly voidedLines: readonly string[];
  readonly results: readonly StageResult[];
  readonly requests: readonly CouncilRequest[];
};

export function AwardeeDossierPage({ requests, ...reading }: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const { nominee, award, province, scoreSheet } = reading.nomination;
  return (
    <Layout title={nominee.name} script="viewer">
      <PageHead title={labelNominee(nominee)} caption={shortAwardName(award)[language]} lead={province} />
      <DossierReading
        award={award}
        {...reading}
        at={`${pagePathname(pageContext)}/files`}
        scores={scoreSheet}
        pledge={undefined}
      />
      <RequestsSection requests={requests} fileUrl={(file) => `${pagePathname(pageContext)}/files/${file}`} />
    </Layout>
  );
}
