import type { Deps } from "#functions/ports/deps.ts";
import type { DossierVersion } from "#schemas/files/dossier.ts";
import { isPaperDossier } from "#schemas/nominations/assisted-writing.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";

/** Loads the names of who wrote a dossier on its cooperative's behalf and who confirmed it. */
export async function loadAuthorship(
  deps: Pick<Deps, "nominations" | "registry">,
  nomination: Nomination,
  season: Season,
): Promise<DossierVersion["written"]> {
  const { writing, allianceId } = nomination;
  if (!writing) return undefined;

  const confirmerIds = new Set(Object.values(writing.checked).map(({ personId }) => personId));
  const [writer, alliance, ...confirmers] = await Promise.all([
    deps.registry.findPerson(writing.personId),
    deps.registry.findOrganisation(allianceId),
    ...[...confirmerIds].map((id) => deps.registry.findPerson(id)),
  ]);
  const papersCameBy = await findPapersCameBy(deps, nomination, season);

  return {
    by: [writer?.name, alliance?.name].filter(Boolean).join(", "),
    confirmedBy: confirmers.flatMap((person) => (person ? [person.name] : [])).join(", "),
    ...(isPaperDossier({ writing }) && { onPaper: true }),
    ...(papersCameBy && { papersCameBy }),
  };
}

/** A writer who types a paper dossier after the season's last day declares that the papers had come by that day. */
async function findPapersCameBy(
  { nominations }: Pick<Deps, "nominations">,
  { id, dossierVersion, writing }: Nomination,
  { closes }: Season,
): Promise<LocalDate | undefined> {
  // A returned dossier that was in time may be declared again after the last day, so its previous version decides.
  if (dossierVersion > 0) return (await nominations.findDossier(id, dossierVersion))?.written?.papersCameBy;

  const confirmations = Object.values(writing?.checked ?? {});
  const isDeclaredLate = confirmations.some(({ at, onPaper }) => onPaper && closes < toLocalDate(at));
  return isDeclaredLate ? closes : undefined;
}
