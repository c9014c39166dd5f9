import type { Nomination } from "../../schemas/nomination.ts";
import type { Organisation } from "../../schemas/registry.ts";
import { dayBefore, dayOf } from "../../schemas/values/dates.ts";
import { StaleWrite } from "../platform/pure/errors.ts";
import type { Changed } from "../nominations/editing.rules.ts";
import type { World } from "../ports/deps.ts";

/**
 * What follows when a cooperative that asked was confirmed: what was drafted meanwhile goes to the unit that it
 * is on record as, under that unit's name. Safe to repeat; the sweep does so where it was cut off.
 */
export const settleUnit =
  ({ clock, nominations, registry }: Pick<World, "clock" | "nominations" | "registry">) =>
  async (asked: Organisation): Promise<void> => {
    const { joining } = asked;
    if (joining?.answer?.given !== "confirmed" || joining.answer.settled) return;
    const { answer } = joining;
    const { knownAs } = answer;
    const unit = knownAs === undefined ? asked : await registry.organisation(knownAs);
    if (!unit) return;
    const at = clock.now();
    const today = dayOf(at);
    const alliance = await registry.allianceOf(unit.province, today);
    let cursor: string | undefined;
    do {
      const page = await nominations.ofOwner(asked.id, cursor);
      for (const draft of page.items) {
        const change = followed(draft, joining.unit, unit, { allianceId: alliance?.id, at });
        if (change) await nominations.save({ before: draft, ...change });
      }
      cursor = page.next;
    } while (cursor !== undefined);
    const seats = knownAs === undefined ? [] : await registry.seatsAt(asked.id);
    const next = { ...joining, version: joining.version + 1, answer: { ...answer, settled: true } };
    try {
      await registry.join(
        { ...asked, joining: next },
        { roles: seats.map((seat) => ({ ...seat, until: dayBefore(today) })) },
      );
    } catch (error) {
      // Somebody else has just done the same.
      if (!(error instanceof StaleWrite)) throw error;
    }
  };

/** A draft as its unit has it on record; nothing when it stands so, or has ended. */
const followed = (
  draft: Nomination,
  asked: string,
  unit: Organisation,
  {
    allianceId = draft.allianceId,
    at,
  }: { readonly allianceId?: string | undefined; readonly at: string },
): Changed | undefined => {
  const { nominee, ownerId } = draft;
  const isSame = ownerId === unit.id && draft.province === unit.province;
  const name = nominee.kind === "collective" && nominee.name === asked ? unit.name : nominee.name;
  if (draft.state !== "draft" || (name === nominee.name && isSame)) return undefined;
  return {
    after: {
      ...draft,
      ownerId: unit.id,
      nominee: { ...nominee, name, organisationId: unit.id },
      // The province may have been corrected after the draft was begun.
      province: unit.province,
      allianceId,
      updatedAt: at,
    },
    events: [
      {
        kind: "described",
        at,
        actor: { kind: "system" },
        facts: {
          organisation: unit.id,
          ...(name !== nominee.name && { name, formerName: nominee.name }),
        },
      },
    ],
  };
};
