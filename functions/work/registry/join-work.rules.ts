import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { deadlineFacts } from "#schemas/rules/deadline.rules.ts";
import { areIndependent } from "#schemas/rules/registry/independence.rules.ts";
import { administratorSeat, deskSeat, type Obligation } from "#schemas/work/obligation.ts";
import type { WorkRecords } from "#schemas/work/work-records.ts";

/** The province confirms a cooperative that asks to join. If it refuses, the officer may ask again. */
export function joinWork(
  { unit, allianceId = nationalAllianceId, requester }: WorkRecords["join"],
  now: Instant,
): Obligation<"join" | "refusedJoin">[] {
  const { id, name, joining } = unit;
  if (!joining || joining.answer?.given === "confirmed") return [];
  const { at: since, due, answer, personId } = joining;
  const request = { subject: { id, name }, since, digest: "never" } as const;
  if (answer) {
    const responsible = [{ role: "officer", organisationId: id } as const];
    return [{ ...request, kind: "refusedJoin", responsible, href: routes.nominations() }];
  }
  return [
    {
      ...request,
      kind: "join",
      responsible: [{ role: "reviewer", organisationId: allianceId }],
      takesOver: [{ seat: deskSeat }, { seat: administratorSeat }],
      mayAct: ({ person }) => person.id !== personId && (!requester || areIndependent(person, requester, since)),
      deadline: deadlineFacts({ party: "province", since, due }, now),
      href: routes.registryRequest(id),
      listHref: routes.registryOrganisations(),
    },
  ];
}
