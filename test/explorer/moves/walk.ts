import { subChooser } from "../chooser.ts";
import { type Fields, fillForm, isRefused } from "../forms/fill.ts";
import { type Form, type Link, listWrongFields, type Page, readForms, readLinks, summarise } from "../forms/page.ts";
import { checkOfferedForm, checkOfferedLinks, checkRepeat } from "../invariants/offers.ts";
import { checkTaskForm } from "../invariants/task-forms.ts";
import { noteLateUploads } from "../invariants/uploads.ts";
import { pressAndCutOff } from "../invariants/whole-acts.ts";
import { listWaiting } from "../plan/waiting.ts";
import type { Browser } from "../world/browser.ts";
import { isDownload, isLeftOut, needsLink, withoutTokens } from "../world/routes.ts";
import { cutUpload } from "./cut-uploads.ts";
import type { Play } from "./play.ts";
import type { Intent } from "./step.ts";
import { noteUpload, uploadInHaste } from "./uploads.ts";

/** `taskPage` is where a home page's task has just led. */
type WalkIntent = Intent & { readonly taskPage?: Page | undefined };

const maxPages = 12;
const maxAttempts = 5;
const weights = { primary: 12, secondary: 3, danger: 1, plain: 0.5 };

/** A dutiful person goes to these pages only if a task leads straight there. */
const disturbing =
  /^\/(receipts|nominees|verify)|(freeze|duplicate|withdraw|refuse|replace|cancel|end|scale|stand-in|amend.*|questions|deputy|correct-score)$|mergers/;

/** The pages that enter or correct an award, begin a dossier or a campaign, register a unit or commend by list. */
const newWork =
  /^\/(units\/[^/]+\/earlier-awards|(nominations|nominations\/lists|campaigns)\/new|join|province\/old-awards)\b|[?&]commend=/;

const sendingBack: Intent = { isDutiful: true, fields: { action: ["return"], reason: ["Không đủ điều kiện (mẫu)."] } };

const isForm = (option: Form | Link): option is Form => "controls" in option;
const keyOf = (option: Form | Link) => (isForm(option) ? option.key : withoutTokens(option.path));
/** The forms that confirm or drop a paper's new number have the same URL, and end work. */
const proposesNumber = ({ url, controls }: Form) =>
  url.searchParams.has("renumber") && controls.some(({ name }) => name === "number");
const startsNewWork = (option: Form | Link) =>
  isForm(option)
    ? newWork.test(option.url.pathname + option.url.search) || proposesNumber(option)
    : newWork.test(option.path);
const sectionOf = (route: string) => route.split("/")[1];
const takesUrl = ({ controls }: Form) =>
  controls.some(({ name, type }) => type === "url" || (type !== "hidden" && /url$/i.test(name)));

/** Works from a page as a person would: follows its buttons, fills in forms and corrects them. */
export async function walk(play: Play, browser: Browser, start: Page, intent: WalkIntent) {
  const { world, chooser } = play;
  const used = new Set([withoutTokens(start.path)]);
  let page = start;
  let { goal } = intent;
  let hasSent = false;
  for (let count = 0; count < maxPages && page.status < 400; count += 1) {
    noteLateUploads(world, page);
    const links = readLinks(page).filter(({ route }) => !isLeftOut(route));
    for (const { route, path } of links) world.coverage.noteSighting(route, { who: browser.person?.id, path });
    if (count === 0 || page.wasRedirected) await checkOfferedLinks(world, browser, page);
    const forms = readForms(page, goal === undefined ? page.main : page.root).filter(
      (form) => !isLeftOut(form.route) && !takesUrl(form),
    );
    const download = links.find(({ route, path }) => route === goal && isDownload(path));
    if (download) await browser.download(download.path);
    for (const { route } of forms)
      world.coverage.noteSighting(`POST ${route}`, { who: browser.person?.id, path: page.path });
    const options = [...forms, ...links.filter(({ path }) => !isDownload(path))].filter(
      (option) => !used.has(keyOf(option)) && !(play.isFinishing && startsNewWork(option)),
    );
    const weigh =
      goal === undefined ? weighFreely(page, options, intent, hasSent) : weighForGoal(page, options, goal, intent);
    // A dutiful person reads which of a page's records still wait.
    const waitingIds = new Set(intent.isDutiful ? listWaiting(world).map(({ id }) => id) : []);
    const waits = (one: Form | Link) =>
      !isForm(one) && one.route === `${page.route}/{id}` && waitingIds.has(one.path.split("/").at(-1) ?? "");
    const isLooking = !hasSent && !forms.some(({ url }) => intent.toward?.includes(url.pathname));
    const option =
      options.find((one) => !isForm(one) && isLooking && intent.toward?.includes(withoutWayBack(one.path))) ??
      chooser.pick(`page ${count}`, options, keyOf, (one) => weigh(one) * (waits(one) ? 30 : 1));
    if (!option) return;
    used.add(keyOf(option));
    if (!isForm(option)) {
      page = await browser.open(option.path);
      world.tell(`follow “${option.text}” to ${page.path} (${page.status})`);
      continue;
    }
    const sending = { ...play, chooser: subChooser(chooser, count) };
    const { unfitId } = world.setbacks;
    const isUnfit = option.route === "/sign/{link}" && unfitId !== undefined && page.main.innerHTML.includes(unfitId);
    const onPage = page === intent.taskPage ? intent : { ...intent, taskPage: undefined };
    const next = await sendBesideUpload(sending, browser, page, option, isUnfit ? sendingBack : onPage);
    if (!next || (option.route === goal && intent.sending === "once")) return;
    if (option.route === goal) goal = undefined;
    // The answer to a signed paper comes another day.
    if (option.controls.some(({ options: answers }) => answers.includes("scan"))) return;
    const opensLink = needsLink(next.route) && !needsLink(page.route);

    hasSent = !opensLink;
    const staysOnSubject =
      sectionOf(next.route) === sectionOf(page.route) &&
      !/^\/(registry\/(?!sheet)|registry$|blocs|province|campaigns|desk)/.test(next.route);
    const isUnfinished = opensLink || readForms(next).some(({ isUpload }) => isUpload);
    if (next.wasRedirected && !isUnfinished && !staysOnSubject) return;
    page = next;
  }
}

/** A form that needs a signed copy comes after its upload. A dossier has too many to fill them all. */
const weighUpload = ({ route }: Page) => (route.startsWith("/nominations/{id}") ? 3 : 1e6);

function weighFreely(page: Page, options: (Form | Link)[], intent: Intent, hasSent: boolean) {
  const plainLinks = options.filter((option) => !isForm(option) && option.emphasis === "plain");
  const hasForm = options.some(isForm);
  const confirmation = options.find(
    (option) => isForm(option) && option.controls.some(({ name }) => name === intent.confirmedBy),
  );
  if (intent.confirmedBy !== undefined) return (option: Form | Link) => Number(option === confirmation);
  return (option: Form | Link): number => {
    if (page.route === "/" || (hasSent && page.route === "/review/{link}")) return 0;
    if (page.route.startsWith("/sign-in") && !hasSent) return 0;
    if (intent.isDutiful && disturbing.test(option.route) && option.route !== page.route) return 0;
    const power = intent.isDutiful ? 2 : 1;
    if (!isForm(option)) {
      if (hasSent) return option.emphasis === "primary" && !hasForm ? 1 : 0;
      // A list leads on to its records.
      if (!hasForm && option.route === `${page.route}/{id}`) return 1e4;
      // Requests to join are listed above a province's units, and their task leads there.
      if (intent.isDutiful && option.route.startsWith("/registry/requests/")) return 1e4;
      const leavesLink = needsLink(page.route) && !needsLink(option.route);
      const strays = leavesLink || /^\/registry(\/\{subject\})?$/.test(page.route);
      if (intent.isDutiful && strays && option.emphasis === "plain") return 0;
      const share = option.emphasis === "plain" ? plainLinks.length : 2;
      return weights[option.emphasis] ** power / share;
    }
    if (option.isUpload) return weighUpload(page);
    const weight = Math.max(0.5, ...option.buttons.map(({ emphasis }) => weights[emphasis]));
    const isNextPart = weight === weights.primary || !page.wasRedirected;
    return hasSent && !isNextPart && intent.isDutiful ? 0 : weight ** power;
  };
}

/** Takes the goal's form if the page has it, and otherwise the link whose route is most like it. */
function weighForGoal(page: Page, options: (Form | Link)[], goal: string, { fields = {} }: Intent) {
  const [first] = Object.keys(fields);
  const isGoal = (option: Form | Link) =>
    isForm(option) &&
    option.route === goal &&
    (first === undefined || option.controls.some(({ name }) => name === first));
  if (options.some(isGoal))
    return (option: Form | Link) =>
      isForm(option) && option.isUpload ? weighUpload(page) / 10 : Number(isGoal(option));
  return (option: Form | Link) => {
    if (isForm(option)) return option.isUpload ? 0.01 : 0;
    return option.route !== "/" && `${goal}/`.startsWith(`${option.route}/`) ? 10 ** option.route.split("/").length : 0;
  };
}

/** There is nothing to correct if the error is about no field, or about one that the step insists on. */
function canCorrect({ controls }: Form, wrong: readonly string[], fields: Fields): boolean {
  const refused = controls.filter((control) => isRefused(control, wrong));
  const isBallot = wrong.length > 0 && controls.some(({ name }) => name.startsWith("choice-"));
  return isBallot || (refused.length > 0 && refused.every(({ name }) => !(name in fields)));
}

const reopen = async (browser: Browser, { path }: Page): Promise<Page> => ({
  ...(await browser.open(path)),
  wasRedirected: true,
});

/** A form that is refused while a file is being checked is sent again afterwards. */
async function sendBesideUpload(play: Play, browser: Browser, page: Page, form: Form, intent: WalkIntent) {
  if (form.isUpload && (await cutUpload(play, browser, page))) return reopen(browser, page);
  const isHasty = !form.isUpload && (await uploadInHaste(play, browser, page));
  const next = await send(play, browser, form, intent);
  if (!isHasty) return next;
  await play.world.finishScans();
  // The checked file may have replaced one that the page links to.
  if (next) return next.wasRedirected ? reopen(browser, next) : next;
  const again = readForms(await browser.open(page.path)).find(({ key }) => key === form.key);
  return again && send(play, browser, again, intent);
}

/** Sends a form until it is accepted. Returns undefined if it is refused for good, or left in a tab. */
async function send(play: Play, browser: Browser, first: Form, intent: WalkIntent) {
  const { world, chooser } = play;
  const { fields = {}, isDutiful = false, sending } = intent;
  let form: Form | undefined = first;
  let wrong: string[] = [];
  for (let number = 0; form && number < maxAttempts; number += 1) {
    const { url, route, isUpload }: Form = form;
    const filling = { world, browser, form, chooser, isDutiful };
    const { body, description } = await fillForm(filling, { number, wrong, fields });
    const press = () => browser.post(url, body);
    const follow = async (verb: string, page: Page) => {
      world.tell(
        `${verb} ${description} → ${page.status} ${page.url.pathname.replace(/-\w{64}$/, "…")} “${summarise(page)}”`,
      );
      if (["/language", "/sign-out", "/sign-in/code"].includes(route)) world.browsers.forgetSessions();
      await play.settle();
      if (!page.wasRedirected || isUpload) return page;
      // The page raced with the workflow that the form resumed, and no choice may depend on that.
      return reopen(browser, page);
    };
    const tab = String(chooser.seed).replace(/\/\d+$/, "");
    const isWorthKeeping = !isUpload && !/^\/open$|\/ballot$/.test(route);
    if (sending?.endsWith("later") && isWorthKeeping) {
      world.tabs.set(tab, async () => {
        await follow(`in the old tab of ${browser.person?.email ?? "a visitor"}, press`, await press());
      });
      world.tell(`keep a tab with the form ${description}`);
      if (sending === "later") return undefined;
    }
    const mayBeCut = world.traits.includes("cut-off") && !isUpload;
    const pressed = mayBeCut ? await pressAndCutOff(play, route, press) : { page: await press(), wasCut: false };
    const page = await follow("press", pressed.page);
    wrong = listWrongFields(page);
    if (page.status < 400 && wrong.length === 0) {
      if (isUpload) noteUpload(world, browser, page.path, body);
      if (sending === "twice") await checkRepeat(world, route, async () => follow("press again", await press()));
      return page;
    }
    // The act is done, so its second press may rightly be refused.
    if (pressed.wasCut) return undefined;
    if (number === 0 && intent.taskPage) checkTaskForm(world, { page: intent.taskPage, form, body }, page);
    if (wrong.length === 0) checkOfferedForm(world, browser, form, page);
    const names: string[] = form.controls.map(({ name }) => name);
    const overlap = ({ controls }: Form) => controls.filter(({ name }) => names.includes(name)).length;
    [form] = readForms(page)
      .filter((again) => again.route === route && !isUpload && canCorrect(again, wrong, fields))
      .sort((one, other) => overlap(other) - overlap(one));
  }
  return undefined;
}

/** A remedy's link ends with the page that it returns to. */
function withoutWayBack(path: string): string {
  return path.replace(/[?&]back=[^&]*$/u, "");
}
