import type { Deps } from "#functions/ports/deps.ts";
import type { Id } from "#schemas/primitives.ts";

type TriesDeps = Pick<Deps, "uploadInbox">;

const maxCutOffTries = 3;

/** Settles when the repeated tries that have begun in this process have ended. */
let repeatsDone: Promise<unknown> = Promise.resolve();

/**
 * Runs an upload's check, unless the process has died during three earlier tries. Its event is delivered again after
 * each death, so one file could otherwise keep a host down. A try that returns or throws does not count.
 */
export async function countingTries<Result>(
  deps: TriesDeps,
  uploadId: Id,
  check: () => Promise<Result>,
): Promise<Result | "given-up"> {
  const cutOff = await deps.uploadInbox.countCutOffTries(uploadId);
  if (cutOff >= maxCutOffTries) return "given-up";
  if (cutOff === 0) return runCounted(deps, uploadId, cutOff, check);

  // A death cuts off every check that is running. They are repeated one at a time, so that the next counts against one.
  const result = repeatsDone.then(() => runCounted(deps, uploadId, cutOff, check));
  repeatsDone = Promise.allSettled([result]);
  return result;
}

/** Counts the try beforehand, because a process that dies records nothing. */
async function runCounted<Result>(
  { uploadInbox }: TriesDeps,
  uploadId: Id,
  cutOff: number,
  check: () => Promise<Result>,
): Promise<Result> {
  try {
    await uploadInbox.saveCutOffTries(uploadId, cutOff + 1);
    return await check();
  } finally {
    await uploadInbox.saveCutOffTries(uploadId, cutOff);
  }
}
