import type { Nomination } from "../../../schemas/nomination.ts";
import type { Organisation, PersonRole } from "../../../schemas/registry.ts";
import type { Session } from "../../../schemas/session.ts";
import { dayBefore, dayOf, inForce } from "../../../schemas/values/dates.ts";
import { IllegalMove } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { heirsOn } from "../../../schemas/rules/successors.rules.ts";
import { lineOf } from "../../../schemas/rules/award-history.rules.ts";
import { askingForReviewer } from "../../nominations/tell-people.ts";
import type { World } from "../../ports/deps.ts";
import { reassigned } from "../reassign/reassign.rules.ts";
import { seatMerged } from "./merged.mails.ts";
import {
  clusterOf,
  type Heirs,
  movedSeats,
  type MovedSeat,
  nominationOf,
  seatToday,
} from "./mergers.rules.ts";
import type { SweepSteps } from "./sweep-steps.ts";

type Following = Pick<
  World,
  "clock" | "mailer" | "nominations" | "publicUrl" | "registry" | "sessions"
>;

/** Moves open nominations to the successor alliances and returns them as saved. */
type ApplyMergers = (open: readonly Nomination[]) => Promise<readonly Nomination[]>;

/**
 * Brings everything that merged alliances had to those in their place: seats, cooperatives, clusters and
 * nominations. A vote that has begun ends with those who were invited, so what votes comes when it is over.
 * Every write can be repeated, and an alliance is looked at until nothing is left there.
 */
export const followMergers =
  (world: Following) =>
  async ({ attempt }: SweepSteps): Promise<ApplyMergers> => {
    const today = dayOf(world.clock.now());
    const alliances = await world.registry.alliances();
    const heirs = heirsOn(alliances, today);
    if (heirs.size === 0) return (open) => Promise.resolve(open);

    const left = alliances.filter(({ id, followed }) => heirs.has(id) && followed !== true);
    if (left.length > 0) {
      const voting = await clusterVotes(world);
      const clustersFollowed = await attempt("Apply mergers to clusters", () =>
        followClusters(world, heirs, voting),
      );
      const known = new Map(alliances.map((one) => [one.id, one]));
      for (const heir of new Set(left.flatMap(({ id }) => heirs.get(id) ?? []))) {
        const before = lineOf(heir.id, known).filter((one) => left.includes(one));
        const all = await attempt(
          "Apply merger to alliance",
          () => followAlliances(world, heir, before, voting),
          heir.id,
        );
        if (all && clustersFollowed) {
          await world.registry.follow(before.map((one) => ({ ...one, followed: true })));
        }
      }
    }
    return (open) =>
      fewAtOnce(open, async (nomination) => {
        const apply = () => bringNomination(world, heirs)(nomination);
        return (await attempt("Apply merger to nomination", apply, nomination.id)) ?? nomination;
      });
  };

const clusterVotes = async ({ sessions }: Pick<World, "sessions">): Promise<Session[]> => {
  const heads = (await sessions.unfinished()).filter(({ body }) => body === "cluster");
  const found = await fewAtOnce(heads, ({ id }) => sessions.find(id));
  return found.filter((session) => session !== undefined);
};

/** Answers whether nothing is left at the alliances of before, which stand in the order of the merger. */
const followAlliances = async (
  world: Following,
  heir: Organisation,
  before: readonly Organisation[],
  voting: readonly Session[],
): Promise<boolean> => {
  const { registry, nominations, clock } = world;
  const today = dayOf(clock.now());
  const seatsOf = async (id: string) =>
    (await registry.seatsAt(id)).filter((seat) => inForce(seat, today));
  const seats = (await fewAtOnce(before, ({ id }) => seatsOf(id))).flat();
  const waits = seats.some((seat) => votes(seat, voting));
  const moving = seats.filter(({ role }) => role !== "cluster-voter" || !waits);
  for (const moved of movedSeats(moving, await seatsOf(heir.id), heir.id, today)) {
    await moveSeat(world, moved, heir, before);
  }

  const provinces = new Set(before.map(({ province }) => province));
  for (const province of provinces) {
    if (await registry.allianceOf(province, today)) continue;
    const asking = (await registry.joining()).filter((unit) => unit.province === province);
    const units = [...(await registry.organisationsOf(province, today)), ...asking];
    await registry.follow(units.map((unit) => ({ ...unit, province: heir.province })));
  }

  const heirs = new Map(before.map(({ id }) => [id, heir]));
  for (const { id } of before) {
    const own: Nomination[] = [];
    let cursor: string | undefined;
    do {
      const page = await nominations.ofOwner(id, cursor);
      own.push(...page.items);
      cursor = page.next;
    } while (cursor !== undefined);
    // Those on their way come with all others.
    await fewAtOnce(
      own.filter(({ state }) => state === "draft" || state === "closed"),
      (nomination) =>
        nominations.save({
          before: nomination,
          after: { ...nominationOf(nomination, heirs) },
          events: [],
        }),
    );
  }
  return !waits;
};

const votes = ({ role, organisationId }: PersonRole, voting: readonly Session[]): boolean =>
  voting.some(({ electorate }) =>
    electorate.some((voter) => voter.role === role && voter.organisationId === organisationId),
  );

const moveSeat = async (
  { registry, mailer, clock }: Following,
  moved: MovedSeat,
  heir: Organisation,
  merged: readonly Organisation[],
): Promise<void> => {
  const { from, to } = moved;
  const [holder, next] = [await registry.person(from.personId), await registry.person(to.personId)];
  const before = merged.find(({ id }) => id === from.organisationId);
  if (!holder || !next || !before) return;
  const mail = seatMerged({ ...moved, holder, next, before, heir });
  const facts = {
    role: from.role,
    organisation: from.organisationId,
    from: holder.id,
    fromName: holder.name,
    to: next.id,
    toName: next.name,
    email: next.email,
    reason: mergerReason(before, heir),
  };
  const ended = { ...from, until: dayBefore(dayOf(clock.now())) };
  try {
    await registry.handOver(ended, to, next, { actor: { kind: "system" }, facts, mails: [mail] });
  } catch (error) {
    // Somebody passed it on at this moment: the next holder is found there the next time.
    if (!(error instanceof IllegalMove)) throw error;
  }
  await mailer.sendWritten(mail);
};

const mergerReason = (before: Organisation, heir: Organisation) =>
  `Sáp nhập: ${before.name} → ${heir.name}`;

/** Puts the alliances of today into the clusters that still vote; answers whether all could be changed. */
const followClusters = async (
  { registry, clock }: Following,
  heirs: Heirs,
  voting: readonly Session[],
): Promise<boolean> => {
  const thisYear = Number(dayOf(clock.now()).slice(0, 4));
  // A season may still be under way two years later.
  const years = [-2, -1, 0, 1].map((more) => thisYear + more);
  const all = (await fewAtOnce(years, registry.clusters)).flat();
  const merged = all.filter(({ members }) => members.some((id) => heirs.has(id)));
  const free = merged.filter(({ id }) => !voting.some(({ clusterId }) => clusterId === id));
  for (const cluster of free) {
    await registry.keep(
      { clusters: [clusterOf(cluster, heirs)] },
      {
        kind: "corrected",
        actor: { kind: "system" },
        facts: { name: `${cluster.name}, ${cluster.year}`, reason: "Sáp nhập liên minh" },
      },
    );
  }
  return free.length === merged.length;
};

/** An open nomination that belongs to the alliances of today, where the mail of the day tells of it. */
const bringNomination =
  (world: Following, heirs: Heirs) =>
  async (nomination: Nomination): Promise<Nomination> => {
    const { nominations, registry, mailer, clock } = world;
    const { holder, allianceId, ownerId, id, visit } = nomination;
    if (!holder || ![holder.organisationId, allianceId, ownerId].some((one) => heirs.has(one)))
      return nomination;
    const at = clock.now();
    const after = nominationOf(nomination, heirs);
    const next = seatToday(holder, heirs);
    const stage = await nominations.stage(id, visit);
    const stays =
      next.organisationId === holder.organisationId ||
      // Whoever still has the seat there sits in a vote that is not over.
      (await registry.holdersOf(holder, dayOf(at))).length > 0;
    if (stays || !stage || stage.answer) {
      const moved = stays ? after : { ...after, holder: next };
      return JSON.stringify(moved) === JSON.stringify(nomination)
        ? nomination
        : nominations.save({ before: nomination, after: moved, events: [] });
    }
    const before = await registry.organisation(holder.organisationId);
    const heir = heirs.get(holder.organisationId);
    const reason = before && heir ? mergerReason(before, heir) : "";
    const given = reassigned(after, stage, next, { actor: { kind: "system" }, at, reason });
    const occasion = `m${dayOf(at).replaceAll("-", "")}`;
    const mails = await askingForReviewer(world)(given.after, given.stage, occasion);
    const saved = await nominations.save({
      before: nomination,
      after: given.after,
      events: [given.event],
      stage: given.stage,
      mails,
    });
    await mailer.sendWritten(...mails);
    return saved;
  };
