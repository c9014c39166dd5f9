import type { Mail } from "../../../schemas/mail.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Id } from "../../../schemas/primitives.ts";
import type { PersonRole } from "../../../schemas/registry.ts";
import type { StageRecord } from "../../../schemas/stage.ts";
import { decisionOver } from "../../decisions/listed-nominations.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import type { World } from "../../ports/deps.ts";
import { actedSince, type FreezeAct, marked } from "./freeze.rules.ts";

/** Which act, by whom, on a form that was shown when the nomination had so many events. */
type WantedMark = {
  readonly nominationId: Id;
  readonly seat: PersonRole;
  readonly shown: number;
  readonly wanted: FreezeAct;
  /** Whoever is to be told of it. */
  readonly tell: (nomination: Nomination, stage: StageRecord | undefined) => Promise<Mail[]>;
};

/** `repeated`: sent before, and it stands. `stale`: somebody else acted since the form was shown. */
type MarkedNow = {
  readonly outcome: "done" | "repeated" | "stale" | "not-under-way";
  readonly nomination: Nomination;
  /** The wait that the nomination is in; nothing between two stages. */
  readonly stage: StageRecord | undefined;
};

/**
 * Freezes a nomination or lets it go on, once for each showing of the form. It stays with its holder
 * in its stage; other changes at the same moment do not stand in the way.
 */
export const markFreeze =
  (world: Pick<World, "clock" | "decisions" | "mailer" | "nominations">) =>
  (mark: WantedMark): Promise<MarkedNow> =>
    retryOnConflict(() => attempted(world, mark));

const attempted = async (
  world: Pick<World, "clock" | "decisions" | "mailer" | "nominations">,
  { nominationId, seat, shown, wanted, tell }: WantedMark,
): Promise<MarkedNow> => {
  const { nominations, clock, mailer } = world;
  const nomination = await nominations.find(nominationId);
  if (!nomination) throw new NotFound("nomination");
  const found = await nominations.stage(nominationId, nomination.visit);
  const events = await nominations.events(nominationId);
  const since = actedSince(events, shown, wanted, seat.personId);
  if (since === "the same") return { outcome: "repeated", nomination, stage: found };
  if (nomination.state === "closed" || nomination.state === "draft") {
    return { outcome: "not-under-way", nomination, stage: found };
  }
  const decision = await decisionOver(world)(nomination);
  // A decision that has its number is issued, whoever comes later.
  if (wanted.act === "freeze" && decision?.number !== undefined) {
    return { outcome: "not-under-way", nomination, stage: found };
  }
  const fits = (wanted.act === "freeze") === (nomination.frozen === undefined);
  if (since !== "nothing" || !fits) return { outcome: "stale", nomination, stage: found };
  const next = marked(nomination, found, wanted, { seat, at: clock.now() });
  const mails = await tell(next.after, next.stage ?? found);
  const saved = await nominations.save({
    before: nomination,
    after: next.after,
    listedIn: decision,
    events: [next.event],
    ...(next.stage && { stage: next.stage }),
    mails,
  });
  await mailer.sendWritten(...mails);
  const stage = next.stage ? { ...next.stage, version: next.stage.version + 1 } : found;
  return { outcome: "done", nomination: saved, stage };
};
