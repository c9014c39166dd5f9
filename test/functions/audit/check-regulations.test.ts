import { afterAll, beforeAll, expect, it } from "vitest";
import { keys } from "../../../functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "../../../functions/adapters/dynamodb/work-table.ts";
import { verifyCountedBy, verifySeats } from "../../../functions/audit/verify-seats.ts";
import { regulationFacts } from "../../../functions/registry/regulate/regulation.rules.ts";
import { product } from "../../../infra/local/product.ts";
import type { VoteRegulation } from "../../../schemas/vote-regulation.ts";
import { aSession } from "../../support/a-session.ts";
import { storedWorld } from "../../support/stored-fixture.ts";

const regulation: VoteRegulation = {
  id: "45-qd",
  number: "45/QĐ-LMHTXVN",
  issuer: "Liên minh",
  note: "-",
  from: "2022-12-01",
  bodies: ["cluster"],
  awards: ["FLAG_VCA"],
  changes: { passing: { percent: 90 } },
};
const eased: VoteRegulation = { ...regulation, changes: { passing: { percent: 1 } } };
let world: Awaited<ReturnType<typeof storedWorld>>;
beforeAll(async () => {
  world = await storedWorld();
  const actor = { kind: "system" } as const;
  await world.registry.regulate(regulation, { actor, facts: regulationFacts(regulation) });
});
afterAll(() => world.close());

it("a rule of votes that somebody wrote into the tables is told from what two people agreed to", async () => {
  const told = async () => (await verifySeats(world)()).flatMap(({ differences }) => differences);
  expect(await told()).toEqual([]);
  await dynamoWorkTable(product.tables.work).write([
    { put: { ...keys.regulation(eased.id), ...eased } },
  ]);
  expect(await told()).toEqual(["45-qd: kept otherwise than the log has it"]);

  const countedBy = async (one: VoteRegulation) =>
    (await verifyCountedBy(world)([aSession({}, { regulations: [one] })])).flatMap(
      ({ differences }) => differences,
    );
  expect(await countedBy(regulation)).toEqual([]);
  expect(await countedBy(eased)).toEqual(["45/QĐ-LMHTXVN: nobody agreed to this rule, by the log"]);
});
