import { awardOf } from "../../../schemas/catalogue/awards.ts";
import { slots } from "../../../schemas/catalogue/slots.ts";
import { stageOf } from "../../../schemas/catalogue/stages.ts";
import type { DossierVersion } from "../../../schemas/dossier.ts";
import { Button, ButtonLink } from "../../platform/components/button.tsx";
import { HiddenNonce } from "../../platform/components/field.tsx";
import { FileList, FileRow } from "../../platform/components/file-list.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { StageTrack } from "../../platform/components/stage-track.tsx";
import { Timeline, type TimelineItem } from "../../platform/components/timeline.tsx";
import { dateAndTime, dayOf, longDate } from "../../../schemas/values/dates.ts";
import { FreezeFacts } from "../freeze-facts.page.tsx";
import { freezeOf, isFrozen, restsSince } from "../freeze.rules.ts";
import { freezeWords } from "../freeze.messages.ts";
import { ToAnswer } from "../questions.page.tsx";
import { Unpledged } from "../unpledged.page.tsx";
import { RemindedToday } from "../reminded.page.tsx";
import { UnlistedNotice } from "../unlisted.page.tsx";
import { filesOfVersion } from "../file-order.rules.ts";
import { Questions, QuestionWaits } from "./asked.page.tsx";
import { formIdOf, mayReassign } from "./desk-acts.rules.ts";
import { DossierTasks } from "./dossier-tasks.page.tsx";
import { NominationFacts } from "./nomination-facts.page.tsx";
import { nominationWords } from "./nomination.messages.ts";
import { Standing } from "./standing.page.tsx";
import type { NominationView } from "./standing.rules.ts";
import type { Told } from "./story.rules.ts";
import { WrittenFacts } from "./written-facts.page.tsx";

/** Where it is in one sentence, what is to do, then the whole story. */
export const ShowNominationPage = (view: NominationView) => {
  const { frame, nomination, season, said, is } = view;
  const { language } = frame;
  const words = nominationWords[language];
  const justDone = { ...words.said, ...freezeWords[language].said };
  const editable = nomination.state === "draft" || nomination.state === "returned";
  return (
    <Layout frame={frame} title={nomination.nominee.name}>
      {said && (
        <Notice
          kind={["sealed", "changed", "nobody"].includes(said) ? "warning" : "done"}
          title={justDone[said].title}
        >
          <p>{justDone[said].next}</p>
        </Notice>
      )}
      {view.remindedBefore && <RemindedToday language={language} mails={view.remindedBefore} />}
      <PageHead
        title={nomination.nominee.name}
        over={`${awardOf(nomination.award).name[language]} · ${season.name}`}
      />
      <FrozenNotice {...view} />
      {is.owner && <UnlistedNotice language={language} unit={view.owner} />}
      {is.owner && (
        <Unpledged language={language} obstacles={view.unpledged} mayRegister={!is.writer} begun />
      )}
      <QuestionWaits {...view} />
      <Standing {...view} />
      {is.owner && editable && <DossierTasks {...view} />}
      {is.owner && editable && <WrittenFacts {...view} />}
      {is.desk && <DeskActs {...view} />}
      <section aria-labelledby="track">
        <h2 id="track">{words.track}</h2>
        <StageTrack
          language={language}
          stages={view.stops.map(({ stage, state }) => ({
            title: stage === "prepare" ? words.prepare : stageOf(stage).title[language],
            state,
          }))}
        />
      </section>
      <Questions {...view} />
      <NominationFacts {...view} />
      <SubmittedVersions {...view} />
      <section aria-labelledby="history">
        <h2 id="history">{words.history}</h2>
        <Timeline language={language} items={view.story.slice(0, latest).map(itemOf)} />
        {view.story.length > latest && (
          <details>
            <summary>{words.earlier(view.story.length - latest)}</summary>
            <Timeline language={language} items={view.story.slice(latest).map(itemOf)} />
          </details>
        )}
      </section>
      {is.owner &&
        nomination.state !== "closed" &&
        (!is.writer || nomination.state === "draft") && (
          <p>
            <a href={`/nominations/${nomination.id}/withdraw`}>
              {nomination.state === "draft" ? words.discard : words.withdraw}
            </a>
          </p>
        )}
    </Layout>
  );
};

/** Of a long story, the end is shown and the rest folded. */
const latest = 6;

const itemOf = ({ lines, ...told }: Told): TimelineItem => ({
  ...told,
  ...(lines.length > 0 && { detail: lines.join("\n") }),
});

/** That a nomination rests: what it means to its reader, and for the desk alone what it rests on. */
const FrozenNotice = (view: NominationView) => {
  const { frame, nomination, is } = view;
  const { language } = frame;
  const frozen = freezeOf(nomination);
  const at = restsSince(nomination);
  if (at === undefined) return null;
  const words = freezeWords[language];
  const since = longDate(dayOf(at), language);
  const [fact, ...more] = is.owner ? words.notice.owner(since) : words.notice.others(since);
  // The desk need not call itself.
  const lines = is.desk && !is.owner ? [fact] : [fact, ...more];
  return (
    <>
      <Notice kind="info" title={words.notice.title}>
        {lines.map((line) => (
          <p>{line}</p>
        ))}
        {is.owner && nomination.state === "returned" && <p>{words.notice.ownerReturned}</p>}
        {is.desk && <ToAnswer language={language} nomination={nomination} />}
      </Notice>
      {is.desk && frozen && <FreezeFacts language={language} frozen={frozen} by={view.frozenBy} />}
    </>
  );
};

/** What the desk may do about a nomination that somebody holds. */
const DeskActs = ({ frame, nomination }: NominationView) => {
  const words = nominationWords[frame.language];
  if (nomination.holder === undefined || nomination.state === "closed") return null;
  const desk = `/desk/nominations/${nomination.id}`;
  // Of votes the board knows more: whether a session is under way, whose mails are its own.
  const remind = mayReassign(nomination) || nomination.state === "returned";
  return (
    <section aria-labelledby="desk">
      <h2 id="desk">{words.desk}</h2>
      <div class="acts">
        {remind && !isFrozen(nomination) && (
          <form method="post" action={`${desk}/remind`}>
            <HiddenNonce frame={frame} />
            <input type="hidden" name="form" value={formIdOf(nomination)} />
            <input type="hidden" name="to" value={`/nominations/${nomination.id}`} />
            <Button kind="secondary">{words.remind}</Button>
          </form>
        )}
        {mayReassign(nomination) && (
          <ButtonLink href={`${desk}/reassign`} kind="secondary">
            {words.reassign}
          </ButtonLink>
        )}
        {nomination.state !== "draft" && (
          <ButtonLink href={`${desk}/freeze`} kind="secondary">
            {freezeWords[frame.language].links[freezeOf(nomination) ? "lift" : "freeze"]}
          </ButtonLink>
        )}
      </div>
    </section>
  );
};

/** Earlier submissions with the files that each held; nothing while there is only one. */
const SubmittedVersions = (view: NominationView) => {
  const { frame, versions } = view;
  const words = nominationWords[frame.language];
  return versions.length < 2 ? null : (
    <section aria-labelledby="versions">
      <h2 id="versions">{words.versions}</h2>
      {versions.map((version) => (
        <details>
          <summary>
            {words.versionTitle(version.number, dateAndTime(version.submittedAt, frame.language))}
          </summary>
          <Files {...view} version={version} />
        </details>
      ))}
    </section>
  );
};

const Files = ({
  frame: { language },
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
