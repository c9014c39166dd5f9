import { getAward } from "../../../schemas/catalogue/awards.ts";
import { slots } from "../../../schemas/catalogue/slots.ts";
import { getStageRule } from "../../../schemas/catalogue/stages.ts";
import type { DossierVersion } from "../../../schemas/dossier.ts";
import { Button, ButtonLink } from "../../platform/components/button.tsx";
import { CsrfField } from "../../platform/components/field.tsx";
import { FileList, FileRow } from "../../platform/components/file-list.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { StageTrack } from "../../platform/components/stage-track.tsx";
import { Timeline, type TimelineItem } from "../../platform/components/timeline.tsx";
import { formatDateTime, toLocalDate, formatLongDate } from "../../../schemas/values/dates.ts";
import { FreezeFacts } from "../freeze-facts.page.tsx";
import { activeFreeze, isFrozen, onHoldSince } from "../freeze.rules.ts";
import { freezeMessages } from "../freeze.messages.ts";
import { AnswerObjectionLink } from "../questions.page.tsx";
import { UnpledgedNotice } from "../unpledged.page.tsx";
import { AlreadyRemindedNotice } from "../reminded.page.tsx";
import { UnlistedNotice } from "../unlisted.page.tsx";
import { filesOfVersion } from "../file-order.rules.ts";
import { QuestionsSection, OpenQuestionNotice } from "./questions-section.page.tsx";
import { nominationFormId, canReassignStage } from "./desk-actions.rules.ts";
import { DossierTasks } from "./dossier-tasks.page.tsx";
import { NominationFacts } from "./nomination-facts.page.tsx";
import { nominationMessages } from "./nomination.messages.ts";
import { StatusSummary } from "./status.page.tsx";
import type { NominationView } from "./status.rules.ts";
import type { NominationTimelineEntry } from "./timeline.rules.ts";
import { FactConfirmationSection } from "./written-facts.page.tsx";

/** Renders a nomination's page: its status, the open tasks, then its details and timeline. */
export const ShowNominationPage = (view: NominationView) => {
  const { pageContext, nomination, season, notice, is } = view;
  const { language } = pageContext;
  const messages = nominationMessages[language];
  const noticeMessages = { ...messages.said, ...freezeMessages[language].said };
  const editable = nomination.state === "draft" || nomination.state === "returned";
  return (
    <Layout pageContext={pageContext} title={nomination.nominee.name}>
      {notice && (
        <Notice
          kind={["sealed", "changed", "nobody"].includes(notice) ? "warning" : "done"}
          title={noticeMessages[notice].title}
        >
          <p>{noticeMessages[notice].next}</p>
        </Notice>
      )}
      {view.remindedBefore && (
        <AlreadyRemindedNotice language={language} mails={view.remindedBefore} />
      )}
      <PageHead
        title={nomination.nominee.name}
        caption={`${getAward(nomination.award).name[language]} · ${season.name}`}
      />
      <FrozenNotice {...view} />
      {is.owner && <UnlistedNotice pageContext={pageContext} unit={view.owner} />}
      {is.owner && (
        <UnpledgedNotice
          language={language}
          obstacles={view.unpledged}
          canRegister={!is.writer}
          hasDraft
        />
      )}
      <OpenQuestionNotice {...view} />
      <StatusSummary {...view} />
      {is.owner && editable && <DossierTasks {...view} />}
      {is.owner && editable && <FactConfirmationSection {...view} />}
      {is.desk && <DeskActions {...view} />}
      <section aria-labelledby="track">
        <h2 id="track">{messages.track}</h2>
        <StageTrack
          language={language}
          stages={view.trackSteps.map(({ stage, state }) => ({
            title: stage === "prepare" ? messages.prepare : getStageRule(stage).title[language],
            state,
          }))}
        />
      </section>
      <QuestionsSection {...view} />
      <NominationFacts {...view} />
      <SubmittedVersions {...view} />
      <section aria-labelledby="history">
        <h2 id="history">{messages.history}</h2>
        <Timeline
          language={language}
          items={view.timeline.slice(0, maxVisibleEntries).map(toTimelineItem)}
        />
        {view.timeline.length > maxVisibleEntries && (
          <details>
            <summary>{messages.earlier(view.timeline.length - maxVisibleEntries)}</summary>
            <Timeline
              language={language}
              items={view.timeline.slice(maxVisibleEntries).map(toTimelineItem)}
            />
          </details>
        )}
      </section>
      {is.owner &&
        nomination.state !== "closed" &&
        (!is.writer || nomination.state === "draft") && (
          <p>
            <a href={`/nominations/${nomination.id}/withdraw`}>
              {nomination.state === "draft" ? messages.discard : messages.withdraw}
            </a>
          </p>
        )}
    </Layout>
  );
};

/** Number of newest timeline entries shown; the rest are collapsed. */
const maxVisibleEntries = 6;

const toTimelineItem = ({ lines, ...entry }: NominationTimelineEntry): TimelineItem => ({
  ...entry,
  ...(lines.length > 0 && { detail: lines.join("\n") }),
});

/** Renders the notice that a nomination is on hold. Only the desk sees the grounds. */
const FrozenNotice = (view: NominationView) => {
  const { pageContext, nomination, is } = view;
  const { language } = pageContext;
  const frozen = activeFreeze(nomination);
  const at = onHoldSince(nomination);
  if (at === undefined) return null;
  const messages = freezeMessages[language];
  const since = formatLongDate(toLocalDate(at), language);
  const [fact, ...advice] = is.owner ? messages.notice.owner(since) : messages.notice.others(since);
  // Omit the advice to call the desk when the viewer is the desk.
  const lines = is.desk && !is.owner ? [fact] : [fact, ...advice];
  return (
    <>
      <Notice kind="info" title={messages.notice.title}>
        {lines.map((line) => (
          <p>{line}</p>
        ))}
        {is.owner && nomination.state === "returned" && <p>{messages.notice.ownerReturned}</p>}
        {is.desk && <AnswerObjectionLink language={language} nomination={nomination} />}
      </Notice>
      {is.desk && frozen && <FreezeFacts language={language} frozen={frozen} by={view.frozenBy} />}
    </>
  );
};

/** Renders the desk's actions on a nomination that has a holder: remind, reassign and freeze. */
const DeskActions = ({ pageContext, nomination }: NominationView) => {
  const messages = nominationMessages[pageContext.language];
  if (nomination.holder === undefined || nomination.state === "closed") return null;
  const deskUrl = `/desk/nominations/${nomination.id}`;
  // Votes are reminded from the desk's board, which knows whether a session is running and sending
  // its own emails.
  const canRemind = canReassignStage(nomination) || nomination.state === "returned";
  return (
    <section aria-labelledby="desk">
      <h2 id="desk">{messages.desk}</h2>
      <div class="acts">
        {canRemind && !isFrozen(nomination) && (
          <form method="post" action={`${deskUrl}/remind`}>
            <CsrfField pageContext={pageContext} />
            <input type="hidden" name="form" value={nominationFormId(nomination)} />
            <input type="hidden" name="to" value={`/nominations/${nomination.id}`} />
            <Button kind="secondary">{messages.remind}</Button>
          </form>
        )}
        {canReassignStage(nomination) && (
          <ButtonLink href={`${deskUrl}/reassign`} kind="secondary">
            {messages.reassign}
          </ButtonLink>
        )}
        {nomination.state !== "draft" && (
          <ButtonLink href={`${deskUrl}/freeze`} kind="secondary">
            {
              freezeMessages[pageContext.language].links[
                activeFreeze(nomination) ? "lift" : "freeze"
              ]
            }
          </ButtonLink>
        )}
      </div>
    </section>
  );
};

/** Renders each submitted version with its files; nothing while there is only one. */
const SubmittedVersions = (view: NominationView) => {
  const { pageContext, versions } = view;
  const messages = nominationMessages[pageContext.language];
  return versions.length < 2 ? null : (
    <section aria-labelledby="versions">
      <h2 id="versions">{messages.versions}</h2>
      {versions.map((version) => (
        <details>
          <summary>
            {messages.versionTitle(
              version.number,
              formatDateTime(version.submittedAt, pageContext.language),
            )}
          </summary>
          <VersionFiles {...view} version={version} />
        </details>
      ))}
    </section>
  );
};

const VersionFiles = ({
  pageContext: { language },
  nomination,
  files,
  version,
}: NominationView & { readonly version: DossierVersion }) => (
  <FileList>
    {filesOfVersion(version, files).map((file) => (
      <FileRow
        language={language}
        name={file.name}
        slot={slots[file.slot][language]}
        href={`/nominations/${nomination.id}/files/${file.id}`}
        bytes={file.size}
        version={version.number}
      />
    ))}
  </FileList>
);
