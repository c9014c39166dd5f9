import * as providers from "#functions/adapters/providers.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { type AuthorisedRequest, page } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { EnteredCalendar } from "#schemas/registry/calendar.ts";
import { routes } from "#schemas/routes/routes.ts";
import { addSeconds, formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import { sum } from "#schemas/values/sum.ts";
import { isWorkingDay, listWeekdaysOff, setEnteredDaysOff } from "#schemas/values/working-days.ts";
import { daysOffMessages } from "./days-off.messages.ts";
import { type ComingDayOff, DaysOffPage } from "./days-off.page.tsx";

const dependencies = [providers.clock, providers.calendar, providers.nominations, providers.sessions];
type DaysOffDeps = DepsFrom<typeof dependencies>;

/** The government announces a whole year in the autumn before it. */
const horizonSeconds = 16 * 31 * 86_400;

/** An entry only adds a day off and shortens no deadline, so it needs no second approval. */
export async function enterDayOff(deps: DaysOffDeps, request: AuthorisedRequest): Promise<Reply> {
  const { pageContext, viewer, method, query } = request;
  const messages = daysOffMessages[pageContext.language];
  const at = deps.clock.now();
  const [min, max] = [toLocalDate(at), toLocalDate(addSeconds(at, horizonSeconds))];

  const { days, deadlines, version } = await deps.calendar.load();
  // This instance's calendar may be a minute old.
  setEnteredDaysOff(days.map(({ date }) => date));

  const added = method === "GET" ? days.find(({ date }) => date === query.get("added"))?.date : undefined;
  return serveForm(request, {
    form: defineForm(pageContext.language, {
      date: field.date({ label: messages.date, min, max }),
      notice: field.note({ label: messages.notice, hint: messages.noticeHint, maxChars: 200 }),
    }),
    show: async (form, status) =>
      htmlReply(
        pageContext,
        DaysOffPage,
        { form, added, days: await loadComingDays(deps, listWeekdaysOff(min, max), days) },
        status,
      ),
    save: async ({ date, notice }) => {
      const savedPath = `${routes.registryDaysOff()}?added=${date}`;
      if (days.some((day) => day.date === date && day.notice === notice)) return savedPath;
      if (!isWorkingDay(date)) return { errors: { date: messages.alreadyOff } };

      const facts = { name: `${formatShortDate(date)}, ${notice}`, date };
      await deps.calendar.save(
        { days: [...days, { date, notice, enteredBy: viewer.person.id, at }], deadlines, version },
        { kind: "day-off-entered", at, actor: actorFromSeat(request.seat), facts },
      );
      return savedPath;
    },
  });
}

async function loadComingDays(
  { nominations, sessions }: DaysOffDeps,
  dates: readonly LocalDate[],
  entered: EnteredCalendar["days"],
): Promise<ComingDayOff[]> {
  const [counts, votes] = await Promise.all([nominations.countOpen(), sessions.listUnfinished()]);
  return dates.map((date) => ({
    date,
    notice: entered.find((day) => day.date === date)?.notice,
    dossiersDue: sum(counts.filter(({ due }) => due === date).map(({ count }) => count)),
    closingVotes: votes.filter(({ state, closesAt }) => state === "open" && toLocalDate(closesAt) === date),
  }));
}

export const handler = page({
  name: "enter-day-off",
  for: audiences.administrators,
  run: inject(dependencies, (deps, request: AuthorisedRequest) => retryOnConflict(() => enterDayOff(deps, request))),
});
