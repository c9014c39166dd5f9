import { answerProposal } from "../../../functions/registry/agree/answer-proposal.ts";
import { handOverRole } from "../../../functions/registry/hand-over/hand-over-role.ts";
import type { Viewer } from "../../../functions/platform/pure/page-context.ts";
import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import type { RoleName } from "../../../schemas/registry.ts";
import { seatVisit, visitBy } from "../../support/a-request.ts";
import type { storedWorld } from "../../support/stored-fixture.ts";

/** Deciding seats of the national alliance, changed as people change them: by a form and mailed links. */
export const changing = (world: Awaited<ReturnType<typeof storedWorld>>) => {
  const today = () => world.clock.now().slice(0, 10);
  return {
    propose: (by: Viewer, role: RoleName, fields: Readonly<Record<string, string>>) =>
      handOverRole(world)(
        visitBy(by, {
          method: "POST",
          path: `/registry/roles/${nationalAllianceId}/${role}`,
          params: { organisation: nationalAllianceId, role },
          form: new URLSearchParams({ reason: "Nghỉ hưu từ tháng này.", ...fields }),
        }),
      ),
    holders: async (role: RoleName) => {
      const seat = { role, organisationId: nationalAllianceId };
      return (await world.registry.holdersOf(seat, today())).map(({ person }) => person.id);
    },
    /** Who was mailed a link to answer, in order. */
    asked: () =>
      world.mails.filter(({ kind }) => kind === "seat-proposed").map(({ to }) => to.personId),
    look: (personId: string) =>
      answerProposal(world)(seatVisit(world.mailedTokens("seat", personId).at(-1) ?? "")),
    answer: (personId: string, answer: string, more: Readonly<Record<string, string>> = {}) =>
      answerProposal(world)(
        seatVisit(world.mailedTokens("seat", personId).at(-1) ?? "", { answer, ...more }),
      ),
    /** Somebody signed in with the seats of today. */
    viewer: async (personId: string): Promise<Viewer> => ({
      person: (await world.registry.person(personId))!,
      seats: await world.registry.seatsOf(personId, today()),
    }),
  };
};
