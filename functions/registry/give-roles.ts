import type { Actor } from "../../schemas/event.ts";
import type { Person, RoleName } from "../../schemas/registry.ts";
import type { SeatProposal } from "../../schemas/seat-change.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { NotFound } from "../platform/pure/errors.ts";
import type { World } from "../ports/deps.ts";
import type { Precondition } from "../ports/seat-log.ts";
import { rolesGiven } from "./people.mails.ts";

/** Roles at one organisation that nobody leaves for it: who gets them, and by whose word. */
type Given = {
  readonly organisationId: string;
  readonly roles: readonly RoleName[];
  readonly next: Person;
  readonly actor: Actor;
  readonly givenBy: readonly string[];
  readonly reason: string;
  readonly proposal?: SeatProposal;
  readonly precondition?: Precondition;
};

/** Writes that somebody holds roles from today on, and tells that person of all by one mail. */
export const giveRoles =
  (world: Pick<World, "clock" | "mailer" | "publicUrl" | "registry">) =>
  async (given: Given): Promise<void> => {
    const { organisationId, roles, next, actor, givenBy, reason, proposal, precondition } = given;
    if (roles.length === 0) return;
    const { registry, clock, mailer, publicUrl } = world;
    const day = dayOf(clock.now());
    const organisation = await registry.organisation(organisationId);
    if (!organisation) throw new NotFound("organisation");
    const mails = [rolesGiven({ roles, organisation, next, day, publicUrl })];
    const facts = {
      role: roles.join(" "),
      organisation: organisationId,
      to: next.id,
      toName: next.name,
      email: next.email,
      ...(reason && { reason }),
      ...(proposal && { proposal: proposal.id, proposedBy: proposal.by.name }),
    };
    const held = { organisationId, personId: next.id, from: day, givenBy: [...givenBy] };
    await registry.keep(
      { people: [next], roles: roles.map((role) => ({ role, ...held })) },
      { kind: "appointed", actor, facts, mails, proposal, precondition },
    );
    await mailer.sendWritten(...mails);
  };
