import type { Child } from "hono/jsx";
import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { UploadExpiryNote } from "#functions/platform/components/forms/upload-form.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { type IconName, StateTag } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { slots } from "#schemas/catalogue/documents/slots.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import { type ChecklistEntryState, countMissingDocuments, type SlotEntry } from "../dossier/checklist.rules.ts";
import { dossierMessages } from "../dossier/dossier.messages.ts";
import { filesMessages } from "./files.messages.ts";
import type { UploadStatus } from "./files.rules.ts";
import { PendingUploads } from "./pending/pending-uploads.page.tsx";
import { SlotFiles } from "./slot-files.page.tsx";
import { type SlotUploadForm, SlotUploads } from "./slot-uploads.page.tsx";

/** The headings and links of a people list's upload page. */
export type UploadPageInfo = {
  readonly over: string;
  readonly lead: string;
  readonly uploadUrl: string;
  readonly back: { readonly href: string; readonly label: string };
};

type Props = {
  readonly pageInfo: UploadPageInfo;
  readonly slots: readonly SlotEntry[];
  readonly forms: readonly SlotUploadForm[];
  readonly uploadStatus: UploadStatus;
  readonly received: readonly DossierFile[];
  readonly removed: boolean;
};

/** Renders a people list's upload page: each document slot with its files, and what is missing or was refused. */
export function CollectFilesPage(props: Props) {
  const { language } = usePageContext();
  const { pageInfo, uploadStatus, removed } = props;
  const messages = filesMessages[language];
  const missing = countMissingDocuments(props.slots);
  const toFix = props.slots.filter(({ state, filled }) => state === "fix" || (state === "refused" && filled)).length;
  const pending = uploadStatus.pending.length > 0 || uploadStatus.refresh !== undefined;
  return (
    <Layout title={messages.title} script="upload" refresh={uploadStatus.refresh}>
      <PendingUploads status={uploadStatus} />
      <ReceivedNotice files={props.received} />
      {removed && <Notice kind="done" title={messages.removed} />}
      <PageHead title={messages.title} caption={pageInfo.over} lead={pageInfo.lead} />
      <p>
        <strong>
          {missing > 0
            ? messages.stillMissing(missing)
            : toFix > 0
              ? messages.stillToFix(toFix)
              : pending
                ? messages.checking
                : messages.complete}
        </strong>
      </p>
      <UploadExpiryNote />
      {props.slots.map((entry) => (
        <SlotSection {...props} entry={entry} />
      ))}
      <div class="acts">
        <ButtonLink href={pageInfo.back.href} kind={missing + toFix === 0 ? "primary" : "secondary"}>
          {pageInfo.back.label}
        </ButtonLink>
      </div>
    </Layout>
  );
}

function SlotSection({ entry, ...props }: Props & { readonly entry: SlotEntry }) {
  const { pageInfo, forms, uploadStatus } = props;
  // The page reloads itself just after an upload, which would lose a chosen file.
  const slotForms = uploadStatus.refresh ? undefined : forms.filter(({ slot }) => slot === entry.slot);
  return (
    <SlotCard entry={entry} uploadStatus={uploadStatus}>
      <SlotFiles uploadUrl={pageInfo.uploadUrl} entry={entry} forms={slotForms} />
      {slotForms && <SlotUploads uploadUrl={pageInfo.uploadUrl} entry={entry} forms={slotForms} />}
    </SlotCard>
  );
}

type SlotCardProps = Pick<Props, "uploadStatus"> & {
  readonly entry: SlotEntry;
  readonly children?: Child;
};

export const SlotCard = ({ entry: { slot, state }, uploadStatus, children }: SlotCardProps) => (
  <section class="slot-of-dossier" id={slot} aria-labelledby={`${slot}-title`}>
    <div class="slot-head">
      <h2 id={`${slot}-title`}>{slots[slot][usePageContext().language]}</h2>
      <EntryTag state={state} checking={uploadStatus.pending.some((upload) => upload.slot === slot)} />
    </div>
    {children}
  </section>
);

const shapes: Readonly<Record<ChecklistEntryState, IconName>> = {
  done: "tick",
  missing: "ring",
  asked: "half",
  refused: "alert",
  fix: "back",
  optional: "half",
  covered: "tick",
};

type EntryTagProps = {
  readonly state: ChecklistEntryState;
  /** A file for this slot was just uploaded and is being checked. */
  readonly checking: boolean;
};

function EntryTag({ state, checking }: EntryTagProps) {
  const { language } = usePageContext();
  return checking ? (
    <StateTag shape="info" text={dossierMessages[language].checking} />
  ) : (
    <StateTag shape={shapes[state]} text={dossierMessages[language].states[state]} />
  );
}

/** Reports the result of the latest upload. The reason for a refusal is shown at its slot. */
export function ReceivedNotice({ files }: { readonly files: readonly DossierFile[] }) {
  const { language } = usePageContext();
  const messages = filesMessages[language];
  const slot = files[0]?.slot;
  if (slot === undefined) return null;
  const refused = files.find(({ state }) => state === "refused");
  const link = <a href={`#${slot}`}>{slots[slot][language]}</a>;
  return refused ? (
    <Notice kind="problem" title={messages.refused(refused.name)}>
      <p>{link}</p>
    </Notice>
  ) : (
    <Notice kind="done" title={messages.received}>
      <p>
        {link}: {files.map(({ name }) => name).join(", ")}
      </p>
      <p>{messages.receivedNext}</p>
    </Notice>
  );
}
