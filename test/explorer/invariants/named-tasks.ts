import { taskMessages } from "#functions/home/home.messages.ts";
import { turnMessages } from "#functions/nominations/turn/turn.messages.ts";
import { traceMessages } from "#functions/tracking/trace/trace.messages.ts";
import { stallMessages } from "#functions/work/stalls/stalls.messages.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { blocksDecision, findBlock, isDuplicate } from "#schemas/rules/blocks.rules.ts";
import { readTraceValue } from "#test/support/stated-turns.ts";
import { type Page, textOf } from "../forms/page.ts";
import { openHome, type Task } from "../moves/home.ts";
import type { Browser } from "../world/browser.ts";
import { currentRoles, describePerson, findByAddress, findPerson } from "../world/directory.ts";
import type { World } from "../world/world.ts";
import { sweep } from "./offers.ts";

/** The kinds of task that move a dossier on. `subject` is in such a task's text, and `linkedId` is what its link is for. */
type Expected = { readonly kinds: readonly string[]; readonly subject?: string; readonly linkedId?: string };

type Fault = { readonly key: string; readonly detail: string };
type Trace = ReturnType<typeof readTrace>;
type ReadTasks = (person: Person | undefined) => Promise<readonly Task[]>;

const kindsByStage: Record<StageName, readonly string[]> = {
  "province-review": ["review"],
  appraisal: ["review"],
  "cluster-vote": ["clusterSession", "sessionForLeader", "blocSession", "blocMeeting", "returnedMeeting", "bloc"],
  "council-vote": ["councilSession"],
  dispatch: ["dispatch"],
  decision: ["decision", "sign", "fileCopy", "confirmCopy"],
};

const activeWaits = [
  "review",
  "revision",
  "meeting",
  "vote",
  "dispatch",
  "draft",
  "signature",
  "signed-copy",
  "copy-confirmation",
] as const;

/** Under any other heading, a stage waits for ballots, the public, the system or the removal of an obstacle. */
const activeHeadings = [
  ...activeWaits.map((key) => turnMessages.vi[key]),
  ...Object.values(stallMessages.vi.delays).filter((delay) => delay !== stallMessages.vi.delays.issue),
];

/** A task states either its delay or the deadline that it missed. */
const latePhrases = ["Quá hạn", taskMessages.vi.missed];

/**
 * Compares traces with home pages. Somebody whom a dossier names has its task, and is called late if the dossier is.
 * The person responsible for an interruption's task is named. A task may take one sweep to reach its person.
 */
export async function checkNamedTasks(world: World, administrator: Browser, traces: ReadonlyMap<string, Page>) {
  if ((await findFaults(world, administrator, traces)).length === 0) return;

  await sweep(world);
  const again = new Map<string, Page>();
  for (const [id, { path }] of traces) again.set(id, await administrator.open(path));
  for (const { key, detail } of await findFaults(world, administrator, again))
    world.fail("a dossier names who has its task", key, detail);
}

async function findFaults(world: World, administrator: Browser, traces: ReadonlyMap<string, Page>): Promise<Fault[]> {
  const readTasks = createTaskReader(world);
  // If nobody may act, all holders are named, and the administrators must appoint another.
  const lacksSecondPerson = async () =>
    (await readTasks(administrator.person)).some(({ kind }) => kind === "secondPerson");

  const faults: Fault[] = [];
  for (const [id, page] of traces) {
    const dossier = world.records.find("nomination", id)!;
    const trace = readTrace(world, page);
    const missing = await findMissingTask(world, dossier, trace, readTasks);
    if (missing && !(await lacksSecondPerson())) faults.push(missing);
    faults.push(...(await findUnnamedHolders(world, dossier, trace, readTasks)));
  }
  return faults;
}

async function findMissingTask(
  world: World,
  dossier: Nomination,
  trace: Trace,
  readTasks: ReadTasks,
): Promise<Fault | undefined> {
  const interruptions = listInterruptions(world, dossier);
  const kinds = interruptions.length > 0 ? interruptions.flatMap((one) => one.kinds) : listStageKinds(dossier, trace);
  if (kinds.length === 0 || trace.people.length === 0) return undefined;

  const matches = ({ kind, text }: Task) =>
    kinds.includes(kind) && (!trace.isLate || latePhrases.some((phrase) => text.includes(phrase)));
  for (const person of trace.people) if ((await readTasks(person)).some(matches)) return undefined;

  const names = trace.people.map((person) => describePerson(world, person)).join(" and ");
  const wanted = `${trace.isLate ? "late " : ""}task ${kinds.join(" or ")}`;
  return {
    key: `no task ${kinds[0]}`,
    detail: `${dossier.id} says “${trace.heading}” and names ${names}, without a ${wanted}`,
  };
}

async function findUnnamedHolders(
  world: World,
  dossier: Nomination,
  trace: Trace,
  readTasks: ReadTasks,
): Promise<Fault[]> {
  // A dossier names the people of only one of its interruptions, and not those who take a late refusal over.
  const [only, ...others] = listInterruptions(world, dossier);
  if (!only || others.length > 0 || (dossier.refusal && trace.isLate)) return [];

  const { kinds, subject = "", linkedId } = only;
  const linked = world.records
    .all("link")
    .filter(({ subjectId, purpose }) => subjectId === linkedId && purpose !== "ballot");
  // A desk that has taken over is named as an office.
  const desk = trace.hasDeskTakenOver ? [] : currentRoles(world).filter(({ role }) => role === "desk");
  const ids = new Set([...linked, ...desk].map(({ personId }) => personId));

  const faults: Fault[] = [];
  for (const id of ids.difference(new Set(trace.people.map((person) => person.id)))) {
    const task = (await readTasks(findPerson(world, id))).find(
      ({ kind, text }) => kinds.includes(kind) && text.includes(subject),
    );
    if (task)
      faults.push({
        key: `unnamed ${task.kind}`,
        detail: `${id} has the task “${task.title}”, but is not named on ${dossier.id}`,
      });
  }
  return faults;
}

/** Reads the stored records and not the product's turn, so that an interruption which the turn forgets is found. */
export function listInterruptions({ records }: World, dossier: Nomination): Expected[] {
  const { id, visit, decisionId = "" } = dossier;
  const found = records.find("decision", decisionId);
  const decision = found?.state === "cancelled" ? undefined : found;
  const block = findBlock(dossier);
  if (decision ? blocksDecision(decision, block) : block) return listOwnBlocks(dossier);

  if (dossier.proposedScore) return [{ kinds: ["score", "ownScore"], subject: dossier.nominee.name }];
  // A rival names the confirmers of one of its bloc's corrections.
  if (dossier.state === "in-stage" && dossier.wait?.isPausedForScore) return listBlocCorrections(records, dossier);

  const awardees =
    decision?.awardees.flatMap(({ nominationId }) => records.find("nomination", nominationId) ?? []) ?? [];
  if (decision && awardees.some((one) => blocksDecision(decision, findBlock(one))))
    return [{ kinds: ["blockedDecision"] }];

  return records
    .all("session")
    .filter(({ state, chairDecision, chairWait }) => state === "tied" && !chairDecision && !chairWait?.lapsed)
    .filter(({ candidates }) => candidates.some((one) => one.nominationId === id && one.visit === visit))
    .map((session) => ({ kinds: ["chair"], subject: session.title, linkedId: session.id }));
}

function listBlocCorrections(records: World["records"], { seasonId, clusterId }: Nomination): Expected[] {
  return records
    .all("nomination")
    .filter((one) => one.proposedScore && one.seasonId === seasonId && one.clusterId === clusterId)
    .map(({ nominee }) => ({ kinds: ["score", "ownScore"], subject: nominee.name }));
}

function listOwnBlocks(dossier: Nomination): Expected[] {
  const { objected, frozen, refusal, nominee } = dossier;
  const subject = nominee.name;
  return [
    ...(objected ? [{ kinds: ["objection"], subject }] : []),
    ...(isDuplicate(dossier) ? [{ kinds: ["duplicate"], subject }] : []),
    ...(frozen ? [{ kinds: ["hold", "violation"], subject }] : []),
    ...(refusal ? [{ kinds: ["refusal", "unanswerableRefusal"], subject, linkedId: refusal.proposalId }] : []),
  ];
}

function listStageKinds({ state, route, current }: Nomination, { heading }: Trace): readonly string[] {
  if (heading === stallMessages.vi.kinds.places()) return ["stalled"];
  if (heading === stallMessages.vi.delays.noCluster) return ["cluster"];
  if (!activeHeadings.includes(heading)) return [];
  return state === "returned" ? ["revision"] : kindsByStage[route[current]!.name];
}

function readTrace(world: World, { main }: Page) {
  const { due, passedOn, fallbacks } = traceMessages.vi;
  const addresses = main.querySelectorAll(".trace .contact a[href^='mailto:']").map((link) => textOf(link));
  return {
    heading: textOf(main.querySelector("#trace")),
    people: addresses.flatMap((address) => findByAddress(world, address) ?? []),
    isLate: /quá hạn/iu.test(readTraceValue(main, due)?.text ?? ""),
    hasDeskTakenOver: readTraceValue(main, passedOn)?.text.includes(fallbacks.desk) === true,
  };
}

/** Opens each person's home page at most once. */
function createTaskReader(world: World): ReadTasks {
  const tasksById = new Map<string, readonly Task[]>();
  return async (person) => {
    const browser = person && (await world.browsers.signIn(person));
    if (!browser) return [];

    const tasks = tasksById.get(person.id) ?? (await openHome(world, browser)).tasks;
    tasksById.set(person.id, tasks);
    return tasks;
  };
}
