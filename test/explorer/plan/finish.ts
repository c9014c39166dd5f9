import { listStuck, listUnfinished, listWithoutBloc } from "../invariants/finished.ts";
import { checkOpenQuestions } from "../invariants/requests.ts";
import { openHome, standingKinds } from "../moves/home.ts";
import type { Move } from "../moves/step.ts";
import { currentRoles, findPerson, groupOf, seatHolders, successorOf } from "../world/directory.ts";
import { needsLink } from "../world/routes.ts";
import type { World } from "../world/world.ts";
import { joinAnyBloc } from "./disturbances/of-registry.ts";
import { approval } from "./disturbances/target.ts";
import { administrator, desk, send, visit } from "./scenes.ts";
import { listWaiting } from "./waiting.ts";

/** Far fewer than the 200 working days after which an unanswered stage lapses. */
const maxDays = 75;
const maxRounds = 24;
const maxTasksPerRound = 12;
const recentEmails = 60;

/** One person does these, and only once the work itself has come to a halt. */
const chasingKinds = new Set(["overdue", "turnout", "stalled", "takeOver", "silentReviewer"]);

const skippedKinds = new Set([...standingKinds, "draft", "report", "facts", "refusedJoin"]);

/** Yields what people do once the disturbances have stopped, and then reports what is still stuck. */
export async function* planFinish(world: World): AsyncGenerator<Move> {
  await checkOpenQuestions(world);
  for (const { id, frozen, state } of world.records.all("nomination"))
    if (frozen && state !== "closed") {
      const who = findPerson(world, desk) ? desk : administrator;
      yield visit(who, `/desk/nominations/${id}/freeze`, { goal: "/desk/nominations/{id}/freeze" });
    }
  // Drafts need not finish, but one that was disturbed shows its faults only when it is submitted.
  for (const { id, kind } of listWaiting(world))
    if (kind === "draft" && world.aimed.has(id)) yield { move: "submit", nomination: id };
  const lastDay = world.today(maxDays);
  const describe = () => JSON.stringify(listUnfinished(world).map(({ id, state }) => id + state));
  let readCount = Math.max(0, world.emails.length - recentEmails);
  let idleRounds = 0;
  const ballots = new Set<string>();
  for (let round = 0; round < maxRounds && world.today() < lastDay; round += 1) {
    if (listUnfinished(world).length === 0) return;
    if (idleRounds > 1 && (await listStuck(world)).length === 0) return;
    const before = describe();
    if (round % 3 === 0) yield* fillVacancies(world);
    yield* doTasks(world, { round, idleRounds }, ballots);
    // Some people have no account, and so no home page.
    const accounts = new Set(seatHolders(world).map(({ email }) => email));
    for (const { to, subject, links } of world.emails.slice(readCount)) {
      const link = links.find(({ route }) => needsLink(route))?.route;
      if (link !== undefined && !accounts.has(to)) yield { move: "email", to, subject, link, isDutiful: true };
    }
    readCount = world.emails.length;
    idleRounds = describe() === before ? idleRounds + 1 : 0;
    yield { move: "wait", hours: idleRounds === 0 ? 2 : 48 * Math.min(idleRounds, 4) };
  }
  for (const waiting of await listStuck(world))
    world.fail(
      "everything finishes",
      `${waiting.kind}: ${waiting.state}`,
      `The ${waiting.kind} ${waiting.id} is still “${waiting.state}” on ${world.today()}, and is not listed as stalled`,
    );
}

async function* doTasks(
  world: World,
  { round, idleRounds }: { round: number; idleRounds: number },
  ballots: Set<string>,
): AsyncGenerator<Move> {
  const chased = new Set<string>();
  for (const person of seatHolders(world)) {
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
      done.add(next.title);
      chased.add(next.title);
      if (next.kind === "bloc") yield* assignBlocs(world);
      if (next.kind !== "ballot") {
        // A bloc without enough voters or places can only meet.
        const meets = next.kind === "blocSession" && round % 2 === 1;
        const { kind, title } = next;
        const goal = meets && { goal: "/meetings/new" };
        yield { move: "task", who: person.id, kind, title, isDutiful: true, ...goal };
        continue;
      }
      // The task stays after voting, and one row stands for all of a voter's sessions.
      const seats = currentRoles(world).filter(({ personId }) => personId === person.id);
      for (const { id, round: voteRound, state, electorate } of world.records.all("session")) {
        const ballot = `${person.id} ${id} ${voteRound}`;
        const mayBeVoter = electorate.some(
          ({ personId, role, organisationId }) =>
            personId === person.id ||
            seats.some((seat) => seat.role === role && seat.organisationId === successorOf(world, organisationId)),
        );
        if (state !== "open" || !mayBeVoter || ballots.has(ballot)) continue;
        ballots.add(ballot);
        yield visit(person.id, `/sessions/${id}`, { goal: "/sessions/{id}/ballot" });
      }
    }
  }
}

/** A vacancy would otherwise excuse its dossiers, and hide what goes wrong after it is filled. */
function* fillVacancies(world: World): Generator<Move> {
  for (const seat of new Set(listUnfinished(world).flatMap(({ holders }) => holders))) {
    const [role = "", organisationId] = seat.split("@");
    if (!world.records.find("organisation", organisationId) || findPerson(world, seat)) continue;
    yield send(administrator, `/registry/organisations/${organisationId}/people?role=${role}`);
    yield approval;
  }
}

function* assignBlocs(world: World): Generator<Move> {
  for (const { ownerId, allianceId } of listWithoutBloc(world))
    for (const move of joinAnyBloc(world, ownerId, allianceId)) if (!groupOf(world, ownerId)) yield move;
}
