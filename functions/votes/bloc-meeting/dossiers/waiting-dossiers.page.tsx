import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { LinkList } from "#functions/platform/components/link-list.tsx";
import { PageLinks } from "#functions/platform/components/page-links.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Cluster, Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { Candidate } from "#schemas/votes/session.ts";
import { formatCandidateScores } from "../../ballot/ballot.messages.ts";
import { listCandidateFacts } from "../../session/view/candidate-facts.rules.ts";
import { waitingDossierMessages } from "./waiting-dossiers.messages.ts";

type Props = {
  readonly season: Season;
  readonly bloc: Cluster;
  readonly candidates: readonly Candidate[];
  /** Otherwise the viewer sees only the names. */
  readonly mayRead: boolean;
  readonly next: string | undefined;
  readonly isCut: boolean;
};

export function WaitingDossiersPage({ season, bloc, candidates, mayRead, next, isCut }: Props) {
  const { language } = usePageContext();
  const messages = waitingDossierMessages[language];
  const toLink = (candidate: Candidate) => ({
    title: candidate.name,
    href: routes.meetingDossier(bloc.id, candidate.nominationId),
    hint: [...listCandidateFacts(candidate), formatCandidateScores(candidate, language)].filter(Boolean).join(" · "),
  });

  return (
    <Layout title={messages.title}>
      <PageHead
        title={messages.title}
        caption={`${bloc.name} · ${season.name}`}
        lead={mayRead ? messages.lead : messages.namesOnly}
      />
      {candidates.length === 0 ? (
        <p class="empty">{messages.empty}</p>
      ) : (
        <LinkList items={candidates.map((one) => (mayRead ? toLink(one) : { title: one.name, href: undefined }))} />
      )}
      <PageLinks next={next} />
      {isCut && <p>{messages.cut}</p>}
    </Layout>
  );
}
