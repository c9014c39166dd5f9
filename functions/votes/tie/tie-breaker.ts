import { toMailId } from "#functions/platform/mails/envelope.mails.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { holdsSeat } from "#functions/who-may-act/holds-seat.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { chairPolicy } from "#schemas/catalogue/reminder-policy.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import { linkTokenPlaceholder, type Mail } from "#schemas/messaging/mail.ts";
import type { Seat, SeatHolder } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { findRecusals } from "#schemas/rules/votes/current-voters.rules.ts";
import { addSeconds, toLocalDate } from "#schemas/values/dates.ts";
import type { TieOffice } from "#schemas/votes/session-actions.ts";
import type { Session } from "#schemas/votes/session.ts";
import { findFinalTie } from "../results/results.rules.ts";
import { isResultPending } from "../results/withdrawal.rules.ts";
import { selectCurrentLinks } from "../session/current-links.rules.ts";
import { loadSessionCluster, loadOverseerSeat } from "../session/find-session.ts";
import { buildTieBreakRequestMail } from "./chair.mails.ts";
import { tieBreakDue, withChair } from "./chair.rules.ts";

export const buildChairMailWithLink = (
  { publicUrl }: Pick<Deps, "publicUrl">,
  session: Session,
  { person, role }: SeatHolder,
  { asked, due }: { readonly asked: number; readonly due: string },
): Mail => ({
  ...buildTieBreakRequestMail(session, person, { asked, due }, `${publicUrl}${routes.chairLink(linkTokenPlaceholder)}`),
  link: {
    purpose: "chair",
    subjectId: session.id,
    occasion: session.round,
    personId: person.id,
    role: role.role,
    organisationId: role.organisationId,
    email: person.email,
    expires: addSeconds(due, sessionRules.linkDaysAfterClosing * 86_400),
  },
});

/**
 * Finds who breaks a session's tie: the current holder of the chair's seat. If a cluster's leader is silent or recused
 * from a tied nominee, it falls to the deputy leader, then to the council's chair. That is usual in small clusters,
 * where ties come from recusals. After a silent chair, the policy's last resort is asked too. A bloc's tie is only ever
 * its reviewers'. Returns undefined if none is left.
 */
export async function findTieBreaker(
  deps: Pick<Deps, "clock" | "registry">,
  session: Session,
): Promise<SeatHolder | undefined> {
  const today = toLocalDate(deps.clock.now());
  for (const seat of await loadTieBreakerSeats(deps, session)) {
    for (const holder of await deps.registry.listSeatHolders(seat, today)) {
      if (session.chairWait?.silentIds?.includes(holder.person.id)) continue;
      if (await mayBreakTie(deps, session, holder)) return holder;
    }
  }
  return undefined;
}

async function loadTieBreakerSeats({ registry }: Pick<Deps, "registry">, session: Session): Promise<readonly Seat[]> {
  if (session.allianceId !== undefined) return [await loadOverseerSeat({ registry }, session)];
  const lastResort = session.chairWait?.silentIds ? [chairPolicy.lastResort] : [];
  const nationalSeats = (["council-chair", ...lastResort] as const).map((role): Seat => ({
    role,
    organisationId: nationalAllianceId,
  }));
  const cluster = await loadSessionCluster({ registry }, session);
  const clusterSeats = [cluster?.leader, cluster?.deputy].flatMap((organisationId) =>
    organisationId === undefined ? [] : [{ role: "cluster-voter", organisationId } as const],
  );
  return [...clusterSeats, ...nationalSeats];
}

/** Says in which office a seat breaks a session's tie. Undefined for a bloc's reviewer. */
export async function loadTieOffice(
  deps: Pick<Deps, "registry">,
  session: Session,
  { role, organisationId }: Seat,
): Promise<TieOffice | undefined> {
  if (role === "council-chair" || role === "chairman") return role;
  if (role !== "cluster-voter") return undefined;

  const cluster = await loadSessionCluster(deps, session);
  return organisationId === cluster?.leader ? "cluster-leader" : "cluster-deputy";
}

async function mayBreakTie(
  { registry, clock }: Pick<Deps, "clock" | "registry">,
  session: Session,
  { person }: SeatHolder,
): Promise<boolean> {
  const tied = findFinalTie(session)?.tied ?? [];
  const seats = await registry.listSeatsByPerson(person.id, toLocalDate(clock.now()));
  const organisations = await registry.findOrganisations([
    ...new Set(seats.map(({ organisationId }) => organisationId)),
  ]);
  const recused = findRecusals({ personId: person.id, name: person.name }, organisations, session.candidates, session);
  return tied.every(({ nominationId }) => !recused.includes(nominationId));
}

/**
 * A link stops working when its seat ends, so after a hand-over or a merger the present holder is asked. Another person
 * gets a deadline of their own. Idempotent. Returns the session as saved.
 */
export async function followTieBreakerSeat(
  deps: Pick<Deps, "clock" | "links" | "mailer" | "publicUrl" | "registry" | "sessions">,
  session: Session,
): Promise<Session> {
  const { chairWait: wait } = session;
  if (session.state !== "tied" || !isResultPending(session) || wait?.chairId === undefined) return session;

  const now = deps.clock.now();
  const [links, seats] = await Promise.all([
    deps.links.listUnrevoked(session.id, "chair"),
    deps.registry.listSeatsByPerson(wait.chairId, toLocalDate(now)),
  ]);
  const ownLinks = links.filter(({ personId }) => personId === wait.chairId);
  // A former holder has no link either, once her address has been erased.
  const isSeated = wait.seat ? await holdsSeat(deps, wait.chairId, wait.seat, toLocalDate(now)) : seats.length > 0;
  const isRequestOnItsWay = ownLinks.length === 0 && isSeated;
  if (isRequestOnItsWay || selectCurrentLinks(ownLinks, seats).length > 0) return session;

  const chair = await findTieBreaker(deps, session);
  if (!chair) return session;

  if (chair.person.id === wait.chairId) {
    const mail = buildChairMailWithLink(deps, session, chair, wait);
    const id = toMailId(`chair-moved-${session.id}-${chair.role.organisationId}-${wait.chairId}`);
    await deps.mailer.send({ ...mail, id });
    return deps.sessions.save({ ...session, chairWait: withChair(wait, chair) });
  }

  const chairWait = withChair({ ...wait, asked: 1, since: now, due: tieBreakDue(now) }, chair);
  await deps.mailer.send(buildChairMailWithLink(deps, session, chair, chairWait));
  return deps.sessions.save({ ...session, chairWait });
}
