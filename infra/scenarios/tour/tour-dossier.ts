import { parse } from "node-html-parser";
import type { Host } from "#infra/local/host/host-types.ts";
import type { ReturnReason } from "#schemas/nominations/nomination.ts";
import { hasPendingUploads, pollUntil, signedInBrowser } from "../demo/browser.ts";
import { buildNominationInput, readDemoNominees } from "../demo/nominees.ts";
import { findRefusedUploads } from "../demo/refusals.ts";
import { type DossierFile, markCopy, readSampleDossier } from "../demo/sample-documents.ts";
import {
  draftNomination,
  type NominationInput,
  replaceFile,
  uploadAndWaitForChecks,
  waitForFileChecks,
} from "../demo/steps/nominate.ts";
import { actors } from "./progress.ts";
import { tourAward, tourNomineeId, type TourRun } from "./tour-run.ts";
import { openTourSeason } from "./tour-season.ts";

export function buildTourDossier(seasonId: string): NominationInput {
  const nominee = readDemoNominees().find(({ id }) => id === tourNomineeId);
  if (!nominee) throw new Error(`nominees.json has no nominee ${tourNomineeId}`);
  const files = readSampleDossier(tourNomineeId, tourAward);
  return {
    // Without typed answers the report is a paper, which needs no confirmation by the unit's head.
    ...buildNominationInput({ ...nominee, report: undefined, earlierAwards: [] }, seasonId, tourAward, files),
    name: tourNomineeId,
    merit: "Giữ đủ tuyến xe về các xã vùng sâu, tạo việc làm ổn định cho 64 thành viên",
  };
}

/** The one paper that the visitor uploads. */
export const sampleSlot = "minutes";

export function readSamplePaper(): DossierFile {
  const minutes = readSampleDossier(tourNomineeId, tourAward).find(({ slot }) => slot === sampleSlot);
  if (!minutes) throw new Error(`The sample dossier of ${tourNomineeId} has no minutes`);
  return minutes;
}

/** Opens the run's season and fills in its draft, except for the sample paper. Idempotent. */
export async function draftTourDossier(host: Host, run: TourRun): Promise<void> {
  await openTourSeason(host, run);
  const dossier = buildTourDossier(run.seasonId);
  await draftNomination(host.url, dossier);
  const files = dossier.files.filter(({ slot }) => slot !== sampleSlot);
  await uploadAndWaitForChecks(host.url, run.nominationId, dossier.officer, files);
}

/** Whether a draft's page lists a file where the sample paper belongs. It may be one of the visitor's own. */
export const hasSamplePaper = (html: string): boolean => parse(html).querySelector(`#${sampleSlot} .file`) !== null;

/** Uploads the sample paper unless the visitor has, and removes what she sent in vain. */
export async function completeTourDossier({ url }: Host, { nominationId }: TourRun): Promise<void> {
  const officer = await signedInBrowser(url, actors.submit);
  let page = await pollUntil("the check of the visitor's upload", async () => {
    const opened = await officer.open(`/nominations/${nominationId}/files`);
    return hasPendingUploads(opened) ? undefined : opened;
  });
  for (const refused of findRefusedUploads(page))
    page = await officer.send(page, ({ fields }) => fields.get("remove") === refused);
  if (!hasSamplePaper(page.html)) await uploadAndWaitForChecks(url, nominationId, actors.submit, [readSamplePaper()]);
}

type DossierReturn = { readonly since: string; readonly returnReasons: readonly ReturnReason[] };

/**
 * Sends a new copy of each PDF that the reviewer asked about. Other requests stay open. A vote names no paper, and gets
 * new minutes. Idempotent.
 */
export async function correctTourDossier(
  { url }: Host,
  { seasonId, nominationId }: TourRun,
  { since, returnReasons }: DossierReturn,
): Promise<void> {
  const { officer, files } = buildTourDossier(seasonId);
  const askedSlots = returnReasons.flatMap(({ slot }) => slot ?? []);

  if (askedSlots.length === 0) {
    const minutes = await copyForReturn(readSamplePaper(), since);
    await replaceFile(url, nominationId, officer, minutes);
    await waitForFileChecks(url, nominationId, officer, [minutes]);
    return;
  }

  const asked = files.filter(
    ({ slot, mediaType }) => mediaType === "application/pdf" && askedSlots.some((askedSlot) => askedSlot === slot),
  );
  const copies = await Promise.all(asked.map((file) => copyForReturn(file, since)));
  await uploadAndWaitForChecks(url, nominationId, officer, copies);
}

/** The copy bears the time of the return, so that it differs from the copy for an earlier return. */
function copyForReturn(file: DossierFile, returnedAt: string): Promise<DossierFile> {
  const stamp = Date.parse(returnedAt);
  return markCopy(file, { printed: `DEMO - CORRECTED COPY ${stamp}`, nameSuffix: `đã sửa ${stamp}` });
}
