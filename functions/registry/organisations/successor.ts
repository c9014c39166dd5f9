import type { Deps } from "#functions/ports/deps.ts";
import { type LocalDate, Slug } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { isInForce } from "#schemas/values/dates.ts";
import { isRegistrationNumber } from "./duplicate-unit.rules.ts";
import { listDuplicateUnits } from "./duplicate-units.ts";
import { isEditableOrganisation } from "./organisation.rules.ts";

type SuccessorSearch = {
  readonly organisation: Organisation;
  readonly successorQuery: string;
  readonly today: LocalDate;
  readonly previousSuccessor: Organisation | undefined;
};

/** Finds the successor of an ending unit in its province, by id, name or registration number. */
export async function findSuccessor(
  { registry }: Pick<Deps, "registry">,
  { organisation: { id, until, province }, successorQuery, today, previousSuccessor }: SuccessorSearch,
): Promise<Organisation | undefined> {
  if (successorQuery === "" || until === undefined) return undefined;
  // The recorded successor may itself have ended since, so it is not looked up again.
  if (successorQuery === previousSuccessor?.name) return previousSuccessor;
  const isOtherId = successorQuery !== id && Slug.safeParse(successorQuery).success;
  const byId = isOtherId ? await registry.findOrganisation(successorQuery) : undefined;
  if (byId?.province === province && isInForce(byId, today) && isEditableOrganisation(byId)) return byId;
  const registrationNumber = isRegistrationNumber(successorQuery) ? successorQuery : undefined;
  const candidate = {
    id,
    province,
    name: successorQuery,
    ...(registrationNumber && { registrationNumber }),
  };
  const [best, second] = await listDuplicateUnits({ registry }, candidate, today);
  // Of two units with one name, only the id or the registration number picks one.
  if (!best || best.by === "letters" || second?.by === best.by) return undefined;
  return isEditableOrganisation(best.unit) ? best.unit : undefined;
}

/**
 * Returns the records to save for a unit: the unit, its new successor if any, and its former successor if that changed.
 */
export function withSuccessorLinks(
  unit: Organisation,
  successor: Organisation | undefined,
  previousSuccessor: Organisation | undefined,
): Organisation[] {
  const otherPredecessors = (organisation: Organisation) => organisation.predecessors.filter((id) => id !== unit.id);
  return [
    { ...unit, ...(successor && { mergedInto: successor.id }) },
    ...(previousSuccessor && previousSuccessor.id !== successor?.id
      ? [{ ...previousSuccessor, predecessors: otherPredecessors(previousSuccessor) }]
      : []),
    ...(successor ? [{ ...successor, predecessors: [...otherPredecessors(successor), unit.id] }] : []),
  ];
}
