import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { handOverRole } from "#functions/registry/seats/hand-over/hand-over-role.handler.ts";
import { answerProposal } from "#functions/registry/second-approval/answer-proposal.handler.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { aSeatRequest, aSignedInRequest } from "#test/support/a-request.ts";
import type { storedFixture } from "#test/support/stored-fixture.ts";

/**
 * Returns helpers that change the national alliance's decision-making seats as users do: through
 * the form and emailed links.
 */
export const seatChangeDriver = (deps: Awaited<ReturnType<typeof storedFixture>>) => {
  const today = () => deps.clock.now().slice(0, 10);
  return {
    propose: (by: Viewer, role: RoleName, fields: Readonly<Record<string, string>>) =>
      handOverRole(
        deps,
        aSignedInRequest(by, {
          method: "POST",
          path: `/registry/roles/${nationalAllianceId}/${role}`,
          params: { organisation: nationalAllianceId, role },
          form: new URLSearchParams({ reason: "Nghỉ hưu từ tháng này.", ...fields }),
        }),
      ),
    holders: async (role: RoleName) => {
      const seat = { role, organisationId: nationalAllianceId };
      return (await deps.registry.listSeatHolders(seat, today())).map(({ person }) => person.id);
    },
    /** Returns the ids of the people who were emailed an approval link, in order. */
    approversAsked: () => deps.mails.filter(({ kind }) => kind === "seat-proposed").map(({ to }) => to.personId),
    openProposal: (personId: string) =>
      answerProposal(deps, aSeatRequest(deps.mailedTokens("seat", personId).at(-1) ?? "")),
    answer: (personId: string, answer: string, extraFields: Readonly<Record<string, string>> = {}) =>
      answerProposal(deps, aSeatRequest(deps.mailedTokens("seat", personId).at(-1) ?? "", { answer, ...extraFields })),
    /** Returns a signed-in viewer with the seats that the person holds today. */
    viewer: async (personId: string): Promise<Viewer> => ({
      person: (await deps.registry.findPerson(personId))!,
      seats: await deps.registry.listSeatsByPerson(personId, today()),
    }),
  };
};
