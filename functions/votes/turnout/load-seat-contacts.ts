import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Mandate } from "#schemas/ballots/ballot-box.ts";
import type { Session } from "#schemas/votes/session.ts";
import { loadSeatedMembers } from "../session/seated-members.ts";
import type { SeatContact } from "./silence.rules.ts";

/**
 * Loads whom to phone about a vote: the present holder of every seat, in the electorate's order. It reads nothing from
 * the ballot box, so that the list cannot show who has voted. `deputies` are those that the viewer may see.
 */
export async function loadSeatContacts(
  deps: Pick<Deps, "clock" | "registry">,
  viewer: Viewer,
  session: Session,
  deputies: readonly Pick<Mandate, "deputyId" | "memberId" | "name">[],
): Promise<SeatContact[]> {
  const holders = await loadSeatedMembers(deps, session);
  const personIds = [...holders.map(({ personId }) => personId), ...deputies.map(({ deputyId }) => deputyId)];
  // The council's members all sit for the national Alliance.
  const organisationIds = session.body === "council" ? [] : holders.map(({ organisationId }) => organisationId);
  const [people, organisations] = await Promise.all([
    deps.registry.findPeople(findDeskSeat(viewer) ? [...new Set(personIds)] : []),
    deps.registry.findOrganisations([...new Set(organisationIds)]),
  ]);

  const findPhone = (personId: string) => people.find(({ id }) => id === personId)?.phone;
  return holders.map(({ personId, name, organisationId }) => {
    const deputy = deputies.find(({ memberId }) => memberId === personId);
    return {
      holder: { name, phone: findPhone(personId) },
      organisationName: organisations.find(({ id }) => id === organisationId)?.name,
      deputy: deputy && { name: deputy.name, phone: findPhone(deputy.deputyId) },
    };
  });
}
