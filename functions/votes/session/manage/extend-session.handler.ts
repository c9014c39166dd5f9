import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { findRemedyReturn } from "#functions/platform/remedies/remedy-return.rules.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatTimeOfDay, toLocalDate } from "#schemas/values/dates.ts";
import { isHoliday } from "#schemas/values/working-days.ts";
import type { Session } from "#schemas/votes/session.ts";
import { loadManagedSession } from "../find-session.ts";
import { toVietnamInstant } from "../open/session-form.rules.ts";
import { isVoteAtMeeting, suggestExtendedClosing } from "../schedule.rules.ts";
import { changeClosingTime } from "../update-session.ts";
import { extendSessionForm } from "./session-action-forms.rules.ts";
import { sessionActionMessages } from "./session-actions.messages.ts";
import { ExtendSessionPage, SessionActionRefusedPage } from "./session-actions.page.tsx";
import { tryWakeSession } from "./wake-session.ts";

type ActionRequest = Pick<SignedInRequest<{ id: string }>, "method" | "params" | "form" | "pageContext" | "viewer">;

const dependencies = [
  providers.ballotBoxes,
  providers.clock,
  providers.executions,
  providers.registry,
  providers.sessions,
];

/** Handles extending a session. GET shows the form; POST extends, and resubmitting is idempotent. */
export async function extendSessionRoute(deps: DepsFrom<typeof dependencies>, request: ActionRequest): Promise<Reply> {
  const { params, pageContext, viewer } = request;
  const session = await loadManagedSession(deps, viewer, params.id);
  const { closesAt: from } = session;
  const showRefusal = () =>
    htmlReply(
      pageContext,
      SessionActionRefusedPage,
      { session, ...sessionActionMessages[pageContext.language].closed },
      409,
    );
  if (session.state !== "open") return showRefusal();

  const shownClosesAt = Instant.safeParse(request.form.get("from")).data ?? from;
  const props = { session, from };
  const suggested = suggestExtendedClosing(session);

  return serveForm(request, {
    form: extendSessionForm(pageContext.language, shownClosesAt, session.opensAt),
    defaults: { date: toLocalDate(suggested), time: formatTimeOfDay(suggested) },
    render: (form) => ExtendSessionPage({ ...props, form }),
    save: async (values, form) => {
      const to = toVietnamInstant(values.date, values.time);
      const isUnwarned = request.form.get("warnedOf") !== values.date;
      if (isUnwarned && isHoliday(values.date) && !isVoteAtMeeting({ ...session, closesAt: to })) {
        return htmlReply(pageContext, ExtendSessionPage, { session, from: shownClosesAt, form, warnedOf: to });
      }

      switch (await extendSession(deps, session, viewer.person.id, shownClosesAt, to)) {
        case "extended":
          return findRemedyReturn(pageContext, "extended") ?? `${routes.session(session.id)}?said=extend`;
        case "changed":
          return htmlReply(pageContext, ExtendSessionPage, { ...props, form, changed: true }, 409);
        case "counted":
          return showRefusal();
      }
    },
  });
}

/**
 * `extended`: now or by an earlier submission of the same form. `changed`: another user changed the closing time first.
 */
type ExtendOutcome = "extended" | "counted" | "changed";

/**
 * Extends the current round. `from` is the closing time that the form showed, and acts as an optimistic lock. The
 * workflow then restarts its wait and notifies the voters.
 */
async function extendSession(
  deps: Pick<Deps, "ballotBoxes" | "clock" | "executions" | "sessions">,
  session: Session,
  by: string,
  from: Instant,
  to: Instant,
): Promise<ExtendOutcome> {
  if (session.state !== "open") return "counted";
  if (session.closesAt === to) {
    await tryWakeSession(deps, session);
    return "extended";
  }
  if (session.closesAt !== from) return "changed";

  const { round } = session;
  const extended = await changeClosingTime(deps, session, to, (latest) =>
    latest.closesAt === to
      ? latest
      : {
          ...latest,
          extensions: [...(latest.extensions ?? []), { by, at: deps.clock.now(), round, from, to }],
        },
  );
  if (!extended) return "counted";

  await tryWakeSession(deps, extended);
  return "extended";
}

export const handler = page({
  name: "extend-session",
  for: audiences.sessionOrganisers,
  run: inject(dependencies, extendSessionRoute),
});
