import { refreshRecusalsOfPeople } from "#functions/nominations/stages/refresh-recusals.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { reportFailure } from "#functions/platform/report-failure.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Organisation, Person, PersonRole } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { JoinRequestView } from "./admit.page.tsx";
import { applyUnitCorrections, type UnitDetails } from "./admit.rules.ts";
import { completeUnitJoin } from "./complete-unit-join.ts";
import { joinAnsweredMail, officerJoinedMail } from "./joining.mails.ts";

export type AnswerJoinRequestDeps = Pick<Deps, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">;

/** The manager who answers, and the seat they act in. */
export type Manager = {
  readonly person: Person;
  readonly seat: Parameters<typeof actorFromSeat>[0];
};

type JoinAnswer = NonNullable<JoinRequestView["joining"]["answer"]>;

/** Returns the next version of a join request, with the answer added. */
function withAnswer(
  { unit, joining, applicant }: JoinRequestView,
  answer: Omit<JoinAnswer, "at" | "by">,
  { person: { id: personId, name } }: Manager,
  at: string,
) {
  const next = {
    ...joining,
    version: joining.version + 1,
    answer: { ...answer, by: { personId, name }, at },
  };
  return { unit: { ...unit, joining: next }, joining: next, asker: applicant };
}

export async function refuseRequest(
  deps: AnswerJoinRequestDeps,
  view: JoinRequestView,
  reason: string,
  manager: Manager,
): Promise<void> {
  const answer = { given: "refused", reason, settled: true } as const;
  const answeredRequest = withAnswer(view, answer, manager, deps.clock.now());
  const mails = await buildOfficerMails(deps, answeredRequest);
  await deps.registry.saveJoinRequest(answeredRequest.unit, { mails });
  await deps.mailer.sendQueued(...mails);
}

type ConfirmOptions = {
  readonly manager: Manager;
  readonly duplicate: Organisation | undefined;
  readonly officers: readonly Person[];
};

export async function confirmRequest(
  deps: AnswerJoinRequestDeps,
  view: JoinRequestView,
  details: UnitDetails,
  { manager, duplicate, officers }: ConfirmOptions,
): Promise<void> {
  const at = deps.clock.now();
  const { applicant } = view;
  const answer = { given: "confirmed", settled: false, ...(duplicate && { knownAs: duplicate.id }) } as const;
  const corrected = { ...view, unit: duplicate ? view.unit : applyUnitCorrections(view.unit, details) };
  const answeredRequest = withAnswer(corrected, answer, manager, at);
  const admitted = { ...answeredRequest, unit: duplicate ?? answeredRequest.unit };

  // In a new unit, the applicant is already the officer.
  const needsOfficerRole = duplicate !== undefined && !officers.some(({ id }) => id === applicant.id);
  const seat = { role: "officer", organisationId: admitted.unit.id } as const;
  const role: PersonRole = { ...seat, personId: applicant.id, from: toLocalDate(at), givenBy: [manager.person.id] };

  const existingOfficers = needsOfficerRole ? officers : [];
  const answerMails = duplicate
    ? [joinAnsweredMail(admitted, deps.publicUrl)].filter((mail) => mail !== undefined)
    : await buildOfficerMails(deps, admitted);
  const mails = [
    ...answerMails,
    ...existingOfficers.map((officer) => officerJoinedMail(admitted, officer, manager.person.name)),
  ];

  const { name, id } = admitted.unit;
  await deps.registry.saveEdit(
    { roles: needsOfficerRole ? [role] : [] },
    {
      kind: duplicate ? "appointed" : "added",
      actor: actorFromSeat(manager.seat),
      answeredRequest: answeredRequest.unit,
      facts: {
        name,
        organisation: id,
        role: seat.role,
        to: applicant.id,
        toName: applicant.name,
        email: applicant.email,
      },
      mails,
    },
  );

  await deps.mailer.sendQueued(...mails);
  if (needsOfficerRole) await refreshRecusalsOfPeople(deps, [applicant.id]);
  await tryCompleteUnitJoin(deps, answeredRequest.unit);
}

/** The answer is already stored, and the sweep retries anything that fails here. */
async function tryCompleteUnitJoin(deps: AnswerJoinRequestDeps, unit: Organisation): Promise<void> {
  await completeUnitJoin(deps, unit).catch((error: unknown) => {
    reportFailure(error, { metric: "FollowUpFailures", operation: "Complete join request", recordId: unit.id });
  });
}

/** The applicant may have handed the officer's seat over while the request waited. */
async function buildOfficerMails(
  { clock, publicUrl, registry }: AnswerJoinRequestDeps,
  request: Parameters<typeof joinAnsweredMail>[0],
): Promise<Mail[]> {
  const seat = { role: "officer", organisationId: request.unit.id } as const;
  const holders = await registry.listSeatHolders(seat, toLocalDate(clock.now()));
  return holders.flatMap(({ person }) => joinAnsweredMail({ ...request, asker: person }, publicUrl) ?? []);
}
