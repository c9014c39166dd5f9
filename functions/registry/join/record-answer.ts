import { loadAllPledges } from "#functions/campaigns/find-pledge.ts";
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
  const refusedPledges = await loadAllPledges(deps, view.unit.id);
  await deps.registry.saveJoinRequest(answeredRequest.unit, { mails, refusedPledges });
  await deps.mailer.sendQueued(...mails);
}

type ConfirmOptions = {
  readonly manager: Manager;
  readonly duplicate: Organisation | undefined;
  readonly officers: readonly Person[];
};

/** Admits the applicant's cooperative as a new unit, or makes the applicant an officer of its registered duplicate. */
export function confirmRequest(
  deps: AnswerJoinRequestDeps,
  view: JoinRequestView,
  details: UnitDetails,
  { manager, duplicate, officers }: ConfirmOptions,
): Promise<void> {
  if (duplicate) return admitToKnownUnit(deps, view, { unit: duplicate, officers }, manager);
  return admitNewUnit(deps, view, details, manager);
}

/** The applicant has been the new unit's officer since applying, so no seat changes. */
async function admitNewUnit(
  deps: AnswerJoinRequestDeps,
  view: JoinRequestView,
  details: UnitDetails,
  manager: Manager,
): Promise<void> {
  const corrected = { ...view, unit: applyUnitCorrections(view.unit, details) };
  const answered = withAnswer(corrected, { given: "confirmed", settled: false }, manager, deps.clock.now());
  const mails = await buildOfficerMails(deps, answered);

  await deps.registry.saveEdit(
    { roles: [] },
    {
      kind: "added",
      actor: actorFromSeat(manager.seat),
      answeredRequest: answered.unit,
      facts: admissionFacts(answered.unit, view.applicant),
      mails,
    },
  );

  await deps.mailer.sendQueued(...mails);
  await tryCompleteUnitJoin(deps, answered.unit);
}

async function admitToKnownUnit(
  deps: AnswerJoinRequestDeps,
  view: JoinRequestView,
  { unit, officers }: { readonly unit: Organisation; readonly officers: readonly Person[] },
  manager: Manager,
): Promise<void> {
  const at = deps.clock.now();
  const { applicant } = view;
  const answered = withAnswer(view, { given: "confirmed", settled: false, knownAs: unit.id }, manager, at);

  const isNewOfficer = !officers.some(({ id }) => id === applicant.id);
  const term: PersonRole = {
    role: "officer",
    organisationId: unit.id,
    personId: applicant.id,
    from: toLocalDate(at),
    givenBy: [manager.person.id],
  };

  const admitted = { ...answered, unit };
  const officersToNotify = isNewOfficer ? officers : [];
  const mails = [
    joinAnsweredMail(admitted, deps.publicUrl, await listYearsPledgedByBoth(deps, view.unit, unit)),
    ...officersToNotify.map((officer) => officerJoinedMail(admitted, officer, manager.person.name)),
  ].filter((mail) => mail !== undefined);

  await deps.registry.saveEdit(
    { roles: isNewOfficer ? [term] : [] },
    {
      kind: "appointed",
      actor: actorFromSeat(manager.seat),
      answeredRequest: answered.unit,
      facts: admissionFacts(unit, applicant),
      mails,
    },
  );

  await deps.mailer.sendQueued(...mails);
  if (isNewOfficer) await refreshRecusalsOfPeople(deps, [applicant.id]);
  await tryCompleteUnitJoin(deps, answered.unit);
}

async function listYearsPledgedByBoth(
  deps: AnswerJoinRequestDeps,
  applied: Organisation,
  registered: Organisation,
): Promise<number[]> {
  const signed = (await loadAllPledges(deps, applied.id)).filter((pledge) => pledge.signed);
  const own = await Promise.all(signed.map((pledge) => deps.registry.findPledges(pledge, [registered.id])));
  return own.flat().flatMap((pledge) => (pledge.signed ? [pledge.year] : []));
}

const admissionFacts = (unit: Organisation, applicant: Person) => ({
  name: unit.name,
  organisation: unit.id,
  role: "officer" as const,
  to: applicant.id,
  toName: applicant.name,
  email: applicant.email,
});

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
