import type { Deps } from "#functions/ports/deps.ts";
import { loadParticipants } from "#functions/who-may-act/load-participants.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Candidate } from "#schemas/votes/session.ts";

/**
 * Loads the people whom the council recuses by name, by nomination id: the nominee and the authors of the national
 * Alliance's own dossiers, and a person who wrote a dossier for a cooperative. All other nominees and authors are
 * recused by their unit or province.
 */
export async function loadRecusedPeople(
  { nominations, registry }: Pick<Deps, "nominations" | "registry">,
  listed: readonly ListedNomination[],
): Promise<ReadonlyMap<string, Candidate["recusedPeople"]>> {
  const isOwn = ({ allianceId }: ListedNomination) => allianceId === nationalAllianceId;
  const ownIds = listed.filter(isOwn).map(({ id }) => id);
  const participantsById = await loadParticipants({ nominations }, ownIds);
  const authorIds = ({ id, writing }: ListedNomination) => [
    ...(writing ? [writing.personId] : []),
    ...(participantsById.get(id) ?? []).flatMap(({ personId, approved }) => (approved === undefined ? [personId] : [])),
  ];
  const authors = await registry.findPeople([...new Set(listed.flatMap(authorIds))]);
  return new Map(
    listed.flatMap((nomination) => {
      const { kind, name } = nomination.nominee;
      const ids = authorIds(nomination);
      const people = [
        ...(isOwn(nomination) && kind === "individual" ? [{ name }] : []),
        ...authors.filter(({ id }) => ids.includes(id)).map((author) => ({ name: author.name, personId: author.id })),
      ];
      return people.length === 0 ? [] : [[nomination.id, people] as const];
    }),
  );
}
