import type { AnsweredObjection } from "#functions/nominations/dossier/objections.rules.ts";
import { DossierReading } from "#functions/nominations/dossier/view/dossier-reading.page.tsx";
import { ConsultationsSection, PublicObjections } from "#functions/nominations/dossier/view/questions.page.tsx";
import { withReference } from "#functions/nominations/dossier/view/reference.page.tsx";
import { ResubmissionCard } from "#functions/nominations/dossier/view/resubmission.page.tsx";
import type { Resubmission } from "#functions/nominations/dossier/view/resubmission.rules.ts";
import type { StageResult } from "#functions/nominations/dossier/view/stage-results.rules.ts";
import { awardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import { RequestsSection } from "#functions/nominations/questions/council-requests.page.tsx";
import type { CouncilRequest } from "#functions/nominations/questions/council-requests.rules.ts";
import type { OfficeConsultation } from "#functions/nominations/questions/offices.rules.ts";
import { FramedLayout } from "#functions/platform/components/documents/document-viewer.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { AcceptedFile, DossierVersion } from "#schemas/files/dossier.ts";
import type { Concern } from "#schemas/nominations/concern.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { ScoreSheet } from "#schemas/nominations/scores.ts";
import type { Pledge } from "#schemas/registry/pledge.ts";
import type { Candidate, EarlierAwards } from "#schemas/votes/session.ts";
import { ConferenceMinutes, type MinutedMeeting } from "../bloc-meeting/conference-minutes.page.tsx";
import { ballotMessages } from "./ballot.messages.ts";

type Props = {
  /** The page is shown inside the ballot. */
  readonly isFramed: boolean;
  readonly candidate: Candidate;
  /** The current record, for the province's submission, which may follow the start of the vote. */
  readonly nomination?: Nomination | undefined;
  readonly concerns: readonly Concern[];
  readonly dossier: DossierVersion | undefined;
  readonly files: readonly AcceptedFile[];
  readonly resubmission?: Resubmission | undefined;
  readonly results?: readonly StageResult[];
  readonly requests?: readonly CouncilRequest[];
  readonly conference?: MinutedMeeting | undefined;
  readonly history: EarlierAwards;
  /** The pledge that the nominee's unit made for the year. */
  readonly pledge: Pledge | undefined;
  /** The consultations with other offices so far. */
  readonly consulted: readonly OfficeConsultation[];
  /** Public objections, with the desk's responses. */
  readonly objections: readonly AnsweredObjection[];
  /** Scores on the cluster's scale, if it has one. */
  readonly scores: Pick<ScoreSheet, "check" | "lines"> | undefined;
};

/** Renders a nominee's dossier for a voter, in the version that was current when the list was fixed. */
export function CandidatePage(props: Props) {
  const pageContext = usePageContext();
  const { candidate, isFramed } = props;
  const { language } = pageContext;
  const { name, award, organisationName, province, appraisedScore } = candidate;
  const facts = [
    ...(organisationName === name ? [] : [organisationName]),
    province,
    ...(appraisedScore === undefined ? [] : [ballotMessages[language].score(appraisedScore)]),
  ];
  const content = (
    <>
      <PageHead
        title={name}
        caption={withReference(awardTitle(award, language), props.nomination ?? candidate, language)}
        lead={facts.join(" · ")}
      />
      <ResubmissionCard resubmission={props.resubmission} award={award} at={`${pagePathname(pageContext)}/files`} />
      <DossierReading
        award={award}
        nomination={props.nomination}
        concerns={props.concerns}
        dossier={props.dossier}
        merit={candidate.merit}
        files={props.files}
        at={`${pagePathname(pageContext)}/files`}
        scores={props.scores}
        results={props.results ?? []}
        pledge={props.pledge}
        history={props.history}
        declaredAwards={candidate.declaredAwards}
      />
      <RequestsSection
        requests={props.requests ?? []}
        fileUrl={(file) => `${pagePathname(pageContext)}/files/${file}`}
      />
      {props.conference && <ConferenceMinutes {...props.conference} at={`${pagePathname(pageContext)}/files`} />}
      <ConsultationsSection consulted={props.consulted} />
      <PublicObjections objections={props.objections} />
    </>
  );
  return isFramed ? (
    <FramedLayout title={name}>{content}</FramedLayout>
  ) : (
    <Layout title={name} script="viewer">
      {content}
      <p class="hint">{ballotMessages[language].back}</p>
    </Layout>
  );
}
