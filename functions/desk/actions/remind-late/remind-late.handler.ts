import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { type AuthorisedRequest, page } from "#functions/serving/page.ts";
import { isHolderLate, returnedHolder } from "#functions/work/stalls/held-counts.rules.ts";
import { listSessionsInScope, loadHeldCounts } from "#functions/work/stalls/load-held-counts.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { OpenScope } from "#schemas/rules/provincial.rules.ts";
import { addSeconds, toLocalDate } from "#schemas/values/dates.ts";
import { getBoardScope } from "../../board/desk.rules.ts";
import { loadHolders } from "../../board/holders/load-holders.ts";
import { loadUnitReminders } from "../../board/holders/unit-reminders.ts";
import { remindOfOverdue } from "../holder-actions.ts";
import { RemindLatePage } from "./remind-late.page.tsx";
import { type LateHolder, listLateHolders } from "./remind-late.rules.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.links,
  providers.mailer,
  providers.mailRecords,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
  providers.stalls,
];

type RemindLateDeps = DepsFrom<typeof dependencies>;

/** No holder is begun later than this, so that the page can still answer. */
const budgetSeconds = 20;
const holdersAtOnce = 4;

/** GET shows who is late and who gets or got a reminder today. POST reminds those that the page has shown. */
export async function remindLateHolders(
  deps: RemindLateDeps,
  { pageContext, seat, method, query, form }: AuthorisedRequest,
): Promise<Reply> {
  const startedAt = deps.clock.now();
  const scope = getBoardScope(pageContext);
  const holders = await loadLateHolders(deps, scope, pageContext.language);
  if (method === "GET") return htmlReply(pageContext, RemindLatePage, { holders, isDone: query.has("said") });
  const due = holders.filter(({ key, state }) => state === "due" && form.getAll("holder").includes(key));
  const remind = async ({ key }: LateHolder) => {
    if (deps.clock.now() < addSeconds(startedAt, budgetSeconds))
      await remindOfOverdue(deps, { holder: key, scope }, seat, startedAt);
  };
  // The units come first, because each gets its email only if there is time to record its own dossier.
  const unitsFirst = due.toSorted((a, b) => Number(a.seat !== undefined) - Number(b.seat !== undefined));
  await mapInBatches(unitsFirst, remind, holdersAtOnce);
  return seeOther(`${routes.deskRemind()}?said=reminded`);
}

async function loadLateHolders(deps: RemindLateDeps, scope: OpenScope, language: Language): Promise<LateHolder[]> {
  const now = deps.clock.now();
  const [open, seasons, sessions, seats, { undelivered }] = await Promise.all([
    deps.nominations.countOpen(),
    deps.registry.listSeasons(),
    listSessionsInScope(deps, scope),
    deps.registry.listNonOfficerSeats(toLocalDate(now)),
    deps.mailRecords.listLatestUndelivered(now),
  ]);

  const late = (await loadHeldCounts(deps, open, { sessions }, scope)).filter(isHolderLate);
  const holders = await loadHolders(deps, late, { seasons, sessions, seats, undelivered }, language);
  const units = await loadUnitReminders(deps, holders);
  const withUnits = holders.map((holder) => (holder.key === returnedHolder ? { ...holder, ...units } : holder));
  return listLateHolders(withUnits, now);
}

export const handler = page({
  name: "remind-late",
  for: audiences.desk,
  run: inject(dependencies, remindLateHolders),
});
