import { LateTypingNotice } from "#functions/nominations/achievement-report/assisted-writing/late-typing.page.tsx";
import { meritMessages } from "#functions/nominations/achievement-report/merit.messages.ts";
import { hasOnlyMeritLine } from "#functions/nominations/achievement-report/merit.rules.ts";
import { writingMessages } from "#functions/nominations/achievement-report/writing.messages.ts";
import { ReceivedNotice } from "#functions/nominations/documents/collect-files.page.tsx";
import { filesMessages } from "#functions/nominations/documents/files.messages.ts";
import { PendingUploads } from "#functions/nominations/documents/pending/pending-uploads.page.tsx";
import { type SlotEntry, textEditPath } from "#functions/nominations/dossier/checklist.rules.ts";
import { nominationMessages, withReference } from "#functions/nominations/dossier/nomination.messages.ts";
import { ConfirmedTextNotice, ReturnReasonsNotice } from "#functions/nominations/dossier/view/dossier-parts.page.tsx";
import { UnlistedNotice } from "#functions/nominations/dossier/view/unlisted.page.tsx";
import { UnpledgedNotice } from "#functions/nominations/dossier/view/unpledged.page.tsx";
import type { FirstDossier, HeldAward } from "#functions/nominations/eligibility/duplicates.rules.ts";
import {
  HeldAwardNotice,
  DuplicateNotice,
  type FullGroup,
  NamesakeNotice,
  NoFlagNotice,
} from "#functions/nominations/eligibility/warnings.page.tsx";
import { findConfirmingHead } from "#functions/nominations/letters/report-documents.rules.ts";
import { TimelyAttemptNotice } from "#functions/nominations/submit/timely-attempt.page.tsx";
import { willBeSubmitted } from "#functions/nominations/submit/timely-attempt.rules.ts";
import { Fold } from "#functions/platform/components/fold.tsx";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { UploadExpiryNote } from "#functions/platform/components/forms/upload-form.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { StageDots } from "#functions/platform/components/stage-track.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form, FormFields } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { needsOnlyMerit, shortAwardName } from "#schemas/catalogue/awards.ts";
import { slots } from "#schemas/catalogue/documents/slots.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import type { NominationSummary } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatLongDate, toLocalDate } from "#schemas/values/dates.ts";
import { NominationFacts } from "../nomination-facts.page.tsx";
import { ActionNotice, MissedSeasonNotice } from "../status.page.tsx";
import { FactConfirmationSection } from "../written-facts.page.tsx";
import { type DraftDocumentsProps, DraftSlot } from "./draft-slot.page.tsx";
import { draftMessages } from "./draft.messages.ts";
import { Resubmission } from "./resubmission.page.tsx";

type Props = DraftDocumentsProps & {
  readonly received: readonly DossierFile[];
  readonly first: FirstDossier | undefined;
  readonly namesake: NominationSummary | undefined;
  readonly fullGroup: FullGroup | undefined;
  readonly heldAward: HeldAward | undefined;
  readonly removed: boolean;
  readonly meritForm: FormState;
  /** Hash of the stored merit line, for detecting concurrent edits. */
  readonly seen: string;
};

export function DraftPage(props: Props) {
  const { language } = usePageContext();
  const { nomination, season, checklist, is, uploadStatus, hasMissedSeason } = props;
  const { refresh } = uploadStatus;
  const messages = draftMessages[language];
  const required = checklist.slots.filter((entry) => entry.required).toSorted(reportFirst);
  // Only the writer can declare a whole scan, so nobody else is asked for one.
  const whole = checklist.slots.filter(
    ({ slot, state }) => slot === "whole-dossier" && (is.writer || state !== "optional"),
  );
  const missing = required.find(({ filled, state }) => state === "fix" || (!filled && state !== "asked"));
  const startsWithScan = missing?.isCovered === true || required.every(({ filled, byScale }) => !filled || byScale);
  const next = (startsWithScan ? whole[0] : undefined) ?? missing;
  const isReturned = nomination.state === "returned";
  const today = toLocalDate(props.now);
  const isPressed = willBeSubmitted(props.press?.status);
  // A notice at the top then has the page's one primary button, or says that nothing can be done.
  const isBlocked = isPressed || hasMissedSeason || props.heldAward !== undefined || props.unpledged.length > 0;
  const lead = needsOnlyMerit(nomination.award) ? messages.meritOnlyLead : messages.lead;
  return (
    <Layout title={nomination.nominee.name} script="upload" refresh={refresh}>
      <ActionNotice {...props} />
      {props.press && <TimelyAttemptNotice {...props.press} />}
      <PendingUploads status={uploadStatus} action={routes.nominationFiles(nomination.id)} />
      <ReceivedNotice files={props.received} />
      {props.removed && <Notice kind="done" title={filesMessages[language].removed} />}
      <PageHead
        title={nomination.nominee.name}
        caption={withReference(`${shortAwardName(nomination.award)[language]} · ${season.name}`, nomination, language)}
        lead={
          isPressed || hasMissedSeason || props.heldAward !== undefined || (!isReturned && season.closes < today)
            ? undefined
            : isReturned
              ? messages.returnedLead
              : lead(formatLongDate(season.closes, language))
        }
      />
      <ReturnReasonsNotice reasons={[...checklist.voteReasons, ...checklist.textReasons]} />
      {isReturned && (
        <p>
          <a class="action" href={textEditPath(nomination)}>
            {messages.editText}
          </a>
        </p>
      )}
      {hasMissedSeason && <MissedSeasonNotice {...props} />}
      {nomination.writing && !isReturned && !hasMissedSeason && (
        <LateTypingNotice season={season} award={nomination.award} today={today} />
      )}
      {props.heldAward ? (
        <HeldAwardNotice nominee={nomination.nominee} held={props.heldAward} />
      ) : (
        <DuplicateNotice kind="warning" nominee={nomination.nominee} first={props.first} />
      )}
      <NamesakeNotice other={props.namesake} />
      <NoFlagNotice group={props.fullGroup} />
      <UnlistedNotice unit={props.owner} />
      <UnpledgedNotice obstacles={props.unpledged} canRegister={!is.writer} hasDraft />
      <UploadExpiryNote />
      {[...whole, ...required.filter(({ state }) => state !== "covered")].map((entry) => (
        <DraftSlot {...props} entry={entry} isNext={entry === next && !isBlocked} />
      ))}
      <FoldedSlots
        {...props}
        title={writingMessages[language].whole.separately}
        entries={required.filter(({ state }) => state === "covered")}
      />
      <FoldedSlots
        {...props}
        title={messages.optional}
        entries={checklist.slots.filter((entry) => !entry.required && entry.slot !== "whole-dossier")}
      />
      {isReturned ? (
        <Resubmission {...props} />
      ) : (
        <DraftEnding {...props} isNext={!isBlocked && required.every(({ filled }) => filled)} />
      )}
    </Layout>
  );
}

function DraftEnding(props: Props & { readonly isNext: boolean }) {
  const { language } = usePageContext();
  const { nomination, uploadStatus } = props;
  return (
    <>
      {/* The page reloads itself while a file is checked, which would interrupt the typing. */}
      {!uploadStatus.refresh && <MeritForm {...props} />}
      {(!hasOnlyMeritLine(nomination) || nomination.scoreSheet) && (
        <div class="card">
          <NominationFacts {...props} />
        </div>
      )}
      <FactConfirmationSection {...props} />
      <p class="facts">
        <StageDots current={0} count={props.trackSteps.length} />
        {draftMessages[language].notSubmitted}
      </p>
      <p class="action">
        <a href={routes.nominationWithdraw(nomination.id)}>{nominationMessages[language].discard}</a>
      </p>
    </>
  );
}

/** Whether there is a report decides what the letter and the merit line need. */
const reportFirst = (one: SlotEntry, other: SlotEntry) =>
  Number(other.slot === "achievement-report") - Number(one.slot === "achievement-report");

function FoldedSlots({ title, entries, ...props }: Props & { readonly title: string; readonly entries: SlotEntry[] }) {
  const { language } = usePageContext();
  const isUsed = ({ slot, state }: SlotEntry) =>
    !["optional", "covered"].includes(state) || props.uploadStatus.pending.some((upload) => upload.slot === slot);
  return entries.length === 0 ? null : (
    <div class="card">
      <Fold
        title={title}
        result={entries.map(({ slot }) => slots[slot][language]).join(" · ")}
        open={entries.some(isUsed)}
      >
        {entries.map((entry) => (
          <DraftSlot {...props} entry={entry} isNext={false} />
        ))}
      </Fold>
    </div>
  );
}

const MeritForm = ({ nomination, files, meritForm, seen, isNext }: Props & { readonly isNext: boolean }) => (
  <Form form={meritForm} action={routes.nominationDetails(nomination.id)}>
    <input type="hidden" name="part" value="merit" />
    <input type="hidden" name="seen" value={seen} />
    {hasOnlyMeritLine(nomination) && <ConfirmedTextNotice confirmedBy={findConfirmingHead(files)} />}
    <FormFields form={meritForm} />
    <Button kind={isNext ? "primary" : "secondary"}>{meritMessages[usePageContext().language].saveAndCheck}</Button>
  </Form>
);
