import type { FieldDefinition } from "#functions/platform/forms/field-types.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type Fields, type FormState, withErrors } from "#functions/platform/forms/form.rules.ts";
import { AwardeeLinePart, type AwardeeLineChange } from "#schemas/decision.ts";
import type { AmendingAct } from "#schemas/nominations/nomination.ts";
import { type Id, type Language, Line } from "#schemas/primitives.ts";
import type { CurrentAwardeeLine } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import { amendMessages } from "./amend.messages.ts";
import { findOtherUnit, type UnitNames } from "./other-unit.rules.ts";

/** What the amendment form depends on. */
export type AmendFormSpec = {
  readonly language: Language;
  readonly act: AmendingAct;
  readonly lines: readonly CurrentAwardeeLine[];
  /** Localised count of the awardees whose award has not been revoked. */
  readonly count: string;
  /** Citation of the usual legal basis for this kind of amendment; empty if none is known. */
  readonly provision: string;
  /** The indexes of the change rows. */
  readonly rows: readonly number[];
  /** Set if the form was opened from this awardee's dossier, and concerns nobody else. */
  readonly only?: CurrentAwardeeLine | undefined;
};

type Change = Omit<AwardeeLineChange, "from">;

type AmendmentValues = {
  readonly nominationIds: readonly Id[];
  readonly changes: readonly Change[];
  readonly reason: string;
  readonly basis: string;
  readonly askedBy: string;
};

const maxRows = 20;
const maxFieldChars = 300;

/** Lists the change rows of a posted form: at least one, and one more after `action=more`. */
export function listRows(input: URLSearchParams): readonly number[] {
  const all = Array.from({ length: maxRows }, (_, index) => index);
  const last = all.findLast((index) => input.has(`to-${index}`)) ?? 0;
  return all.slice(0, last + (input.get("action") === "more" ? 2 : 1));
}

/** Lists the awardees whom the change rows of a posted form name. */
export function listChangedIds(posted: URLSearchParams): string[] {
  return listRows(posted).flatMap((index) => posted.get(`nominee-${index}`) ?? []);
}

/** Lists the new wordings of a posted form, and the lines that they change. */
export function listChangedTexts({ lines }: AmendFormSpec, posted: URLSearchParams): string[] {
  const changedIds = listChangedIds(posted);
  const changed = lines.filter(({ nominationId }) => changedIds.includes(nominationId));
  return [
    ...listRows(posted).flatMap((index) => posted.get(`to-${index}`) ?? []),
    ...changed.map(({ line }) => joinParts(line.name, line.place)),
  ];
}

/** Restricts a posted form to one awardee. An empty additional row stays empty. */
export function withOneAwardee(posted: URLSearchParams, nominationId: Id): URLSearchParams {
  const input = new URLSearchParams(posted);
  input.set("scope", "named");
  input.set("who", nominationId);
  for (const index of listRows(posted))
    if (index === 0 || input.get(`to-${index}`)?.trim()) input.set(`nominee-${index}`, nominationId);
    else input.delete(`nominee-${index}`);
  return input;
}

/** Revoked awardees cannot be selected. The others keep the `row` that the decision prints. */
const activeLines = ({ lines }: AmendFormSpec) =>
  lines.map((line, index) => ({ ...line, row: index + 1 })).filter(({ revokedBy }) => revokedBy === undefined);

const joinParts = (...parts: readonly (string | undefined)[]): string =>
  parts.filter((part) => part !== undefined).join(", ");

function mainForm(spec: AmendFormSpec) {
  const { language, act } = spec;
  const messages = amendMessages[language];
  const { errors } = messages;
  const scope = field.choice({
    label: messages.scope,
    error: errors.scope,
    options: [
      { value: "whole", label: messages.whole(spec.count) },
      { value: "named", label: messages.named },
    ],
  });
  const who = field.checkboxes({
    label: messages.who,
    error: errors.who,
    options: activeLines(spec).map(({ nominationId, line: { name, kind, place } }) => ({
      value: nominationId,
      label: name,
      hint: joinParts(kind, place) || undefined,
    })),
  });
  return defineForm(language, {
    scope: field.when(act === "revoke", scope),
    who: field.when(act === "revoke", field.onlyIf("scope", "named", who)),
    reason: field.prose({
      label: messages.reason,
      hint: messages.reasonHint[act],
      error: errors.reason,
      minChars: 10,
      maxChars: 1000,
      printed: true,
      rows: 3,
    }),
    basis: field.line({
      label: messages.basis,
      hint: messages.basisHint(spec.provision),
      error: errors.basis,
      maxChars: maxFieldChars,
    }),
    askedBy: field.name({
      label: messages.askedBy,
      hint: messages.askedByHint,
      error: errors.askedBy,
      maxChars: maxFieldChars,
    }),
  });
}

/** Each field may be empty, because a row that was added need not be filled in. */
function rowsForm(spec: AmendFormSpec) {
  const messages = amendMessages[spec.language];
  const nominee = field.choice({
    label: messages.nominee,
    error: messages.errors.nominee,
    as: "select",
    options: activeLines(spec).map(({ nominationId, line: { name, kind, place }, row }) => ({
      value: nominationId,
      label: `${row}. ${joinParts(name, kind, place)}`,
    })),
  });
  const part = field.choice({
    label: messages.part,
    as: "inline",
    options: AwardeeLinePart.options.map((value) => ({ value, label: messages.parts[value] })),
  });
  const to = field.name({ label: messages.to, hint: messages.toHint, maxChars: maxFieldChars });
  const fields = (spec.act === "revoke" ? [] : spec.rows).flatMap((index) =>
    Object.entries<FieldDefinition<string>>({
      [`nominee-${index}`]: nominee,
      [`part-${index}`]: part,
      [`to-${index}`]: to,
    }).map(([name, one]) => [name, { ...field.optional(one), control: one.control }] as const),
  );
  return defineForm(spec.language, Object.fromEntries(fields));
}

/** Returns the amendment form with the given input and without errors. */
export function fillAmendForm(spec: AmendFormSpec, posted: URLSearchParams): FormState {
  const fields: Fields = { ...rowsForm(spec).blank().fields, ...mainForm(spec).blank().fields };
  const input = new URLSearchParams([...posted].filter(([name]) => Object.hasOwn(fields, name)));
  for (const name of spec.rows.map((index) => `part-${index}`))
    if (name in fields && !input.has(name)) input.set(name, "name");
  return { language: spec.language, fields, input, errors: [] };
}

/** Validates the amendment form against the decision's current list. */
export function parseAmendForm(
  spec: AmendFormSpec,
  posted: URLSearchParams,
  unitNames: ReadonlyMap<Id, UnitNames>,
): { readonly form: FormState; readonly values?: AmendmentValues } {
  const [rows, main] = [rowsForm(spec).parse(posted), mainForm(spec).parse(posted)];
  const changes = spec.rows.map((index) => ({
    nominationId: rows.values?.[`nominee-${index}`] ?? "",
    part: AwardeeLinePart.catch("name").parse(rows.values?.[`part-${index}`]),
    to: rows.values?.[`to-${index}`] ?? "",
  }));
  const rowErrors = withErrors(
    rows,
    rows.values && spec.act !== "revoke" ? checkChanges(spec, changes, unitNames) : {},
  ).errors;
  const form = { ...fillAmendForm(spec, posted), errors: [...rowErrors, ...main.errors] };
  if (!main.values || form.errors.length > 0) return { form };

  const { scope, who = [], reason, basis, askedBy } = main.values;
  const nominationIds = scope === "whole" ? activeLines(spec).map(({ nominationId }) => nominationId) : who;
  const filled = changes.filter(({ to }) => to !== "");
  return {
    form,
    values: { nominationIds, changes: filled, reason: Line.parse(reason), basis, askedBy },
  };
}

function checkChanges(
  spec: AmendFormSpec,
  changes: readonly Change[],
  unitNames: ReadonlyMap<Id, UnitNames>,
): Record<string, string> {
  const { errors } = amendMessages[spec.language];
  const isEmpty = ({ nominationId, to }: Change) => nominationId === "" && to === "";
  if (changes.every(isEmpty)) return { "nominee-0": errors.nothing };
  return Object.fromEntries(
    changes.flatMap((change, index) => {
      if (isEmpty(change)) return [];
      const { nominationId, part, to } = change;
      const line = spec.lines.find((one) => one.nominationId === nominationId)?.line;
      if (!line) return [[`nominee-${index}`, errors.nominee]];
      const earlier = changes.slice(0, index);
      if (earlier.some((other) => other.nominationId === nominationId && other.part === part))
        return [[`${spec.only ? "part" : "nominee"}-${index}`, errors.twice]];
      if (to === "") return [[`to-${index}`, errors.to]];
      if (line[part] === to) return [[`to-${index}`, errors.same]];

      const otherUnit = findOtherUnit(line, change, unitNames.get(nominationId));
      return otherUnit === undefined ? [] : [[`to-${index}`, errors.otherUnit(otherUnit)]];
    }),
  );
}
