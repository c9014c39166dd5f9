import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { SubmissionEntry } from "#schemas/submissions/province-submission.ts";
import { byId, type Chooser } from "../chooser.ts";
import { checkFinished, hasNoBlocLeft, listUnfinished, listWithoutBloc } from "../invariants/finished.ts";
import { watchLapses } from "../invariants/lapses.ts";
import { checkOpenQuestions } from "../invariants/requests.ts";
import { openHome, standingKinds } from "../moves/home.ts";
import type { Intent, Move } from "../moves/step.ts";
import { currentRoles, seatHolders, successorOf } from "../world/directory.ts";
import { needsLink } from "../world/routes.ts";
import type { World } from "../world/world.ts";
import { correctedScore, visit } from "./scenes.ts";
import { endGoneAdministrator, isFutileDraft, loseHolder, markUnfitDossier, planAwardRefusal } from "./setbacks.ts";
import { askOperator, meetInSmallClusters, remedyStalls } from "./stalls.ts";
import { listWaiting } from "./waiting.ts";

/** Far fewer than the 200 working days after which an unanswered stage lapses. */
const maxDays = 120;
/** After these rounds, days pass in spite of any progress, so that work which goes in circles reaches the last day. */
const maxBriskRounds = 40;
const maxTasksPerRound = 12;
const recentEmails = 60;

/** One person does these, and only once the work itself has come to a halt. */
const chasingKinds = new Set([
  "overdue",
  "turnout",
  "stalled",
  "takeOver",
  "silentReviewer",
  "ownScore",
  "lateRefusal",
  "unanswerableRefusal",
]);

const skippedKinds = new Set([...standingKinds, "draft", "report", "facts", "refusedJoin"]);

/** Yields what people do once the disturbances have stopped, and then reports what is still stuck. */
export async function* planFinish(world: World, chooser: Chooser): AsyncGenerator<Move> {
  await checkOpenQuestions(world);
  // Drafts need not finish, but one that was disturbed shows its faults only when it is submitted.
  for (const { id, kind } of listWaiting(world))
    if (kind === "draft" && world.aimed.has(id)) yield { move: "submit", nomination: id };
  yield* loseHolder(world, chooser);
  const lastDay = world.today(maxDays);
  const waitingIds = new Set(listWaiting(world).map(({ id }) => id));
  let readCount = Math.max(0, world.emails.length - recentEmails);
  let idleRounds = 0;
  const ballots = new Set<string>();
  for (let round = 0; world.today() < lastDay; round += 1) {
    if (listUnfinished(world).length === 0) break;
    const before = describeProgress(world, waitingIds);
    yield* doTasks(world, { chooser, round, idleRounds }, ballots);
    if (idleRounds > 0 && idleRounds % 2 === 0) yield* remedyStalls(world);
    if (idleRounds > 2) yield* askOperator(world);
    if (idleRounds > 4) yield* meetInSmallClusters(world);
    // Some people have no account, and so no home page.
    const accounts = new Set([...seatHolders(world).map(({ email }) => email), world.setbacks.gone?.email]);
    for (const { to, subject, links } of world.emails.slice(readCount)) {
      const link = links.find(({ route }) => needsLink(route))?.route;
      if (link !== undefined && !accounts.has(to)) yield { move: "email", to, subject, link, isDutiful: true };
    }
    readCount = world.emails.length;
    const hasProgressed = describeProgress(world, waitingIds) !== before;
    idleRounds = hasProgressed && round < maxBriskRounds ? 0 : idleRounds + 1;
    const checkLapses = await watchLapses(world);
    yield { move: "wait", hours: idleRounds === 0 ? 2 : 48 * Math.min(idleRounds, 4) };
    checkLapses();
  }
  checkFinished(world);
}

/** Describes the work that was waiting, and the records that it needs in order to end. */
function describeProgress(world: World, waitingIds: ReadonlySet<string>): string {
  const counted = listUnfinished(world).filter((one) => {
    const wasWaiting = [one.id, ...one.nominationIds].some((id) => waitingIds.has(id));
    const entry = world.records.find("earlierAward", one.id);
    const isLineOfAnswer = (entry?.source ?? entry?.listed) !== undefined;
    // A proposal is the remedy of a stall, and would lapse during a long wait.
    return (wasWaiting || isLineOfAnswer || one.kind === "proposal") && !isFutileDraft(world, one);
  });
  return JSON.stringify(counted.map(({ id, state }) => id + state));
}

async function* doTasks(
  world: World,
  { chooser, round, idleRounds }: { chooser: Chooser; round: number; idleRounds: number },
  ballots: Set<string>,
): AsyncGenerator<Move> {
  const chased = new Set<string>();
  const present = seatHolders(world).filter(({ id }) => id !== world.setbacks.gone?.id);
  // The order changes, so that the same person does not always do the chasing.
  for (const person of chooser.order(`round ${round}`, present, byId)) {
    const done = new Set<string>();
    while (done.size < maxTasksPerRound) {
      const browser = await world.browsers.signIn(person);
      const tasks = browser ? (await openHome(world, browser)).tasks : [];
      const next = tasks.find(
        ({ kind, title }) =>
          !done.has(title) &&
          !skippedKinds.has(kind) &&
          (!chasingKinds.has(kind) || (idleRounds > 0 && !chased.has(title))),
      );
      if (!next) break;
      const { kind, title } = next;
      done.add(title);
      chased.add(title);
      if (kind === "ballot") {
        yield* castBallots(world, person.id, ballots);
        continue;
      }
      const task = { move: "task", who: person.id, kind, title, isDutiful: true } as const;
      if (kind === "sign") markUnfitDossier(world, chooser);
      if (kind === "decision") yield* planAwardRefusal(world, task);
      if (kind === "stalled") yield* endWithoutFlag(world, task);
      if ((kind === "stalled" || kind === "overdue") && idleRounds > 2) yield* endWithoutCluster(world, task);
      if (kind === "noPlace") {
        yield { ...task, goal: "/desk/nominations/{id}/refuse", sending: "once" };
        continue;
      }
      if (kind === "score") yield { ...task, goal: "/nominations/{id}/correct-score", fields: correctedScore };
      if (kind === "unanswerableRefusal" && idleRounds > 2) yield* endGoneAdministrator(world);
      if (kind === "bloc") yield* endWithoutBloc(world, person.id);
      if (kind === "dispatch") {
        if (idleRounds > 2) yield* endSecondProposals(world, person.id);
        yield* dispatchDossiers(world, task);
        continue;
      }
      if (kind === "answer") {
        yield { ...task, toward: listUnansweredPaperPaths(world) };
        continue;
      }
      if (kind === "earlierAward" && idleRounds > 0) yield { ...task, ...refusingEntry };
      if (kind === "renumbering" && idleRounds > 2) yield { ...task, ...droppingNumber };
      // A bloc or cluster without enough voters can only meet.
      const mayMeet =
        ["blocSession", "returnedMeeting"].includes(kind) || (kind === "clusterSession" && idleRounds > 2);
      const goal = mayMeet && round % 2 === 1 ? "/meetings/new" : goals[kind];
      yield { ...task, ...(goal !== undefined && { goal }), ...(kind === "hold" && { toward: listHoldPaths(world) }) };
    }
  }
}

/** A dutiful person avoids the refusal, but it is the task's remedy once a cluster has no flag left. */
function* endWithoutFlag({ records }: World, task: Extract<Move, { move: "task" }>): Generator<Move> {
  for (const { id, state, wait } of records.all("nomination")) {
    if (state !== "in-stage" || wait?.voteObstacle !== "places") continue;
    const toward = [`/nominations/${id}`, `/desk/nominations/${id}/refuse`];
    yield { ...task, toward, goal: "/desk/nominations/{id}/refuse", sending: "once" };
  }
}

/** The same holds once the desk has failed for some time to find the dossier a cluster. */
function* endWithoutCluster({ records }: World, task: Extract<Move, { move: "task" }>): Generator<Move> {
  for (const { stall } of records.all("stall")) {
    const id = stall?.kind === "no-cluster" ? stall.nominationId : undefined;
    if (records.find("nomination", id)?.state !== "in-stage") continue;
    const toward = [`/nominations/${id}`, `/desk/nominations/${id}/refuse`];
    yield { ...task, toward, goal: "/desk/nominations/{id}/refuse", sending: "once" };
  }
}

/** The task's row links the refusal. */
function* endWithoutBloc(world: World, who: string): Generator<Move> {
  for (const { id } of listWithoutBloc(world).filter((one) => hasNoBlocLeft(world, one.id)))
    yield visit(who, "/", {
      toward: [`/desk/nominations/${id}/refuse`],
      goal: "/desk/nominations/{id}/refuse",
      sending: "once",
    });
}

/**
 * A paper refuses to propose a unit twice for the certificate: as a flag's runner-up, and by a dossier of its own. Its
 * error names this remedy.
 */
function* endSecondProposals(world: World, who: string): Generator<Move> {
  for (const dossier of world.records.all("nomination")) {
    if (!awaitsDispatch(dossier) || dossier.refusal || !isSecondProposal(world, dossier)) continue;
    const { id, award } = dossier;
    // A bloc's choice takes two people to refuse. The reviewer rejects any other dossier in its review.
    const remedy: Intent =
      award === "FLAG_PROVINCE"
        ? { toward: [`/desk/nominations/${id}/refuse`], goal: "/desk/nominations/{id}/refuse", sending: "once" }
        : { goal: "/open", fields: { subject: [id], answer: ["reject"] } };
    yield visit(who, `/nominations/${id}`, remedy);
  }
}

/** The flag's dossier gives way, unless a paper has already proposed it for the certificate. */
function isSecondProposal({ records }: World, { award, ownerId, seasonId }: Nomination): boolean {
  const ofUnit = records.all("nomination").filter((one) => one.ownerId === ownerId && one.seasonId === seasonId);
  if (award === "FLAG_PROVINCE") return ofUnit.some((one) => one.award === "MERIT_PROVINCE" && one.state !== "draft");
  if (award !== "MERIT_PROVINCE") return false;

  const flagIds = new Set(ofUnit.filter((one) => one.award === "FLAG_PROVINCE").map(({ id }) => id));
  const sentEntries = records.all("submission").flatMap(({ issue, entries }) => (issue ? entries : []));
  return sentEntries.some((entry) => entry.award === award && flagIds.has(entry.nominationId ?? ""));
}

const awaitsDispatch = (dossier: Nomination | undefined): boolean =>
  dossier?.state === "in-stage" && dossier.route[dossier.current]?.name === "dispatch";

/** Sends each paper that is already drawn. If the task remains, draws a new paper and sends it. */
function* dispatchDossiers(world: World, task: Extract<Move, { move: "task" }>): Generator<Move> {
  for (const path of listDrawnPaperPaths(world, task.who))
    yield { ...task, toward: [path], goal: "/submissions/{id}", fields: { how: ["scan"] } };
  // Only the page of an outdated paper links the form that replaces it.
  yield { ...task, toward: ["/submissions", ...listDrawnPaperPaths(world, task.who)], goal: "/submissions" };
}

/** Lists the unsent papers of a person's alliances that were drawn for a dossier which still awaits its dispatch. */
function listDrawnPaperPaths(world: World, who: string): string[] {
  const { records } = world;
  const seats = currentRoles(world).filter(({ personId }) => personId === who);
  const isWaiting = ({ nominationId }: SubmissionEntry) => awaitsDispatch(records.find("nomination", nominationId));
  return records
    .all("submission")
    .filter(({ state, entries }) => state === "drawn" && entries.some(isWaiting))
    .filter(({ allianceId }) => seats.some(({ organisationId }) => organisationId === successorOf(world, allianceId)))
    .map(({ id }) => `/submissions/${id}`);
}

/** Several papers share one task, which leads to a page that also offers to draw another. */
const listUnansweredPaperPaths = (world: World): string[] =>
  listWaiting(world)
    .filter(({ kind, state }) => kind === "submission" && state === "proposal issued")
    .map(({ id }) => `/submissions/${id}`);

/** An entry that repeats a recorded award cannot be confirmed. */
const refusingEntry = { goal: "/earlier-awards/{id}", fields: { reason: ["Đã ghi nhận trước đó (mẫu)."] } };

/** A number that another paper has taken in the meantime cannot be confirmed. */
const droppingNumber = { goal: "/submissions/{id}", fields: { why: ["Số này đã được dùng (mẫu)."] } };

/** The form that ends a task whose page offers many. */
const goals: Readonly<Record<string, string>> = {
  bloc: "/blocs/{year}/{bloc}",
  clusterConference: "/meetings/new",
  unanswerableRefusal: "/registry/proposals/{proposal}",
};

/** Several holds share one task, which leads to the board. */
const listHoldPaths = ({ records }: World): string[] =>
  records
    .all("nomination")
    .filter(({ frozen, state }) => frozen && state !== "closed")
    .flatMap(({ id }) => [`/nominations/${id}`, `/desk/nominations/${id}/freeze`]);

/** The task stays after voting, and one row stands for all of a voter's sessions. */
function* castBallots(world: World, voterId: string, ballots: Set<string>): Generator<Move> {
  const seats = currentRoles(world).filter(({ personId }) => personId === voterId);
  for (const { id, round, state, electorate } of world.records.all("session")) {
    const ballot = `${voterId} ${id} ${round}`;
    const mayBeVoter = electorate.some(
      ({ personId, role, organisationId }) =>
        personId === voterId ||
        seats.some((seat) => seat.role === role && seat.organisationId === successorOf(world, organisationId)),
    );
    if (state !== "open" || !mayBeVoter || ballots.has(ballot)) continue;
    ballots.add(ballot);
    yield visit(voterId, `/sessions/${id}`, { goal: "/sessions/{id}/ballot" });
  }
}
