import { refreshUnitConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadAsked } from "#functions/who-may-act/asked/load-asked.ts";
import { earlierAwardWork } from "#functions/who-may-act/earlier-awards/earlier-award-work.rules.ts";
import { escalateEntry } from "#functions/who-may-act/earlier-awards/escalate-entry.ts";
import { chooseFirstInLine, toListedEntry } from "#schemas/earlier-awards/award-list.rules.ts";
import type { AwardList } from "#schemas/earlier-awards/award-list.ts";
import { isVoided } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { secondsBetween } from "#schemas/values/dates.ts";
import { summariseEntry } from "../earlier-award.rules.ts";
import { loadUnitScope } from "../load-entries.ts";
import { listWaitingMail } from "./award-list.mails.ts";

type FinishDeps = Pick<
  Deps,
  "clock" | "earlierAwards" | "hasher" | "nominations" | "publicUrl" | "registry" | "stalls"
>;

/** A request has 28 seconds, and the seat log takes one withdrawal at a time. */
export const requestBudgetSeconds = 10;

/**
 * Writes the entries that a list still lacks, or withdraws those that a withdrawn list still has. Idempotent. With a
 * budget it may stop early, and the list stays `withdrawing`.
 */
export function finishAwardList(deps: FinishDeps, id: string, budgetSeconds = Number.POSITIVE_INFINITY): Promise<void> {
  return retryOnConflict(async () => {
    const list = await deps.earlierAwards.findList(id);
    if (list?.state === "loading") await writeEntries(deps, list);
    if (list?.state === "withdrawing") await withdrawEntries(deps, list, budgetSeconds);
  });
}

/** The entry that asks for the confirmation is written last, so that nobody confirms half a list. */
async function writeEntries(deps: FinishDeps, list: AwardList): Promise<void> {
  const { earlierAwards } = deps;
  const written = new Set((await earlierAwards.findMany(list.entries)).map(({ id }) => id));
  const first = chooseFirstInLine(list.pending, list);
  const others = list.pending.filter((award) => award !== first && !written.has(award.id));
  // A write fails as stale if another request has written the same entry, but also if two transactions collide.
  const write = (entry: EarlierAward) =>
    retryOnConflict(async (attempt) => {
      if (attempt === 1 || !(await earlierAwards.find(entry.id))) await earlierAwards.save(entry);
    });
  await mapInBatches(others, (award) => write(toListedEntry(list, award)));

  const firstEntry = first && toListedEntry(list, first, { isFirst: true });
  if (firstEntry && !written.has(firstEntry.id)) await write(firstEntry);
  if (firstEntry) await escalateEntry(deps, await loadUnitScope(deps, await loadUnit(deps, firstEntry)), firstEntry);

  const mails = firstEntry ? await buildRequestMails(deps, list, firstEntry) : [];
  await earlierAwards.saveList({ ...list, state: "loaded", pending: [] }, mails);
}

async function buildRequestMails(deps: FinishDeps, list: AwardList, entry: EarlierAward): Promise<Mail[]> {
  const scope = await loadUnitScope(deps, await loadUnit(deps, entry));
  const [work] = earlierAwardWork({ ...scope, entry }, deps.clock.now());
  const asked = work ? (await loadAsked(deps, work)).responsible : [];
  return asked.map(({ person }) => listWaitingMail(list, entry, person, deps.publicUrl));
}

async function withdrawEntries(deps: FinishDeps, list: AwardList, budgetSeconds: number): Promise<void> {
  const startedAt = deps.clock.now();
  const standing = (await deps.earlierAwards.findMany(list.entries)).filter((entry) => !isVoided(entry));
  const withdraw = ({ id }: EarlierAward) => retryOnConflict(() => withdrawEntry(deps, list, id));

  await mapInBatches(
    standing.filter(({ state }) => state === "waiting"),
    withdraw,
  );
  for (const entry of standing.filter(({ state }) => state === "confirmed")) {
    if (secondsBetween(startedAt, deps.clock.now()) > budgetSeconds) return;
    await withdraw(entry);
  }

  // Also for the entries that a request withdrew before it died.
  const counted = (await deps.earlierAwards.findMany(list.entries)).filter(
    ({ answered, withdrawn }) => answered && withdrawn,
  );
  await refreshUnitConcerns(
    deps,
    counted.map(({ organisationId }) => organisationId),
  );
  await deps.earlierAwards.saveList({ ...list, state: "withdrawn" });
}

/** The seat log has only the entries that were confirmed. */
async function withdrawEntry(deps: FinishDeps, { id: listId, withdrawn }: AwardList, id: string): Promise<void> {
  if (!withdrawn) throw new Error(`List ${listId} has no recorded withdrawal`);
  const entry = await deps.earlierAwards.find(id);
  if (!entry || isVoided(entry)) return;

  const { actor, ...act } = withdrawn;
  const next = { ...entry, state: "withdrawn", withdrawn: act } as const;
  if (entry.state !== "confirmed") return deps.earlierAwards.save(next);

  const name = summariseEntry(entry, await loadUnit(deps, entry));
  await deps.earlierAwards.save(next, {
    actor,
    facts: { name, organisation: entry.organisationId, reason: act.reason },
  });
}

async function loadUnit({ registry }: FinishDeps, { id, organisationId }: EarlierAward): Promise<Organisation> {
  const unit = await registry.findOrganisation(organisationId);
  if (!unit) throw new Error(`Unit ${organisationId} of entry ${id} was not found`);
  return unit;
}
