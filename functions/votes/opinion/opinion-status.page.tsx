import type { UploadStatus } from "#functions/nominations/documents/files.rules.ts";
import { PendingUploads } from "#functions/nominations/documents/pending/pending-uploads.page.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice, type NoticeKind } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { abridgeNames } from "#functions/platform/messages/long-list.messages.ts";
import type { PinnedScan } from "#schemas/ballots/opinion.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { SessionSummary, Voter } from "#schemas/votes/session.ts";
import { opinionMessages } from "./opinion.messages.ts";
import type { OpinionStatus } from "./opinion.rules.ts";
import { ScanLinks } from "./scan-links.page.tsx";
import { ReplaceSecondReader, type SecondReaderChoice } from "./second-reader.page.tsx";

/**
 * The status of a written opinion as shown to a reader, with the nominees on which the two readings differ. `late`: too
 * close to closing. `yourself`: the first reader tried to be the second. `colleague`: another first reader has
 * entered it. `replaced`: another second reader was named.
 */
export type DisplayedOpinionStatus = {
  readonly status: OpinionStatus | "closed" | "late" | "yourself" | "colleague" | "replaced";
  readonly names?: readonly string[];
};

type Props = {
  readonly member: Voter;
  readonly opinionStatus: DisplayedOpinionStatus;
};

const noticeKinds: Readonly<Record<DisplayedOpinionStatus["status"], NoticeKind>> = {
  entered: "info",
  differs: "warning",
  agreed: "done",
  yourself: "warning",
  colleague: "info",
  replaced: "info",
  late: "warning",
  closed: "info",
};

/** Renders a notice with a written opinion's status and the next step. */
export function OpinionStatusNotice({ member, opinionStatus }: Props) {
  const { language } = usePageContext();
  const { title, next } = statusText(language, member, opinionStatus);
  return (
    <Notice kind={noticeKinds[opinionStatus.status]} title={title}>
      <p>{next}</p>
    </Notice>
  );
}

function statusText(
  language: Language,
  { name }: Voter,
  { status, names = [] }: DisplayedOpinionStatus,
): { readonly title: string; readonly next: string } {
  const messages = opinionMessages[language].statuses;
  switch (status) {
    case "entered":
      return {
        title: messages.entered,
        next: messages.enteredNext,
      };
    case "differs":
      return { title: messages.differs(abridgeNames(names, language)), next: messages.differsNext };
    case "agreed":
      return { title: messages.agreed, next: messages.agreedNext(name) };
    case "yourself":
      return { title: messages.yourself, next: messages.yourselfNext };
    case "colleague":
      return { title: messages.colleague, next: messages.colleagueNext };
    case "replaced":
      return { title: messages.replaced, next: messages.replacedNext };
    case "late":
      return {
        title: messages.late,
        next: messages.lateNext(sessionRules.secondsToAnswerOpinion / 3600),
      };
    case "closed":
      return { title: messages.closed, next: messages.closedNext };
  }
}

type OpinionStatusPageProps = Props & {
  readonly session: SessionSummary;
  readonly secondReader?: SecondReaderChoice | undefined;
  readonly uploadStatus?: UploadStatus | undefined;
  /** The scan and its URL. Set only for the opinion's readers. */
  readonly scan?: { readonly href: string; readonly scan: PinnedScan } | undefined;
};

/**
 * Renders the page shown when a written opinion cannot be entered or changed, for example because both readers agree or
 * the session is closed.
 */
export function OpinionStatusPage({ session, scan, uploadStatus, secondReader, ...rest }: OpinionStatusPageProps) {
  const { language } = usePageContext();
  const messages = opinionMessages[language];
  const { member } = rest;
  return (
    <Layout title={messages.of(member.name)}>
      <PendingUploads status={uploadStatus} />
      <PageHead title={messages.of(member.name)} caption={session.title} />
      <OpinionStatusNotice {...rest} />
      {scan !== undefined && <ScanLinks {...scan} />}
      <ReplaceSecondReader choice={secondReader} />
      <p class="action">
        <a href={routes.sessionOpinions(session.id)}>{messages.back}</a>
      </p>
    </Layout>
  );
}
