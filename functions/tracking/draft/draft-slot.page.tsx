import { writingMessages } from "#functions/nominations/achievement-report/writing.messages.ts";
import { SlotCard } from "#functions/nominations/documents/collect-files.page.tsx";
import type { UploadStatus } from "#functions/nominations/documents/files.rules.ts";
import { SlotFiles } from "#functions/nominations/documents/slot-files.page.tsx";
import { type SlotUploadForm, SlotUploads } from "#functions/nominations/documents/slot-uploads.page.tsx";
import { nameScannedPapers } from "#functions/nominations/documents/whole-scan.rules.ts";
import { type SlotEntry, textEditPath } from "#functions/nominations/dossier/checklist.rules.ts";
import { generationPath } from "#functions/nominations/letters/report-documents.rules.ts";
import { reportMessages, reportStatusHint } from "#functions/nominations/letters/report.messages.ts";
import { getScaleMessages, scoreMessages } from "#functions/nominations/scores/scores.messages.ts";
import { sumScoreColumn } from "#functions/nominations/scores/scores.rules.ts";
import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { isGeneratedSlot, slots } from "#schemas/catalogue/documents/slots.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import type { NominationView } from "../status.rules.ts";

export type DraftDocumentsProps = NominationView & {
  readonly forms: readonly SlotUploadForm[];
  readonly uploadStatus: UploadStatus;
};

type Props = DraftDocumentsProps & {
  readonly entry: SlotEntry;
  /** Its button is the page's primary one. */
  readonly isNext: boolean;
};

export function DraftSlot(props: Props) {
  const { nomination, entry, uploadStatus } = props;
  const { slot, byScale } = entry;
  const { language } = usePageContext();
  const { whole } = writingMessages[language];
  const isScored = props.checklist.slots.some((one) => one.byScale);
  const uploadUrl = routes.nominationFiles(nomination.id);
  // The page reloads itself just after an upload, which would lose a chosen file.
  const takesFiles = !uploadStatus.refresh && !byScale && !entry.files[0]?.confirmed;
  // A second replacement would discard the first page of the new version.
  const isPending = uploadStatus.pending.some((upload) => upload.slot === slot);
  const forms = takesFiles
    ? props.forms.filter((form) => form.slot === slot && !(isPending && form.replaces === "all"))
    : undefined;
  // Who is awaited comes before the alternative of a signed paper.
  const isAwaited = entry.state === "asked";
  return (
    <SlotCard entry={entry} uploadStatus={uploadStatus}>
      {slot === "whole-dossier" && <p>{whole.upload(nameScannedPapers(nomination.award, isScored, language))}</p>}
      {entry.isCovered && <p>{whole.covered}</p>}
      <SlotFiles uploadUrl={uploadUrl} entry={entry} forms={forms} />
      {isAwaited && <Generation {...props} />}
      {forms && <SlotUploads uploadUrl={uploadUrl} entry={entry} forms={forms} isNext={props.isNext} />}
      {isGeneratedSlot(slot) && !isAwaited && <Generation {...props} />}
      {byScale && <Points {...props} />}
    </SlotCard>
  );
}

function Generation({ nomination, files, entry, isNext }: Props) {
  const { language } = usePageContext();
  const messages = reportMessages[language];
  const confirmed = entry.files[0]?.confirmed;
  if (!entry.filled)
    return (
      <p class="action">
        <a href={generationPath(nomination, files)}>{reportStatusHint(nomination, language)}</a>
      </p>
    );
  return confirmed ? (
    <>
      <p class="hint">{messages.confirmedBy(confirmed.by, formatDateTime(confirmed.at, language))}</p>
      <ButtonLink href={textEditPath(nomination)} kind={isNext ? "primary" : "secondary"}>
        {messages.change}
        <span class="hidden">: {slots[entry.slot][language]}</span>
      </ButtonLink>
    </>
  ) : null;
}

function Points({ nomination, entry, isNext }: Props) {
  const { language } = usePageContext();
  const messages = scoreMessages[language];
  const points = sumScoreColumn(nomination.scoreSheet?.lines ?? [], "self");
  return (
    <>
      <p class="hint">{getScaleMessages(language, nomination.award).task}</p>
      {entry.filled && points !== undefined && <p>{messages.points(points)}</p>}
      <ButtonLink href={routes.nominationScores(nomination.id)} kind={isNext ? "primary" : "secondary"}>
        {messages.title}
      </ButtonLink>
    </>
  );
}
