import { currentRoles } from "../world/directory.ts";
import type { Change } from "../world/records.ts";
import type { World } from "../world/world.ts";

type Confirmation = {
  what: string;
  authors: (string | undefined)[];
  by: string | undefined;
  /** The time of the authors' last act, if the record keeps their accounts as they were then. */
  writtenAt?: string | undefined;
};

function readConfirmation({ kind, before, after }: Change): Confirmation | undefined {
  if (kind === "earlierAward" && after.state === "confirmed" && before?.state !== "confirmed")
    return {
      what: `the earlier award ${after.id}`,
      authors: [after.entered.by.id, after.sent?.by.id, after.corrects?.recorder?.by.id],
      by: after.answered?.by.id,
      writtenAt: (after.sent ?? after.entered).at,
    };
  if (kind === "nomination" && after.writing && before?.current === 0 && after.current > 0)
    return {
      what: `the written dossier ${after.id}`,
      authors: [after.writing.personId],
      by: after.participants?.find(({ approved }) => approved === after.route[0]?.name)?.personId,
    };
  if (kind === "nomination" && before?.state === "returned" && after.state === "in-stage" && after.current > 0) {
    const declared = Object.values(after.writing?.checked ?? {}).find(({ onPaper }) => onPaper);
    if (declared)
      return {
        what: `the changed paper dossier ${after.id}`,
        authors: [after.writing?.personId],
        by: declared.personId,
      };
  }
  if (kind === "meeting" && after.confirmed && !before?.confirmed)
    return {
      what: `the meeting record ${after.id}`,
      authors: [...after.authorIds, after.sent?.personId],
      by: after.confirmed.personId,
    };
  if (kind === "proposal" && after.answer?.given === "agreed" && !before?.answer)
    return {
      what: `the proposal ${after.id}`,
      authors: [after.by.personId],
      by: after.answer.by.personId,
    };
  if (kind === "decision" && after.signedCopy && !before?.signedCopy)
    return {
      what: `the signed copy of ${after.id}`,
      authors: [after.external?.filing?.by.id],
      by: after.signedCopy.confirmer.personId,
      writtenAt: after.external?.filing?.at,
    };
  if (kind === "opinion" && after.compared && !before?.compared)
    return {
      what: `the written opinion of ${after.personId}`,
      authors: [after.entered.by],
      by: after.compared.by,
    };
  return undefined;
}

/**
 * Nobody confirms what they or their stand-in entered, unless the stand-in has an office of their
 * own or was named only afterwards. The explorer notes for itself who named a stand-in, instead of
 * reading the stored affiliations.
 */
export function watchConfirmations(world: World) {
  const namings: { namerId: string | undefined; standInId: string; atMs: number }[] = [];
  const hasNamed = (namerId?: string, standInId?: string, until?: string) =>
    namings.some(
      (one) =>
        one.namerId === namerId &&
        one.standInId === standInId &&
        (until === undefined || one.atMs <= Date.parse(until)),
    );

  return (changes: readonly Change[], actorId: string | undefined) => {
    const agreed = changes.flatMap(({ kind, before, after }) =>
      kind === "proposal" && after.answer?.given === "agreed" && !before?.answer ? after : [],
    );
    for (const change of changes) {
      const { kind, before, after } = change;
      if (kind === "role" && after.isStandIn && !before && !isMovedByMerger(change, changes)) {
        const namerId = agreed[0]?.by.personId ?? actorId;
        const holdsSeat = currentRoles(world).some(
          ({ personId, role, organisationId }) =>
            personId === namerId && role === after.role && organisationId === after.organisationId,
        );
        const hasOwnSeat = currentRoles(world).some(
          ({ personId, role, isStandIn }) => personId === after.personId && role !== "officer" && !isStandIn,
        );
        if (holdsSeat && !hasOwnSeat)
          namings.push({ namerId, standInId: after.personId, atMs: world.host.clock.now() });
      }
      if (kind === "person" && before && before.email !== after.email && agreed.length === 0)
        checkVoterChange(world, after.id);
      const { what, authors, by, writtenAt } = readConfirmation(change) ?? {};
      const author = authors?.find((id) => id === by || hasNamed(id, by) || hasNamed(by, id, writtenAt));
      if (author !== undefined)
        world.fail("a second person confirms", kind, `${by} confirmed ${what}, entered by ${author}`);
    }
  };
}

/** A merger ends a stand-in's term and continues it at the successor, during whichever person's step comes next. */
function isMovedByMerger({ after: begun }: Change & { kind: "role" }, changes: readonly Change[]): boolean {
  return changes.some(
    ({ kind, before, after }) =>
      kind === "role" &&
      before?.isStandIn &&
      after.personId === begun.personId &&
      after.organisationId !== begun.organisationId &&
      after.until !== before.until,
  );
}

/** A person who can change a voter's address alone can cast that voter's ballot. */
function checkVoterChange(world: World, personId: string) {
  const holds = (organisationId: string) =>
    currentRoles(world).some((role) => role.personId === personId && role.organisationId === organisationId);
  const session = world.records
    .all("session")
    .find(
      ({ state, electorate }) =>
        state === "open" && electorate.some((voter) => voter.personId === personId && holds(voter.organisationId)),
    );
  if (!session) return;
  const detail = `One person changed the address of ${personId}, who votes in ${session.id}`;
  world.fail("a second person confirms", "voter's address", detail);
}
