import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { opinionMessages } from "./opinion.messages.ts";
import type { Naming } from "./opinion.rules.ts";
import { NamingLog } from "./second-reader.page.tsx";

type Props = {
  readonly session: SessionSummary;
  readonly ballotPath: string;
  readonly enteredBy: string;
  readonly comparedBy: string | undefined;
  readonly namings: readonly Naming[];
  readonly mayVote: boolean;
};

/** Names the readers of a member's written opinion, and offers the ballot that replaces it. */
export function OwnOpinionPage({ session, ballotPath, enteredBy, comparedBy, namings, mayVote }: Props) {
  const { own } = opinionMessages[usePageContext().language];
  return (
    <Layout title={own.title}>
      <PageHead title={own.title} caption={session.title} lead={own.lead} />
      <SummaryList
        rows={[
          { label: own.enteredBy, value: enteredBy },
          { label: own.comparedBy, value: comparedBy ?? own.nobody },
        ]}
      />
      <NamingLog namings={namings} />
      {mayVote && <p>{own.replace}</p>}
      <div class="acts">
        <ButtonLink href={ballotPath}>{mayVote ? own.vote : own.back}</ButtonLink>
      </div>
    </Layout>
  );
}
