import { isDeepStrictEqual } from "node:util";
import { addToCounters, type Counters, locateCounter } from "#functions/adapters/dynamodb/nominations/open-counts.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { toOpenCount } from "#schemas/rules/open-counts.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { type Page, textOf } from "../forms/page.ts";
import { pressButton, type Task } from "../moves/home.ts";
import type { Browser } from "../world/browser.ts";
import { findOwnAlliance } from "../world/own-alliance.ts";
import type { World } from "../world/world.ts";

/** Runs after every action, before a sweep could correct a counter. */
export function checkCounters(world: World) {
  const recount: Record<string, Counters> = {};
  for (const nomination of world.records.all("nomination")) addToCounters(recount, locateCounter(nomination));
  const stored: Record<string, Counters> = {};
  for (const row of world.records.all("counters"))
    for (const [name, count] of Object.entries(row))
      if (name.includes(" ") && count !== 0) addToCounters(stored, { rowId: row.SK, name }, Number(count));
  if (!isDeepStrictEqual(stored, recount))
    world.fail("counts are true", "counters", `Stored ${JSON.stringify(stored)}, recounted ${JSON.stringify(recount)}`);
}

const stageOf = ({ state, route, current }: Nomination) => (state === "in-stage" ? route[current]?.name : state);

const leadsTo = ({ main }: Page, { id, listId = id }: Nomination) =>
  main.querySelector(`a[href*="${id}"], a[href*="${listId}"]`) !== null;

/** Compares a person's board, own list and review queue with the stored nominations. */
export async function checkLists(world: World, browser: Browser, tasks: readonly Task[]) {
  const today = toLocalDate(new Date(world.host.clock.now()).toISOString());
  const seats = world.records
    .all("role")
    .filter((seat) => seat.personId === browser.person?.id && isInForce(seat, today));
  const all = world.records.all("nomination");
  if (seats.some(({ role }) => role === "desk")) {
    const { main } = await browser.open("/desk");
    // Only a server for one province shows the provinces' own seasons on its board.
    const onBoard = findOwnAlliance(world) ? all : all.filter((one) => !isProvincial(one));
    for (const figure of main.querySelectorAll(".pipeline b")) {
      const stage = figure.nextElementSibling?.getAttribute("href")?.split("=")[1];
      const { length } = onBoard.filter((one) => stageOf(one) === stage);
      if (Number(textOf(figure)) !== length)
        world.fail("counts are true", "board", `The board shows ${textOf(figure)} at ${stage}, where ${length} wait`);
    }
    checkNamedBoard(world, main, onBoard);
    for (const link of main.querySelectorAll('.holders h3 a[href*="holder=reviewer"]')) {
      const organisationId = link.getAttribute("href")!.split("%40")[1];
      const shown = Number(/(\d+) quá hạn/u.exec(textOf(link.parentNode))?.[1] ?? 0);
      const { length } = onBoard
        .flatMap((one) => toOpenCount(one) ?? [])
        .filter((one) => one.role === "reviewer" && one.placeId === organisationId)
        .filter(({ due = today }) => due < today);
      if (shown !== length)
        world.fail("counts are true", "board", `The board shows ${shown} late at ${organisationId}, not ${length}`);
    }
  }
  const editable = all.filter(
    ({ state, ownerId }) =>
      (state === "draft" || state === "returned") &&
      seats.some(({ role, organisationId }) => role === "officer" && organisationId === ownerId),
  );
  if (editable.length > 0) checkListed(world, await browser.open("/nominations"), editable);
  const button = tasks.find(({ kind }) => kind === "review")?.button;
  const link = button && /^\/review\/[\w-]+/u.exec((await pressButton(browser, button)).url.pathname)?.[0];
  if (link) await checkQueue(world, browser, await browser.open(link));
}

/** A small board names each of its open nominations, and calls none on hold on time. */
function checkNamedBoard(world: World, main: Page["main"], onBoard: readonly Nomination[]) {
  if (!main.querySelector(".named")) return;

  for (const nomination of onBoard.filter((one) => toOpenCount(one))) {
    const link = `th a[href$="${nomination.id}"]`;
    if (!main.querySelector(`.named ${link}`))
      world.fail("counts are true", "board", `The board lacks ${nomination.id}`);
    if (isBlocked(nomination) && main.querySelector(`.onTime ${link}`))
      world.fail("counts are true", "board", `The board calls ${nomination.id} on time, although it is on hold`);
  }
}

function checkListed(world: World, page: Page, waiting: readonly Nomination[], excused = 0) {
  const missing = waiting.filter((one) => !leadsTo(page, one)).map(({ id }) => id);
  if (missing.length > excused)
    world.fail("work is on the first page", page.route, `${page.path} lacks ${missing.join(", ")}`);
}

async function checkQueue(world: World, browser: Browser, queue: Page) {
  // A short queue from one province has no figures, and only its task's button leads to its table.
  const selector = queue.main.querySelector(".queue") ? ".queue tbody a" : 'a[href*="/desk_"], a[href*="/reviewer_"]';
  for (const link of queue.main.querySelectorAll(selector)) {
    const path = link.getAttribute("href")!;
    const table = await browser.open(path);
    const waiting = world.records
      .all("nomination")
      .filter(
        (one) =>
          ["province-review", "appraisal"].includes(stageOf(one) ?? "") &&
          path.endsWith(`/${one.holder?.role}_${one.holder?.organisationId}_${one.allianceId}`),
      );
    const recused = Number(/(\d+) hồ sơ khác do người khác/u.exec(table.main.structuredText)?.[1] ?? 0);
    if (!table.main.querySelector("a[rel=next]")) checkListed(world, table, waiting, recused);
    const row = link.closest("tr");
    if (!row) continue;

    const shown = Number(textOf(row.querySelector("strong")));
    if (shown !== waiting.length && shown !== waiting.length - recused)
      world.fail("counts are true", "queue", `The queue shows ${shown} for ${path}, where ${waiting.length} wait`);
  }
}
