import { ListedConcerns, type NomineeConcerns } from "#functions/nominations/concerns/roster.page.tsx";
import { AwaitingScoreNotice } from "#functions/nominations/scores/correction/correction-parts.page.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { TooLateNotice } from "#functions/platform/components/forms/kept-input.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Cluster, Season } from "#schemas/registry/registry.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import type { EarlyVote } from "#schemas/votes/early-vote.ts";
import { blocsPath, newBlocSessionPath, newMeetingPath, waitingDossiersPath } from "../session/bloc-paths.rules.ts";
import { EarlyVoteNotice } from "../session/early/early-vote.page.tsx";
import type { IneligibleNomination } from "../session/open/eligibility.rules.ts";
import { LeftOutList } from "../session/open/open-session.page.tsx";
import { type MeetingObstacle, blocMeetingMessages } from "./bloc-meeting.messages.ts";
import { ReturnedNotice } from "./bloc-meeting.page.tsx";
import { waitingDossierMessages } from "./dossiers/waiting-dossiers.messages.ts";
import { MinutesToSignLink } from "./to-sign/minutes-link.page.tsx";

type Props = {
  readonly season: Season;
  readonly bloc: Cluster;
  readonly draft: BlocMeeting | undefined;
  readonly ineligible: readonly IneligibleNomination[];
  readonly awaitingScore: readonly ListedNomination[];
  readonly early: EarlyVote | undefined;
  readonly nominees?: readonly NomineeConcerns[];
  readonly form?: FormState;
  readonly obstacle?: MeetingObstacle;
};

export function RecordMeetingPage(props: Props) {
  const { season, bloc, draft, ineligible, awaitingScore, early, nominees = [], form, obstacle } = props;
  const { language, postedForm } = usePageContext();
  const messages = blocMeetingMessages[language];
  return (
    <Layout title={messages.record}>
      {form && <FormProblems form={form} />}
      {!form && postedForm && <TooLateNotice />}
      <PageHead
        title={messages.record}
        caption={`${bloc.name} · ${season.name}`}
        {...(form && { lead: messages.lead })}
      />
      <AwaitingScoreNotice nominations={awaitingScore} />
      {obstacle && obstacle !== "score" && <p class="empty">{messages.obstacles[obstacle]}</p>}
      {obstacle && !["empty", "regulation", "score"].includes(obstacle) && (
        <p class="action">
          <a href={newBlocSessionPath(season, bloc)}>{messages.ballotInstead}</a>
        </p>
      )}
      {form && <ReturnedNotice meeting={draft} />}
      {obstacle !== "empty" && (
        <p class="action">
          <a href={waitingDossiersPath(season, bloc)}>{waitingDossierMessages[language].link}</a>
        </p>
      )}
      {form && <MinutesToSignLink season={season} bloc={bloc} hasResult={draft !== undefined} />}
      {form && <EarlyVoteNotice early={early} />}
      <ListedConcerns nominees={nominees} />
      <LeftOutList ineligible={ineligible} />
      {form && (
        <ConfirmStep form={form} action={newMeetingPath(season, bloc)} submitLabel={messages.next}>
          <FormFields form={form} />
        </ConfirmStep>
      )}
      {bloc.allianceId !== undefined && (
        <p class="action">
          <a href={blocsPath(bloc)}>{messages.back}</a>
        </p>
      )}
    </Layout>
  );
}
