import { findUnreachedRecipients } from "#functions/platform/mails/unreached.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Instant } from "#schemas/primitives.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { seatKey, signingSeat } from "#schemas/work/obligation.ts";
import type { DeskLists } from "../load-desk-lists.ts";
import type { OperationWarnings } from "./operation.page.tsx";

/** An email that no later one makes good stays undelivered for ever, so the page names it only this long. */
const failedMailDays = 30;

export async function loadWarnings(
  deps: Pick<Deps, "operation" | "registry">,
  { mails, failed, delayed }: DeskLists,
  now: Instant,
): Promise<OperationWarnings> {
  const [operation, recipients] = await Promise.all([
    deps.operation.load(),
    deps.registry.findPeople([...new Set(failed.items.map(({ personId }) => personId))]),
  ]);

  const isRecent = ({ at }: { readonly at: Instant }) => at > addSeconds(now, -failedMailDays * 86_400);
  return {
    ...operation,
    undelivered: [...mails.undelivered.values()].flat().filter(isRecent),
    failed: failed.items.every(isRecent) ? failed : { items: failed.items.filter(isRecent) },
    delayed,
    recipients,
  };
}

export function withoutRecipients(warnings: OperationWarnings, personIds: ReadonlySet<string>): OperationWarnings {
  const { undelivered, failed } = warnings;
  const isOther = ({ personId }: { readonly personId: string }) => !personIds.has(personId);
  return {
    ...warnings,
    undelivered: undelivered.filter(isOther),
    failed: { ...failed, items: failed.items.filter(isOther) },
  };
}

export function listUnreachedSigners(
  { id }: Decision,
  { seats, mails }: DeskLists,
  shownIds: ReadonlySet<string>,
  now: Instant,
): string[] {
  const signers = seats.filter((seat) => seatKey(seat) === seatKey(signingSeat)).map(({ personId }) => personId);
  return findUnreachedRecipients(mails.undelivered.get(id) ?? [], now)
    .filter(({ personId }) => signers.includes(personId) && !shownIds.has(personId))
    .map(({ name }) => name);
}
