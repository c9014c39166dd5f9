import { setTimeout as sleep } from "node:timers/promises";
import type { Step } from "../moves/step.ts";
import type { Change } from "../world/records.ts";
import type { World } from "../world/world.ts";
import { watchBegunTasks } from "./begun-tasks.ts";
import { checkChosen } from "./chosen.ts";
import { checkCounters } from "./counts.ts";
import { verifyRecords, watchDocuments } from "./documents.ts";
import { checkDuplicates } from "./duplicates.ts";
import { watchEmails } from "./emails.ts";
import { checkEndings } from "./endings.ts";
import { watchErrors } from "./errors.ts";
import { checkPrintedNames, checkRewordedLines } from "./names.ts";
import { checkLostAwards, checkPlaceNotices, watchLostTasks } from "./notices.ts";
import { watchPapers } from "./papers.ts";
import { watchPlaces } from "./places.ts";
import { checkOpenQuestions } from "./requests.ts";
import { watchScores } from "./scores.ts";
import { checkEndedSeats } from "./seats.ts";
import { watchConfirmations } from "./second-person.ts";
import { checkSignerLinks } from "./signers.ts";
import { checkStandings } from "./standings.ts";
import { checkTurns } from "./turns.ts";
import { checkUploads } from "./uploads.ts";
import { checkVerdicts } from "./verdicts.ts";
import { checkVoteDisclosure } from "./vote-disclosure.ts";

/** The host writes its log a quarter of a second late. */
const logDelayMs = 300;

/** The words by which a step or a failure can refer to a record or to its nominees. */
function listNames({ kind, before, after }: Change): string[] {
  if (kind === "person") return [after.id, after.email, before?.email ?? after.email];
  if (kind === "role") return [after.personId, `${after.role}@${after.organisationId}`];
  if (kind === "calendar") return [kind];
  if (kind === "scale") return [after.clusterId];
  if (kind === "opinion") return [after.sessionId];
  if (!("id" in after)) return [];
  const listed =
    "entries" in after
      ? after.entries
      : kind === "session"
        ? after.candidates
        : kind === "decision"
          ? after.awardees
          : [];
  return [after.id, ...listed.flatMap(({ nominationId }) => nominationId ?? [])];
}

/** Groups the invariants by how often they are checked. Each reports to `world.fail`. */
export function watchInvariants(world: World) {
  const { host, records } = world;
  const checkEmails = watchEmails(world);
  const checkConfirmations = watchConfirmations(world);
  const checkLostTasks = watchLostTasks(world);
  const checkPapers = watchPapers(world);
  const checkPlaces = watchPlaces(world);
  const checkScores = watchScores(world);
  const checkDocuments = watchDocuments(world);
  const checkErrors = watchErrors(world);
  const begunTasks = watchBegunTasks(world);
  const changedInStep = new Set<string>();
  const unverified = new Set<string>();
  const touched: string[] = [];

  return {
    /** Names the records that have changed since the last call, apart from files, links, emails and stalls. */
    takeTouched: () => [...new Set(touched.splice(0))],
    afterAction: async (actorId: string | undefined) => {
      const changes = await records.refresh(host);
      for (const change of changes) {
        const { kind, after } = change;
        if (kind === "file" || kind === "link" || kind === "mail" || kind === "stage" || kind === "stall") continue;
        touched.push(...listNames(change));
        if (kind === "nomination" || kind === "session" || kind === "decision") changedInStep.add(after.id);
      }
      begunTasks.note(changes);
      checkCounters(world);
      checkEndings(world, changes);
      checkChosen(world, changes);
      checkVerdicts(world, changes);
      checkEndedSeats(world, changes);
      checkDuplicates(world, changes);
      checkPapers(changes);
      checkPrintedNames(world, changes);
      checkRewordedLines(world, changes);
      checkConfirmations(changes, actorId);
      checkLostTasks(changes, actorId);
      checkLostAwards(world, changes, actorId);
      checkPlaceNotices(world, changes);
      checkPlaces(changes, await checkEmails(changes));
      await checkScores(changes);
      await checkVoteDisclosure(world, changes);
    },
    /** Verification reads every checkpoint, so ordinary work waits for the next roll call. */
    afterStep: async (step: Step) => {
      const { move, disturbance } = step;
      if (step.move === "wait" && step.hours >= 1) checkSignerLinks(world);
      if (disturbance === undefined) for (const id of changedInStep) unverified.add(id);
      else await verifyRecords(world, [...changedInStep]);
      await checkTurns(world, changedInStep, move === "wait");
      changedInStep.clear();
      world.postedRoutes.clear();
      await checkUploads(world);
      await begunTasks.check({ isRollCall: move === "roll-call", isDisturbance: disturbance !== undefined });
      if (move === "roll-call") {
        await verifyRecords(world, [...unverified, "seats"]);
        unverified.clear();
        await checkOpenQuestions(world);
        checkStandings(world);
      }
      await checkDocuments(move === "roll-call" ? "all" : "new");
      checkErrors();
    },
    atEnd: async () => {
      const all = (["nomination", "session", "decision"] as const).flatMap((kind) =>
        records.all(kind).map(({ id }) => id),
      );
      await verifyRecords(world, [...all, "seats", "decisions"]);
      checkStandings(world);
      await checkDocuments("all");
      await sleep(logDelayMs);
      checkErrors();
    },
  };
}
