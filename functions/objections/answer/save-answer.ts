import { addEventConcerns } from "#functions/nominations/concerns/stored-concerns.rules.ts";
import { resumeAfterHold } from "#functions/nominations/eligibility/freeze.rules.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { NewEvent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Objection, ObjectionFinding } from "#schemas/nominations/objection.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import type { Person, PersonRole } from "#schemas/registry/registry.ts";
import { withoutObjector } from "#schemas/rules/registry/erase-person.rules.ts";
import { objectionAnswerMail } from "./answer.mails.ts";
import { hasSameAnswer, type ObjectionRange, selectObjectionsToAnswer } from "./answer.rules.ts";

type ObjectionAnswer = {
  readonly finding: ObjectionFinding;
  readonly answer: string;
};

/**
 * Stores and emails the answer to the unanswered objections in the range. Answering the last one resumes the
 * nomination. Existing answers are never overwritten: returns false if the first has a different one.
 */
export async function saveObjectionAnswer(
  deps: Pick<Deps, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">,
  id: Id,
  { person, seat }: { readonly person: Person; readonly seat: PersonRole },
  range: ObjectionRange,
  { finding, answer }: ObjectionAnswer,
): Promise<boolean> {
  const { clock, mailer, nominations, publicUrl, registry } = deps;
  const organisation = await registry.findOrganisation(seat.organisationId);
  const from = [person.name, organisation?.name].filter(Boolean).join(", ");

  return retryOnConflict(async () => {
    // Read first, so that its version also guards the objections.
    const before = await nominations.find(id);
    if (!before) throw new NotFound(`Nomination ${id} was not found`);
    const objections = await nominations.listObjections(id);
    const answered = selectObjectionsToAnswer(objections, range);
    if (answered.length === 0) return hasSameAnswer(await nominations.listEvents(id), range.first, { finding, answer });

    const at = clock.now();
    const actor = actorFromSeat(seat);
    const events = answered.map((entry) => buildAnswerEvent(entry, { finding, answer, from }, { at, actor }));
    const withConcerns = addEventConcerns(before, [...(await nominations.listEvents(id)), ...events]);
    const mails = answered.map((entry) => objectionAnswerMail(before, entry, { finding, answer, from, publicUrl }));

    const oldestUnanswered = objections.find((entry) => !entry.answeredAt && !answered.includes(entry));
    const after = oldestUnanswered
      ? { ...withConcerns, wait: { ...before.wait, objectionSince: oldestUnanswered.at }, updatedAt: at }
      : await buildHoldRelease(deps, before, withConcerns, at);

    await saveEdit(deps, {
      before,
      after,
      objections: answered.map((entry) => closeObjection(entry, at)),
      events,
      mails,
    });
    await mailer.sendQueued(...mails);
    return true;
  });
}

function closeObjection(objection: Objection, answeredAt: Instant): Objection {
  const answered = { ...objection, answeredAt };
  return objection.erasureAskedAt === undefined ? answered : withoutObjector(answered);
}

/** The event quotes the objection, unless that was found too vague. */
function buildAnswerEvent(
  { number, text }: Objection,
  { finding, answer, from }: ObjectionAnswer & { readonly from: string },
  { at, actor }: Pick<NewEvent, "actor" | "at">,
): NewEvent {
  const facts = { to: String(number), finding, answer, from, ...(finding !== "vague" && { objection: text }) };
  return { kind: "objection-answered", at, actor, facts };
}

/** After the last answer, the nomination loses its mark, and resumes unless it is closed. */
async function buildHoldRelease(
  { nominations }: Pick<Deps, "nominations">,
  before: Nomination,
  { objected: _objected, ...after }: Nomination,
  at: Instant,
): Promise<Nomination> {
  if (before.state === "closed") return { ...after, updatedAt: at };

  const stage = await nominations.findStage(before.id, before.visit);
  return resumeAfterHold(before, after, stage, at);
}
