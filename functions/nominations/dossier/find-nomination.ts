import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { canReadNomination, findAuthorSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { Id } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { organisationLineage } from "#schemas/rules/award-history.rules.ts";

/**
 * Loads a nomination that the viewer may read, or throws `NotFound`. A closed nomination stays with its alliance after
 * a merger, and the successor's reviewers may read it.
 */
export async function loadReadableNomination(
  deps: Pick<Deps, "nominations" | "registry">,
  viewer: Viewer,
  id: string | undefined,
): Promise<Nomination> {
  const nomination = await loadNomination(deps, id);
  if (!(await mayReadNomination(deps, viewer, nomination)))
    throw new NotFound(`Nomination ${nomination.id} is not readable by this viewer`);
  return nomination;
}

/** Lists the nominations with these references that the viewer may read. */
export async function findByReferences(
  deps: Pick<Deps, "nominations" | "registry">,
  viewer: Viewer,
  references: readonly string[],
): Promise<Nomination[]> {
  const findReadable = async (reference: string) => {
    const stored = await deps.nominations.findByReference(reference);
    return stored && (await mayReadNomination(deps, viewer, stored)) ? [stored] : [];
  };
  return (await Promise.all(references.map(findReadable))).flat();
}

export async function mayReadNomination(
  deps: Pick<Deps, "registry">,
  viewer: Viewer,
  nomination: Pick<Nomination, "allianceId" | "holder" | "ownerId">,
): Promise<boolean> {
  return canReadNomination(viewer, nomination) || (await reviewsForSuccessor(deps, viewer, nomination));
}

async function loadNomination({ nominations }: Pick<Deps, "nominations">, id: string | undefined): Promise<Nomination> {
  const parsedId = Id.safeParse(id);
  const nomination = parsedId.success ? await nominations.find(parsedId.data) : undefined;
  if (!nomination) throw new NotFound(`Nomination ${parsedId.data ?? "(invalid id)"} was not found`);
  return nomination;
}

async function reviewsForSuccessor(
  { registry }: Pick<Deps, "registry">,
  { seats }: Viewer,
  { allianceId }: Pick<Nomination, "allianceId">,
): Promise<boolean> {
  const reviewerSeats = seats.filter(({ role }) => role === "reviewer");
  if (reviewerSeats.length === 0) return false;
  const alliancesById = new Map((await registry.listAlliances()).map((alliance) => [alliance.id, alliance]));
  return reviewerSeats.some(({ organisationId }) =>
    organisationLineage(organisationId, alliancesById).some(({ id }) => id === allianceId),
  );
}

/**
 * Loads a nomination that the viewer prepares, as an officer or as its writer, with that seat; otherwise throws
 * `NotFound`. Does not check the nomination's state.
 */
export async function loadNominationForAuthor(
  deps: Pick<Deps, "nominations">,
  viewer: Viewer,
  id: string | undefined,
): Promise<{ readonly nomination: Nomination; readonly seat: PersonRole }> {
  const nomination = await loadNomination(deps, id);
  const seat = findAuthorSeat(viewer, nomination);
  if (!seat) throw new NotFound(`The viewer is neither an officer nor the writer of nomination ${nomination.id}`);
  return { nomination, seat };
}
