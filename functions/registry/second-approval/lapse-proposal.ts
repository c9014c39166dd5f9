import type { Deps } from "#functions/ports/deps.ts";
import { findSecondApprovers } from "#functions/who-may-act/second-approvers.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { addSeconds, toLocalDate } from "#schemas/values/dates.ts";
import { loadProposalState } from "./proposal-state.ts";
import { markRenewed, proposalLapsedMail } from "./proposal.mails.ts";
import { buildApprovalMails, computeExpiry, proposalLogFacts } from "./propose-change.ts";

type LapseDeps = Pick<Deps, "clock" | "mailer" | "nominations" | "publicUrl" | "registry" | "seatChanges">;

/** Allows for an outage of the sweep. An older lapse is no longer news. */
const followUpSeconds = 30 * 86_400;

/** A transaction holds 100 items, and a council may have more members. */
const maxQueuedMails = 90;

export async function listLapsedProposals({ clock, seatChanges }: LapseDeps): Promise<Proposal[]> {
  const now = clock.now();
  const pending = await seatChanges.listPending();
  return pending.filter(
    ({ expires, refuses }) => !refuses && expires <= now && now < addSeconds(expires, followUpSeconds),
  );
}

/** Renews a lapsed proposal if it may be, and tells its proposer. Idempotent. */
export async function followUpLapse(deps: LapseDeps, proposal: Proposal): Promise<void> {
  const proposer = await deps.registry.findPerson(proposal.by.personId);
  if (!proposer) return;
  const lapsed = proposalLapsedMail(proposal, proposer, deps.publicUrl);
  if ((await deps.mailer.has(lapsed.id)) || (await loadProposalState(deps, proposal)) !== "lapsed") return;
  const renewed = proposal.renewal === "allowed" ? await renewProposal(deps, proposal, proposer) : undefined;
  if (renewed) await deps.mailer.send(...renewed);
  else if (await hasSeat(deps, proposer)) await deps.mailer.send(lapsed);
}

/** A proposer without a seat can neither open her proposal nor make another, so she is not told. */
async function hasSeat({ clock, registry }: LapseDeps, { id }: Person): Promise<boolean> {
  return (await registry.listSeatsByPerson(id, toLocalDate(clock.now()))).length > 0;
}

/** Keeps `at`, so that waiting for the lapse ends no affiliation. Returns the emails to send. */
async function renewProposal(deps: LapseDeps, lapsed: Proposal, proposer: Person): Promise<Mail[] | undefined> {
  const at = deps.clock.now();
  const [before, withHeads] = await Promise.all([
    findSecondApprovers(deps, lapsed),
    findSecondApprovers(deps, { ...lapsed, renewal: "heads" }),
  ]);
  const proposal: Proposal = {
    ...lapsed,
    renewal: withHeads.length > before.length ? "heads" : "council",
    expires: computeExpiry({ standsIn: lapsed.standsIn }, at),
  };

  const approvers = await findSecondApprovers(deps, proposal);
  if (approvers.length === 0 || (await loadProposalState(deps, proposal)) !== "waiting") return undefined;

  const from = proposal.from === undefined ? undefined : await deps.registry.findPerson(proposal.from);
  const names = approvers.map(({ person }) => person.name);
  const isProposerTold = await hasSeat(deps, proposer);
  const mails = [
    ...(isProposerTold ? [proposalLapsedMail(proposal, proposer, deps.publicUrl, names)] : []),
    ...(await buildApprovalMails(deps, proposal, from, approvers)).map(markRenewed),
  ];

  const facts = proposalLogFacts(proposal, from);
  const event = { kind: "proposal-renewed", at, actor: { kind: "system" }, facts } as const;
  await deps.seatChanges.save(proposal, event, mails.slice(0, maxQueuedMails));
  return mails;
}
