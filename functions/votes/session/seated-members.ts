import { toLocalDate } from "../../../schemas/values/dates.ts";
import type { Session, Voter } from "../../../schemas/votes/session.ts";
import type { Deps } from "../../ports/deps.ts";
import { listNoticeRecipients } from "./notice-recipients.rules.ts";

/**
 * Loads the members who get a ballot link with a reminder or an extension notice. A member whose
 * seat ended without a successor stays in the electorate, but that link would not work.
 */
export async function loadSeatedMembers(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  session: Session,
): Promise<Voter[]> {
  const today = toLocalDate(clock.now());
  const seated = await Promise.all(
    listNoticeRecipients(session).members.map(async (member) => {
      const seats = await registry.listCurrentAndFutureSeats(member.personId, today);
      const isSeated = seats.some(
        ({ role, organisationId }) =>
          role === member.role && organisationId === member.organisationId,
      );
      return isSeated ? [member] : [];
    }),
  );
  return seated.flat();
}
