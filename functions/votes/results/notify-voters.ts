import type { Deps } from "#functions/ports/deps.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { withCurrentHolders } from "#schemas/rules/votes/current-voters.rules.ts";
import { roundVoters } from "#schemas/rules/votes/rounds.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { withCountedElectorate } from "../seats/seats.rules.ts";
import { loadActingOpener, loadOverseerSeat } from "../session/find-session.ts";
import { loadSeatedDeputies, loadSeatedMembers } from "../session/seated-members.ts";
import type { SessionMailRecipient } from "../session/session.mails.ts";
import { buildDeputyCancelledMail, buildSessionCancelledMail } from "./cancellation.mails.ts";
import { buildVoterResultMail, buildOpenerResultMail } from "./results.mails.ts";

/** Emails the result to the opener, the voters and their deputies. */
export async function notifyResult(
  deps: Pick<Deps, "clock" | "mailer" | "publicUrl" | "registry">,
  announced: Session,
): Promise<void> {
  const openerId = await notifyOpener(deps, announced);
  const [linkHolderIds, seated] = await Promise.all([
    loadLinkHolderIds(deps, announced),
    loadSeatedMembers(deps, announced, withCurrentHolders(announced).electorate),
  ]);
  await deps.mailer.send(
    ...listVotersExcept(openerId, announced).map((voter) =>
      buildVoterResultMail(announced, voter, deps.publicUrl, {
        isSeated: seated.some(({ personId }) => personId === voter.personId),
        hasLiveLink: linkHolderIds.has(voter.personId),
      }),
    ),
  );
}

/**
 * Revokes a cancelled session's ballot links and notifies its voters, their deputies, its opener and the desk. The task token is
 * removed last, so that the sweep retries until all emails are stored.
 */
export async function notifyCancellation(
  deps: Pick<Deps, "clock" | "links" | "mailer" | "publicUrl" | "registry" | "seating" | "sessions">,
  session: Session,
): Promise<void> {
  const { mailer, publicUrl } = deps;
  await deps.links.revoke(session.id, "cancelled", { purpose: "ballot" });
  const { round } = session;
  const voters = [...roundVoters(session, round), ...roundVoters(withCurrentHolders(session), round)];
  const opener = await loadActingOpener(deps, session);
  const recipients = [
    ...(await loadSeatedMembers(deps, session, voters)),
    ...[...(opener ? [opener] : []), ...(await loadOverseers(deps, session))].map(toRecipient),
  ];
  const deputies = (await loadSeatedDeputies(deps, session)).filter(
    (deputy) => !recipients.some(({ personId }) => personId === deputy.personId),
  );
  await mailer.send(
    ...recipients.map((to) => buildSessionCancelledMail(session, to, publicUrl, to.personId === opener?.id)),
    ...deputies.map((to) => buildDeputyCancelledMail(session, to)),
  );
  const { taskToken, ...withoutToken } = session;
  if (taskToken !== undefined) await deps.sessions.save(withoutToken);
}

const toRecipient = ({ id, name, email }: Person): SessionMailRecipient => ({ personId: id, name, email });

async function loadOverseers(
  { registry, clock }: Pick<Deps, "clock" | "registry">,
  session: Session,
): Promise<Person[]> {
  const seat = await loadOverseerSeat({ registry }, session);
  return (await registry.listSeatHolders(seat, toLocalDate(clock.now()))).map(({ person }) => person);
}

async function notifyOpener(
  { clock, registry, mailer, publicUrl }: Pick<Deps, "clock" | "mailer" | "publicUrl" | "registry">,
  session: Session,
): Promise<string | undefined> {
  const opener = await loadActingOpener({ clock, registry }, session);
  if (!opener) return undefined;
  await mailer.send(buildOpenerResultMail(session, toRecipient(opener), publicUrl));
  return opener.id;
}

/** Loads the ids of the voters and deputies whose ballot links still work. */
async function loadLinkHolderIds(
  deps: Pick<Deps, "clock" | "registry">,
  session: Session,
): Promise<ReadonlySet<string>> {
  // A successor to a seat that had already voted got no link.
  const counted = session.results.flatMap((result) => withCountedElectorate(session, result).electorate);
  const memberIds = (await loadSeatedMembers(deps, session, counted)).map((one) => one.personId);
  const deputies = session.results
    .flatMap(({ mandates = [] }) => mandates)
    .filter(({ memberId }) => memberIds.includes(memberId));
  return new Set([...memberIds, ...deputies.map(({ deputyId }) => deputyId)]);
}

/**
 * Returns everyone invited to vote in any round, without duplicates. Excludes the opener, who gets a separate email.
 */
function listVotersExcept(openedBy: string | undefined, session: Session): SessionMailRecipient[] {
  const deputies = session.results
    .flatMap(({ mandates = [] }) => mandates)
    .map(({ deputyId, name, email }) => ({ personId: deputyId, name, email }));
  const voters = session.results.flatMap((result) =>
    roundVoters(withCountedElectorate(session, { ...result, mandates: [] }), result.round),
  );
  const holders = roundVoters(withCurrentHolders(session), 1);
  const recipients = [...holders, ...voters, ...deputies];
  return [...new Map(recipients.map((item) => [item.personId, item])).values()].filter(
    ({ personId }) => personId !== openedBy,
  );
}
