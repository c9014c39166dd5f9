import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import type { Seat } from "../../../schemas/registry/registry.ts";
import { leaderSeat } from "../../../schemas/rules/registry/cluster.rules.ts";
import type { Session } from "../../../schemas/votes/session.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import type { Deps } from "../../ports/deps.ts";
import { loadOverseerSeat } from "../session/find-session.ts";
import { buildSilenceMail } from "./silence.mails.ts";
import type { Silence } from "./silence.rules.ts";

/** Emails a silent vote's chair, its overseers and the person who opened it. Returns the chair's seat. Idempotent. */
export async function warnOfSilence(
  { clock, mailer, publicUrl, registry }: Pick<Deps, "clock" | "mailer" | "publicUrl" | "registry">,
  session: Session,
  silence: Silence,
): Promise<Seat> {
  const overseer = await loadOverseerSeat({ registry }, session);
  const url = `${publicUrl}${routes.session(session.id)}`;
  const chair = await findChairSeat(registry, session);
  for (const seat of [chair, overseer]) {
    for (const { person } of await registry.listSeatHolders(seat, toLocalDate(clock.now())))
      await mailer.send(buildSilenceMail(session, person, silence, url));
  }
  const opener = await registry.findPerson(session.openedBy);
  // One whose roles have ended can no longer act.
  if (opener && (await registry.listSeatsByPerson(opener.id, toLocalDate(clock.now()))).length > 0)
    await mailer.send(buildSilenceMail(session, opener, silence, url));
  return chair;
}

const findChairSeat = async (
  registry: Deps["registry"],
  { seasonId, clusterId }: Session,
): Promise<Seat> => {
  const councilChair: Seat = { role: "council-chair", organisationId: nationalAllianceId };
  if (clusterId === undefined) return councilChair;
  const season = await registry.findSeason(seasonId);
  const cluster = season && (await registry.findCluster(clusterId, season.year));
  return cluster ? leaderSeat(cluster) : councilChair;
};
