import { UnsavedInputPage } from "#functions/platform/components/forms/unsaved-input.tsx";
import { versionOf } from "#functions/platform/forms/concurrent-edit.rules.ts";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { PageRequest } from "#functions/serving/page.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { saveEdit } from "../lifecycle/save-nomination.ts";
import { dossierMessages } from "./dossier.messages.ts";
import { type NominationUpdate, isEditable } from "./editing.rules.ts";
import { nominationMessages } from "./nomination.messages.ts";

type Change = NominationUpdate & { readonly files?: readonly DossierFile[]; readonly mails?: readonly Mail[] };

type DraftChangeResult = {
  readonly outcome: "changed" | "not-editable" | "unchanged";
  readonly nomination: Nomination;
  /** Those that the change has queued. */
  readonly mails?: readonly Mail[];
};

/**
 * Applies a change to a draft or returned dossier. Uploads arrive concurrently with the officer's edits, so after a
 * write conflict the change is rebuilt from a fresh read.
 */
export function changeDraft(
  deps: Pick<Deps, "nominations">,
  id: Id,
  buildChange: (nomination: Nomination) => Promise<Change | undefined>,
): Promise<DraftChangeResult> {
  return retryOnConflict(async () => {
    const nomination = await deps.nominations.find(id);
    if (!nomination) throw new NotFound(`Nomination ${id} was not found`);
    if (!isEditable(nomination)) return { outcome: "not-editable", nomination };
    const change = await buildChange(nomination);
    if (!change) return { outcome: "unchanged", nomination };
    const saved = await saveEdit(deps, { before: nomination, ...change });
    return { outcome: "changed", nomination: saved, ...(change.mails && { mails: change.mails }) };
  });
}

/**
 * Answers a request to edit a dossier that is no longer editable. A POST gets its text back, unless the dossier already
 * has it.
 */
export async function refuseEdit(
  { method, form: input, pageContext }: Pick<PageRequest, "form" | "method" | "pageContext">,
  id: Id,
  stored: FormState,
): Promise<Reply> {
  const merged = new URLSearchParams([...[...stored.input].filter(([name]) => !input.has(name)), ...input]);
  if (method === "GET" || versionOf(stored, merged) === stored.version)
    return seeOther(`${routes.nomination(id)}?said=sealed`);
  const { language } = pageContext;
  const { title, next } = nominationMessages[language].said.sealed;
  return await htmlReply(
    pageContext,
    UnsavedInputPage,
    {
      form: { ...stored, input },
      lead: `${title}. ${next}`,
      back: { href: routes.nomination(id), label: dossierMessages[language].back },
    },
    409,
  );
}

/** Every file is recorded with an event, so a draft that was only written needs no query. */
export async function listFilesIfAny(
  { nominations }: Pick<Deps, "nominations">,
  { id, eventKinds }: Nomination,
): Promise<DossierFile[]> {
  const hasOnlyText = eventKinds?.every((kind) => kind === "drafted" || kind === "described");
  return hasOnlyText ? [] : await nominations.listFiles(id);
}
