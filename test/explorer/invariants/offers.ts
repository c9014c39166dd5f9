import { type Form, type Page, readForms, readLinks, summarise } from "../forms/page.ts";
import { openHome, pressButton, sendsEmail, type Task } from "../moves/home.ts";
import type { Browser } from "../world/browser.ts";
import { describePerson } from "../world/directory.ts";
import { isDownload, isLeftOut } from "../world/routes.ts";
import type { World } from "../world/world.ts";

const maxLinksPerPage = 8;

const nameOf = (world: World, { person }: Browser) => (person ? describePerson(world, person) : "a visitor");

/** Each task of a home page opens for its person, and so does what that page offers next. */
export async function checkHome(
  world: World,
  browser: Browser,
  { page: home, tasks }: Awaited<ReturnType<typeof openHome>>,
) {
  const name = nameOf(world, browser);
  if (home.status !== 200) world.fail("tasks open", "home", `/ answers ${home.status} to ${name}`);
  for (const task of tasks) {
    // A silent reviewer's colleagues may not open the dossier. They are asked to phone.
    if (!task.button && task.kind !== "silentReviewer")
      world.fail("tasks open", task.kind, `“${task.title}” has no button`);
    // Only five emails an hour may be asked for, so `watchBegunTasks` presses these buttons.
    if (!task.button || sendsEmail(task)) continue;
    const page = await pressButton(browser, task.button);
    await checkTaskPage(world, browser, task, page);
    await checkOfferedLinks(world, browser, page);
  }
  await checkOfferedLinks(world, browser, home);
}

/** Pages show what the last sweep found, so an outdated offer is a fault only if it outlasts the next one. */
export async function sweep({ host }: World) {
  await host.invoke("SweepDeadlines", {
    "detail-type": "Scheduled Event",
    source: "aws.events",
    time: new Date(host.clock.now()).toISOString(),
    detail: {},
  });
  await host.settled();
}

const saysGone = ({ route, path }: Page) => route === "/" && path.includes("gone");

const isRefused = (page: Page) => page.status >= 400 || saysGone(page);

/** `page` is where the task's button led. */
export async function checkTaskPage(world: World, browser: Browser, { kind, title }: Task, page: Page) {
  if (!isRefused(page)) return;
  await sweep(world);
  const again = (await openHome(world, browser)).tasks.find((task) => task.kind === kind && task.title === title);
  if (!again?.button || !isRefused(await pressButton(browser, again.button))) return;
  world.fail(
    saysGone(page) ? "a task can be begun" : "tasks open",
    kind,
    `“${title}” of ${nameOf(world, browser)} leads to ${page.path}: ${page.status} “${summarise(page)}”`,
  );
}

/** A button on a page, or any link on the home page, does not refuse the person who is shown it. */
export async function checkOfferedLinks(world: World, browser: Browser, page: Page) {
  const offered = readLinks(page).filter(
    ({ emphasis, route, path }) =>
      (emphasis !== "plain" || page.route === "/" || isAction(route)) && !isLeftOut(route) && !isDownload(path),
  );
  const distinct = new Map(offered.map((link) => [link.route, link]));
  for (const { path, route, text } of [...distinct.values()].slice(0, maxLinksPerPage)) {
    const next = await browser.open(path);
    if (next.status < 400) continue;
    await sweep(world);
    const again = await browser.open(page.path);
    const isWithdrawn = again.status === 200 && !readLinks(again).some((link) => link.path === path);
    if (isWithdrawn || (await browser.open(path)).status < 400) continue;
    world.fail(
      "offered actions work",
      `${page.route} → GET ${route} ${next.status}`,
      `${page.path} offers “${text}” to ${nameOf(world, browser)}, and ${path} answers ${next.status} “${summarise(next)}”`,
    );
  }
}

/** A page below a record's own, such as `/sessions/{id}/extend`, acts on that record. */
const isAction = (route: string) => /\}\/[a-z-]+$/.test(route);

/** A form that was just served may refuse its input, but not its sender or its subject. */
export function checkOfferedForm(world: World, browser: Browser, form: Form, answer: Page) {
  if (![403, 404, 405, 410].includes(answer.status)) return;
  // It was accepted, and what it started replaced the link, as a second round does.
  if (answer.status === 410 && answer.wasRedirected) return;
  // Signing in leads to the page that was asked for, which may be somebody else's.
  if (form.route === "/sign-in/code" && answer.wasRedirected) return;
  // A lookup, such as that of a receipt, finds nothing and offers its form again.
  if (answer.status === 404 && readForms(answer).some(({ route }) => route === form.route)) return;
  world.fail(
    "offered actions work",
    `POST ${form.route} ${answer.status}`,
    `A new form of ${nameOf(world, browser)} to ${form.url.pathname} is answered ${answer.status} “${summarise(answer)}”`,
  );
}

const createdKinds = [
  "nomination",
  "session",
  "meeting",
  "decision",
  "submission",
  "earlierAward",
  "proposal",
  "organisation",
  "person",
  "season",
] as const;

/** A form that is sent a second time creates no second record. */
export async function checkRepeat(world: World, route: string, sendAgain: () => Promise<unknown>) {
  const count = () => createdKinds.map((kind) => world.records.all(kind).length);
  const before = count();
  await sendAgain();
  const kind = createdKinds[count().findIndex((after, index) => after > before[index]!)];
  if (kind) world.fail("a form acts once", route, `Sending ${route} again created another ${kind}`);
}
