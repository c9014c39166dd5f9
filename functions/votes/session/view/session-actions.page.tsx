import { BulletList } from "#functions/platform/components/bullet-list.tsx";
import { Fold } from "#functions/platform/components/fold.tsx";
import { LinkList } from "#functions/platform/components/link-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Mandate } from "#schemas/ballots/ballot-box.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { Session } from "#schemas/votes/session.ts";
import { withCountedElectorate } from "../../seats/seats.rules.ts";
import { findCancelRestriction } from "../cancellation.rules.ts";
import { sessionActionMessages } from "../manage/session-actions.messages.ts";
import { sessionMessages } from "../sessions.messages.ts";

const actionRoutes = {
  close: routes.sessionClose,
  remind: routes.sessionRemind,
  extend: routes.sessionExtend,
  cancel: routes.sessionCancel,
};

type SessionAbsenceProps = {
  readonly session: Session;
  /** The deputies of the current or last round. */
  readonly mandates: readonly Pick<Mandate, "memberId" | "name" | "position">[];
  /** The viewer may enter or check written opinions. */
  readonly mayRead: boolean;
};

/**
 * Renders the list of deputies and the link to the written opinions. Never shows whether anyone has
 * voted.
 */
export const SessionAbsence = ({ session, mandates, mayRead }: SessionAbsenceProps) => {
  const { language } = usePageContext();
  const messages = sessionMessages[language].absence;
  const lastResult = session.results.at(-1);
  const { electorate } = lastResult ? withCountedElectorate(session, lastResult) : session;
  const memberName = (id: string) => electorate.find(({ personId }) => personId === id)?.name ?? id;
  return (
    <>
      {mandates.length > 0 && (
        <>
          <h2>{messages.deputies}</h2>
          <BulletList
            items={mandates.map(({ memberId, name, position }) =>
              messages.standsIn(name, position, memberName(memberId)),
            )}
          />
        </>
      )}
      {mayRead && (
        <p>
          <a href={routes.sessionOpinions(session.id)}>{messages.opinions}</a>
        </p>
      )}
    </>
  );
};

type SessionActionsProps = {
  readonly session: Session;
  /** Whether the outstanding ballots can no longer affect the result. */
  readonly canCloseEarly: boolean;
  /** Voting has not opened yet, so reminders are not offered. */
  readonly isBeforeOpening: boolean;
  readonly hasBallots: boolean;
};

/** Renders the links for managing an open session. */
export const SessionActions = ({ session, canCloseEarly, isBeforeOpening, hasBallots }: SessionActionsProps) => {
  const { language, viewer } = usePageContext();
  const isFirstRound = session.round === 1;
  const restriction =
    isFirstRound && hasBallots && viewer ? findCancelRestriction(session, viewer.person.id) : undefined;
  const messages = sessionActionMessages[language];
  const refusal = restriction && messages.cancel.refused[restriction];
  const actions = [
    ...(canCloseEarly ? (["close"] as const) : isBeforeOpening ? [] : (["remind"] as const)),
    "extend" as const,
    ...(isFirstRound && !refusal ? (["cancel"] as const) : []),
  ];
  return (
    <section aria-labelledby="acts">
      <h2 id="acts">{messages.heading}</h2>
      <LinkList
        items={actions.map((action) => ({
          href: actionRoutes[action](session.id),
          title: messages[action].link,
          hint: messages[action].hint,
        }))}
      />
      {refusal && (
        <Fold title={refusal.title}>
          <p>{refusal.next}</p>
        </Fold>
      )}
    </section>
  );
};
