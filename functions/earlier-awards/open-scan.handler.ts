import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { type Reply, seeOther } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { listScanPages } from "#schemas/earlier-awards/earlier-award.rules.ts";
import { loadEntry } from "./load-entries.ts";

const dependencies = [providers.clock, providers.earlierAwards, providers.files, providers.registry];

/** Redirects to the inspected version of one page of an entry's scan. */
export async function openScan(
  deps: DepsFrom<typeof dependencies>,
  { viewer, params }: SignedInRequest<{ id: string; file: string }>,
): Promise<Reply> {
  const { entry } = await loadEntry(deps, viewer, params.id);
  const file = listScanPages(entry).find(({ id }) => id === params.file);
  if (!file) throw new NotFound(`The requested file was not found in entry ${entry.id}`);
  return seeOther(await deps.files.createViewUrl(file));
}

export const handler = page({
  name: "open-scan",
  for: audiences.dossierReaders,
  run: inject(dependencies, openScan),
});
