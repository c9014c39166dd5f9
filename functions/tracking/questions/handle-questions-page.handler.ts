import * as providers from "#functions/adapters/providers.ts";
import { loadReadableNomination } from "#functions/nominations/dossier/find-nomination.ts";
import { askUnitOrOffice } from "#functions/nominations/questions/ask-office.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { findAllianceManagerSeat, findOwnerSeat, findPaperWriterSeat } from "#functions/platform/pure/permissions.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { routes } from "#schemas/routes/routes.ts";
import { handleUnitAnswer } from "./handle-unit-answer.ts";

const dependencies = [
  providers.clock,
  providers.files,
  providers.hasher,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
  providers.uploadInbox,
];

/**
 * Handles a nomination's questions page for a signed-in user: its officers or a paper dossier's writer answer, while
 * its province and the desk ask.
 */
export async function handleQuestionsPage(
  deps: DepsFrom<typeof dependencies>,
  request: SignedInRequest<{ id: string }>,
): Promise<Reply> {
  const { viewer, params } = request;
  const nomination = await loadReadableNomination(deps, viewer, params.id);
  const { person } = viewer;
  const forUnit = findOwnerSeat(viewer, nomination) ?? findPaperWriterSeat(viewer, nomination);
  if (forUnit) return handleUnitAnswer(deps, request, nomination, { person, seat: forUnit });
  const seat = findAllianceManagerSeat(viewer, nomination.allianceId);
  if (!seat) throw new NotFound(`Nomination ${nomination.id} has no questions page for this viewer`);
  return askUnitOrOffice(deps, request, nomination, { person, seat }, routes.nomination(nomination.id));
}

export const handler = page({
  name: "handle-questions-page",
  for: audiences.dossierReaders,
  run: inject(dependencies, handleQuestionsPage),
});
