import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { issueDecision } from "../../../../functions/decisions/issue/issue-decision.ts";
import { publishDecision } from "../../../../functions/decisions/issue/publish-decision.ts";
import { resumeAnswered } from "../../../../functions/nominations/answer-stage.ts";
import { decisionNumber } from "../../../../schemas/rules/decision-number.rules.ts";
import { withEveryFault } from "../../../support/faulty.ts";
import { decisionWorld } from "../decision-fixture.ts";

describe("publishing a decision", () => {
  let world: Awaited<ReturnType<typeof decisionWorld>>;
  beforeAll(async () => {
    world = await decisionWorld();
  });
  afterAll(() => world.close());

  const issued = async (nominees = 2) => {
    const { id } = await world.approved(nominees);
    await issueDecision(world)({ decisionId: id });
    return world.found(id);
  };
  const publish = (decisionId: string) => publishDecision(world)({ decisionId });
  const kindsOf = async (id: string) =>
    (await world.nominations.events(id)).map(({ kind }) => kind);

  it("gives every nomination the number and resumes its workflow, once", async () => {
    const decision = await issued();
    const number = decisionNumber(decision.number!);
    expect(await publish(decision.id)).toEqual({ published: 2 });
    expect(await publish(decision.id)).toEqual({ published: 2 });

    expect((await world.found(decision.id)).state).toBe("published");
    for (const { nominationId, nominee } of decision.awardees) {
      expect(await world.nominations.find(nominationId)).toMatchObject({
        decisionId: decision.id,
        decisionNumber: number,
      });
      const decided = (await world.nominations.events(nominationId)).filter(
        ({ kind }) => kind === "decided",
      );
      expect(decided).toHaveLength(1);
      expect(decided[0]).toMatchObject({
        facts: { number },
        actor: { kind: "person", personId: "chu-tich", role: "chairman" },
      });
      expect(world.resumed).toContainEqual({
        token: `token of ${nominationId}`,
        result: { outcome: "advanced" },
      });
      expect(await world.registry.pastAwards("htx-quy-anh")).toContainEqual(
        expect.objectContaining({ nominee: nominee.name, citation: `${number}, 2022-11-10` }),
      );
    }
    const told = world.mails.filter(({ subject }) => subject.includes(number));
    expect(told.map(({ to }) => to.personId)).toEqual(["desk", "chu-tich"]);
    expect(told[0]?.text).toContain(`https://suyton.example/verify/${decision.number}/2022`);
    // Somebody else may have signed by the chairman's link: he hears of it, and whom to call.
    const ownName = "ký bằng tên ông/bà";
    expect(told.map(({ text }) => text.includes(ownName))).toEqual([false, true]);
  });

  it("does not lose a nomination whose stage is not open yet", async () => {
    const decision = await issued();
    const [first, second] = decision.awardees.map(({ nominationId }) => nominationId) as [
      string,
      string,
    ];
    const late = (await world.nominations.find(second))!;
    const elsewhere = await world.nominations.save({
      before: late,
      after: { ...late, route: [{ name: "council-vote", secondsToAnswer: 1 }, ...late.route] },
      events: [],
    });
    await expect(publish(decision.id)).rejects.toMatchObject({ name: "Unavailable" });
    expect(await kindsOf(first)).toEqual(["stage-opened", "signed", "decided"]);
    expect(await kindsOf(second)).toEqual(["stage-opened", "signed"]);
    expect((await world.found(decision.id)).state).toBe("issued");

    await world.nominations.save({
      before: elsewhere,
      after: { ...elsewhere, current: 1 },
      events: [],
    });
    await publish(decision.id);
    expect(await kindsOf(first)).toEqual(["stage-opened", "signed", "decided"]);
    expect(await kindsOf(second)).toEqual(["stage-opened", "signed", "decided"]);
    expect((await world.found(decision.id)).state).toBe("published");
  });

  it("lets stand what the chairman signed when somebody withdraws afterwards", async () => {
    const decision = await issued();
    const nomination = await world.nominations.find(decision.awardees[0]!.nominationId);
    await world.withdraw(nomination!);
    expect(await publish(decision.id)).toEqual({ published: 2 });
    expect(await kindsOf(nomination!.id)).toEqual(["stage-opened", "signed", "withdrawn"]);
  });

  it("publishes once, whatever call fails once, before or after its work", async () => {
    const faults = await withEveryFault(
      world,
      () => issued(1),
      (faulty, { id }) => publishDecision(faulty)({ decisionId: id }),
      async ({ id, awardees, number }) => {
        expect((await world.found(id)).state).toBe("published");
        for (const { nominationId } of awardees) {
          expect(await kindsOf(nominationId)).toEqual(["stage-opened", "signed", "decided"]);
          // A resumption that failed is the sweep's to repeat; it finds the stage answered.
          const stage = await world.nominations.stage(nominationId, 1);
          await resumeAnswered(world)(stage!);
          expect(world.resumed.map(({ token }) => token)).toContain(`token of ${nominationId}`);
        }
        const word = decisionNumber(number!);
        expect(world.mails.filter(({ subject }) => subject.includes(word))).toHaveLength(2);
      },
    );
    expect(faults).toBeGreaterThan(10);
  }, 60_000);
});
