import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { Seat } from "../../../schemas/registry.ts";
import { SweepDeadlinesInput, SweepDeadlinesOutput } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { log } from "../../platform/logger.ts";
import { after } from "../../../schemas/values/dates.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { step } from "../../platform/step.ts";
import { tellHolders, tellReaders } from "../../nominations/tell-today.ts";
import { urgencyOf } from "../../nominations/waiting/waiting.rules.ts";
import type { World } from "../../ports/deps.ts";
import type { Run } from "../../ports/workflows.ts";
import { seatKey } from "../desk.rules.ts";
import { healNomination, type Healed, type Standing } from "../heal-nomination.ts";
import { countStandings } from "./count-standings.ts";
import { followMergers } from "./follow-mergers.ts";
import { healDecisions, healSessions } from "./heal.ts";
import { noteStalls } from "./note-stalls.ts";
import { passToCluster } from "./pass-to-cluster.ts";
import { remindOfPledges, remindOfUnits } from "./registry-reminders.ts";
import { stillWanted } from "./still-wanted.ts";
import { sweepSteps } from "./sweep-steps.ts";

/** How long one run looks at nominations; the next one goes on from there. */
const secondsOfNominations = 120;

const desk: Seat = { role: "desk", organisationId: nationalAllianceId };

/** How long one run may write on what came as a spreadsheet. */
const secondsOfLists = 60;

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.mailRecords,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.registrySheets,
  providers.seatChanges,
  providers.sessions,
  providers.stalls,
  providers.standings,
];

/**
 * Reminds of what is nearly due or overdue, and brings records and workflows together again. Never
 * answers for anybody; one that cannot be helped does not stop the others. Safe to repeat. What all
 * of them need is read together, and a run that has no time left lets the next one go on.
 */
export const sweepDeadlines =
  (world: DepsFrom<typeof dependencies>) => async (): Promise<SweepDeadlinesOutput> => {
    const steps = sweepSteps();
    const { attempt } = steps;
    // An accepted spreadsheet whose upload request ended before all rows were written.
    await attempt("Write registry sheets", () => world.registrySheets.writeOn(secondsOfLists));
    // Early, because a link that someone is waiting for matters more than a reminder.
    const mails = await attempt("Send waiting emails", () =>
      world.mailer.sendWaiting(stillWanted(world)),
    );
    const applyMergers = await followMergers(world)(steps);
    const unfinished = await world.sessions.unfinished();
    const units = await attempt("Remind of join requests", () => remindOfUnits(world, steps));
    const pledges = await attempt("Remind of pledges", () => remindOfPledges(world));
    const pass = passToCluster(world, unfinished);
    // Without this list, a failed workflow is still found once it leaves something undone.
    const gaveUp = await attempt("List failed workflows", () =>
      world.executions.gaveUp("nomination"),
    );
    await attempt("Reconcile undelivered emails", () => world.mailRecords.makeGood());
    const note = await attempt("Load stalls", () => noteStalls(world)(unfinished));
    const outcomes: (Healed | undefined)[] = [];
    // The desk may have to act on what others hold.
    const holding = new Map([[seatKey(desk), desk]]);
    const ends = after(world.clock.now(), secondsOfNominations);
    const counting = countStandings(world);
    const reconcile = async (standing: Standing): Promise<Healed> => {
      const healed = await healNomination(world)(standing);
      const passed = healed === "sound" ? await pass(standing) : undefined;
      const holder = passed ?? toldOf(standing, world.clock.now());
      if (holder) holding.set(seatKey(holder), holder);
      return healed;
    };
    await world.nominations.sweep(async (part, place) => {
      await attempt("Count waiting nominations", () => counting.see(part, place));
      const mine = await standingsOf(world, await applyMergers(part), gaveUp ?? (() => false));
      const done = await fewAtOnce(mine, (standing) =>
        attempt("Reconcile nomination", () => reconcile(standing), standing.nomination.id),
      );
      outcomes.push(...done);
      const looked = mine.map(({ nomination, stage }, at) => ({
        nomination,
        stage,
        adrift: done[at] === undefined || (done[at] === "restarted" && isOftenAnew(nomination)),
      }));
      if (note) await attempt("Record stalls", () => note(looked));
      return world.clock.now() > ends;
    });
    await attempt("Store waiting counts", counting.keep);
    // Each person gets one email for everything, so this comes after all nominations have moved.
    const holders = await fewAtOnce([...holding.values()], (seat) =>
      attempt(`Notify ${seat.role}`, () => tellHolders(world)(seat), seat.organisationId),
    );
    const readers = await attempt("Notify readers", tellReaders(world));
    const count = (outcome: Healed) => outcomes.filter((one) => one === outcome).length;
    const reminders = [units, pledges, ...holders, readers];
    const totals = {
      looked: outcomes.length,
      reminded: reminders.reduce<number>((sum, sent) => sum + (sent ?? 0), 0),
      resumed: count("resumed"),
      started: count("started"),
      restarted: count("restarted"),
      sessions: await healSessions(world)(steps),
      decisions: await healDecisions(world)(steps),
      mails: mails ?? 0,
    };
    const failures = steps.failureCount();
    log(failures > 0 ? "warn" : "info", "Sweep totals", { ...totals, failures });
    return { ...totals, failed: failures };
  };

/** A workflow that gives up again and again does not mend by being started once more. */
const isOftenAnew = ({ runs = 1 }: Nomination): boolean => runs > 2;

/** Who may have to be told of a wait. Of a return the cooperative knows, until it is nearly due. */
const toldOf = ({ nomination, stage }: Standing, now: Instant): Seat | undefined => {
  if (!stage || stage.answer || stage.kind === "signature") return undefined;
  const knows = stage.kind === "revision" && urgencyOf({ nomination, stage }, now) === "open";
  return knows ? undefined : stage.holder;
};

const standingsOf = async (
  { nominations }: Pick<World, "nominations">,
  open: readonly Nomination[],
  gaveUp: (record: Run) => boolean,
): Promise<Standing[]> => {
  const stages = await nominations.stagesOf(open);
  const stageOf = new Map(stages.map((stage) => [`${stage.nominationId} ${stage.visit}`, stage]));
  return open.map((nomination) => ({
    nomination,
    stage: stageOf.get(`${nomination.id} ${nomination.visit}`),
    gaveUp: gaveUp(nomination),
  }));
};

export const handler = step({
  name: "sweep-deadlines",
  input: SweepDeadlinesInput,
  output: SweepDeadlinesOutput,
  run: inject(dependencies, sweepDeadlines),
});
