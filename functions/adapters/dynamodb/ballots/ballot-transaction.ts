import { TransactionCanceledException, type CancellationReason } from "@aws-sdk/client-dynamodb";
import { randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { lookAnew } from "../../../platform/once.ts";

const tries = 16;
const longest = 1000;

/** Writes a transaction, again after a random wait that grows while another one is in its way. */
export const patiently = async <Answer>(write: () => Promise<Answer>): Promise<Answer> => {
  for (let tried = 1; ; tried += 1) {
    try {
      return await write().finally(() => {
        // No ballot tells who is who.
        lookAnew(false);
      });
    } catch (error) {
      if (tried === tries || !inTheWay(error)) throw error;
      await sleep(randomInt(1, Math.min(longest, 25 * 2 ** tried)));
    }
  }
};

/** Why each item of a transaction was not written, in their order; nothing for another error. */
export const reasonsOf = (error: unknown): (string | undefined)[] =>
  error instanceof TransactionCanceledException
    ? (error.CancellationReasons ?? []).map(({ Code }: CancellationReason) => Code)
    : [];

/** Another transaction was on its way at the same moment; neither was refused. */
export const inTheWay = (error: unknown): boolean => {
  const reasons = reasonsOf(error);
  return (
    reasons.some((reason) => reason === "TransactionConflict" || reason === "ThrottlingError") &&
    !reasons.includes("ConditionalCheckFailed")
  );
};
