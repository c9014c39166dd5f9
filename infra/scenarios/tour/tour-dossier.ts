import { PDFDocument } from "pdf-lib";
import type { ReturnReason } from "../../../schemas/nominations/nomination.ts";
import { dayBefore, toLocalDate } from "../../../schemas/values/dates.ts";
import type { Host } from "../../local/host/host-types.ts";
import {
  draftNomination,
  type NominationInput,
  uploadAndWaitForChecks,
} from "../demo/steps/nominate.ts";
import { buildNominationInput, readDemoNominees } from "../demo/nominees.ts";
import { type DossierFile, readSampleDossier } from "../demo/sample-documents.ts";
import { uploadScoringScale } from "../demo/score.ts";
import { tourAward, tourNomineeId, type TourRun } from "./tour-run.ts";

/** The year of the sample papers, cluster and scale, wherever the clock has been moved. */
const year = 2022;

export function buildTourDossier(seasonId: string): NominationInput {
  const nominee = readDemoNominees().find(({ id }) => id === tourNomineeId);
  if (!nominee) throw new Error(`nominees.json has no nominee ${tourNomineeId}`);
  const files = readSampleDossier(tourNomineeId, tourAward);
  return {
    // Without typed answers the report is a paper, which needs no confirmation by the unit's head.
    ...buildNominationInput({ ...nominee, report: undefined }, seasonId, tourAward, files),
    name: tourNomineeId,
    merit: "Giữ đủ tuyến xe về các xã vùng sâu, tạo việc làm ổn định cho 64 thành viên",
  };
}

const today = (host: Host) => toLocalDate(new Date(host.clock.now()).toISOString());

function saveTourSeason(host: Host, run: TourRun, closes: string) {
  const season = {
    id: run.seasonId,
    name: `Cờ thi đua năm ${year} (tham quan)`,
    kind: "annual",
    year,
    campaignId: "kinh-te-tap-the-2021-2025",
    opens: `${year}-01-01`,
    closes,
    awards: [tourAward],
  };
  return host.invoke("LoadRegistry", { seasons: [season] });
}

/** Closes the run's season, so that other officers are not invited to it. A revision needs none. */
export async function closeTourSeason(host: Host, run: TourRun): Promise<void> {
  await saveTourSeason(host, run, dayBefore(today(host)));
}

/** Opens the run's season until tonight and fills in its draft. Idempotent. */
export async function draftTourDossier(host: Host, run: TourRun): Promise<void> {
  await Promise.all([saveTourSeason(host, run, today(host)), uploadScoringScale(host.url, year)]);
  const dossier = buildTourDossier(run.seasonId);
  await draftNomination(host.url, dossier);
  await uploadAndWaitForChecks(host.url, run.nominationId, dossier.officer, dossier.files);
}

/** Sends a new copy of each PDF that the reviewer asked about. Other requests stay open. */
export async function correctTourDossier(
  host: Host,
  run: TourRun,
  reasons: readonly ReturnReason[],
): Promise<void> {
  const { officer, files } = buildTourDossier(run.seasonId);
  const asked = files.filter(
    ({ slot, mediaType }) =>
      mediaType === "application/pdf" && reasons.some((reason) => reason.slot === slot),
  );
  const copies = await Promise.all(asked.map(markAsCorrected));
  await uploadAndWaitForChecks(host.url, run.nominationId, officer, copies);
}

async function markAsCorrected(file: DossierFile): Promise<DossierFile> {
  const document = await PDFDocument.load(file.bytes, { updateMetadata: false });
  document.getPage(0).drawText("DEMO - CORRECTED COPY", { x: 60, y: 20, size: 12 });
  const fileName = file.fileName.replace(".pdf", " - đã sửa.pdf");
  return { ...file, fileName, bytes: await document.save() };
}
