import type { AcceptedFile } from "../../../schemas/dossier.ts";
import { HiddenNonce } from "../../platform/components/field.tsx";
import { FileList, FileRow } from "../../platform/components/file-list.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { UploadForm } from "../../platform/components/upload-form.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import type { RefusedFile, SlotEntry } from "../checklist.rules.ts";
import { ReturnedFor } from "../dossier-parts.page.tsx";
import { filesWords } from "./files.messages.ts";
import { refusalWords } from "./refusals.messages.ts";
import type { SlotForm } from "./slot-uploads.page.tsx";

type Props = {
  readonly frame: Frame;
  /** Where the papers are handed in; each is seen below. */
  readonly here: string;
  readonly entry: SlotEntry;
  /** Undefined while the slot takes no uploads. */
  readonly forms: readonly SlotForm[] | undefined;
};

/** The files of one slot, the last refusal with its reason, and what a return asks for. */
export const SlotFiles = (props: Props) => {
  const { frame, here, entry } = props;
  const { language } = frame;
  return (
    <>
      <ReturnedFor language={language} reasons={entry.reasons} />
      {entry.refused.map((file) => (
        <Refusal frame={frame} here={here} file={file} />
      ))}
      {entry.files.length > 0 && (
        <FileList>
          {entry.files.map((file) => (
            <PageRow {...props} file={file} />
          ))}
        </FileList>
      )}
    </>
  );
};

const PageRow = ({ frame, here, entry, forms, file }: Props & { readonly file: AcceptedFile }) => {
  const { language } = frame;
  const words = filesWords[language];
  const count = entry.files.length;
  const number = entry.files.indexOf(file) + 1;
  const isPage =
    !entry.several && entry.files.every(({ mediaType }) => mediaType.startsWith("image/"));
  const replacement = forms?.find(({ replaces }) => replaces === file.id);
  const row = { frame, here, file };
  return (
    <FileRow
      language={language}
      id={file.id}
      name={file.name}
      href={`${here}/${file.id}`}
      slot={count > 1 ? (isPage ? words.pageOf : words.fileOf)(number, count) : undefined}
      bytes={file.size}
      pages={file.pages ?? undefined}
      thumbnail={file.thumbnail}
    >
      <div class="file-acts">
        {number > 1 && <Move {...row} to={number - 1} act={words.moveUp} />}
        {number < count && <Move {...row} to={number + 1} act={words.moveDown} />}
        {forms && !replacement && (
          <a href={`${here}?replace=${file.id}#${file.id}`}>
            {words.replaceOne}
            <span class="hidden"> – {file.name}</span>
          </a>
        )}
        <Remove {...row} act={words.remove} />
      </div>
      {replacement && (
        <UploadForm
          language={language}
          name="replacement"
          label={words.chooseReplacement(file.name)}
          form={replacement.form}
          act={words.replace}
        />
      )}
    </FileRow>
  );
};

/** Names the target position, not a direction, so that sending it twice moves the page once. */
const Move = ({
  frame,
  here,
  file,
  to,
  act,
}: OfFile & { readonly to: number; readonly act: string }) => (
  <form method="post" action={here}>
    <HiddenNonce frame={frame} />
    <input type="hidden" name="move" value={file.id} />
    <input type="hidden" name="to" value={to} />
    <button class="plain" type="submit">
      {act}
      <span class="hidden"> – {file.name}</span>
    </button>
  </form>
);

type OfFile = {
  readonly frame: Frame;
  readonly here: string;
  readonly file: { readonly id: string; readonly name: string };
};

const Refusal = ({ file, ...props }: OfFile & { readonly file: RefusedFile }) => {
  const { language } = props.frame;
  const { why, next } = refusalWords(file.reason, language, file.details);
  return (
    <Notice kind="problem" title={filesWords[language].refused(file.name)}>
      <p>
        {why} {next}
      </p>
      <Remove {...props} file={file} act={filesWords[language].dismiss} />
    </Notice>
  );
};

const Remove = ({ frame, here, file, act }: OfFile & { readonly act: string }) => (
  <form method="post" action={here}>
    <HiddenNonce frame={frame} />
    <input type="hidden" name="remove" value={file.id} />
    <button class="plain" type="submit">
      {act}
      <span class="hidden"> – {file.name}</span>
    </button>
  </form>
);
