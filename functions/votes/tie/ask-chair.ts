import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import { linkPlace, type Mail } from "../../../schemas/mail.ts";
import type { Seat } from "../../../schemas/registry.ts";
import type { Session } from "../../../schemas/session.ts";
import { AskChairInput, Parked } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { after, dayOf } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { step } from "../../platform/step.ts";
import type { World } from "../../ports/deps.ts";
import type { SeatHolder } from "../../ports/registry.ts";
import { lastTie } from "../results.rules.ts";
import { recusedFrom } from "../../../schemas/rules/current-voters.rules.ts";
import { chairAsked } from "./chair.mails.ts";

const dependencies = [
  providers.clock,
  providers.executions,
  providers.mailer,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
];

/**
 * Parks the token and mails the chair a link to settle the tie. Safe to repeat: one mail for each
 * time of asking. Without a chair who may decide there is nothing to wait for.
 */
export const askChair =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ sessionId, taskToken }: AskChairInput): Promise<Parked> => {
    const { sessions, executions, clock } = world;
    const session = await sessions.find(sessionId);
    if (!session) throw new NotFound(sessionId);
    const over = session.chairDecision ?? session.chairWait?.lapsed;
    if (session.state !== "tied" || over !== undefined) {
      await executions.resume(taskToken, { outcome: "settled" });
      return { parked: false };
    }
    const now = clock.now();
    const wait = session.chairWait ?? { asked: 1, due: after(now, sessionRules.secondsForChair) };
    const chair = await chairOf(world)(session);
    if (!chair) {
      await sessions.save({ ...session, chairWait: { ...wait, lapsed: now } });
      await executions.resume(taskToken, { outcome: "settled" });
      return { parked: false };
    }
    const asked = { ...session, taskToken, chairWait: wait };
    await sessions.save(asked);
    await world.mailer.send(asking(world, asked, chair, wait));
    return { parked: true };
  };

const asking = (
  { publicUrl }: Pick<World, "publicUrl">,
  session: Session,
  { person, role }: SeatHolder,
  { asked, due }: { readonly asked: number; readonly due: string },
): Mail => ({
  ...chairAsked(session, person, { asked, due }, `${publicUrl}/chair/${linkPlace}`),
  link: {
    purpose: "chair",
    subjectId: session.id,
    occasion: session.round,
    personId: person.id,
    role: role.role,
    organisationId: role.organisationId,
    email: person.email,
    expires: after(due, sessionRules.linkDaysAfterClosing * 86_400),
  },
});

/**
 * Who settles the tie of a session: whoever holds the chair's seat today. Where a cluster's leader
 * is of the unit or province of a tied nominee, it is the deputy, and then the council's chair; in a
 * small cluster that is the rule, because only recusals let so many be equal. Else nobody.
 */
const chairOf =
  (world: Pick<World, "clock" | "registry">) =>
  async (session: Session): Promise<SeatHolder | undefined> => {
    const today = dayOf(world.clock.now());
    for (const seat of await seatsFor(world, session)) {
      for (const holder of await world.registry.holdersOf(seat, today)) {
        if (await mayDecide(world, session, holder)) return holder;
      }
    }
    return undefined;
  };

const seatsFor = async (
  { registry }: Pick<World, "registry">,
  session: Session,
): Promise<readonly Seat[]> => {
  const above: Seat = { role: "council-chair", organisationId: nationalAllianceId };
  if (session.clusterId === undefined) return [above];
  const season = await registry.season(session.seasonId);
  const cluster = season && (await registry.cluster(session.clusterId, season.year));
  const own = [cluster?.leader, cluster?.deputy].flatMap((organisationId) =>
    organisationId === undefined ? [] : [{ role: "cluster-voter", organisationId } as const],
  );
  return [...own, above];
};

const mayDecide = async (
  { registry, clock }: Pick<World, "clock" | "registry">,
  session: Session,
  { person }: SeatHolder,
): Promise<boolean> => {
  const tied = lastTie(session)?.tied ?? [];
  const seats = await registry.seatsOf(person.id, dayOf(clock.now()));
  const own = await registry.organisations([
    ...new Set(seats.map(({ organisationId }) => organisationId)),
  ]);
  const recused = recusedFrom(own, session.candidates);
  return tied.every(({ nominationId }) => !recused.includes(nominationId));
};

export const handler = step({
  name: "ask-chair",
  input: AskChairInput,
  output: Parked,
  run: inject(dependencies, askChair),
});
