import type { Id } from "../../../schemas/primitives.ts";
import type { Person, PersonRole } from "../../../schemas/registry.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { actorIn } from "../../platform/pure/permissions.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import { goingOn } from "../../nominations/freeze.rules.ts";
import type { Finding } from "../../nominations/objections/objections.rules.ts";
import type { World } from "../../ports/deps.ts";
import { objectionAnswered } from "./answer.mails.ts";
import { toAnswer } from "./answer.rules.ts";

type Answer = { readonly finding: Finding; readonly answer: string; readonly all: boolean };

/**
 * Writes the answer to the objection that was shown, or to all that wait, and mails it. With the last one the
 * nomination goes on. What was answered before stands.
 */
export const writeAnswer =
  (world: Pick<World, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">) =>
  async (
    id: Id,
    { person, seat }: { readonly person: Person; readonly seat: PersonRole },
    shown: number,
    { finding, answer, all }: Answer,
  ): Promise<void> => {
    const { clock, mailer, nominations, publicUrl, registry } = world;
    const body = await registry.organisation(seat.organisationId);
    const from = [person.name, body?.name].filter(Boolean).join(", ");
    return retryOnConflict(async () => {
      const [before, objections] = await Promise.all([
        nominations.find(id),
        nominations.objections(id),
      ]);
      if (!before) throw new NotFound("nomination");
      const answered = toAnswer(objections, shown, { all });
      if (answered.length === 0) return;
      const at = clock.now();
      const left = objections.filter((one) => !one.answeredAt && !answered.includes(one));
      const { objected: _objected, ...free } = before;
      const mails = answered.map((one) =>
        objectionAnswered(before, one, { finding, answer, from, publicUrl }),
      );
      await nominations.save({
        before,
        ...(left.length === 0 && before.state !== "closed"
          ? goingOn(free, await nominations.stage(id, before.visit), at)
          : { after: { ...(left.length === 0 ? free : before), updatedAt: at } }),
        objections: answered.map((one) => ({ ...one, answeredAt: at })),
        events: answered.map(({ number, text }) => ({
          kind: "objection-answered",
          at,
          actor: actorIn(seat),
          facts: {
            to: String(number),
            finding,
            answer,
            from,
            ...(finding !== "vague" && { objection: text }),
          },
        })),
        mails,
      });
      await mailer.sendWritten(...mails);
      return;
    });
  };
