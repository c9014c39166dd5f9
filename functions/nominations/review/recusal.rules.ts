import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import type { StageName } from "../../../schemas/catalogue/stages.ts";
import type { NominationEvent } from "../../../schemas/event.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Person, PersonRole } from "../../../schemas/registry.ts";
import { maybeOnePerson } from "../../platform/pure/same-person.ts";
import { plainText } from "../../../schemas/values/plain-text.ts";

/** What ties people to a nomination that they may be asked to judge. */
type Ties = {
  readonly nomination: Pick<Nomination, "nominee" | "ownerId">;
  readonly stage: StageName;
  /** Seats that are held today at the bodies concerned. */
  readonly seats: readonly PersonRole[];
  readonly events: readonly Pick<NominationEvent, "kind" | "actor" | "facts">[];
  /** Everybody whom seats and events name. */
  readonly people: readonly Person[];
};

/**
 * The bodies whose people may not judge a nomination at a stage: who nominates and who is nominated. A
 * provincial reviewer's work is the own province, so it counts only when the nation appraises what that
 * province has passed.
 */
export const bodiesConcerned = (
  { nominee, ownerId, allianceId }: Pick<Nomination, "nominee" | "ownerId" | "allianceId">,
  stage: StageName,
): string[] => [
  ...new Set([
    nominee.organisationId,
    ownerId,
    ...(stage === "province-review" ? [] : [allianceId]),
  ]),
];

/**
 * Whether somebody may not judge a nomination: of a body concerned, or wrote the dossier, or judged it at
 * an earlier stage, or is the nominee. The national alliance judges for everybody, its own people
 * included; there only those who nominate step back.
 */
export const isRecused = (
  { nomination, stage, seats, events, people }: Ties,
  person: Person,
): boolean => {
  // By whatever account.
  const ids = new Set([
    person.id,
    ...people.filter((one) => maybeOnePerson(one, person)).map(({ id }) => id),
  ]);
  const own = seats.filter(({ personId }) => ids.has(personId));
  const did = events.filter(({ actor }) => actor.kind === "person" && ids.has(actor.personId));
  return (
    own.some(
      ({ role, organisationId }) => role === "officer" || organisationId !== nationalAllianceId,
    ) ||
    did.some(({ actor }) => actor.kind === "person" && actor.role === "officer") ||
    did.some(({ kind }) => writing.includes(kind)) ||
    did.some(({ kind, facts }) => kind === "stage-approved" && facts["stage"] !== stage) ||
    isNominee(nomination, { name: person.name, seats: own })
  );
};

/** What whoever writes a dossier does, for the own cooperative or for another. */
const writing: readonly NominationEvent["kind"][] = [
  "drafted",
  "described",
  "scored",
  "file-removed",
  "submitted",
  "resubmitted",
  "file-moved",
];

/** The nominee's own name, at the nominee's own body. */
export const isNominee = (
  { nominee }: Pick<Nomination, "nominee">,
  { name, seats }: { readonly name: string; readonly seats: readonly PersonRole[] },
): boolean =>
  nominee.kind === "individual" &&
  plainText(nominee.name) === plainText(name) &&
  seats.some(({ organisationId }) => organisationId === nominee.organisationId);
