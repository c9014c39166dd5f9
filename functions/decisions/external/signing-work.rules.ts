import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Filing } from "#schemas/documents/external-signing.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { type DeadlineFacts, deadlineFacts, signatureDue } from "#schemas/rules/deadline.rules.ts";
import { printedName } from "#schemas/rules/decisions/issued-award.rules.ts";
import { type Obligation, administratorSeat } from "#schemas/work/obligation.ts";
import type { WorkRecords } from "#schemas/work/work-records.ts";
import { isSecondPerson } from "./signing.rules.ts";

export const leaderSeats: readonly Seat[] = [
  { role: "chairman", organisationId: nationalAllianceId },
  { role: "council-chair", organisationId: nationalAllianceId },
];

export const isSigningWork = (work: { readonly kind: string } | undefined): boolean =>
  work?.kind === "fileCopy" || work?.kind === "confirmCopy";

const listSeats = (role: Filing["askedRole"] = "desk"): readonly Seat[] =>
  role === "chairman" ? leaderSeats : [{ role, organisationId: nationalAllianceId }];

export const listAwaitedSeats = ({ external }: Decision): readonly Seat[] => listSeats(external?.filing?.askedRole);

/** These steps pass on by the calendar alone, so the sweep records nothing. */
export function withPassingOn(deadline: DeadlineFacts, now: Instant): DeadlineFacts {
  const { passesOn } = deadline;
  return {
    ...deadline,
    passedOn: passesOn && passesOn.at <= now ? { at: passesOn.at, to: "administrator" } : undefined,
  };
}

export const confirmationRequest = (
  decision: Decision,
  filing: Filing,
): Pick<Obligation<never>, "href" | "mayAct" | "responsible" | "takesOver"> => ({
  href: routes.decisionConfirm(decision.id),
  responsible: listSeats(filing.askedRole),
  // Escalation asks every seat up to the administrators'.
  takesOver: [...leaderSeats, administratorSeat].map((seat) => ({ seat })),
  mayAct: ({ person }) => isSecondPerson(decision, filing, person),
});

export const toSubject = ({ id, award, amends, awardees }: Decision): Obligation["subject"] => ({
  id,
  award,
  amends,
  name: awardees[0] ? printedName(awardees[0]) : "",
  unnamedCount: awardees.length - 1,
});

/** The desk has the decision signed and files it, and then a second person confirms. */
export function signingWork(
  { decision, isBlocked }: WorkRecords["decision"],
  now: Instant,
): Obligation<"confirmCopy" | "fileCopy"> {
  const { id, amends, external } = decision;
  const { since, deadline } = findStepDeadline(decision, now);
  const work = {
    subject: toSubject(decision),
    responsible: listAwaitedSeats(decision),
    since,
    deadline,
    blockedBy: isBlocked ? "hold" : undefined,
    digest: "reminders-only",
    isStage: !amends,
  } as const;

  const filing = external?.filing;
  if (!filing)
    return {
      ...work,
      kind: "fileCopy",
      href: routes.decisionIssue(id),
      takesOver: [{ seat: administratorSeat }],
    };
  return { ...work, ...confirmationRequest(decision, filing), kind: "confirmCopy" };
}

/** Each step begins with an extension of the decision's due date. Only the later extensions belong to the step. */
function findStepDeadline(decision: Decision, now: Instant) {
  const { openedAt, extensions = [] } = decision;
  const start = extensions.findLastIndex(({ reason }) => reason === "external-signing");
  const since = extensions[start]?.at ?? openedAt;
  const deadline = deadlineFacts(
    { party: "desk", since, due: signatureDue(decision), extensions: extensions.slice(start + 1) },
    now,
  );
  return { since, deadline: withPassingOn(deadline, now) };
}
