import * as providers from "#functions/adapters/providers.ts";
import { toFormInput, withErrors } from "#functions/platform/forms/form.rules.ts";
import { notRecorded } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { buildLegalRegister } from "#schemas/law/legal-register.rules.ts";
import type { LegalRow } from "#schemas/law/legal-register.ts";
import { Id, type Language } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { deadlineKind } from "./deadlines/deadlines.rules.ts";
import { serveDeadline } from "./deadlines/serve-deadline.ts";
import { EditLawPage } from "./edit-law.page.tsx";
import { legalRowForm, proposeNewRow } from "./law-form.rules.ts";
import { lawMessages } from "./law.messages.ts";
import { type LegalEditResult, legalRowKinds, planLegalEdit, savedPath, summariseLegalRow } from "./law.rules.ts";

const dependencies = [providers.calendar, providers.clock, providers.random, providers.registry];

type LawDeps = DepsFrom<typeof dependencies>;
type LawRequest = AuthorisedRequest<{ kind: string; row: string }>;

/** The row that the URL names, in the register as it was read. */
type RowEdit = {
  readonly kind: LegalRow["kind"];
  readonly id: string;
  /** Undefined for a new row. */
  readonly stored: LegalRow | undefined;
  readonly isRemoved: boolean;
  readonly register: ReturnType<typeof buildLegalRegister>;
  /** The write fails if a concurrent change has taken this number. */
  readonly nextChangeNumber: number;
};

type RegisterChange = {
  readonly number: number;
  readonly saved: readonly LegalRow[];
  readonly removed: readonly LegalRow[];
};

/**
 * Adds, edits or removes one row of the legal register. The form of a new row posts to the id that the row will have,
 * so submitting it twice adds one row.
 */
export function editLaw(deps: LawDeps, request: LawRequest): Promise<Reply> {
  const serve = request.params.kind === deadlineKind ? serveDeadline : serveLegalRow;
  return retryOnConflict(() => serve(deps, request));
}

async function serveLegalRow(deps: LawDeps, request: LawRequest): Promise<Reply> {
  const { method, form } = request;
  const edit = await loadRowEdit(deps, request);
  if (method === "POST" && form.get("action") === "remove") return removeRow(deps, request, edit);
  if (method === "POST" && edit.isRemoved) return refuseAsRemoved(request, edit);

  const isNew = !edit.isRemoved && Id.safeParse(edit.id).success;
  if (!edit.stored && !isNew) throw new NotFound("The URL names no legal row");
  if (method === "GET") return showRow(deps, request, edit);
  return saveRow(deps, request, edit);
}

async function loadRowEdit({ random, registry }: LawDeps, { params }: LawRequest): Promise<RowEdit> {
  const kind = legalRowKinds.find((candidate) => candidate === params.kind);
  if (kind === undefined) throw new NotFound("The URL names no kind of legal row");

  const id = params.row === "new" ? random.id("r") : params.row;
  const changes = await registry.listLegalChanges();
  const register = buildLegalRegister(changes);
  const stored = register.find((row) => row.id === id);
  if (stored && stored.kind !== kind) throw new NotFound("The legal row is of another kind");

  const isRemoved = !stored && changes.some(({ removed }) => removed.includes(id));
  return { kind, id, stored, isRemoved, register, nextChangeNumber: changes.length + 1 };
}

function showRow({ clock }: LawDeps, { pageContext }: LawRequest, edit: RowEdit): Promise<Reply> {
  const { kind, id, stored, register } = edit;
  const { initial } = legalRowForm(pageContext.language, kind, stored);
  const input = stored ? initial.input : toFormInput(proposeNewRow(kind, register, toLocalDate(clock.now())));
  return htmlReply(pageContext, EditLawPage, { kind, id, isNew: !stored, form: { ...initial, input } });
}

async function removeRow(deps: LawDeps, { seat }: LawRequest, { stored, nextChangeNumber }: RowEdit): Promise<Reply> {
  if (stored) await saveChange(deps, seat, { number: nextChangeNumber, saved: [], removed: [stored] });
  return seeOther(savedPath);
}

function refuseAsRemoved({ pageContext, form }: LawRequest, { kind, id }: RowEdit): Promise<Reply> {
  const { language } = pageContext;
  const posted = legalRowForm(language, kind, undefined).parse(form, id).form;
  return notRecorded(pageContext, savedPath, { form: posted, why: lawMessages[language].alreadyRemoved });
}

async function saveRow(deps: LawDeps, { pageContext, seat, form }: LawRequest, edit: RowEdit): Promise<Reply> {
  const { language } = pageContext;
  const { kind, id, stored, register, nextChangeNumber } = edit;
  const props = { kind, id, isNew: !stored };

  const { row, form: posted, status } = legalRowForm(language, kind, stored).parse(form, id);
  if (!row) return htmlReply(pageContext, EditLawPage, { ...props, form: posted }, status);
  const isUnchanged = stored && canonicalJson(row) === canonicalJson(stored);
  if (isUnchanged) return seeOther(savedPath);

  const plan = planLegalEdit(register, row, form.get("supersede") === "yes");
  if (plan.outcome !== "valid") {
    const refused = withErrors(posted, explainRefusal(plan, language));
    return htmlReply(pageContext, EditLawPage, { ...props, form: refused }, 422);
  }

  await saveChange(deps, seat, { number: nextChangeNumber, saved: plan.saved, removed: [] });
  return seeOther(savedPath);
}

async function saveChange(
  { clock, registry }: LawDeps,
  seat: PersonRole,
  { number, saved, removed }: RegisterChange,
): Promise<void> {
  const summaries = [
    ...saved.map(summariseForLog),
    ...removed.map((row) => `${lawMessages.vi.removed}: ${summariseForLog(row)}`),
  ];
  await registry.saveLegalChange(
    { number, at: clock.now(), saved: [...saved], removed: removed.map(({ id }) => id) },
    { actor: actorFromSeat(seat), facts: { name: summaries.join(". ") } },
  );
}

function summariseForLog(row: LegalRow): string {
  const { kinds, unconfirmed } = lawMessages.vi;
  const summary = `${kinds[row.kind].title}: ${summariseLegalRow(row, "vi")}`;
  return "unconfirmed" in row ? `${summary} (${unconfirmed})` : summary;
}

function explainRefusal(
  plan: Exclude<LegalEditResult, { outcome: "valid" }>,
  language: Language,
): Record<string, string> {
  const messages = lawMessages[language];
  const other = summariseLegalRow(plan.other, language);
  if (plan.outcome === "taken") return { number: messages.numberTaken(other) };

  const advice = plan.canSupersede ? messages.orSupersede(messages.supersede) : "";
  return { from: messages.overlaps(other) + advice };
}

export const handler = page({
  name: "edit-law",
  for: audiences.desk,
  run: inject(dependencies, editLaw),
});
