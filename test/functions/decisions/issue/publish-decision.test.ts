// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import { resumeWorkflow } from "#functions/nominations/lifecycle/answer-stage.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { withEveryFault } from "#test/support/fault-injection.ts";
import { decisionFixture } from "../decision-fixture.ts";

describe("publishing a decision", () => {
  let deps: Awaited<ReturnType<typeof decisionFixture>>;
  beforeEach(async () => {
    deps = await decisionFixture();
  });
  afterEach(() => deps.close());

  const createIssuedDecision = async (nominees = 2) => {
    const { id } = await deps.createApproved(nominees);
    await issueDecision(deps, { decisionId: id });
    return deps.getDecision(id);
  };
  const publish = (decisionId: string) => publishDecision(deps, { decisionId });
  const loadEventKinds = async (id: string) => (await deps.nominations.listEvents(id)).map(({ kind }) => kind);

  it("gives every nomination the number and resumes its workflow, once", async () => {
    const decision = await createIssuedDecision();
    const number = formatDecisionNumber(decision.number!);
    expect(await publish(decision.id)).toEqual({ published: 2 });
    expect(await publish(decision.id)).toEqual({ published: 2 });

    expect((await deps.getDecision(decision.id)).state).toBe("published");
    for (const { nominationId, nominee } of decision.awardees) {
      expect(await deps.nominations.find(nominationId)).toMatchObject({
        decisionId: decision.id,
        decisionNumber: number,
      });
      const decided = (await deps.nominations.listEvents(nominationId)).filter(({ kind }) => kind === "decided");
      expect(decided).toHaveLength(1);
      expect(decided[0]).toMatchObject({
        facts: { number },
        actor: { kind: "person", personId: "chu-tich", role: "chairman" },
      });
      expect(deps.resumed).toContainEqual({
        token: `token of ${nominationId}`,
        result: { outcome: "advanced" },
      });
      expect(await deps.registry.listPastAwards("htx-quy-anh")).toContainEqual(
        expect.objectContaining({ nominee: nominee.name, citation: `${number}, 2022-11-10` }),
      );
    }
    const notices = deps.mails.filter(({ subject }) => subject.includes(number));
    expect(notices.map(({ to }) => to.personId)).toEqual(["desk", "chu-tich"]);
    expect(notices[0]?.text).toContain(`https://suyton.example/verify/${decision.number}/2022`);
    // Another person could have used the chairman's link, so he is told of the signature and whom
    // to call.
    const ownName = "ghi tên ông/bà là người ký";
    expect(notices.map(({ text }) => text.includes(ownName))).toEqual([false, true]);
  });

  it("does not lose a nomination whose stage is not open yet", async () => {
    const decision = await createIssuedDecision();
    const [first, second] = decision.awardees.map(({ nominationId }) => nominationId) as [string, string];
    const late = (await deps.nominations.find(second))!;
    const elsewhere = await deps.nominations.save({
      before: late,
      after: { ...late, route: [{ name: "council-vote", secondsToAnswer: 1 }, ...late.route] },
      events: [],
    });
    await expect(publish(decision.id)).rejects.toMatchObject({ name: "Unavailable" });
    expect(await loadEventKinds(first)).toEqual(["stage-opened", "signed", "decided"]);
    expect(await loadEventKinds(second)).toEqual(["stage-opened", "signed"]);
    expect((await deps.getDecision(decision.id)).state).toBe("issued");

    await deps.nominations.save({
      before: elsewhere,
      after: { ...elsewhere, current: 1 },
      events: [],
    });
    await publish(decision.id);
    expect(await loadEventKinds(first)).toEqual(["stage-opened", "signed", "decided"]);
    expect(await loadEventKinds(second)).toEqual(["stage-opened", "signed", "decided"]);
    expect((await deps.getDecision(decision.id)).state).toBe("published");
  });

  it("publishes the decision as signed when a nominee withdraws afterwards", async () => {
    const decision = await createIssuedDecision();
    const nomination = await deps.nominations.find(decision.awardees[0]!.nominationId);
    await deps.withdraw(nomination!);
    expect(await publish(decision.id)).toEqual({ published: 2 });
    expect(await loadEventKinds(nomination!.id)).toEqual(["stage-opened", "signed", "withdrawn", "closed"]);
  });

  it("publishes exactly once when any single call fails, before or after taking effect", async () => {
    const faults = await withEveryFault(
      deps,
      async () => {
        const decision = await createIssuedDecision(1);
        // The award is noted on the awardee's other dossier, and those calls must fail too.
        await deps.nominate({ nominee: decision.awardees[0]!.nominee });
        return decision;
      },
      (faulty, { id }) => publishDecision(faulty, { decisionId: id }),
      async ({ id, awardees, number }) => {
        expect((await deps.getDecision(id)).state).toBe("published");
        for (const { nominationId } of awardees) {
          expect(await loadEventKinds(nominationId)).toEqual(["stage-opened", "signed", "decided"]);
          // The sweep retries a failed resumption, because it finds the stage already answered.
          const stage = await deps.nominations.findStage(nominationId, 1);
          await resumeWorkflow(deps, stage!);
          expect(deps.resumed.map(({ token }) => token)).toContain(`token of ${nominationId}`);
        }
        const formattedNumber = formatDecisionNumber(number!);
        expect(deps.mails.filter(({ subject }) => subject.includes(formattedNumber))).toHaveLength(2);
      },
    );
    expect(faults).toBeGreaterThan(10);
  });
});
