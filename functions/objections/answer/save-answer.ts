import { addEventConcerns } from "#functions/nominations/concerns/stored-concerns.rules.ts";
import { resumeAfterHold } from "#functions/nominations/eligibility/freeze.rules.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { NewEvent } from "#schemas/nominations/event.ts";
import type { ObjectionFinding } from "#schemas/nominations/objection.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Person, PersonRole } from "#schemas/registry/registry.ts";
import { objectionAnswerMail } from "./answer.mails.ts";
import { hasSameAnswer, selectObjectionsToAnswer } from "./answer.rules.ts";

type ObjectionAnswer = {
  readonly finding: ObjectionFinding;
  readonly answer: string;
  readonly all: boolean;
};

/**
 * Stores and emails the answer to the objection shown, or to all unanswered ones. Answering the last one resumes the
 * nomination. Existing answers are never overwritten: returns false if the objection has a different one.
 */
export async function saveObjectionAnswer(
  deps: Pick<Deps, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">,
  id: Id,
  { person, seat }: { readonly person: Person; readonly seat: PersonRole },
  shownNumber: number,
  { finding, answer, all }: ObjectionAnswer,
): Promise<boolean> {
  const { clock, mailer, nominations, publicUrl, registry } = deps;
  const organisation = await registry.findOrganisation(seat.organisationId);
  const from = [person.name, organisation?.name].filter(Boolean).join(", ");

  return retryOnConflict(async () => {
    const [before, objections] = await Promise.all([nominations.find(id), nominations.listObjections(id)]);
    if (!before) throw new NotFound(`Nomination ${id} was not found`);
    const answered = selectObjectionsToAnswer(objections, shownNumber, { all });
    if (answered.length === 0) return hasSameAnswer(await nominations.listEvents(id), shownNumber, { finding, answer });

    const at = clock.now();
    const remaining = objections.filter((entry) => !entry.answeredAt && !answered.includes(entry));
    const events = answered.map(({ number, text }): NewEvent => ({
      kind: "objection-answered",
      at,
      actor: actorFromSeat(seat),
      facts: {
        to: String(number),
        finding,
        answer,
        from,
        ...(finding !== "vague" && { objection: text }),
      },
    }));

    const noted = addEventConcerns(before, [...(await nominations.listEvents(id)), ...events]);
    const { objected: _objected, ...withoutObjection } = noted;
    const mails = answered.map((entry) => objectionAnswerMail(before, entry, { finding, answer, from, publicUrl }));

    await saveEdit(deps, {
      before,
      ...(remaining.length === 0 && before.state !== "closed"
        ? resumeAfterHold(before, withoutObjection, await nominations.findStage(id, before.visit), at)
        : { after: { ...(remaining.length === 0 ? withoutObjection : noted), updatedAt: at } }),
      objections: answered.map((entry) => ({ ...entry, answeredAt: at })),
      events,
      mails,
    });
    await mailer.sendQueued(...mails);
    return true;
  });
}
