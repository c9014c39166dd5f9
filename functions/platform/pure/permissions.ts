import { isPaperDossier } from "#schemas/nominations/assisted-writing.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Organisation, PersonRole, RoleName } from "#schemas/registry/registry.ts";
import { isOfficeDossier } from "#schemas/rules/provincial.rules.ts";
import { isListedOrganisation } from "#schemas/rules/registry/join-status.rules.ts";
import type { Viewer } from "./page-context.ts";

/** Returns the viewer's seat with one of the given roles, optionally at one organisation. */
export const findViewerSeat = (
  viewer: Viewer | undefined,
  roles: readonly RoleName[],
  organisationId?: string,
): PersonRole | undefined =>
  viewer?.seats.find(
    (seat) => roles.includes(seat.role) && (organisationId === undefined || seat.organisationId === organisationId),
  );

/** Returns the seat that lets the viewer edit a nomination: officer of the organisation that owns it. */
export const findOwnerSeat = (viewer: Viewer | undefined, nomination: Pick<Nomination, "ownerId">) =>
  findViewerSeat(viewer, ["officer"], nomination.ownerId);

/**
 * Returns the viewer's seat if they wrote this nomination on behalf of the cooperative that owns it and may still edit
 * it.
 */
export const findWriterSeat = (
  viewer: Viewer | undefined,
  { writing, allianceId }: Pick<Nomination, "allianceId" | "writing">,
) => (writing && viewer?.person.id === writing.personId ? findAllianceManagerSeat(viewer, allianceId) : undefined);

/** Returns the seat in which the viewer prepares a nomination: as an officer of its unit, or else as its writer. */
export const findAuthorSeat = (
  viewer: Viewer | undefined,
  nomination: Pick<Nomination, "allianceId" | "ownerId" | "writing">,
) => findOwnerSeat(viewer, nomination) ?? findWriterSeat(viewer, nomination);

/** Whether a manager of the unit's province may start a dossier on its behalf. Its own officer writes as the unit. */
export function mayWriteForUnit(viewer: Viewer | undefined, unit: Organisation): boolean {
  const isOwnOfficer = findViewerSeat(viewer, ["officer"], unit.id) !== undefined;
  return isListedOrganisation(unit) && unit.kind !== "provincial-alliance" && !isOwnOfficer;
}

/** The writer of a paper dossier also speaks for its unit after submission, because the unit may have no officer. */
export const findPaperWriterSeat = (
  viewer: Viewer | undefined,
  nomination: Pick<Nomination, "allianceId" | "writing">,
) => (isPaperDossier(nomination) ? findWriterSeat(viewer, nomination) : undefined);

/** Returns the seat in which the viewer may take over what a colleague writes. The unit's officers can edit it anyway. */
export const findNextWriterSeat = (
  viewer: Viewer | undefined,
  nomination: Pick<Nomination, "allianceId" | "award" | "ownerId" | "writing">,
) =>
  isOfficeDossier(nomination) && !findOwnerSeat(viewer, nomination)
    ? findAllianceManagerSeat(viewer, nomination.allianceId)
    : undefined;

/**
 * Returns the seat that lets the viewer manage a provincial alliance's cooperatives: its reviewer, the desk or an
 * administrator.
 */
export const findAllianceManagerSeat = (viewer: Viewer | undefined, allianceId: string | undefined) =>
  (allianceId === undefined ? undefined : findViewerSeat(viewer, ["reviewer"], allianceId)) ?? findDeskSeat(viewer);

/** Returns the viewer's desk or administrator seat. Either may run the appraisal desk. */
export const findDeskSeat = (viewer: Viewer | undefined) => findViewerSeat(viewer, ["desk", "administrator"]);

/**
 * Returns the seat that lets the viewer freeze or unfreeze a nomination and read the grounds: the desk's. A provincial
 * alliance reports to the desk instead, because it may be the nominee, the nominator or the subject of the complaint.
 */
export const findFreezeSeat = findDeskSeat;

/**
 * Returns the seat that lets the viewer read reports on all seasons: desk, administrator, council chair or chairman.
 */
export const findReportSeat = (viewer: Viewer | undefined) =>
  findViewerSeat(viewer, ["desk", "administrator", "council-chair", "chairman"]);

/** The alliance whose reviewers hold a nomination now. The desk may have assigned it to another province's. */
export const findReviewingAllianceId = ({ holder }: Pick<Nomination, "holder">): string | undefined =>
  holder?.role === "reviewer" ? holder.organisationId : undefined;

/** Whether the viewer may read a nomination: as its owner, its alliance's reviewer, a reviewer who holds it, or the desk. */
export const canReadNomination = (
  viewer: Viewer | undefined,
  nomination: Pick<Nomination, "allianceId" | "holder" | "ownerId">,
): boolean =>
  findOwnerSeat(viewer, nomination) !== undefined ||
  [nomination.allianceId, findReviewingAllianceId(nomination)].some(
    (id) => id !== undefined && findViewerSeat(viewer, ["reviewer"], id) !== undefined,
  ) ||
  findDeskSeat(viewer) !== undefined;

/** The desk may contact every holder, and a province its own cooperatives. Others see only names. */
export const canContactHolder = (
  viewer: Viewer,
  { allianceId }: Pick<Nomination, "allianceId">,
  named: Pick<PersonRole, "role"> | undefined,
): boolean =>
  findDeskSeat(viewer) !== undefined ||
  (named?.role === "officer" && findViewerSeat(viewer, ["reviewer"], allianceId) !== undefined);

/** Converts a seat to the actor recorded in audit events. */
export const actorFromSeat = ({
  personId,
  role,
  organisationId,
}: Pick<PersonRole, "personId" | "role" | "organisationId">): Actor => ({
  kind: "person",
  personId,
  role,
  organisationId,
});
