import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Language } from "#schemas/primitives.ts";
import type { NominationStatus } from "../status.rules.ts";
import { addCancelledDrafts, type NominationTimelineEntry } from "./timeline.rules.ts";

/**
 * Completes a history with the draft decisions that somebody sent back or cancelled. Only the draft records that, so it
 * is shown only to those who may open the draft's page.
 */
export async function loadFullHistory(
  { decisions, registry }: Pick<Deps, "decisions" | "registry">,
  viewer: Viewer,
  { events, history }: Pick<NominationStatus, "events" | "history">,
  language: Language,
): Promise<readonly NominationTimelineEntry[]> {
  if (!findDeskSeat(viewer)) return history;

  const ids = events.filter(({ kind }) => kind === "decision-drafted").flatMap(({ facts }) => facts.decision ?? []);
  const drafts = await Promise.all([...new Set(ids)].map((id) => decisions.find(id)));
  const cancellations = drafts
    .flatMap((draft) => draft?.cancelled ?? [])
    .filter(({ why }) => why === "by-signer" || why === "by-desk");

  const actors = cancellations.map(({ by }) => by).filter((by) => by.kind === "person");
  const [people, organisations] = await Promise.all([
    registry.findPeople([...new Set(actors.map(({ personId }) => personId))]),
    registry.findOrganisations(actors.map(({ organisationId }) => organisationId)),
  ]);
  return addCancelledDrafts(history, cancellations, { people, organisations }, language);
}
