import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import { chairPolicy } from "../../../schemas/catalogue/reminder-policy.ts";
import { sessionRules } from "../../../schemas/catalogue/votes/session-rules.ts";
import { linkTokenPlaceholder, type Mail } from "../../../schemas/messaging/mail.ts";
import type { Seat } from "../../../schemas/registry/registry.ts";
import type { Session } from "../../../schemas/votes/session.ts";
import { AskChairInput, TaskTokenStepOutput } from "../../../schemas/runtime/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { addSeconds, toLocalDate } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { step } from "../../platform/step.ts";
import { mapInBatches } from "../../platform/pure/map-in-batches.ts";
import { buildMailsForOfficers } from "../../nominations/dossier/recipients.ts";
import type { Deps } from "../../ports/deps.ts";
import type { SeatHolder } from "../../ports/registry/registry.ts";
import { findFinalTie } from "../results/results.rules.ts";
import { findRecusals } from "../../../schemas/rules/votes/current-voters.rules.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { loadOverseerSeat } from "../session/find-session.ts";
import { buildTieBreakRequestMail, buildTiePassedOnMail } from "./chair.mails.ts";
import { tieBreakDue } from "./chair.rules.ts";

const dependencies = [
  providers.clock,
  providers.executions,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
];

/**
 * Workflow step that stores the task token and emails the chair a link to break the tie.
 * Idempotent: one email per request or reminder. If no chair is eligible, the tie is left undecided
 * and the workflow resumes immediately.
 */
export async function askChair(
  deps: DepsFrom<typeof dependencies>,
  { sessionId, taskToken }: AskChairInput,
): Promise<TaskTokenStepOutput> {
  const { sessions, executions, clock } = deps;
  const session = await sessions.find(sessionId);
  if (!session) throw new NotFound(`Session ${sessionId} was not found`);
  const resolution = session.chairDecision ?? session.chairWait?.lapsed;
  if (session.state !== "tied" || resolution !== undefined) {
    await executions.resume(taskToken, { outcome: "settled" });
    return { parked: false };
  }
  const now = clock.now();
  const wait = session.chairWait ?? {
    asked: 1,
    due: tieBreakDue(now),
  };
  const chair = await findTieBreaker(deps, session);
  if (!chair) {
    await sessions.save({ ...session, chairWait: { ...wait, lapsed: now } });
    await executions.resume(taskToken, { outcome: "settled" });
    return { parked: false };
  }
  const waitingSession = {
    ...session,
    taskToken,
    chairWait: { ...wait, chairId: chair.person.id },
  };
  await sessions.save(waitingSession);
  await deps.mailer.send(buildChairMailWithLink(deps, waitingSession, chair, wait));
  if (wait.asked === 1) await notifyNominatorsIfPassedOn(deps, session);
  return { parked: true };
}

const notifyNominatorsIfPassedOn = async (
  deps: DepsFrom<typeof dependencies>,
  session: Session,
): Promise<void> => {
  const silentCount = session.chairWait?.silentIds?.length ?? 0;
  if (silentCount === 0) return;
  const ids = findFinalTie(session)?.tied.map(({ nominationId }) => nominationId) ?? [];
  const waiting = (await deps.nominations.findMany(ids)).filter(
    ({ state }) => state === "in-stage",
  );
  await mapInBatches(waiting, async (nomination) => {
    const mails = await buildMailsForOfficers(deps, nomination, (context) =>
      buildTiePassedOnMail(context, `${session.id}-chair-${silentCount}`),
    );
    await deps.mailer.send(...mails);
  });
};

const buildChairMailWithLink = (
  { publicUrl }: Pick<Deps, "publicUrl">,
  session: Session,
  { person, role }: SeatHolder,
  { asked, due }: { readonly asked: number; readonly due: string },
): Mail => ({
  ...buildTieBreakRequestMail(
    session,
    person,
    { asked, due },
    `${publicUrl}${routes.chairLink(linkTokenPlaceholder)}`,
  ),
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
 * Finds who breaks a session's tie: the current holder of the chair's seat. If a cluster's leader
 * is silent or recused from a tied nominee, it falls to the deputy leader, then to the council's
 * chair. That is usual in small clusters, where ties come from recusals. After a silent chair, the
 * policy's last resort is asked too. A bloc's tie is only ever its reviewers'.
 * Returns undefined if none is left.
 */
async function findTieBreaker(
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

const loadTieBreakerSeats = async (
  { registry }: Pick<Deps, "registry">,
  session: Session,
): Promise<readonly Seat[]> => {
  if (session.allianceId !== undefined) return [await loadOverseerSeat({ registry }, session)];
  const lastResort = session.chairWait?.silentIds ? [chairPolicy.lastResort] : [];
  const nationalSeats = (["council-chair", ...lastResort] as const).map((role): Seat => ({
    role,
    organisationId: nationalAllianceId,
  }));
  if (session.clusterId === undefined) return nationalSeats;
  const season = await registry.findSeason(session.seasonId);
  const cluster = season && (await registry.findCluster(session.clusterId, season.year));
  const clusterSeats = [cluster?.leader, cluster?.deputy].flatMap((organisationId) =>
    organisationId === undefined ? [] : [{ role: "cluster-voter", organisationId } as const],
  );
  return [...clusterSeats, ...nationalSeats];
};

const mayBreakTie = async (
  { registry, clock }: Pick<Deps, "clock" | "registry">,
  session: Session,
  { person }: SeatHolder,
): Promise<boolean> => {
  const tied = findFinalTie(session)?.tied ?? [];
  const seats = await registry.listSeatsByPerson(person.id, toLocalDate(clock.now()));
  const organisations = await registry.findOrganisations([
    ...new Set(seats.map(({ organisationId }) => organisationId)),
  ]);
  const recused = findRecusals(
    { personId: person.id, name: person.name },
    organisations,
    session.candidates,
    session,
  );
  return tied.every(({ nominationId }) => !recused.includes(nominationId));
};

export const handler = step({
  name: "ask-chair",
  input: AskChairInput,
  output: TaskTokenStepOutput,
  run: inject(dependencies, askChair),
});
