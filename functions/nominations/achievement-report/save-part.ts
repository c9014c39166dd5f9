import type { FieldError } from "#functions/platform/components/forms/field.tsx";
import { type FieldChange, versionFieldName } from "#functions/platform/forms/concurrent-edit.rules.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { needsOnlyMerit } from "#schemas/catalogue/awards.ts";
import { getReportOutline } from "#schemas/catalogue/documents/outlines.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Language } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { changeDraft, listFilesIfAny } from "../dossier/change-draft.ts";
import { allowsOnlyTypoInName, editableFields } from "../dossier/editing.rules.ts";
import { meritErrors } from "../dossier/view/merit.page.tsx";
import { loadSeasonAndOwner } from "../eligibility/submit-obstacles.ts";
import { confirmedDocuments, hashReportContent, removeConfirmedDocuments } from "../letters/report-documents.rules.ts";
import { formatDetailError } from "./describe.messages.ts";
import { applyDetailChanges } from "./details.rules.ts";
import {
  findUnprintableAnswers,
  mergePart,
  parsePart,
  type PartSpec,
  type PostedPart,
  type ReportInput,
  revertRefusedFields,
} from "./part-form.rules.ts";
import { listReportParts, parseReportPart } from "./parts.rules.ts";
import { findUnreadableFigures, selectFiguresToAsk } from "./reported-figures.rules.ts";
import { listSalutationErrors } from "./salutation.rules.ts";
import { serializeStoredPart } from "./stored-part.rules.ts";

/** Loads the questions of the report's part that a request names. */
export async function loadPartSpec(
  { clock, nominations, registry }: Pick<Deps, "clock" | "nominations" | "registry">,
  nomination: Nomination,
  request: { readonly part: string | null; readonly language: Language },
): Promise<PartSpec> {
  const { id, award, nominee, dossierVersion } = nomination;
  const [{ season, owner }, submitted] = await Promise.all([
    loadSeasonAndOwner(registry, nomination),
    allowsOnlyTypoInName(nomination) ? nominations.findDossier(id, dossierVersion) : undefined,
  ]);

  const outline = getReportOutline(award, nominee.kind, owner.kind);
  const asked = { ...outline, figures: selectFiguresToAsk(outline, award, toLocalDate(clock.now())) };
  const named = parseReportPart(request.part, listReportParts(asked));
  return {
    outline: asked,
    year: season.year,
    part: named === "text" && needsOnlyMerit(award) ? "merit" : named,
    language: request.language,
    submittedName: submitted?.nomineeName,
  };
}

export type PartInput = {
  readonly nomination: Nomination;
  readonly seat: PersonRole;
  readonly spec: PartSpec;
  /** The part's fields. Without `seen` or a form version, the last save wins. */
  readonly form: URLSearchParams;
};

type Conflict = { readonly merged: ReportInput; readonly changes: readonly FieldChange[] };

type SavePartResult = { readonly nomination: Nomination } & (
  | { readonly outcome: "saved" }
  | { readonly outcome: "not-editable" }
  /** Somebody else has saved the part since the form was opened, so nothing is saved. */
  | ({ readonly outcome: "conflict" } & Conflict)
  /** The valid fields are saved. */
  | { readonly outcome: "invalid"; readonly input: PostedPart }
);

/** Saves a part of the achievement report for the page and for the API. New text voids the head's confirmation. */
export async function savePart(
  deps: Pick<Deps, "clock" | "hasher" | "nominations">,
  posted: PartInput,
): Promise<SavePartResult> {
  const { hasher } = deps;
  const { form, spec, seat } = posted;
  const by = { actor: actorFromSeat(seat), at: deps.clock.now() };
  const { outcome, nomination } = await changeDraft(deps, posted.nomination.id, async (current) => {
    if (findConflict(hasher, posted, current)) return undefined;
    const editable = [
      ...editableFields(current),
      ...(spec.submittedName === undefined ? [] : ["nomineeName" as const]),
    ];
    const valid = revertRefusedFields(parsePart(form, spec, current), current);
    const change = applyDetailChanges(current, valid, by, editable);
    if (!change || hashReportContent(current, hasher) === hashReportContent(change.after, hasher)) return change;
    return removeConfirmedDocuments(change, confirmedDocuments(await listFilesIfAny(deps, current)), by);
  });
  if (outcome === "not-editable") return { outcome, nomination };

  const conflict = outcome === "unchanged" && findConflict(hasher, posted, nomination);
  if (conflict) return { outcome: "conflict", nomination, ...conflict };

  const input = parsePart(form, spec, nomination);
  const isInvalid = listTextErrors(form, spec, input).length > 0 || hasUnreadableFigure(posted, input);
  return isInvalid ? { outcome: "invalid", nomination, input } : { outcome: "saved", nomination };
}

function findConflict(hasher: Deps["hasher"], { form, spec }: PartInput, current: Nomination): Conflict | undefined {
  const seen = form.get("seen");
  const isCurrent =
    seen === null ? !form.has(versionFieldName) : seen === hasher(serializeStoredPart(spec.part, current, spec.year));
  if (isCurrent) return undefined;

  const conflict = mergePart(form, spec, current);
  return conflict.changes.length === 0 ? undefined : conflict;
}

function hasUnreadableFigure({ form, spec }: PartInput, { answers }: PostedPart): boolean {
  return findUnreadableFigures(spec.outline, answers.figures).some(
    ({ field, misleading }) => spec.part === "figures" || (misleading !== undefined && form.has(field)),
  );
}

/** Lists what is wrong with a posted part, apart from its figures. */
export function listTextErrors(
  form: URLSearchParams,
  spec: PartSpec,
  { merit, errors }: Pick<PostedPart, "errors" | "merit">,
): FieldError[] {
  return [
    ...meritErrors(merit, spec.language),
    ...findUnprintableAnswers(form, spec),
    ...listSalutationErrors(form, spec.language),
    ...errors.map((error) => ({ field: error.field, message: formatDetailError(error, spec.language) })),
  ];
}
