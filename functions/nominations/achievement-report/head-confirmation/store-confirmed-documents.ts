import type { Deps } from "#functions/ports/deps.ts";
import type { GeneratedSlot } from "#schemas/catalogue/documents/slots.ts";
import type { AcceptedFile, DocumentConfirmation } from "#schemas/files/dossier.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { addCheckedFile } from "../../documents/files.rules.ts";
import { changeDraft } from "../../dossier/change-draft.ts";
import {
  emptyGeneratedSlots,
  generatedFileName,
  buildSubmissionDocuments,
  hashReportContent,
} from "../../letters/report-documents.rules.ts";
import type { PrintedConfirmation } from "../../letters/submission-letter.rules.ts";
import { loadDocumentInput } from "./load-document-input.ts";

/** Dependencies for generating the report and letter and storing them in a dossier. */
export type StoreDocumentsDeps = Pick<
  Deps,
  "clock" | "hasher" | "drawLetter" | "files" | "inspector" | "nominations" | "random" | "registry" | "submissions"
>;

/**
 * `kept`: the documents are stored. `changed`: the text differs from what the head read. `not-editable`: the dossier is
 * no longer editable.
 */
type StoreOutcome = "changed" | "kept" | "not-editable";

type StoreResult = {
  readonly outcome: StoreOutcome;
  readonly nomination: Nomination;
  /** Those that were queued with the documents. */
  readonly mails: readonly Mail[];
};

/** A confirmation of the documents, with the hash of the text that was read (`seen`). */
type Confirmation = {
  readonly seen: string;
  readonly shown: readonly GeneratedSlot[];
  readonly confirmed: DocumentConfirmation;
  readonly through: PrintedConfirmation["through"];
  readonly actor: Actor;
  readonly buildMails?: (nomination: Nomination) => Promise<readonly Mail[]>;
};

/**
 * Generates the confirmed report and letter as PDFs and stores them in whichever of their slots are empty. Idempotent:
 * confirming twice creates no further files.
 */
export async function storeConfirmedDocuments(
  deps: StoreDocumentsDeps,
  nomination: Nomination,
  confirmation: Confirmation,
): Promise<StoreResult> {
  const { hasher, nominations } = deps;
  const { seen, shown } = confirmation;
  if (hashReportContent(nomination, hasher) !== seen) return { outcome: "changed", nomination, mails: [] };

  const emptySlots = emptyGeneratedSlots(await nominations.listFiles(nomination.id));
  // An upload was removed since, and nobody has read the document that would replace it.
  if (emptySlots.some((slot) => !shown.includes(slot))) return { outcome: "changed", nomination, mails: [] };

  const generated = await generateDocuments(deps, nomination, confirmation, emptySlots);
  const result = await changeDraft(deps, nomination.id, (current) =>
    buildChange(deps, current, generated, confirmation),
  );

  const { mails = [] } = result;
  if (result.outcome === "not-editable") return { outcome: "not-editable", nomination: result.nomination, mails };
  const isUnchanged = hashReportContent(result.nomination, hasher) === seen;
  return { outcome: isUnchanged ? "kept" : "changed", nomination: result.nomination, mails };
}

/** Checks the text and the slots again, because they may have changed while the documents were being drawn. */
async function buildChange(
  { hasher, nominations }: StoreDocumentsDeps,
  nomination: Nomination,
  generated: readonly AcceptedFile[],
  { seen, confirmed, actor, buildMails }: Confirmation,
) {
  const files = await nominations.listFiles(nomination.id);
  const emptySlots = emptyGeneratedSlots(files);
  const additions = generated
    .filter(({ slot }) => emptySlots.some((empty) => empty === slot))
    .map((file) => addCheckedFile(nomination, files, file));
  if (hashReportContent(nomination, hasher) !== seen || additions.length === 0) return undefined;

  const { at } = confirmed;
  const head = nomination.head && { ...nomination.head, answered: true as const, returned: undefined };
  const event = {
    kind: "report-confirmed",
    at,
    actor,
    facts: { head: `${confirmed.by}, ${confirmed.email}` },
  } as const;
  return {
    after: { ...nomination, updatedAt: at, ...(head && { head }) },
    files: additions.flatMap((addition) => addition.files),
    events: [...additions.flatMap((addition) => addition.events), event],
    mails: (await buildMails?.(nomination)) ?? [],
  };
}

async function generateDocuments(
  deps: StoreDocumentsDeps,
  nomination: Nomination,
  { confirmed, through }: Confirmation,
  slots: readonly GeneratedSlot[],
): Promise<readonly AcceptedFile[]> {
  const facts = await loadDocumentInput(deps, nomination);
  const documents = buildSubmissionDocuments({ ...facts, confirmed: { ...confirmed, through } });

  const generate = async (slot: GeneratedSlot): Promise<AcceptedFile> => {
    const bytes = await deps.drawLetter(documents[slot]);
    const id = deps.random.id("f");
    const inspection = await deps.inspector({ bytes, declaredType: "application/pdf" });
    if (inspection.outcome === "refused")
      throw new Error(`The generated ${slot} of nomination ${nomination.id} failed inspection: ${inspection.reason}`);

    const { type, mediaType, sha256, pages, size } = inspection;
    return {
      id,
      nominationId: nomination.id,
      slot,
      name: generatedFileName(slot),
      size,
      state: "accepted",
      receivedAt: confirmed.at,
      removed: false,
      confirmed,
      type,
      mediaType,
      sha256,
      pages,
      ...(await deps.files.save(nomination.id, id, bytes, mediaType)),
    };
  };

  return Promise.all(slots.map(generate));
}
