import { type Slot, slots } from "../../../schemas/catalogue/slots.ts";
import { maxFilesPerDossier } from "../../../schemas/dossier.ts";
import type { Language } from "../../../schemas/primitives.ts";
import { type StoreForm, UploadForm } from "../../platform/components/upload-form.tsx";
import type { SlotEntry } from "../checklist.rules.ts";
import { filesWords } from "./files.messages.ts";
import { maxFilesIn } from "./pages.rules.ts";

/** A signed upload form of one slot. */
export type SlotForm = {
  readonly slot: Slot;
  /** The id of the file that it replaces, or `"all"`. Undefined adds files. */
  readonly replaces: string | undefined;
  /** How many files it may send. */
  readonly room: number;
  readonly form: StoreForm;
};

type Props = {
  readonly language: Language;
  readonly here: string;
  readonly entry: SlotEntry;
  readonly forms: readonly SlotForm[];
};

/** The forms below a slot's files: replace the whole document, and add pages. */
export const SlotUploads = (props: Props) => {
  const { language, here, entry, forms } = props;
  const { slot, files, several } = entry;
  const words = filesWords[language];
  const replace = forms.find(({ replaces }) => replaces === "all");
  return (
    <>
      {replace && (
        <>
          <p class="hint">{words.replaceAllHint(files.length)}</p>
          <SlotUpload
            language={language}
            name={`${slot}-all`}
            label={words.chooseReplacement(slots[slot][language])}
            target={replace}
            act={words.replaceAll}
          />
        </>
      )}
      <AddFiles {...props} folded={replace !== undefined || entry.state === "done"} />
      {!replace && !several && files.length > 1 && (
        <div class="file-acts">
          <a href={`${here}?replace=${slot}#${slot}`}>
            {words.replaceAll}
            <span class="hidden"> – {slots[slot][language]}</span>
          </a>
        </div>
      )}
    </>
  );
};

/** Folded where a slot lacks nothing, so that the missing documents stand out. Photos often have a next page. */
const AddFiles = ({ language, entry, forms, folded }: Props & { readonly folded: boolean }) => {
  const { slot, files, several, state } = entry;
  const words = filesWords[language];
  const target = forms.find(({ replaces }) => replaces === undefined);
  if (!target) {
    const slotIsFull = files.length >= maxFilesIn(slot);
    return (
      <p class="hint">
        {slotIsFull ? words.full(maxFilesIn(slot)) : words.dossierFull(maxFilesPerDossier)}
      </p>
    );
  }
  const add = several ? words.more : words.addPage;
  const form = (
    <SlotUpload
      language={language}
      name={slot}
      label={words.choose(slots[slot][language])}
      target={target}
      act={files.length === 0 ? words.send : add}
    />
  );
  const endsWithPhoto = state === "done" && files.at(-1)?.mediaType.startsWith("image/") === true;
  if (state !== "asked" && (!folded || endsWithPhoto)) return form;
  return (
    <details>
      <summary>{state === "asked" ? words.signedByHand : add}</summary>
      {form}
    </details>
  );
};

type SlotUploadProps = {
  readonly language: Language;
  readonly name: string;
  readonly label: string;
  readonly target: SlotForm;
  readonly act: string;
};

const SlotUpload = ({ target, ...props }: SlotUploadProps) => (
  <UploadForm
    {...props}
    form={target.form}
    several={{ max: target.room, tooMany: filesWords[props.language].tooMany(target.room) }}
  />
);
