import type { DossierVersion } from "../../schemas/dossier.ts";
import type { Mail } from "../../schemas/mail.ts";
import type { Begun, Nomination } from "../../schemas/nomination.ts";
import type { Id } from "../../schemas/primitives.ts";
import type { PersonRole } from "../../schemas/registry.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { NotFound, StaleWrite } from "../platform/pure/errors.ts";
import { isListed } from "../platform/pure/listed.ts";
import { actorIn } from "../platform/pure/permissions.ts";
import { reportFailure } from "../platform/report-failure.ts";
import type { World } from "../ports/deps.ts";
import type { Registry } from "../ports/registry.ts";
import { resumeAnswered } from "./answer-stage.ts";
import { listOf } from "./by-sheet/people-list.rules.ts";
import { checklist, gapsOf, type Gap } from "./checklist.rules.ts";
import { homeOf } from "../campaigns/home-alliance.ts";
import { nextHolder } from "./next-holder.ts";
import { sentInFor } from "./nominated-in.ts";
import { pastAwardsOf, standingOf } from "./past-awards.ts";
import { pledgeObstacles } from "../campaigns/pledged.ts";
import { scaleFor, sentToCheck } from "./scale-for.ts";
import { eligibility, type Obstacle, unitObstacles } from "./start/eligibility.rules.ts";
import { revokedLines } from "./start/new-nomination.rules.ts";
import { receipts } from "./tell-people.ts";
import { factsOf } from "./confirm/writing.rules.ts";
import { routeOf } from "./submit/routes.rules.ts";
import { submission } from "./submit/submission.rules.ts";

/** Who submits what, as they saw it: another version of it is not what they agreed to. */
type Submitting = {
  readonly nominationId: Id;
  readonly seat: PersonRole;
  readonly seenVersion: number;
  /** It goes with everybody else on its list: whom their organisation nominates in the season was read for all. */
  readonly withList?: readonly Begun[];
};

/** What submitting needs from outside. */
export type SubmittingWorld = Pick<
  World,
  | "clock"
  | "digester"
  | "executions"
  | "links"
  | "mailer"
  | "nominations"
  | "publicUrl"
  | "registry"
>;

/** What became of a submission. */
type Submitted =
  | { readonly outcome: "submitted"; readonly nomination: Nomination }
  | { readonly outcome: "already"; readonly nomination: Nomination }
  | { readonly outcome: "closed"; readonly nomination: Nomination }
  | { readonly outcome: "changed-meanwhile" }
  | {
      readonly outcome: "refused";
      readonly gaps: readonly Gap[];
      readonly obstacles: readonly Obstacle[];
    };

/**
 * Seals a dossier and sends it on its way, or answers a return. Safe to repeat: what was submitted
 * stays, and whatever did not follow then (workflow, mail) is tried again.
 */
export const submitDossier =
  (world: SubmittingWorld) =>
  async (wanted: Submitting): Promise<Submitted> => {
    const done = await sealed(world, wanted);
    if (done.outcome === "submitted" || done.outcome === "already") {
      // The submission is safe by now: what fails here is made good by the sweep, and must not look
      // like a loss.
      const results = await Promise.allSettled([
        goOn(world, done.nomination),
        done.written
          ? world.mailer.sendWritten(...done.written)
          : receipts(world)(done.nomination).then((mails) => world.mailer.send(...mails)),
      ]);
      for (const result of results) {
        if (result.status === "fulfilled") continue;
        reportFailure(result.reason, {
          metric: "FollowUpFailures",
          operation: "Follow up submission",
          recordId: done.nomination.id,
        });
      }
    }
    return done;
  };

/** With the mails that were written together with it. */
type Sealed = Submitted & { readonly written?: readonly Mail[] };

const sealed = async (
  world: Pick<World, "clock" | "digester" | "nominations" | "publicUrl" | "registry">,
  { nominationId, seat, seenVersion, withList }: Submitting,
): Promise<Sealed> => {
  const { clock, digester, nominations, registry } = world;
  const nomination = await nominations.find(nominationId);
  if (!nomination) throw new NotFound("nomination");
  if (nomination.state === "closed") return { outcome: "closed", nomination };
  if (nomination.state === "in-stage") return { outcome: "already", nomination };
  if (nomination.version !== seenVersion) return { outcome: "changed-meanwhile" };
  const hindered = await hindrances(world, nomination, withList);
  if (hindered.gaps.length > 0 || hindered.obstacles.length > 0) {
    return { outcome: "refused", ...hindered };
  }
  const isBack = nomination.state === "returned";
  const revision = isBack ? await nominations.stage(nominationId, nomination.visit) : undefined;
  // A return that was answered otherwise meanwhile (withdrawn, lapsed) is no longer open.
  if (isBack && (!revision || revision.answer)) {
    return { outcome: "changed-meanwhile" };
  }
  const { season, owner } = await seasonAndOwner(registry, nomination);
  // A draft may be older than the alliance that looks after its cooperative now.
  const home = nomination.state === "draft" ? await homeOf(world)(owner) : undefined;
  const standing =
    nomination.standing ?? (await standingOf(world)(nomination.nominee, season.year));
  const { listId, ...alone } = nomination;
  const goesAlone = nomination.state === "draft" && !withList;
  const submitted = { ...(goesAlone ? alone : nomination), ...home, standing };
  const route = routeOf(nomination, season, owner);
  const stage = route[nomination.current]?.name;
  if (!stage) throw new NotFound("stage");
  const actor = actorIn(seat);
  const at = clock.now();
  const files = await nominations.files(nominationId);
  const next = await nextHolder(world)(submitted, stage);
  const answer = { answer: { outcome: "advanced" }, answeredAt: at, answeredBy: actor } as const;
  const sealing = submission(
    {
      nomination: { ...submitted, ...(await sentToCheck(world)(submitted, stage)) },
      files,
      route,
      stage,
      next,
      actor,
      at,
      written: await writtenBy(world, nomination),
    },
    digester,
  );
  // All people of one list share a mail, which whoever is first writes.
  const own = listOf(sealing.after) === undefined && {
    mails: await receipts(world)(sealing.after),
  };
  try {
    const saved = await nominations.save({
      before: nomination,
      ...sealing,
      ...own,
      ...(revision && { stage: { ...revision, ...answer } }),
    });
    return { outcome: "submitted", nomination: saved, ...(own && { written: own.mails }) };
  } catch (error) {
    if (error instanceof StaleWrite) return { outcome: "changed-meanwhile" };
    throw error;
  }
};

/** What keeps a dossier from being submitted now. A return may be answered after its season closed. */
export const hindrances = async (
  {
    nominations,
    registry,
    clock,
    digester,
  }: Pick<World, "clock" | "digester" | "nominations" | "registry">,
  nomination: Nomination,
  known?: readonly Begun[],
): Promise<{ readonly gaps: readonly Gap[]; readonly obstacles: readonly Obstacle[] }> => {
  const [files, scale] = await Promise.all([
    nominations.files(nomination.id),
    scaleFor({ registry })(nomination),
  ]);
  const gaps = gapsOf(checklist({ nomination, files, scale }));
  const open = factsOf(nomination, files, digester)
    .filter(({ state }) => state !== "confirmed")
    .map(({ name }) => name);
  const unconfirmed = open.length > 0 ? [{ kind: "facts-unconfirmed", facts: open } as const] : [];
  if (nomination.state !== "draft") return { gaps, obstacles: unconfirmed };
  const { award, nominee } = nomination;
  const { season, owner } = await seasonAndOwner(registry, nomination);
  const [campaign, pastAwards, sentIn, unpledged] = await Promise.all([
    registry.campaign(season.campaignId),
    pastAwardsOf({ registry })(nominee),
    sentInFor({ nominations })({ season, award }, owner.id, nominee.name, known),
    pledgeObstacles({ registry, clock })({ season, award, owner }),
  ]);
  const day = dayOf(clock.now());
  const { province, joining } = owner;
  const refused = joining?.answer?.given === "refused";
  return {
    gaps,
    obstacles: [
      ...unconfirmed,
      ...(isListed(owner) ? [] : [{ kind: "unit-unconfirmed", province, refused } as const]),
      ...unitObstacles(owner, day),
      ...eligibility({ season, campaign, award, nominee, pastAwards, sentIn }, day),
      ...revokedLines(nomination, pastAwards),
      ...unpledged,
    ],
  };
};

/** Who wrote a dossier for its cooperative, and who confirmed it, by name. */
const writtenBy = async (
  { registry }: Pick<World, "registry">,
  { writing, allianceId }: Nomination,
): Promise<DossierVersion["written"]> => {
  if (!writing) return undefined;
  const ids = new Set(Object.values(writing.checked).map(({ personId }) => personId));
  const [writer, alliance, ...officers] = await Promise.all([
    registry.person(writing.personId),
    registry.organisation(allianceId),
    ...[...ids].map((id) => registry.person(id)),
  ]);
  const names = officers.flatMap((officer) => (officer ? [officer.name] : []));
  return {
    by: [writer?.name, alliance?.name].filter(Boolean).join(", "),
    confirmedBy: names.join(", "),
  };
};

const seasonAndOwner = async (registry: Registry, { seasonId, ownerId }: Nomination) => {
  const [season, owner] = await Promise.all([
    registry.season(seasonId),
    registry.organisation(ownerId),
  ]);
  if (!season || !owner) throw new NotFound("season");
  return { season, owner };
};

/** Starts the workflow of a new nomination, or lets the one that returned it go on. */
const goOn = async (
  world: Pick<World, "executions" | "links" | "nominations">,
  nomination: Nomination,
): Promise<void> => {
  if (nomination.visit === 0) return world.executions.startNomination(nomination);
  const stage = await world.nominations.stage(nomination.id, nomination.visit);
  if (stage?.kind !== "revision") return;
  await world.links.void(nomination.id, "new-version");
  await resumeAnswered(world)(stage);
};
