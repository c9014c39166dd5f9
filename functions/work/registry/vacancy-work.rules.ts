import type { Instant } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { administratorSeat, appointPath, type Obligation, type RequiredRole } from "#schemas/work/obligation.ts";
import type { WorkRecords } from "#schemas/work/work-records.ts";

function requiredRoles({ kind }: Organisation): readonly RequiredRole[] {
  if (kind === "national-alliance") return ["desk", "chairman", "council-chair"];
  return kind === "provincial-alliance" ? ["reviewer", "cluster-voter"] : ["cluster-voter"];
}

/** The administrators fill the vacant seats. Until there is a season, the setup checklist covers them. */
export function vacancyWork(
  { organisations, seats, hasSeason, servesOneProvince }: WorkRecords["registry"],
  now: Instant,
): Obligation<"setup" | "vacancy">[] {
  const request = { responsible: [administratorSeat], since: now, digest: "never" } as const;
  if (!hasSeason) return [{ ...request, kind: "setup", subject: { id: "", name: "" }, href: routes.registry() }];
  return organisations
    .filter((organisation) => isInForce(organisation, toLocalDate(now)))
    .flatMap((organisation) => {
      const { id, name } = organisation;
      const roles: readonly RequiredRole[] = servesOneProvince ? ["reviewer"] : requiredRoles(organisation);
      return roles
        .filter((role) => !seats.some((seat) => seat.role === role && seat.organisationId === id))
        .map((role) => ({
          ...request,
          kind: "vacancy" as const,
          subject: { id: `${role}@${id}`, name, vacantRole: role },
          href: appointPath(id, role),
        }));
    });
}
