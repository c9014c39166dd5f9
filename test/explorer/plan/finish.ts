import { byId, type Chooser } from "../chooser.ts";
import { checkFinished, hasNoBlocLeft, listUnfinished, listWithoutBloc } from "../invariants/finished.ts";
import { watchLapses } from "../invariants/lapses.ts";
import { checkOpenQuestions } from "../invariants/requests.ts";
import { openHome, standingKinds } from "../moves/home.ts";
import { isStalled } from "../moves/remedies.ts";
import type { Move } from "../moves/step.ts";
import { currentRoles, seatHolders, successorOf } from "../world/directory.ts";
import { needsLink } from "../world/routes.ts";
import type { World } from "../world/world.ts";
import { visit } from "./scenes.ts";
import { isFutileDraft, loseHolder, markUnfitDossier, planAwardRefusal } from "./setbacks.ts";
import { listWaiting } from "./waiting.ts";

/** Far fewer than the 200 working days after which an unanswered stage lapses. */
const maxDays = 120;
const maxRounds = 40;
const maxTasksPerRound = 12;
const recentEmails = 60;

/** One person does these, and only once the work itself has come to a halt. */
const chasingKinds = new Set([
  "overdue",
  "turnout",
  "stalled",
  "takeOver",
  "silentReviewer",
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
  const describe = () =>
    JSON.stringify(listUnfinished(world).flatMap((one) => (isFutileDraft(world, one) ? [] : one.id + one.state)));
  let readCount = Math.max(0, world.emails.length - recentEmails);
  let idleRounds = 0;
  const ballots = new Set<string>();
  for (let round = 0; round < maxRounds && world.today() < lastDay; round += 1) {
    if (listUnfinished(world).length === 0) break;
    const before = describe();
    yield* doTasks(world, { chooser, round, idleRounds }, ballots);
    if (idleRounds > 0 && idleRounds % 2 === 0) yield* remedyStalls(world);
    // Some people have no account, and so no home page.
    const accounts = new Set([...seatHolders(world).map(({ email }) => email), world.setbacks.gone?.email]);
    for (const { to, subject, links } of world.emails.slice(readCount)) {
      const link = links.find(({ route }) => needsLink(route))?.route;
      if (link !== undefined && !accounts.has(to)) yield { move: "email", to, subject, link, isDutiful: true };
    }
    readCount = world.emails.length;
    idleRounds = describe() === before ? idleRounds + 1 : 0;
    const checkLapses = await watchLapses(world);
    yield { move: "wait", hours: idleRounds === 0 ? 2 : 48 * Math.min(idleRounds, 4) };
    checkLapses();
  }
  checkFinished(world);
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
      if (kind === "bloc") yield* endWithoutBloc(world, person.id);
      if (kind === "dispatch" && idleRounds > 2) yield* endSecondProposals(world, person.id);
      if (kind === "earlierAward" && idleRounds > 0) yield { ...task, ...refusingEntry };
      // A bloc or cluster without enough voters can only meet.
      const mayMeet = kind === "blocSession" || (kind === "clusterSession" && idleRounds > 2);
      const goal = mayMeet && round % 2 === 1 ? "/meetings/new" : goals[kind];
      yield { ...task, ...(goal !== undefined && { goal }), ...(kind === "hold" && { toward: listHoldPaths(world) }) };
    }
  }
}

/** Once the tasks bring no progress, the desk and an administrator open each stalled dossier. */
function* remedyStalls(world: World): Generator<Move> {
  const present = currentRoles(world).filter(({ personId }) => personId !== world.setbacks.gone?.id);
  const people = ["administrator", "desk"].flatMap((wanted) => present.find(({ role }) => role === wanted) ?? []);
  // One remedy helps all that wait for the same seat for the same reason.
  const causes = Map.groupBy(
    world.records.all("stall").flatMap(({ stall }) => (stall && isStalled({ world }, stall.nominationId) ? stall : [])),
    ({ kind, nominationId }) => JSON.stringify([kind, world.records.find("nomination", nominationId)?.holder]),
  );
  for (const [first] of causes.values())
    for (const { personId } of people) yield { move: "remedy", who: personId, nomination: first!.nominationId };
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

/** A paper refuses a flag's runner-up who has a dossier for the certificate too, and its error names this remedy. */
function* endSecondProposals({ records }: World, who: string): Generator<Move> {
  const all = records.all("nomination");
  for (const { id, award, ownerId, seasonId, state, route, current, refusal } of all) {
    if (award !== "FLAG_PROVINCE" || state !== "in-stage" || route[current]?.name !== "dispatch" || refusal) continue;
    const isSecond = all.some(
      (other) =>
        other.award === "MERIT_PROVINCE" &&
        other.ownerId === ownerId &&
        other.seasonId === seasonId &&
        other.state !== "draft",
    );
    if (!isSecond) continue;
    const toward = [`/desk/nominations/${id}/refuse`];
    yield visit(who, `/nominations/${id}`, { toward, goal: "/desk/nominations/{id}/refuse", sending: "once" });
  }
}

/** An entry that repeats a recorded award cannot be confirmed. */
const refusingEntry = { goal: "/earlier-awards/{id}", fields: { reason: ["Đã ghi nhận trước đó (mẫu)."] } };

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
