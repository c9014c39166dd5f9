import type { Approval, Awardee, Decision } from "../../../schemas/decision.ts";
import type { Link } from "../../../schemas/link.ts";
import type { LocalDate } from "../../../schemas/primitives.ts";
import { NotFound, StaleWrite } from "../../platform/pure/errors.ts";
import { followLink, type DeadReason, type LinkWorld } from "../../auth/follow-link.ts";
import { isFrozen } from "../../nominations/freeze.rules.ts";
import type { World } from "../../ports/deps.ts";
import { signingSeat } from "../ask-signer.ts";
import { resumeDecision } from "../end-decision.ts";
import { ownAwardees } from "../own-awardees.ts";
import type { Signer } from "../signer.rules.ts";

/** A decision that may be signed, as it stands now. */
type Signable = {
  readonly outcome: "waiting";
  readonly link: Link;
  /** With those awardees only whose nominations still stand. */
  readonly decision: Decision;
  readonly gone: readonly Awardee[];
  /** While anybody on the list is frozen it cannot be signed, and has to be drawn up anew. */
  readonly frozen: readonly Awardee[];
  /** Whom the reader may not honour: somebody else has to sign. */
  readonly own: readonly Awardee[];
};

/** What a link to sign is worth: nothing any more, a signature, or a look at the one that stands. */
type FollowedSignLink =
  | { readonly outcome: "dead"; readonly why: DeadReason }
  | { readonly outcome: "signed"; readonly decision: Decision }
  | Signable;

/** What a mailed link to sign shows now. Nominations that were withdrawn leave the decision. */
export const followSignLink =
  (world: LinkWorld & Pick<World, "decisions" | "nominations">) =>
  async (token: string): Promise<FollowedSignLink> => {
    const followed = await followLink(world)(token, "sign");
    if (followed.outcome === "dead") return { outcome: "dead", why: followed.why };
    const { link } = followed;
    const [decision, person] = await Promise.all([
      world.decisions.find(link.subjectId),
      world.registry.person(link.personId),
    ]);
    if (!decision) throw new NotFound("link");
    if (decision.state === "cancelled") return { outcome: "dead", why: "cancelled" };
    if (decision.state !== "waiting") return { outcome: "signed", decision };
    // What amends another decision concerns nominations that have ended, and all of them.
    const listedIds = decision.amends
      ? []
      : decision.awardees.map(({ nominationId }) => nominationId);
    const [own, found] = await Promise.all([
      person ? ownAwardees(world)(decision, person) : [],
      world.nominations.findMany(listedIds),
    ]);
    if (decision.amends) return { outcome: "waiting", link, decision, gone: [], frozen: [], own };
    const stands = ({ nominationId }: Awardee) =>
      found.some(({ id, state }) => id === nominationId && state !== "closed");
    return {
      outcome: "waiting",
      link,
      decision: { ...decision, awardees: decision.awardees.filter(stands) },
      own: own.filter(stands),
      gone: decision.awardees.filter((awardee) => !stands(awardee)),
      frozen: decision.awardees.filter(({ nominationId }) =>
        found.some((one) => one.id === nominationId && isFrozen(one)),
      ),
    };
  };

/** Whoever a link was mailed to, with the right by which the seat is held on a day. */
export const signerBy = async (
  registry: World["registry"],
  { personId }: Link,
  day: LocalDate,
): Promise<Signer> => {
  const holders = await registry.holdersOf(signingSeat, day);
  const holder = holders.find(({ person }) => person.id === personId);
  if (!holder) throw new NotFound("link");
  const { person, role } = holder;
  return { name: person.name, ...(role.signsAs !== undefined && { signsAs: role.signsAs }) };
};

/**
 * Records an approval of a decision as it was read, over exactly these awardees, and wakes its workflow.
 * Throws `StaleWrite` when anything has changed since: it was signed or cancelled, or somebody on its list
 * was withdrawn or frozen.
 */
export const approveDecision =
  ({ decisions, executions }: Pick<World, "decisions" | "executions">) =>
  async (decision: Decision, approval: Approval): Promise<void> => {
    if (decision.state !== "waiting") throw new StaleWrite("decision");
    const approved = { ...decision, approval, state: "approved", resumed: false } as const;
    await resumeDecision({ executions })(await decisions.save(approved));
  };
