import type { Deps } from "#functions/ports/deps.ts";
import type { DossierVersion } from "#schemas/files/dossier.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import { readReturnReasons } from "../return.rules.ts";
import { compareVersions, findReply, findReturnStageSeq, type Resubmission } from "./resubmission.rules.ts";

/** Loads why a dossier version was asked for and how it differs; undefined for a first version. */
export async function loadResubmission(
  { nominations }: Pick<Deps, "nominations">,
  dossier: DossierVersion | undefined,
  events: readonly NominationEvent[],
): Promise<Resubmission | undefined> {
  if (!dossier || dossier.number === 1) return undefined;
  const { nominationId: id, number, submittedAt } = dossier;
  const stageSeq = findReturnStageSeq(events, number);
  const [previous, files, stage] = await Promise.all([
    nominations.findDossier(id, number - 1),
    nominations.listFiles(id),
    stageSeq === undefined ? undefined : nominations.findStage(id, stageSeq),
  ]);
  if (!previous) return undefined;
  const reasons = stage?.answer?.outcome === "returned" ? stage.answer.reasons : [];
  const { ofWhole, ofParts } = readReturnReasons(stage?.stage, reasons);
  return {
    returnedBy: stage?.stage,
    submittedAt,
    reasons: ofWhole,
    reply: findReply(events, number),
    parts: compareVersions(previous, dossier, files, ofParts),
  };
}
