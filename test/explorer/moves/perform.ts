import { closeBrowsers } from "#infra/scenarios/demo/browser.ts";
import { byId } from "../chooser.ts";
import { summarise } from "../forms/page.ts";
import { checkLists } from "../invariants/counts.ts";
import { checkHome, checkTaskPage } from "../invariants/offers.ts";
import { correctedScore, desk } from "../plan/scenes.ts";
import { describePerson, findByAddress, findPerson, seatHolders } from "../world/directory.ts";
import { buildAdministratorFile } from "../world/registry.ts";
import { needsLink } from "../world/routes.ts";
import { correctAnswer } from "./answers.ts";
import { submitAtClosing } from "./closing-night.ts";
import { completeDossier, nominate } from "./dossiers.ts";
import { openHome, pressButton, sendsEmail, standingKinds } from "./home.ts";
import { loadOldRegister } from "./old-register.ts";
import { filePaper, replacePaper } from "./papers.ts";
import type { Play } from "./play.ts";
import { followRemedies } from "./remedies.ts";
import type { Intent, Move } from "./step.ts";
import { wait } from "./wait.ts";
import { walk } from "./walk.ts";

type MoveOf<Name> = Extract<Move, { move: Name }>;

export async function perform(play: Play, move: Exclude<Move, MoveOf<"finish">>): Promise<void> {
  // The demo's drivers keep their sign-ins, which an earlier step may have ended.
  closeBrowsers();
  switch (move.move) {
    case "task":
      return doTask(play, move);
    case "visit":
      return visit(play, move);
    case "email":
      return followEmail(play, move);
    case "nominate":
      await nominate(play, move);
      return;
    case "submit":
      return completeDossier(play, move.nomination, true);
    case "remedy":
      return followRemedies(play, move.who, move.nomination);
    case "submit-at-closing":
      return submitAtClosing(play, move.unit);
    case "send-tab":
      return play.world.tabs.get(move.tab)?.();
    case "wait":
      return wait(play, move.hours);
    case "switch-seal-mode":
      play.world.tell(`Restart the host with SEAL_MODE=${await play.world.switchSealMode()}`);
      return;
    case "load-administrator":
      play.world.tell("The operator loads a registry file with another administrator");
      await play.world.host.invoke("LoadRegistry", buildAdministratorFile(play.world.today()));
      return;
    case "file-paper":
      return filePaper(play, move.decision);
    case "replace-paper":
      return replacePaper(play);
    case "correct-answer":
      return correctAnswer(play);
    case "correct-score":
      return correctScore(play, move);
    case "load-old-register":
      return loadOldRegister(play, move.alliance);
    case "freeze-awardee":
      return freezeAwardee(play);
    case "roll-call":
      return callRoll(play);
  }
}

async function doTask(play: Play, { who, kind, title: wanted, ...intent }: MoveOf<"task">) {
  const { world, chooser } = play;
  const person = findPerson(world, who);
  const browser = person && (await world.browsers.signIn(person));
  if (!browser) return;
  const home = await openHome(world, browser);
  const ofKind = home.tasks.filter((one) => one.kind === kind && one.title === (wanted ?? one.title));
  const task = chooser.pick("task", ofKind, ({ title }) => title);
  if (!task?.button) return;
  world.tell(`As ${describePerson(world, person)}, open the task “${task.title}”`);

  const known = world.emails.length;
  const page = await pressButton(browser, task.button);
  await checkTaskPage(world, browser, task, page);
  await play.settle();
  // The list of decisions to sign has a button for each, which sends its link.
  const isLinkList = page.route === "/sign";
  if (isLinkList) await walk(play, browser, page, { goal: "/sign", sending: "once" });
  if (isLinkList || sendsEmail(task)) {
    const [link] = world.emails.slice(known).flatMap(({ links }) => links);
    if (link) await followEmail(play, { ...intent, move: "email", to: person.email, link: link.route });
    return;
  }
  const id = /^\/nominations\/(n-\w+)/.exec(page.path)?.[1];
  const isOwnDossier = ["draft", "revision", "revisionWithoutPlace"].includes(kind) && id !== undefined;
  if (isOwnDossier && (intent.isDutiful === true || chooser.chance("complete", 0.4)))
    await completeDossier(play, id, true);
  else await walk(play, browser, page, { ...intent, taskPage: page });
}

async function visit(play: Play, { who, path, ...intent }: MoveOf<"visit">) {
  const { world } = play;
  const person = findPerson(world, who);
  const browser = person ? await world.browsers.signIn(person) : world.browsers.anonymous();
  if (!browser || (who !== undefined && !person)) return;
  const page = await browser.open(path);
  const name = person ? describePerson(world, person) : "a visitor";
  world.tell(`As ${name}, open ${path} → ${page.status} “${summarise(page)}”`);
  await walk(play, browser, page, intent);
}

/** A scene cannot know the ids of the dossiers that it will create, so this move picks one when it is played. */
async function freezeAwardee(play: Play) {
  const drafts = play.world.records
    .all("decision")
    .filter(({ state, amends, awardees }) => state === "waiting" && !amends && awardees.length > 1);
  const id = play.chooser.pick("decision", drafts, byId)?.awardees[0]?.nominationId;
  if (id === undefined) return;

  const intent = { goal: "/desk/nominations/{id}/freeze", sending: "once", isDutiful: true } as const;
  await visit(play, { ...intent, move: "visit", who: desk, path: `/desk/nominations/${id}/freeze` });
}

async function followEmail(play: Play, move: MoveOf<"email"> & Intent) {
  const { world } = play;
  const email = world.emails.findLast(
    ({ to, subject, links }) =>
      to === (move.to ?? to) && subject === (move.subject ?? subject) && links.some(({ route }) => route === move.link),
  );
  const link = email?.links.find(({ route }) => route === move.link);
  if (!email || !link) return;
  const person = needsLink(link.route) ? undefined : findByAddress(world, email.to);
  const browser = (person && (await world.browsers.signIn(person))) ?? world.browsers.anonymous();
  const page = await browser.open(link.path);
  world.tell(`As ${email.to}, open ${link.path} in the email “${email.subject}” → ${page.status}`);
  await walk(play, browser, page, move);
}

async function callRoll({ world, chooser }: Play) {
  world.tell("Everybody opens their home page and its tasks");
  for (const person of seatHolders(world)) {
    const browser = await world.browsers.signIn(person);
    if (!browser) {
      world.fail("tasks open", "sign-in", `${describePerson(world, person)} cannot sign in`);
      continue;
    }
    const home = await openHome(world, browser);
    await checkLists(world, browser, home.tasks);
    // Most officers have the same few offers and nothing else, so a sample of them will do.
    const isCommon = home.tasks.length > 0 && home.tasks.every(({ kind }) => standingKinds.has(kind));
    if (!isCommon || chooser.chance(person.id, 0.3)) await checkHome(world, browser, home);
  }
}

async function correctScore(play: Play, { who, unit }: Extract<Move, { move: "correct-score" }>) {
  const dossier = play.world.records
    .all("nomination")
    .find(({ ownerId, award, state }) => ownerId === unit && award === "FLAG_PROVINCE" && state === "in-stage");
  if (!dossier) return;

  const path = `/nominations/${dossier.id}`;
  const intent = { goal: "/nominations/{id}/correct-score", toward: [`${path}/correct-score`], fields: correctedScore };
  await visit(play, { move: "visit", who, path, isDutiful: true, sending: "once", ...intent });
}
