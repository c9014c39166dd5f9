import type { PinnedScan } from "../../../schemas/ballots/opinion.ts";
import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import type { Language } from "../../../schemas/primitives.ts";
import type { SessionHead, Voter } from "../../../schemas/session.ts";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice, type NoticeKind } from "../../platform/components/notice.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import type { OpinionStanding } from "./opinion.rules.ts";
import { opinionWords } from "./opinion.messages.ts";
import { ScanLinks } from "./scan-links.page.tsx";

/** How a paper stands for whoever reads it, with the names on which two readings differ. */
export type ShownStanding = {
  readonly stands: OpinionStanding | "closed" | "late" | "yourself";
  readonly names?: readonly string[];
};

type Props = {
  readonly language: Language;
  readonly session: SessionHead;
  readonly member: Voter;
  readonly standing: ShownStanding;
};

const kinds: Readonly<Record<ShownStanding["stands"], NoticeKind>> = {
  entered: "info",
  differs: "warning",
  agreed: "done",
  yourself: "warning",
  late: "warning",
  closed: "info",
};

/** What has become of a member's paper so far, and what comes next. */
export const OpinionStandingPart = ({ language, session, member, standing }: Props) => {
  const { title, next } = saidOf(opinionWords[language].stands, session, member, standing);
  return (
    <Notice kind={kinds[standing.stands]} title={title}>
      <p>{next}</p>
    </Notice>
  );
};

const saidOf = (
  words: (typeof opinionWords)["vi"]["stands"],
  { body }: SessionHead,
  { name }: Voter,
  { stands, names = [] }: ShownStanding,
): { readonly title: string; readonly next: string } => {
  switch (stands) {
    case "entered":
      return { title: words.entered, next: words.enteredNext[body] };
    case "differs":
      return { title: words.differs(names.join("; ")), next: words.differsNext };
    case "agreed":
      return { title: words.agreed, next: words.agreedNext(name) };
    case "yourself":
      return { title: words.yourself, next: words.yourselfNext };
    case "late":
      return {
        title: words.late,
        next: words.lateNext(sessionRules.secondsToAnswerOpinion / 3600),
      };
    case "closed":
      return { title: words.closed, next: words.closedNext };
  }
};

type OpinionStandingPageProps = Omit<Props, "language"> & {
  readonly frame: Frame;
  /** Where the scan is, for whoever has read it. */
  readonly scan?: { readonly href: string; readonly scan: PinnedScan } | undefined;
};

/** A paper that is not read any more: two people agree on it, or the session is closed. */
export const OpinionStandingPage = ({ frame, scan, ...about }: OpinionStandingPageProps) => {
  const words = opinionWords[frame.language];
  const { session, member } = about;
  return (
    <Layout frame={frame} title={words.of(member.name)}>
      <PageHead title={words.of(member.name)} over={session.title} />
      <OpinionStandingPart language={frame.language} {...about} />
      {scan !== undefined && <ScanLinks language={frame.language} {...scan} />}
      <p>
        <a href={`/sessions/${session.id}/opinions`}>{words.back}</a>
      </p>
    </Layout>
  );
};
