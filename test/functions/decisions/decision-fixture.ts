import { startDecision } from "#functions/decisions/draft/start-decision.ts";
import { recordAnswerAndResume } from "#functions/nominations/lifecycle/answer-stage.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { DecisionApproval } from "#schemas/decision-approval.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import { signingSeat } from "#schemas/work/obligation.ts";
import { aNominationInStage, stageRecordFor } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import type { DatabaseInterceptor } from "#test/support/embedded-stores.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

/** Builds the chairman's approval, given through the emailed link. */
export const anApproval = (at: Instant): DecisionApproval => ({
  personId: "chu-tich",
  name: "Nguyễn Văn Ký",
  at,
  by: "mailed-link",
  link: { ...signingSeat, email: "chutich@vca.example", hash: "a".repeat(64), mailedAt: at },
  draft: "d".repeat(64),
});

/**
 * Creates dependencies over the embedded database, with helpers to set up decisions in each state.
 */
export const decisionFixture = async (through?: DatabaseInterceptor) => {
  const deps = await storedFixture(undefined, through);
  deps.setNow("2022-11-10T03:00:00.000Z");
  let count = 0;

  /** Creates a nomination in the decision stage, with its workflow waiting. */
  const nominate = async (overrides: Partial<Nomination> = {}): Promise<Nomination> => {
    count += 1;
    const now = deps.clock.now();
    const id = anId("n", count);
    const holder = { role: "chairman" as const, organisationId: nationalAllianceId };
    const nomination = aNominationInStage(now, ["decision"], {
      id,
      seasonId: "dot-xuat",
      ownerId: "htx-quy-anh",
      allianceId: "lm-lam-dong",
      holder,
      nominee: { kind: "collective", name: `HTX số ${count}`, organisationId: "htx-quy-anh" },
      province: "Lâm Đồng",
      achievements: "",
      ...overrides,
    });
    return deps.nominations.save({
      after: nomination,
      events: [{ kind: "stage-opened", at: now, actor: { kind: "system" }, facts: {} }],
      stage: stageRecordFor(nomination, "signature"),
    });
  };

  /** Stores a draft decision for the nominations. No signature has been requested yet. */
  const draft = async (nominations: readonly Nomination[]): Promise<Decision> => {
    count += 1;
    const id = anId("d", count);
    await startDecision(deps, {
      id,
      seasonId: "dot-xuat",
      award: "FLAG_VCA",
      awardees: nominations.map(({ id: nominationId, nominee, province }) => ({
        nominationId,
        nominee,
        organisationName: nominee.name,
        province,
      })),
    });
    return getDecision(id);
  };
  const getDecision = async (id: string): Promise<Decision> => (await deps.decisions.find(id))!;

  return Object.assign(deps, {
    nominate,
    draft,
    getDecision,
    /** Creates a decision with `nominees` awardees that the chairman has signed. */
    createApproved: async (nominees = 1, at = deps.clock.now()): Promise<Decision> => {
      const nominations = [];
      for (let index = 0; index < nominees; index += 1) nominations.push(await nominate());
      const decision = await draft(nominations);
      return deps.decisions.save({ ...decision, state: "approved", approval: anApproval(at) });
    },
    withdraw: async ({ id }: Nomination) => {
      await recordAnswerAndResume(deps, {
        nominationId: id,
        visit: 1,
        move: { name: "withdraw" },
        actor: { kind: "system" },
      });
    },
    /** Returns the token of the most recently emailed signing link. */
    signToken: () => deps.mailedTokens("sign").at(-1) ?? "",
  });
};
