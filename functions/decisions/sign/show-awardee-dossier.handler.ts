import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { loadDossierConcerns } from "#functions/nominations/concerns/load-concerns.ts";
import { parseSubmissionFileName } from "#functions/nominations/dispatch/submission-files.rules.ts";
import { filesOfVersion } from "#functions/nominations/documents/file-order.rules.ts";
import { nameForDownload } from "#functions/nominations/documents/files.rules.ts";
import {
  redirectToSubmissionFile,
  redirectToSubmittedFile,
} from "#functions/nominations/documents/redirect-to-submitted-file.ts";
import { listStageResults } from "#functions/nominations/dossier/view/stage-results.rules.ts";
import { loadAwardHistories, loadVoidedLines } from "#functions/nominations/eligibility/past-awards.ts";
import { extractRequests, findAddendumFile } from "#functions/nominations/questions/council-requests.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { fileOpenerFor } from "#functions/serving/http/file-reply.ts";
import { frameable, htmlReplyWithFrames } from "#functions/serving/http/framing.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { AwardeeDossierPage } from "./awardee-dossier.page.tsx";

type LinkRequest = Pick<PageRequest<{ id: string; file?: string }>, "params" | "pageContext" | "query"> & {
  readonly token: string;
};

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.hasher,
  providers.files,
  providers.links,
  providers.nominations,
  providers.readWordText,
  providers.registry,
  providers.submissions,
];

/** Serves the dossier of an awardee, or one of its files, to the holder of a signing link. */
export async function showAwardeeDossier(deps: DepsFrom<typeof dependencies>, request: LinkRequest): Promise<Reply> {
  const { token, params, pageContext } = request;
  const resolved = await resolveLink(deps, token, "sign");
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);

  const { awardee, nomination } = await loadAwardee(deps, resolved.link.subjectId, params.id);
  const { id, dossierVersion, nominee, provinceSubmission, reference } = nomination;
  const open = fileOpenerFor(deps, request);
  const submissionFile = parseSubmissionFileName(params.file);
  if (submissionFile) return redirectToSubmissionFile(deps, provinceSubmission, submissionFile, open);

  const [dossier, allFiles, events] = await Promise.all([
    deps.nominations.findDossier(id, dossierVersion),
    deps.nominations.listFiles(id),
    deps.nominations.listEvents(id),
  ]);
  const addendum = findAddendumFile(events, params.file);
  if (addendum) return open(addendum, await deps.files.createViewUrl(nameForDownload(addendum, reference)));

  const files = dossier ? filesOfVersion(dossier, allFiles) : [];
  if (params.file !== undefined) return redirectToSubmittedFile(deps, { dossier, files, reference }, params.file, open);

  const histories = await loadAwardHistories(deps, [{ nominationId: id, ...nominee }]);
  return htmlReplyWithFrames(pageContext, AwardeeDossierPage, {
    nomination,
    concerns: await loadDossierConcerns(deps, nomination),
    merit: awardee.merit,
    dossier,
    files,
    history: histories.get(id) ?? [],
    voidedLines: await loadVoidedLines(deps, nominee, dossier?.earlierAwards ?? ""),
    results: listStageResults(events),
    requests: extractRequests(events),
  });
}

/** A signing link opens only the dossiers that its decision lists. */
async function loadAwardee(deps: DepsFrom<typeof dependencies>, decisionId: string, nominationId: string) {
  const decision = await deps.decisions.find(decisionId);
  const awardee = decision?.awardees.find((one) => one.nominationId === nominationId);
  const nomination = awardee && (await deps.nominations.find(awardee.nominationId));
  if (!awardee || !nomination) throw new NotFound(`The requested awardee is not in decision ${decisionId}`);

  return { awardee, nomination };
}

export const handler = page({
  name: "show-awardee-dossier",
  for: "link",
  run: frameable(inject(dependencies, showAwardeeDossier)),
});
