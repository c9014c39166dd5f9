import { slots } from "../../schemas/catalogue/slots.ts";
import type { AcceptedFile } from "../../schemas/dossier.ts";
import type { Language } from "../../schemas/primitives.ts";
import { FileList, FileRow } from "../platform/components/file-list.tsx";
import { Notice } from "../platform/components/notice.tsx";
import { kitWords } from "../platform/messages/kit.messages.ts";
import { describeWords, doubtSentence } from "./describe/describe.messages.ts";
import type { Doubt } from "./describe/doubts.rules.ts";
import { waitingWords } from "./waiting/waiting.messages.ts";

/** What a return asks for at this place; nothing when it asks for nothing here. */
export const ReturnedFor = ({
  language,
  reasons,
}: {
  readonly language: Language;
  readonly reasons: readonly string[];
}) =>
  reasons.length === 0 ? null : (
    <Notice kind="warning" title={kitWords[language].tasks.fix}>
      {reasons.map((reason) => (
        <p class="as-typed">{reason}</p>
      ))}
    </Notice>
  );

/** What to look at again in a text; nothing when there is nothing. */
export const DoubtNotice = ({
  language,
  doubts,
  next = describeWords[language].doubtsNext,
}: {
  readonly language: Language;
  readonly doubts: readonly Doubt[];
  /** What follows from it for the reader; for its writer unless something else is said. */
  readonly next?: string;
}) =>
  doubts.length === 0 ? null : (
    <Notice kind="warning" title={describeWords[language].doubtsTitle}>
      <ul>
        {doubts.map((doubt) => (
          <li>{doubtSentence(doubt, language)}</li>
        ))}
      </ul>
      <p>{next}</p>
    </Notice>
  );

/** The name of a file's slot, with "2/3" where the slot holds several files. */
const slotLabel = (
  file: AcceptedFile,
  files: readonly AcceptedFile[],
  language: Language,
): string => {
  const siblings = files.filter(({ slot }) => slot === file.slot);
  const name = slots[file.slot][language];
  return siblings.length > 1 ? `${name} (${siblings.indexOf(file) + 1}/${siblings.length})` : name;
};

/** The papers of a dossier, to be opened below the address `at`. */
export const DossierFiles = ({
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

/** That the answer before was recorded, and where it can be read again. */
export const Recorded = ({
  language,
  done,
  left,
}: {
  readonly language: Language;
  readonly done: string | undefined;
  /** How many wait still. */
  readonly left?: string | undefined;
}) =>
  done === undefined ? null : (
    <Notice kind="done" title={waitingWords[language].recorded}>
      {left !== undefined && <p>{waitingWords[language].left(left)}</p>}
      <p>
        <a href={done}>{waitingWords[language].recordedShow}</a>
      </p>
    </Notice>
  );
