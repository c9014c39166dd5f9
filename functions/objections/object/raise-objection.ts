import type { Objecting } from "../../../schemas/objection.ts";
import { mailboxOf } from "../../platform/pure/same-person.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import { isPublished } from "../../nominations/objections/objections.rules.ts";
import type { World } from "../../ports/deps.ts";

/**
 * Writes an objection, with which the nomination rests until the desk has answered. The mail of the day
 * tells the desk; whoever sends a second one about the same nominee changes nothing.
 */
export const raiseObjection =
  (world: Pick<World, "clock" | "nominations">) =>
  async (
    { nominationId, name, text }: Objecting,
    email: string,
  ): Promise<"over" | "sent" | "stood"> => {
    const { clock, nominations } = world;
    return retryOnConflict(async () => {
      const [before, all] = await Promise.all([
        nominations.find(nominationId),
        nominations.objections(nominationId),
      ]);
      const at = clock.now();
      if (!before || !isPublished(before, at)) return "over";
      const earlier = all.find((one) => mailboxOf(one.email) === mailboxOf(email));
      if (earlier) return earlier.text === text ? "sent" : "stood";
      const number = all.length + 1;
      const after = { ...before, objected: before.objected ?? at, updatedAt: at };
      await nominations.save({
        before,
        after,
        objections: [{ nominationId, number, name, email, text, nominee: before.nominee.name, at }],
        events: [{ kind: "objected", at, actor: { kind: "body", name: someone }, facts: {} }],
      });
      return "sent";
    });
  };

/** As the story of a nomination calls whoever objected. */
const someone = "Người gửi ý kiến";
