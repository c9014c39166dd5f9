import { byId, type Chooser } from "../chooser.ts";
import { openHome, standingKinds } from "../moves/home.ts";
import type { Intent, Move } from "../moves/step.ts";
import { findPerson, seatHolders } from "../world/directory.ts";
import { needsLink } from "../world/routes.ts";
import type { World } from "../world/world.ts";
import { planDisturbance, planFirstDisturbance } from "./disturbances/aim.ts";
import { planLeastReached } from "./least-reached.ts";
import { planLongList, planScene, sceneNames } from "./scenes.ts";
import { listWaiting } from "./waiting.ts";

/*
 * Once in 100 episodes there is a roll call: everybody opens their home page and each of its tasks.
 * Of the people who have only standing offers, such as an open season, three in ten open those too.
 */

const rollCallEvery = 100;
const maxHomesTried = 6;
const recentEmails = 25;

type Planner = (world: World, chooser: Chooser) => Move[] | Promise<Move[]>;

const chooseManner = (chooser: Chooser): Intent => ({
  isDutiful: chooser.chance("dutiful", 0.55),
  ...(chooser.chance("resent", 0.2) && {
    sending: chooser.pick("sending", ["twice", "later", "again-later"] as const)!,
  }),
});

/** A ballot stays on the home page after it is cast. Only the email that confirms it tells. */
function hasVoted({ records }: World, personId: string): boolean {
  const receipts = records.all("mail").filter((mail) => mail.kind === "ballot-receipt" && mail.personId === personId);
  const own = records
    .all("session")
    .filter(({ state, electorate }) => state === "open" && electorate.some((voter) => voter.personId === personId));
  return own.length > 0 && own.every(({ id, round }) => receipts.some((mail) => mail.id.includes(`${id}-${round}`)));
}

const planTask: Planner = async (world, chooser) => {
  const busy = new Set(listWaiting(world).flatMap(({ holders }) => holders.map((who) => findPerson(world, who)?.id)));
  const mailed = new Set(world.emails.slice(-recentEmails).map(({ to }) => to));
  const keepers = new Set(
    world.records
      .all("role")
      .filter(({ role }) => ["reviewer", "desk", "administrator"].includes(role))
      .map(({ personId }) => personId),
  );
  const people = chooser.order(
    "person",
    seatHolders(world),
    byId,
    ({ id, email }) => 1 + (busy.has(id) ? 5 : 0) + (mailed.has(email) ? 2 : 0) + (keepers.has(id) ? 5 : 0),
  );
  const takesStanding = chooser.chance("standing", 0.1);
  for (const person of people.slice(0, maxHomesTried)) {
    const browser = await world.browsers.signIn(person);
    const tasks = browser ? (await openHome(world, browser)).tasks : [];
    const kinds = tasks
      .map(({ kind }) => kind)
      .filter(
        (kind) => takesStanding || !(standingKinds.has(kind) || (kind === "ballot" && hasVoted(world, person.id))),
      );
    const kind = chooser.pick("kind", kinds);
    if (kind !== undefined) return [{ move: "task", who: person.id, kind, ...chooseManner(chooser) }];
  }
  return planScene(world, chooser, chooser.pick("scene", sceneNames)!);
};

const planEmail: Planner = ({ emails }, chooser) => {
  const from = chooser.chance("old", 0.15) ? emails : emails.slice(-recentEmails);
  const links = from.flatMap(({ to, subject, links: own }) => own.map(({ route }) => ({ to, subject, link: route })));
  const chosen = chooser.pick("email", links, undefined, ({ link }) => (needsLink(link) ? 5 : 1));
  return chosen ? [{ move: "email", ...chosen, ...chooseManner(chooser) }] : [];
};

const planTab: Planner = ({ tabs }, chooser) => {
  const tab = chooser.pick("tab", [...tabs.keys()].slice(-4));
  return tab === undefined ? [] : [{ move: "send-tab", tab }];
};

const planners: [name: string, share: number, plan: Planner][] = [
  ["task", 40, planTask],
  ["email", 12, planEmail],
  ["route", 18, planLeastReached],
  ["disturbance", 18, planDisturbance],
  ["first disturbance", 200, planFirstDisturbance],
  ["tab", 4, planTab],
  ["scene", 6, (world, chooser) => planScene(world, chooser, chooser.pick("scene", sceneNames)!)],
  ["wait", 3, (_, chooser) => [{ move: "wait", hours: chooser.pick("hours", [2, 24, 48, 96, 170])! }]],
];

/** The first episodes bring each kind of work to some later state. */
export async function planEpisode(world: World, chooser: Chooser, number: number): Promise<Move[]> {
  // After the first scenes, whose reviewers would otherwise not reach their own dossiers.
  if (number === 10 && world.traits.includes("long-list")) return planLongList(world, chooser);
  const scene = sceneNames[number / 3];
  if (scene !== undefined) return planScene(world, chooser, scene);
  if (number % rollCallEvery === rollCallEvery / 2) return [{ move: "roll-call" }];
  for (const [, , plan] of chooser.order(
    "entry",
    planners,
    ([name]) => name,
    ([, share]) => share,
  )) {
    const moves = await plan(world, chooser);
    if (moves.length > 0) return moves;
  }
  return [];
}
