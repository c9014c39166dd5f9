import * as providers from "#functions/adapters/providers.ts";
import { inject } from "#functions/platform/inject.ts";
import { once } from "#functions/platform/request-cache.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { currentDataFormat } from "#schemas/runtime/data-format.ts";

/*
 * CloudFormation updates the functions before it migrates, and can roll them back until its cleanup commits the format.
 * The previous release would then drop what this one has stored. So a release does no work until the commit.
 */

/** Returns a function that tells whether the table still names another format. A commit is final, so it is read once. */
export function createUpgradeCheck({ readFormatMarker }: Pick<Deps, "readFormatMarker">): () => Promise<boolean> {
  let isCommitted = false;
  return async () => {
    if (isCommitted) return false;

    // A new stack's table has no marker yet.
    const format = (await readFormatMarker())?.format ?? currentDataFormat;
    if (format === currentDataFormat) isCommitted = true;
    return !isCommitted;
  };
}

const getUpgradeCheck = once(() => inject([providers.readFormatMarker], createUpgradeCheck)(undefined));

/** False in a function without the table, which can store nothing. */
export async function isUpgradeRunning(): Promise<boolean> {
  if (!process.env["TABLE_NAME"]) return false;
  return getUpgradeCheck()();
}
