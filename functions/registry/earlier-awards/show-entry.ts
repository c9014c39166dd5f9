import type { EarlierAward } from "../../../schemas/earlier-awards/earlier-award.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInRequest } from "../../platform/page.ts";
import { audiences } from "../../platform/pure/audiences.ts";
import { htmlReply, type Reply } from "../../platform/reply.ts";
import { listEntryActions } from "./earlier-award.rules.ts";
import { loadWaitingTogether } from "./confirm-together.ts";
import { reasonForm } from "./entry-form.rules.ts";
import { EntryPage } from "./entry.page.tsx";
import { loadEntry } from "./load-entries.ts";

const dependencies = [
  providers.clock,
  providers.earlierAwards,
  providers.files,
  providers.publicUrl,
  providers.registry,
  providers.submissions,
];

/** How often the page reloads while it waits for the file check. */
const maxReloads = 15;

/** Shows an entry with what the viewer may do. A draft has the upload form for its scan. */
export async function showEntry(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, viewer, params, query }: SignedInRequest<{ id: string }>,
): Promise<Reply> {
  const { entry, ...scope } = await loadEntry(deps, viewer, params.id);
  const path = routes.earlierAward(entry.id);
  const uploadPath = `${path}?sent=${entry.version}`;
  const isDraft = entry.state === "draft";
  const isChecking = isDraft && query.get("sent") === String(entry.version);
  const reloads = Number(query.get("try") ?? 0);
  const isWaitingForCheck = isChecking && reloads < maxReloads;
  return htmlReply(pageContext, EntryPage, {
    entry,
    unit: scope.unit,
    actions: listEntryActions(viewer, scope, entry),
    together: entry.state === "waiting" ? await loadWaitingTogether(deps, entry) : [],
    hasMoreToConfirm: entry.state === "waiting" && query.get("said") === "more",
    form: reasonForm(pageContext.language).blank(),
    upload:
      isDraft && !isWaitingForCheck
        ? await deps.files.createUploadForm(entry.id, "evidence", `${deps.publicUrl}${uploadPath}`)
        : undefined,
    refresh: isWaitingForCheck ? `${uploadPath}&try=${reloads + 1}` : undefined,
    problem: isChecking && !isWaitingForCheck ? "slow" : findProblem(query, entry),
  });
}

const findProblem = (query: URLSearchParams, { state }: EarlierAward): "noScan" | undefined =>
  state === "draft" && query.get("said") === "no-scan" ? "noScan" : undefined;

export const handler = page({
  name: "show-entry",
  for: audiences.dossierReaders,
  run: inject(dependencies, showEntry),
});
