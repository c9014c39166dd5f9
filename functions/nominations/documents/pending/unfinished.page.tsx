import type { Child } from "hono/jsx";
import { FileList, FileRow } from "#functions/platform/components/documents/file-list.tsx";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { type PresignedUploadForm, UploadForm } from "#functions/platform/components/forms/upload-form.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Slot } from "#schemas/catalogue/documents/slots.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import { buildPageEnding } from "#schemas/files/upload-key.ts";
import { filesMessages } from "../files.messages.ts";
import type { UploadStatus } from "../files.rules.ts";
import type { Gap, UnfinishedPaper } from "../pages/unfinished.rules.ts";
import { findUnfinished, isAwaitingCheck, offersControls } from "../rows.rules.ts";

type Props = {
  readonly status: UploadStatus | undefined;
  readonly slot: Slot;
  /** Where the buttons post. */
  readonly action: string;
  /** The form that adds files to the slot. Each gap has it, with its own ending of the key. */
  readonly form: PresignedUploadForm | undefined;
  /** The file types that the picker offers. */
  readonly accept?: string;
  /** Where the pages open, if the page's owner serves held ones. */
  readonly filesUrl?: string;
  /** The slot's ordinary form, in whose place the version stands. */
  readonly children?: Child;
};

/** The anchor of an unfinished version. A page with several answers has several of one slot. */
export const unfinishedAnchor = ({ arrived: [first] }: UnfinishedPaper): string => `unfinished-${first.id}`;

/** Shows a slot's unfinished version, unless the files that it seems to lack may be among those being checked. */
export function UnfinishedVersion({ children, ...props }: Props) {
  const { status, slot } = props;
  const paper = findUnfinished(status, slot);
  const isShown = paper && status && (status.isRenewal || !isAwaitingCheck(status, slot));
  return (
    <>
      {isShown && <Version {...props} paper={paper} />}
      {offersControls(status, slot) && children}
    </>
  );
}

type VersionProps = Props & { readonly paper: UnfinishedPaper };

function Version(props: VersionProps) {
  const messages = filesMessages[usePageContext().language].unfinished;
  const { paper, action } = props;
  const { slot, arrived, missing, gaps, old } = paper;
  const replaces = old.length > 0;
  const rows = [
    ...arrived.map((page, at) => ({
      index: gaps.length > 0 ? (page.batch?.index ?? 0) : at,
      render: (index: number) => <ArrivedPage {...props} page={page} index={index} />,
    })),
    ...gaps.map((gap) => ({ index: gap.first, render: () => <GapRow {...props} gap={gap} /> })),
  ];
  return (
    <div class="unfinished" id={unfinishedAnchor(paper)} data-unfinished={slot}>
      <h3>{replaces ? messages.newVersion : messages.addition}</h3>
      <p>
        <strong>{messages.count(arrived.length, missing)}</strong> {replaces ? messages.oldStays : messages.notIn}
        {gaps.length === 0 && ` ${messages.noGaps}`}
      </p>
      <FileList>{rows.toSorted((a, b) => a.index - b.index).map(({ index, render }) => render(index))}</FileList>
      <form method="post" action={action}>
        <CsrfField />
        <input type="hidden" name="finish" value={arrived[0].id} />
        <p class="hint">{messages.otherwise}</p>
        <div class="either">
          <Button kind="secondary">{(replaces ? messages.replaceWith : messages.accept)(arrived.length)}</Button>
          <Button kind="secondary" name="keep" value="old">
            {replaces ? messages.keepOld : messages.drop(arrived.length)}
          </Button>
        </div>
      </form>
    </div>
  );
}

const arePages = ({ arrived }: UnfinishedPaper): boolean =>
  arrived.every(({ mediaType }) => mediaType.startsWith("image/"));

function formatPlace(paper: UnfinishedPaper, first: number, last = first): string {
  const { pageOf, fileOf } = filesMessages[usePageContext().language];
  const numbers = last > first ? `${first + 1}–${last + 1}` : first + 1;
  return (arePages(paper) ? pageOf : fileOf)(numbers, paper.arrived.length + paper.missing);
}

type PageProps = VersionProps & { readonly page: AcceptedFile; readonly index: number };

const ArrivedPage = ({ paper, filesUrl, page, index }: PageProps) => (
  <FileRow
    name={page.name}
    href={filesUrl && `${filesUrl}/${page.id}`}
    slot={formatPlace(paper, index)}
    bytes={page.size}
    pages={page.pages ?? undefined}
    thumbnail={page.thumbnail}
  />
);

function GapRow({ paper, form, accept, gap }: VersionProps & { readonly gap: Gap }) {
  const { unfinished: messages, send } = filesMessages[usePageContext().language];
  const { batchId, size, first, last } = gap;
  const count = last - first + 1;
  const place = formatPlace(paper, first, last);
  const key = `${form?.fields["key"]}${buildPageEnding({ index: first, size, batchId })}`;
  return (
    <li class="file gap">
      <span class="slot">{messages.gap(place)}</span>
      {form && (
        <UploadForm
          // The script renews a form by its name, also after the gap's first pages have arrived.
          name={`${batchId}-${last}`}
          label={place}
          chooseLabel={(arePages(paper) ? messages.sendPages : messages.sendFiles)(count)}
          {...(accept !== undefined && { accept })}
          form={{ ...form, fields: { ...form.fields, key } }}
          submitLabel={send}
          several={{ max: count, tooMany: messages.tooMany(count) }}
        />
      )}
    </li>
  );
}
