import * as providers from "#functions/adapters/providers.ts";
import { uploadReturnQuery } from "#functions/nominations/documents/files.rules.ts";
import { loadUploadStatus } from "#functions/nominations/documents/pending/pending-uploads.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { findAllianceManagerSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { loadJudge } from "#functions/who-may-act/own-case.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { routes } from "#schemas/routes/routes.ts";
import { findCorrectionPath } from "./correction/enter-correction.ts";
import { loadFormerNames } from "./correction/former-names.ts";
import { loadLinkedCorrections } from "./correction/linked-corrections.ts";
import { findMissedCorrection } from "./correction/missed-correction.ts";
import { findLastConfirmedLine } from "./correction/recorded-line.ts";
import { listEntryActions } from "./earlier-award.rules.ts";
import { reasonForm } from "./entry-form.rules.ts";
import { EntryPage } from "./entry.page.tsx";
import { loadEntry } from "./load-entries.ts";
import { loadPaperLines } from "./paper-lines.ts";

const dependencies = [
  providers.clock,
  providers.earlierAwards,
  providers.files,
  providers.publicUrl,
  providers.registry,
  providers.submissions,
  providers.uploadInbox,
];

/** Shows an entry with what the viewer may do. A draft has the upload form for its scan. */
export async function showEntry(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, viewer, params, query }: SignedInRequest<{ id: string }>,
): Promise<Reply> {
  const { entry, ...scope } = await loadEntry(deps, viewer, params.id);
  const path = routes.earlierAward(entry.id);
  const uploadPath = `${path}?${uploadReturnQuery("evidence", entry.files)}`;
  const judge = await loadJudge(deps, viewer);
  const actions = listEntryActions(judge, scope, entry);
  const lastLine = await findLastConfirmedLine(deps, entry, query);

  const isDraft = actions.includes("send");
  const uploadOwner = { ownerId: entry.id, files: entry.files, isOpen: isDraft };
  const uploadStatus = await loadUploadStatus(deps, { pageContext, query }, uploadOwner);

  return htmlReply(pageContext, EntryPage, {
    entry,
    unit: scope.unit,
    actions,
    correctionPath: await findCorrectionPath(deps, judge, scope, entry),
    formerNames: await loadFormerNames(deps, entry, actions),
    lines: lastLine === undefined ? await loadPaperLines(deps, judge, scope, entry) : [],
    lastLine,
    linked: actions.length > 0 ? await loadLinkedCorrections(deps, entry) : undefined,
    presentPaper: entry.state === "waiting" ? (await findMissedCorrection(deps, entry))?.paper : undefined,
    mayOpenList: findAllianceManagerSeat(viewer, scope.allianceId) !== undefined,
    hasMoreToConfirm: entry.state === "waiting" && query.get("said") === "more",
    form: reasonForm(pageContext.language).blank(),
    upload:
      isDraft && !uploadStatus.refresh
        ? await deps.files.createUploadForm(entry.id, "evidence", `${deps.publicUrl}${uploadPath}`)
        : undefined,
    uploadStatus,
    problem: findProblem(query, entry),
  });
}

const findProblem = (query: URLSearchParams, { state }: EarlierAward): "noScan" | undefined =>
  state === "draft" && query.get("said") === "no-scan" ? "noScan" : undefined;

export const handler = page({
  name: "show-entry",
  for: audiences.dossierReaders,
  run: inject(dependencies, showEntry),
});
