import { leaderSeats } from "#functions/nominations/turn/decision-step.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Work } from "#functions/who-may-act/asked/task.rules.ts";
import { findSecondPersons } from "#functions/who-may-act/second-persons.ts";
import type { Decision } from "#schemas/decision.ts";
import type { CheckedCopy, ExternalSigning, Filing, SignedCopy } from "#schemas/documents/external-signing.ts";
import type { Person, Seat } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import { resumeDecisionWorkflow } from "../record/end-decision.ts";
import type { FiledCopy } from "./check-copy.ts";
import { signingStepMail } from "./signing.mails.ts";
import type { CopyProblem } from "./signing.messages.ts";
import { isSecondPerson, startSigningStep } from "./signing.rules.ts";

/** A first copy or a replacement that waits for its confirmer, with what each answer does. */
export type WaitingCopy = FiledCopy & {
  readonly work: Work;
  readonly replacementReason?: string;
  readonly uploads: Pick<ExternalSigning, "files"> & { readonly ownerId: string };
  readonly sendBack: (returned: NonNullable<ExternalSigning["returned"]>) => Promise<void>;
  readonly confirm: (copy: SignedCopy & CheckedCopy) => Promise<CopyProblem | "used-number" | undefined>;
};

type StepDeps = Pick<Deps, "clock" | "decisions" | "mailer" | "publicUrl" | "registry">;

/** The chairman and the council's chair are asked only if no desk officer or administrator may be. */
export async function findConfirmers(
  deps: Pick<Deps, "clock" | "registry">,
  decision: Decision,
  filing: Pick<Filing, "at" | "by">,
): Promise<Pick<Filing, "askedRole"> & { readonly people: readonly Person[] }> {
  const staff = await findSecondPersons(deps, deskSeat, [filing.by], { at: filing.at });
  if (staff)
    return {
      askedRole: staff.seat.role === "desk" ? "desk" : "administrator",
      people: staff.people,
    };
  const leaders = await listHolders(deps, leaderSeats);
  return {
    askedRole: "chairman",
    people: leaders.filter((person) => isSecondPerson(decision, filing, person)),
  };
}

export async function listHolders(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  seats: readonly Seat[],
): Promise<Person[]> {
  const today = toLocalDate(clock.now());
  const holders = await Promise.all(seats.map((seat) => registry.listSeatHolders(seat, today)));
  return [...new Map(holders.flat().map(({ person }) => [person.id, person])).values()];
}

/** Saves the next step and emails those who take it. False if another decision has its number. */
export async function saveSigningStep(deps: StepDeps, before: Decision, external: ExternalSigning): Promise<boolean> {
  const now = deps.clock.now();
  const decision = startSigningStep(before, external, now);
  const season = (await deps.registry.findSeason(decision.seasonId)) ?? { name: decision.seasonId };
  const people = external.filing
    ? (await findConfirmers(deps, decision, external.filing)).people
    : await listHolders(deps, [deskSeat]);
  const mails = people.map((to) => signingStepMail({ decision, season, to }, deps.publicUrl, now));
  if (!(await deps.decisions.saveWithEntry(decision, mails))) return false;
  await deps.mailer.sendQueued(...mails);
  return true;
}

/** Asks another seat for the confirmation if the seats' holders have changed. */
export async function followConfirmerSeats(deps: StepDeps, decision: Decision): Promise<void> {
  const { external } = decision;
  if (!external?.filing) return;
  const { askedRole } = await findConfirmers(deps, decision, external.filing);
  if (askedRole !== external.filing.askedRole)
    await saveSigningStep(deps, decision, {
      ...external,
      filing: { ...external.filing, askedRole },
    });
}

/** Lets the workflow go on to number, archive and publish the decision. */
export async function releaseForIssue(deps: Pick<Deps, "decisions" | "executions">, decision: Decision): Promise<void> {
  const saved = await deps.decisions.save({ ...decision, state: "approved", resumed: false });
  await resumeDecisionWorkflow(deps, saved);
}
