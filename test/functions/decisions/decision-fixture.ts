import { signingSeat } from "../../../functions/decisions/ask-signer.ts";
import { startDecision } from "../../../functions/decisions/draft/start-decision.ts";
import { answerStage } from "../../../functions/nominations/answer-stage.ts";
import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { Approval, Decision } from "../../../schemas/decision.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { aWaiting, itsStage } from "../../support/a-nomination.ts";
import { anId } from "../../support/a-session.ts";
import type { Through } from "../../support/embedded-stores.ts";
import { storedWorld } from "../../support/stored-fixture.ts";

/** The chairman's approval, by his mailed link. */
export const anApproval = (at: Instant): Approval => ({
  personId: "chu-tich",
  name: "Nguyễn Văn Ký",
  at,
  by: "mailed-link",
  link: { ...signingSeat, email: "chutich@vca.example", hash: "a".repeat(64), mailedAt: at },
  draft: "d".repeat(64),
});

/** The parts of a decision joined as the functions join them, over the embedded database. */
export const decisionWorld = async (through?: Through) => {
  const world = await storedWorld(undefined, through);
  world.setNow("2022-11-10T03:00:00.000Z");
  let count = 0;

  /** Puts a nomination into the stage of the decision, its workflow waiting. */
  const nominate = async (more: Partial<Nomination> = {}): Promise<Nomination> => {
    count += 1;
    const now = world.clock.now();
    const id = anId("n", count);
    const holder = { role: "chairman" as const, organisationId: nationalAllianceId };
    const nomination = aWaiting(now, ["decision"], {
      id,
      seasonId: "dot-xuat",
      ownerId: "htx-quy-anh",
      allianceId: "lm-lam-dong",
      holder,
      nominee: { kind: "collective", name: `HTX số ${count}`, organisationId: "htx-quy-anh" },
      province: "Lâm Đồng",
      achievements: "",
      ...more,
    });
    return world.nominations.save({
      after: nomination,
      events: [{ kind: "stage-opened", at: now, actor: { kind: "system" }, facts: {} }],
      stage: itsStage(nomination, "signature"),
    });
  };

  /** Records a decision over nominations; its workflow has not asked for anything yet. */
  const draft = async (nominations: readonly Nomination[]): Promise<Decision> => {
    count += 1;
    const id = anId("d", count);
    await startDecision(world)({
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
    return found(id);
  };
  const found = async (id: string): Promise<Decision> => (await world.decisions.find(id))!;

  return Object.assign(world, {
    nominate,
    draft,
    found,
    /** A decision that the chairman signed, over so many nominations. */
    approved: async (nominees = 1, at = world.clock.now()): Promise<Decision> => {
      const nominations = [];
      for (let one = 0; one < nominees; one += 1) nominations.push(await nominate());
      const decision = await draft(nominations);
      return world.decisions.save({ ...decision, state: "approved", approval: anApproval(at) });
    },
    withdraw: async ({ id }: Nomination) => {
      const { nomination } = await answerStage(world)({
        nominationId: id,
        visit: 1,
        outcome: { outcome: "withdrawn" },
        actor: { kind: "system" },
        event: { kind: "withdrawn", facts: {} },
      });
      await world.nominations.save({
        before: nomination,
        after: { ...nomination, state: "closed", ending: "withdrawn" },
        events: [],
      });
    },
    /** The token in the newest link to sign that was mailed. */
    signToken: () => world.mailedTokens("sign").at(-1) ?? "",
  });
};
