import type { Deps } from "#functions/ports/deps.ts";
import { rolesAskedAfterLapse } from "#functions/who-may-act/second-approval.rules.ts";
import { findSecondApprovers } from "#functions/who-may-act/second-approvers.ts";
import type { Person, RoleName } from "#schemas/registry/registry.ts";
import { isResultAnnounced, type Proposal } from "#schemas/registry/seat-change.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { proposalAgreedMail, proposalResultMail } from "./proposal.mails.ts";

type ResultDeps = Pick<Deps, "clock" | "mailer" | "registry">;

/** Tells those who were asked how a proposal ended. Its proposer has another email if it was refused. Idempotent. */
export async function notifyOfResult(deps: ResultDeps, proposal: Proposal): Promise<void> {
  const { answer, by } = proposal;
  if (!answer || !isResultAnnounced(proposal)) return;

  const [asked, proposer] = await Promise.all([
    loadAskedPeople(deps, proposal),
    answer.given === "agreed" ? deps.registry.findPerson(by.personId) : undefined,
  ]);
  await deps.mailer.send(
    ...asked.map((person) => proposalResultMail(proposal, answer, person)),
    ...(proposer ? [proposalAgreedMail(proposal, answer, proposer)] : []),
  );
}

/** Lists each person once. Neither the proposer nor the person who would get the seat was asked. */
async function loadAskedPeople(deps: ResultDeps, proposal: Proposal): Promise<Person[]> {
  const { by, from, to, seat, renewal = "allowed" } = proposal;
  const roles: RoleName[] = [seat.role, "administrator", ...rolesAskedAfterLapse[renewal]];
  const [holders, approvers] = await Promise.all([
    deps.registry.listNonOfficerHolders(toLocalDate(deps.clock.now()), ({ role }) => roles.includes(role)),
    // The heads or the desk are asked from the start if nobody else can be reached.
    findSecondApprovers(deps, proposal),
  ]);

  const people = new Map([...holders, ...approvers].map(({ person }) => [person.id, person]));
  return [...people.values()].filter(({ id }) => id !== by.personId && (id !== to.personId || id === from));
}

export async function finishProposalAnswer(
  deps: ResultDeps & Pick<Deps, "seatChanges">,
  proposalId: string,
): Promise<void> {
  const proposal = await deps.seatChanges.find(proposalId);
  if (proposal) await notifyOfResult(deps, proposal);
}
