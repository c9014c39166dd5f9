import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { LinkList } from "#functions/platform/components/link-list.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import type { OpinionReaderRole } from "../session/session-body.rules.ts";
import { opinionMessages } from "./opinion.messages.ts";
import type { OpinionStatus } from "./opinion.rules.ts";

/** A member's row on the written opinions page. Never says whether the member has voted. */
export type AbsentMember = {
  readonly personId: string;
  readonly name: string;
  /** The status of the member's written opinion, if one was entered. */
  readonly opinionStatus?: OpinionStatus;
  readonly deputy?: string;
};

type Props = {
  readonly session: SessionSummary;
  readonly reader: OpinionReaderRole;
  /** The session still accepts ballots. */
  readonly open: boolean;
  /** The session's rules count written opinions. */
  readonly counted: boolean;
  readonly members: readonly AbsentMember[];
};

/** Renders the members whose written opinions the viewer may enter or check, with the status of each. */
export function ListOpinionsPage({ session, reader, open, counted, members }: Props) {
  const { language } = usePageContext();
  const messages = opinionMessages[language];
  return (
    <Layout title={messages.title}>
      <PageHead title={messages.title} caption={session.title} lead={messages.lead} />
      {!counted && <Notice kind="warning" title={messages.notCounted} />}
      {counted && !open && <Notice kind="info" title={messages.closed} />}
      {open && counted && <p class="hint">{messages.chooseHint}</p>}
      <h2>{messages.choose[reader]}</h2>
      {members.length === 0 && <p class="empty">{messages.nothing}</p>}
      <LinkList
        items={members.map((member) => ({
          href: routes.sessionOpinion(session.id, member.personId),
          title: member.name,
          hint: describeMember(member, language),
        }))}
      />
      <p class="action">
        <a href={routes.session(session.id)}>{messages.backToSession}</a>
      </p>
    </Layout>
  );
}

function describeMember({ opinionStatus, deputy }: AbsentMember, language: Language): string | undefined {
  const messages = opinionMessages[language];
  if (opinionStatus) return messages.hints[opinionStatus];
  return deputy === undefined ? undefined : messages.deputed(deputy);
}
