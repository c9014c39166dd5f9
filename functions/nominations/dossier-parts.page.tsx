import { slots } from "../../schemas/catalogue/slots.ts";
import type { AcceptedFile } from "../../schemas/dossier.ts";
import type { Language } from "../../schemas/primitives.ts";
import { FileList, FileRow } from "../platform/components/file-list.tsx";
import { Notice } from "../platform/components/notice.tsx";
import { uiMessages } from "../platform/messages/ui.messages.ts";
import { describeMessages, formatDoubt } from "./describe/describe.messages.ts";
import type { Doubt } from "./describe/doubts.rules.ts";
import { pendingReviewMessages } from "./waiting/waiting.messages.ts";

/** Renders the reasons for which a part of a dossier was returned; nothing if there are none. */
export const ReturnReasonsNotice = ({
  language,
  reasons,
}: {
  readonly language: Language;
  readonly reasons: readonly string[];
}) =>
  reasons.length === 0 ? null : (
    <Notice kind="warning" title={uiMessages[language].tasks.fix}>
      {reasons.map((reason) => (
        <p class="as-typed">{reason}</p>
      ))}
    </Notice>
  );

/** Renders warnings about doubtful citations and figures; nothing if there are none. */
export const DoubtNotice = ({
  language,
  doubts,
  next = describeMessages[language].doubtsNext,
}: {
  readonly language: Language;
  readonly doubts: readonly Doubt[];
  /** The advice below the warnings. Defaults to the advice for the dossier's author. */
  readonly next?: string;
}) =>
  doubts.length === 0 ? null : (
    <Notice kind="warning" title={describeMessages[language].doubtsTitle}>
      <ul>
        {doubts.map((doubt) => (
          <li>{formatDoubt(doubt, language)}</li>
        ))}
      </ul>
      <p>{next}</p>
    </Notice>
  );

/** Returns the name of a file's slot, with "2/3" when the slot holds several files. */
const slotLabel = (
  file: AcceptedFile,
  files: readonly AcceptedFile[],
  language: Language,
): string => {
  const siblings = files.filter(({ slot }) => slot === file.slot);
  const name = slots[file.slot][language];
  return siblings.length > 1 ? `${name} (${siblings.indexOf(file) + 1}/${siblings.length})` : name;
};

/** Renders a dossier's files, each linked below the base URL `at`. */
export const DossierFileList = ({
  language,
  files,
  at,
}: {
  readonly language: Language;
  readonly files: readonly AcceptedFile[];
  readonly at: string;
}) => (
  <FileList>
    {files.map((file) => (
      <FileRow
        language={language}
        name={file.name}
        href={`${at}/${file.id}`}
        slot={slotLabel(file, files, language)}
        thumbnail={file.thumbnail}
        bytes={file.size}
        pages={file.pages ?? undefined}
      />
    ))}
  </FileList>
);

/** Renders a notice that the reviewer's previous answer was recorded, linking to it at `done`. */
export const AnswerRecordedNotice = ({
  language,
  done,
  left,
}: {
  readonly language: Language;
  readonly done: string | undefined;
  /** How many reviews are still pending. */
  readonly left?: string | undefined;
}) =>
  done === undefined ? null : (
    <Notice kind="done" title={pendingReviewMessages[language].recorded}>
      {left !== undefined && <p>{pendingReviewMessages[language].left(left)}</p>}
      <p>
        <a href={done}>{pendingReviewMessages[language].recordedShow}</a>
      </p>
    </Notice>
  );
