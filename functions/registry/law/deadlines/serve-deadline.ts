import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { defaultWorkingDays, type TimedWait, workingDayLimits } from "#schemas/catalogue/stages.ts";
import type { DeadlineRow } from "#schemas/law/deadline-row.ts";
import { deadlineRowKey, hasBegun } from "#schemas/law/deadline-rows.rules.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import type { EnteredCalendar } from "#schemas/registry/calendar.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { addDays, toLocalDate } from "#schemas/values/dates.ts";
import { savedPath } from "../law.rules.ts";
import { deadlineRowMessages } from "./deadlines.messages.ts";
import { describeSource, listShownWaits, nameDeadline } from "./deadlines.rules.ts";
import { EditDeadlinePage } from "./edit-deadline.page.tsx";

type DeadlineDeps = Pick<Deps, "calendar" | "clock">;
type DeadlineRequest = AuthorisedRequest<{ row: string }>;

/** The wait that the URL names, with the calendar as it was read on `day`. */
type DeadlineEdit = { readonly wait: TimedWait; readonly stored: EnteredCalendar; readonly day: LocalDate };

/**
 * Confirms a wait's default, or enters or removes a row that has yet to begin. None of these moves the date of a running
 * wait, so they need no second approval.
 */
export async function serveDeadline(deps: DeadlineDeps, request: DeadlineRequest): Promise<Reply> {
  const { pageContext, params, method, form } = request;
  const wait = listShownWaits(pageContext).find((name) => name === params.row);
  if (wait === undefined) throw new NotFound("The URL names no deadline");

  const edit = { wait, stored: await deps.calendar.load(), day: toLocalDate(deps.clock.now()) };
  const action = method === "POST" ? form.get("action") : undefined;
  if (action === "confirm") return saveRow(deps, request, edit.stored, { wait, workingDays: defaultWorkingDays[wait] });
  if (action === "remove") return removeRow(deps, request, edit);
  return enterRow(deps, request, edit);
}

function enterRow(deps: DeadlineDeps, request: DeadlineRequest, { wait, stored, day }: DeadlineEdit): Promise<Reply> {
  return serveForm(request, {
    form: defineRowForm(request.pageContext.language, day),
    render: (form) => EditDeadlinePage({ wait, day, entered: stored.deadlines, form }),
    save: ({ workingDays, from, note }) => saveRow(deps, request, stored, { wait, workingDays, from, note }),
  });
}

function defineRowForm(language: Language, day: LocalDate) {
  const messages = deadlineRowMessages[language];
  return defineForm(language, {
    workingDays: field.number({
      label: messages.workingDays,
      hint: messages.workingDaysHint,
      of: { kind: "days" },
      ...workingDayLimits,
    }),
    from: field.date({ label: messages.from, hint: messages.fromHint, min: addDays(day, 1) }),
    note: field.line({ label: messages.note, hint: messages.noteHint, maxChars: 200 }),
  });
}

/** The row takes the place of one with the same first day. */
async function saveRow(
  { calendar, clock }: DeadlineDeps,
  request: DeadlineRequest,
  stored: EnteredCalendar,
  row: DeadlineRow,
): Promise<Reply> {
  const isRepeat = stored.deadlines.some((other) => canonicalJson(other) === canonicalJson(row));
  if (isRepeat) return seeOther(savedPath);

  const others = stored.deadlines.filter((other) => deadlineRowKey(other) !== deadlineRowKey(row));
  const facts = { ...describeForLog(request, row), row: canonicalJson(row) };
  await calendar.save(
    { ...stored, deadlines: [...others, row] },
    { kind: "deadline-entered", at: clock.now(), actor: actorFromSeat(request.seat), facts },
  );
  return seeOther(savedPath);
}

async function removeRow(
  { calendar, clock }: DeadlineDeps,
  request: DeadlineRequest,
  { wait, stored, day }: DeadlineEdit,
): Promise<Reply> {
  const { pageContext, seat } = request;
  const entered = stored.deadlines;
  const row = entered.find((one) => one.wait === wait && one.from === request.form.get("firstDay"));
  if (!row) return seeOther(savedPath);
  if (hasBegun(row, day)) {
    const form = defineRowForm(pageContext.language, day).blank();
    return htmlReply(pageContext, EditDeadlinePage, { wait, day, entered, form, isTooLateToRemove: true }, 409);
  }

  await calendar.save(
    { ...stored, deadlines: entered.filter((other) => other !== row) },
    { kind: "deadline-removed", at: clock.now(), actor: actorFromSeat(seat), facts: describeForLog(request, row) },
  );
  return seeOther(savedPath);
}

const describeForLog = ({ pageContext }: DeadlineRequest, row: DeadlineRow) => ({
  name: `${nameDeadline(row, { ...pageContext, language: "vi" })}. ${describeSource(row, "vi")}`,
  deadline: deadlineRowKey(row),
});
