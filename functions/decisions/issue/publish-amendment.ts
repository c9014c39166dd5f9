import type { Amendment, Awardee } from "../../../schemas/decision.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { decisionNumber } from "../../../schemas/rules/decision-number.rules.ts";
import { toOfficers } from "../../nominations/tell-people.ts";
import type { World } from "../../ports/deps.ts";
import { awardAmended } from "../decision.mails.ts";
import { noteDecision } from "../listed-nominations.ts";
import { signerOf } from "../signer.rules.ts";
import { markOf } from "../standing.rules.ts";
import { type NumberedDecision, pastAwardOf } from "../../../schemas/rules/issued-award.rules.ts";

/**
 * Makes an issued amendment take effect: the amended decision names it and is free for another one,
 * the registry's awards and the nominations' stories say it, the officers are told. Safe to repeat.
 */
export const publishAmendment =
  (
    world: Pick<World, "clock" | "decisions" | "mailer" | "nominations" | "publicUrl" | "registry">,
  ) =>
  async (decision: NumberedDecision, amends: Amendment): Promise<void> => {
    const original = await amended(world, decision, amends);
    await world.registry.rememberAwards(
      decision.awardees.map((awardee) => pastAwardOf(original, awardee)),
    );
    await fewAtOnce(decision.awardees, (awardee) => tell(world, decision, amends, awardee));
  };

/** The amended decision with its mark, written once. */
const amended = async (
  { decisions }: Pick<World, "decisions">,
  decision: NumberedDecision,
  amends: Amendment,
): Promise<NumberedDecision> => {
  const { decisionId, number, date } = amends;
  const found = await decisions.find(decisionId);
  if (!found) throw new NotFound("decision");
  const original = { ...found, number, date };
  const before = original.amendedBy ?? [];
  if (before.some(({ by }) => by === decision.id)) return original;
  const { pending: _pending, ...free } = original;
  const marked = { ...free, amendedBy: [...before, markOf(decision, amends)] };
  const saved = await decisions.save(marked);
  return { ...marked, version: saved.version };
};

const tell = async (
  world: Pick<World, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">,
  decision: NumberedDecision,
  amends: Amendment,
  { nominationId }: Awardee,
): Promise<void> => {
  const number = decisionNumber(decision.number);
  await noteDecision(world)(
    nominationId,
    {
      kind: amends.act === "revoke" ? "revoked" : "amended",
      actor: signerOf(decision),
      facts: { number, decision: decision.id, reason: amends.reason },
    },
    (nomination) => ({
      ...nomination,
      amended: { act: amends.act, number, date: decision.date },
    }),
  );
  const nomination = await world.nominations.find(nominationId);
  if (!nomination) return;
  await world.mailer.send(
    ...(await toOfficers(world)(nomination, (facts) => awardAmended(facts, decision, amends))),
  );
};
