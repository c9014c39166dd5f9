import { appointPerson } from "#functions/registry/seats/appoint/appoint-person.handler.ts";
import { endRole } from "#functions/registry/seats/end-role/end-role.handler.ts";
import { handOverRole } from "#functions/registry/seats/hand-over/hand-over-role.handler.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import type { StoredFixture } from "#test/support/stored-fixture.ts";
import { registryFormDriver } from "../../registry-forms.ts";

type Fields = Readonly<Record<string, string>>;

export const successorName = "Y Kế";
export const officerSeat: Seat = { role: "officer", organisationId: "htx-po-ko" };
/** The address of Hoa, who holds `officerSeat`. */
export const mailbox = "hoa@poko.example";

/** Returns helpers that name a successor at somebody's address. By default, she succeeds Hoa with the box ticked. */
export function mailboxFormDriver(deps: StoredFixture) {
  const forms = registryFormDriver(deps);
  const post = async (by: string, { role, organisationId }: Seat, fields: Fields) =>
    aSignedInRequest(await forms.viewer(by), {
      method: "POST",
      params: { role, organisation: organisationId },
      form: new URLSearchParams({ reason: "Chuyển công tác", ...fields }),
    });
  const named = { name: successorName, email: mailbox, consent: "hoa" };
  return {
    ...forms,
    post,
    handOver: async (fields: Fields = {}, seat = officerSeat) =>
      handOverRole(deps, await post("admin", seat, { from: "hoa", signsAs: "own", ...named, ...fields })),
    appoint: async (by: string, fields: Fields = {}, seat = officerSeat) =>
      appointPerson(deps, await post(by, seat, { role: seat.role, ...named, ...fields })),
    end: async (by: string, from: string, until: string, seat = officerSeat) =>
      endRole(deps, await post(by, seat, { from, until })),
    listHolders: async (seat = officerSeat) =>
      (await deps.registry.listSeatHolders(seat, toLocalDate(deps.clock.now())))
        .map(({ person }) => `${person.name}, ${person.email}`)
        .toSorted(),
  };
}
