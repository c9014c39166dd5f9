import * as providers from "#functions/adapters/providers.ts";
import { findSignedPledge } from "#functions/campaigns/find-pledge.ts";
import { loadDossierConcerns } from "#functions/nominations/concerns/load-concerns.ts";
import { parseSubmissionFileName } from "#functions/nominations/dispatch/submission-files.rules.ts";
import { currentFiles, filesOfVersion } from "#functions/nominations/documents/file-order.rules.ts";
import { nameForDownload } from "#functions/nominations/documents/files.rules.ts";
import {
  redirectToSubmissionFile,
  redirectToSubmittedFile,
} from "#functions/nominations/documents/redirect-to-submitted-file.ts";
import { extractAnsweredObjections } from "#functions/nominations/dossier/objections.rules.ts";
import { loadResubmission } from "#functions/nominations/dossier/view/load-resubmission.ts";
import { listStageResults } from "#functions/nominations/dossier/view/stage-results.rules.ts";
import { loadCandidateAwards } from "#functions/nominations/eligibility/past-awards.ts";
import { extractRequests, findAddendumFile } from "#functions/nominations/questions/council-requests.rules.ts";
import { extractConsultations } from "#functions/nominations/questions/offices.rules.ts";
import type { DepsFrom } from "#functions/platform/inject.ts";
import type { Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { fileOpenerFor } from "#functions/serving/http/file-reply.ts";
import { htmlReplyWithFrames, isFramedRequest } from "#functions/serving/http/framing.ts";
import type { PageRequest } from "#functions/serving/page.ts";
import type { Candidate } from "#schemas/votes/session.ts";
import type { MinutedMeeting } from "../bloc-meeting/conference-minutes.page.tsx";
import { CandidatePage } from "./candidate.page.tsx";

type DossierRequest = Pick<PageRequest<{ file?: string }>, "params" | "pageContext" | "query">;

export const candidateDossierDependencies = [
  providers.clock,
  providers.hasher,
  providers.files,
  providers.nominations,
  providers.readWordText,
  providers.registry,
  providers.sessions,
  providers.submissions,
];

type DossierDeps = DepsFrom<typeof candidateDossierDependencies>;

type Reading = {
  readonly candidate: Candidate;
  readonly seasonId: string;
  /** The list that led here, unless a ballot did. */
  readonly listPath?: string;
};

/** Serves a nominee's dossier, or one of its files, to somebody who decides on it. The caller checks her access. */
export async function serveCandidateDossier(
  deps: DossierDeps,
  request: DossierRequest,
  { candidate, seasonId, listPath }: Reading,
): Promise<Reply> {
  const { params, pageContext } = request;
  const listed = { ...(await loadListedDossier(deps, candidate)), candidate };
  if (params.file !== undefined) return openFile(deps, request, listed, params.file);

  const props = await loadDossierPage(deps, seasonId, listed);
  return htmlReplyWithFrames(pageContext, CandidatePage, { ...props, listPath, isFramed: isFramedRequest(request) });
}

type ListedDossier = Awaited<ReturnType<typeof loadListedDossier>> & { readonly candidate: Candidate };

/** Opens the province's submission, a page of a conference's minutes, an addendum or one of the dossier's own files. */
async function openFile(
  deps: DossierDeps,
  request: DossierRequest,
  { candidate, dossier, files, nomination }: ListedDossier,
  fileId: string,
): Promise<Reply> {
  const open = fileOpenerFor(deps, request);
  const submissionFile = parseSubmissionFileName(fileId);
  if (submissionFile) return redirectToSubmissionFile(deps, nomination?.provinceSubmission, submissionFile, open);

  const conference = await loadConference(deps, candidate);
  const minutes = conference?.minutes.find(({ id }) => id === fileId);
  if (minutes) return open(minutes, await deps.files.createViewUrl(minutes));

  const reference = nomination?.reference;
  const addendum = findAddendumFile(await deps.nominations.listEvents(candidate.nominationId), fileId);
  if (addendum) return open(addendum, await deps.files.createViewUrl(nameForDownload(addendum, reference)));

  return redirectToSubmittedFile(deps, { dossier, files, reference }, fileId, open);
}

async function loadDossierPage(deps: DossierDeps, seasonId: string, listed: ListedDossier) {
  const { candidate, dossier, nomination } = listed;
  const conference = await loadConference(deps, candidate);
  const [histories, pledge, events, concerns] = await Promise.all([
    // A list without stored awards finds them by the typed name, as the dossier's page does.
    loadCandidateAwards(deps, [{ ...candidate, name: nomination?.nominee.name ?? candidate.name }]),
    loadPledge(deps, seasonId, candidate),
    deps.nominations.listEvents(candidate.nominationId),
    loadDossierConcerns(deps, nomination),
  ]);

  return {
    ...listed,
    concerns,
    resubmission: await loadResubmission(deps, dossier, events),
    conference,
    history: histories.get(candidate.nominationId) ?? [],
    pledge,
    results: listStageResults(events),
    requests: extractRequests(events),
    consulted: extractConsultations(events, deps.clock.now()),
    objections: extractAnsweredObjections(events),
  };
}

async function loadConference(
  { sessions }: Pick<Deps, "sessions">,
  { clusterVotes }: Candidate,
): Promise<MinutedMeeting | undefined> {
  const id = clusterVotes?.meetingId;
  if (id === undefined) return undefined;
  const [meeting, files] = await Promise.all([sessions.findMeeting(id), sessions.listMeetingFiles(id)]);
  return meeting && { meeting, minutes: currentFiles(files) };
}

async function loadPledge({ registry }: Pick<Deps, "registry">, seasonId: string, { organisationId }: Candidate) {
  const lookups = [registry.findSeason(seasonId), registry.findOrganisation(organisationId)] as const;
  return findSignedPledge({ registry }, ...(await Promise.all(lookups)));
}

/** Loads the dossier version that was current when the list was fixed, ignoring later submissions. */
async function loadListedDossier(
  { nominations }: Pick<Deps, "nominations">,
  { nominationId, dossierVersion, dossierHash }: Candidate,
) {
  const [dossier, allFiles, nomination] = await Promise.all([
    nominations.findDossier(nominationId, dossierVersion),
    nominations.listFiles(nominationId),
    nominations.find(nominationId),
  ]);
  if (dossier?.hash !== dossierHash) return { dossier: undefined, files: [], scores: undefined, nomination };
  const files = filesOfVersion(dossier, allFiles);
  const scores = nomination?.dossierHash === dossierHash ? nomination.scoreSheet : undefined;
  return {
    dossier,
    files,
    nomination,
    scores: scores ?? (dossier.scores && { lines: dossier.scores }),
  };
}
