import type { Nomination } from "#schemas/nominations/nomination.ts";
import { isWaiting, type SubmitAttempt, WaitingSubmitAttempt } from "#schemas/nominations/submit-attempt.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";

/** Few attempts wait at a time, so one partition holds them all and is read without an index. */
const partition = "WAITING-SUBMISSIONS";

const Row = WaitingSubmitAttempt.partial({ press: true });

export async function listWaitingSubmitAttempts(table: WorkTable): Promise<WaitingSubmitAttempt[]> {
  const rows = await table.queryAll(Row, { partition });
  return rows.flatMap(({ press, ...row }) => (press ? [{ ...row, press }] : []));
}

/** A row without an attempt expires, because the functions that submit and close may not delete. */
export const buildWaitingWrite = (
  { id, seasonId, award }: Omit<WaitingSubmitAttempt, "press">,
  press: SubmitAttempt | undefined,
  now: Instant,
): TableWrite => ({
  put: {
    PK: partition,
    SK: id,
    id,
    seasonId,
    award,
    ...(press ? { press } : { ttl: Math.ceil(Date.parse(now) / 1000) }),
  },
});

export function buildWaitingDossierWrites(before: Nomination | undefined, after: Nomination): TableWrite[] {
  const press = isWaiting(after.press) && after.state !== "closed" ? after.press : undefined;
  return press || isWaiting(before?.press) ? [buildWaitingWrite(after, press, after.updatedAt)] : [];
}
