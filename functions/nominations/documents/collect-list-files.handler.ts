import * as providers from "#functions/adapters/providers.ts";
import { notRecorded } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { htmlReply, seeOther, type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { shortAwardName } from "#schemas/catalogue/awards.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import type { PeopleList } from "#schemas/nominations/people-list.ts";
import { isWaiting } from "#schemas/nominations/submit-attempt.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { loadLatestNominations } from "../dossier/season-nominations.ts";
import { loadOwnPeopleList } from "../people-list/find-people-list.ts";
import { judgeListSubmitAttempt, sharedDocumentSlots, takesFiles } from "../people-list/people-list.rules.ts";
import { submitMessages } from "../submit/submit.messages.ts";
import { isKeptOnTime, noteRemoval } from "../submit/timely-attempt.rules.ts";
import { CollectFilesPage } from "./collect-files.page.tsx";
import { filesMessages } from "./files.messages.ts";
import { fileEditRedirectSuffix, listRemovedIds, parseFileEdit } from "./files.rules.ts";
import { repeatsFileEdit } from "./pages/repeated-edit.rules.ts";
import { discardUpload } from "./pending/pending-uploads.ts";
import { prepareUploads } from "./prepare-uploads.ts";
import { refuseFileEdit } from "./refuse-file-edit.ts";
import { loadReturnedPapers, loadReturnsElsewhere } from "./reuse/load-returned-papers.ts";
import { loadReuseOffers } from "./reuse/load-reuse-offers.ts";
import { reusePaperInList } from "./reuse/reuse-paper.ts";
import type { Borrower, ReuseOffer } from "./reuse/reuse.rules.ts";

const dependencies = [
  providers.clock,
  providers.files,
  providers.hasher,
  providers.nominations,
  providers.peopleLists,
  providers.publicUrl,
  providers.registry,
  providers.uploadInbox,
];

type ListFilesDeps = DepsFrom<typeof dependencies>;
type ListFilesRequest = SignedInRequest<{ list: string }>;

/** Shows and edits the documents shared by a whole people list, until the list is submitted. */
export function collectListFiles(deps: ListFilesDeps, request: ListFilesRequest): Promise<Reply> {
  const { viewer, params, method, form } = request;
  return retryOnConflict(async () => {
    const { list } = await loadOwnPeopleList(deps, viewer, params.list);
    await discardUpload(deps, list.id, form);
    const listPath = routes.peopleList(list.id);
    if (form.has("late")) return seeOther(listPath);
    if (!takesFiles(list)) return method === "POST" ? notRecorded(request.pageContext, listPath) : seeOther(listPath);
    if (method === "POST" && form.has("reuse")) return reusePaperInList(deps, form, list);

    const files = await deps.peopleLists.listFiles(list.id);
    return method === "POST" ? editFiles(deps, request, list, files) : showFiles(deps, request, list, files);
  });
}

async function editFiles(
  { clock, hasher, peopleLists }: ListFilesDeps,
  { form, pageContext }: ListFilesRequest,
  list: PeopleList,
  files: readonly DossierFile[],
): Promise<Reply> {
  const edit = parseFileEdit(form, files, { hasher, at: clock.now() });
  const isRecorded = edit !== undefined || repeatsFileEdit(form, files);

  // A late drop has still dropped the files that waited, and a press must not wait for those.
  const press = isRecorded || form.has("waiting") ? noteRemoval(list.press, listRemovedIds(form, edit)) : undefined;
  if (edit ?? press) await peopleLists.save({ ...list, ...(press && { press }) }, edit?.changed);

  if (!isRecorded) return refuseFileEdit({ form, pageContext }, routes.peopleListFiles(list.id), files);
  return seeOther(`${routes.peopleListFiles(list.id)}${fileEditRedirectSuffix(form, files)}`);
}

async function showFiles(
  deps: ListFilesDeps,
  { pageContext, query }: ListFilesRequest,
  list: PeopleList,
  files: readonly DossierFile[],
): Promise<Reply> {
  const { language } = pageContext;
  const messages = filesMessages[language];
  const uploadUrl = routes.peopleListFiles(list.id);
  const [season, returnsElsewhere] = await Promise.all([
    deps.registry.findSeason(list.seasonId),
    loadReturnsElsewhere(deps, list, files),
  ]);
  if (!season) throw new NotFound(`Season ${list.seasonId} of list ${list.id} was not found`);

  const slots = sharedDocumentSlots(list, files, returnsElsewhere);
  const uploads = await prepareUploads(
    deps,
    { pageContext, query },
    { id: list.id, returnPath: uploadUrl, files, slots },
  );

  const now = deps.clock.now();
  const isSeasonClosed = season.closes < toLocalDate(now);
  return htmlReply(pageContext, CollectFilesPage, {
    ...uploads,
    slots,
    reuseOffers: await loadOffers(deps, list, season, { files, pending: uploads.uploadStatus.pending }),
    isLastDay: season.closes === toLocalDate(now),
    isKeptOnTime: isKeptOnTime({ status: judgeListSubmitAttempt(list, files, now), isSeasonClosed }),
    isReuseRefused: query.get("said") === "notReused",
    pageInfo: {
      over: `${messages.forAll(list.people)} · ${shortAwardName(list.award)[language]}`,
      lead: isWaiting(list.press) ? submitMessages[language].press.editsStop : messages.leadForAll,
      uploadUrl,
      back: { href: routes.peopleList(list.id), label: messages.backToList },
    },
  });
}

async function loadOffers(
  deps: ListFilesDeps,
  list: PeopleList,
  season: Season,
  uploads: Pick<Borrower, "files" | "pending">,
): Promise<ReuseOffer[]> {
  const [returned, listed] = await Promise.all([
    loadReturnedPapers(deps, list),
    loadLatestNominations(deps, season, list.ownerId),
  ]);
  return loadReuseOffers(deps, { ...uploads, holder: list, returned }, listed);
}

export const handler = page({
  name: "collect-list-files",
  for: audiences.peopleListOwners,
  run: inject(dependencies, collectListFiles),
});
