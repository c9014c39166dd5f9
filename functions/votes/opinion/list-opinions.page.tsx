import type { SessionHead } from "../../../schemas/session.ts";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { LinkList } from "../../platform/components/link-list.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import type { OpinionReader } from "../session-body.rules.ts";
import type { OpinionStanding } from "./opinion.rules.ts";
import { opinionWords } from "./opinion.messages.ts";

/** A member as far as this page may tell. */
export type AbsentMember = {
  readonly personId: string;
  readonly name: string;
  /** How far a paper has come that was typed in for the member. */
  readonly standing?: OpinionStanding;
  readonly deputy?: string;
};

type Props = {
  readonly frame: Frame;
  readonly session: SessionHead;
  readonly reader: OpinionReader;
  /** It still takes ballots. */
  readonly open: boolean;
  /** The rules count written opinions. */
  readonly counted: boolean;
  readonly members: readonly AbsentMember[];
};

/** Whose paper is to be typed in or compared, and how far each has come. */
export const ListOpinionsPage = ({ frame, session, reader, open, counted, members }: Props) => {
  const words = opinionWords[frame.language];
  return (
    <Layout frame={frame} title={words.title}>
      <PageHead title={words.title} over={session.title} lead={words.lead} />
      {!counted && <Notice kind="warning" title={words.notCounted} />}
      {counted && !open && <Notice kind="info" title={words.closed} />}
      {open && counted && <p class="hint">{words.chooseHint}</p>}
      <h2>{words.choose[reader]}</h2>
      {members.length === 0 && <p class="empty">{words.nothing}</p>}
      <LinkList
        items={members.map(({ personId, name, standing, deputy }) => ({
          href: `/sessions/${session.id}/opinions/${personId}`,
          title: name,
          hint: standing
            ? words.hints[standing]
            : deputy === undefined
              ? undefined
              : words.deputed(deputy),
        }))}
      />
      <p>
        <a href={`/sessions/${session.id}`}>{words.backToSession}</a>
      </p>
    </Layout>
  );
};
