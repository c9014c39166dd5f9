import { isDeepStrictEqual } from "node:util";
import { NominationResponse } from "#functions/api/nomination-response.ts";
import { isNationalAward } from "#schemas/catalogue/awards.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { awaitsVote } from "#schemas/rules/registry/cluster.rules.ts";
import { administratorSeat, seatKey } from "#schemas/work/obligation.ts";
import {
  readApiTurn,
  readBoardRow,
  readDownloadTurn,
  readTraceTurn,
  type StatedTurn,
} from "#test/support/stated-turns.ts";
import type { Page } from "../forms/page.ts";
import type { Browser } from "../world/browser.ts";
import { findPerson, currentRoles } from "../world/directory.ts";
import { findOwnAlliance } from "../world/own-alliance.ts";
import type { World } from "../world/world.ts";
import { checkNamedTasks, listInterruptions } from "./named-tasks.ts";

/** Of each stage and interruption, so that a long list does not take the run's time. */
const maxCompared = 2;

/** The API, the board, its download and the home pages have the same holder and deadline as the trace. `ids` are of any records. */
export async function checkTurns(world: World, ids: ReadonlySet<string>, hasTimePassed: boolean) {
  const dossiers = selectDossiers(world, ids, hasTimePassed);
  const administrator = findPerson(world, seatKey(administratorSeat));
  const browser = dossiers.length > 0 && administrator && (await world.browsers.signIn(administrator));
  if (!browser) return;

  const board = await browser.open("/desk");
  const csv = await downloadText(browser, "/desk/sheet.xlsx?as=csv");
  const traces = new Map<string, Page>();
  for (const dossier of dossiers) {
    const page = await browser.open(`/nominations/${dossier.id}`);
    traces.set(dossier.id, page);
    await compare(world, browser, dossier, { page, board, csv });
  }
  await checkNamedTasks(world, browser, traces);
}

/** A vote or a decision changes the turn of dossiers whose own records stay the same. */
function selectDossiers(world: World, ids: ReadonlySet<string>, hasTimePassed: boolean): Nomination[] {
  const { records } = world;
  const decisionIds = new Set([...ids].map((id) => records.find("nomination", id)?.decisionId ?? id));
  const findInterruption = (one: Nomination) => listInterruptions(world, one)[0]?.kinds[0];
  const votingSeasonIds = new Set([...ids].map((id) => records.find("session", id)?.seasonId));
  const isAffected = (one: Nomination) =>
    ids.has(one.id) ||
    decisionIds.has(one.decisionId ?? "") ||
    (hasTimePassed && findInterruption(one) !== undefined) ||
    (awaitsVote(one) && votingSeasonIds.has(one.seasonId));
  const open = records.all("nomination").filter(({ state }) => state === "in-stage" || state === "returned");
  const byStage = Map.groupBy(
    open.filter(isAffected),
    (one) => findInterruption(one) ?? `${one.state} ${one.route[one.current]?.name}`,
  );
  return [...byStage.values()].flatMap((group) => group.slice(0, maxCompared));
}

async function compare(
  world: World,
  browser: Browser,
  { id, award, state, reference = "" }: Nomination,
  { page, board, csv }: { readonly page: Page; readonly board: Page; readonly csv: string },
) {
  const trace = readTraceTurn(page.main);
  const fail = (place: string, stated: unknown) => {
    const detail = `The trace of ${id} says ${JSON.stringify(trace)}, but the ${place} says ${JSON.stringify(stated)}`;
    world.fail("everybody is told the same", place, detail);
  };

  const download = readDownloadTurn(csv, reference);
  if (download && !isDeepStrictEqual(download, trace)) fail("download", download);

  const row = readBoardRow(board.main, id);
  if (row) {
    // The board names a returned dossier's unit, and not its officers.
    const namesPeople = state === "returned" || trace.people.every((name) => row.holder.includes(name));
    const hasSameDeadline = row.isLate ? trace.due !== undefined : row.due === trace.due;
    if (!namesPeople || !hasSameDeadline) fail("board", row);
  }

  if (!isNationalAward(award)) return;
  const answer = NominationResponse.parse(JSON.parse(await downloadText(browser, `/api/v1/nominations/${id}`)));
  const stated = readApiTurnAsPagesNameIt(world, answer);
  if (!isDeepStrictEqual(stated, trace)) fail("API", stated);
  if (row && row.isLate !== answer.overdue) fail("API", { overdue: answer.overdue, board: row });
  if (!holdSeat(world, answer.holder)) fail("API", answer.holder);
}

/** A province's own server fills the national seats, so its pages name its alliance. The API names the seat's owner. */
function readApiTurnAsPagesNameIt(world: World, answer: NominationResponse): StatedTurn {
  const stated = readApiTurn(answer);
  const own = findOwnAlliance(world);
  if (!own || answer.holder?.organisation.id !== nationalAllianceId) return stated;

  return { ...stated, organisation: own.name };
}

/** No page prints the role, so the registry says whether the named people have it. */
function holdSeat(world: World, holder: NominationResponse["holder"]): boolean {
  const names = currentRoles(world)
    .filter(({ role, organisationId }) => role === holder?.role && organisationId === holder.organisation.id)
    .map(({ personId }) => world.records.find("person", personId)?.name);
  return (holder?.people ?? []).every((name) => names.includes(name));
}

async function downloadText(browser: Browser, path: string): Promise<string> {
  const bytes = await browser.download(path);
  if (!bytes) throw new Error(`${path} was refused to the administrator`);
  return new TextDecoder().decode(bytes);
}
