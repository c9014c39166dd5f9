import { parse } from "node-html-parser";
import { startDecision } from "#functions/decisions/draft/start-decision.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import { resolveDuplicate } from "#functions/desk/actions/duplicate/resolve-duplicate.handler.ts";
import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import { reviewTable } from "#functions/nominations/review/list/review-list.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { buildReviewPath } from "#functions/nominations/stages/waiting.rules.ts";
import { saveObjectionAnswer } from "#functions/objections/answer/save-answer.ts";
import { raiseObjection } from "#functions/objections/object/raise-objection.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";
import { aBallotRequest, aReviewRequest, aSignedInRequest, linkRequestBuilder } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

export const stages = ["appraisal", "council-vote", "decision"] as const;
export const id = anId("n", 1);
export const unitId = "htx-po-ko";
export const person = { kind: "individual", name: "Lê An", position: "Kế toán", organisationId: unitId } as const;

export const textOf = ({ body }: Partial<Reply>): string => parse(String(body)).querySelector("main")!.textContent;

/** Puts nominations at any stage, and opens the page on which that stage decides. */
export async function concernsFixture() {
  const deps = await voteFixture();
  const find = async () => (await deps.nominations.find(id))!;
  const change = async (fields: Partial<Nomination>) => {
    const before = await find();
    await deps.nominations.save({ before, after: { ...before, ...fields }, events: [] });
  };
  const reviewToken = () => deps.mailedTokens("review", "desk").at(-1)!;
  return Object.assign(deps, {
    find,
    change,
    nominateAt: async (stage: (typeof stages)[number], overrides: Partial<Nomination> = {}) => {
      const fields = { id, award: "MERIT_CHAIR", nominee: person, visit: 0, ...overrides } as const;
      const after = aNominationInStage(deps.clock.now(), stages, fields);
      const { achievements, earlierAwards, dossierHash: hash = "", createdAt: submittedAt } = after;
      const text = { nomineeName: after.nominee.name, achievements, earlierAwards };
      const dossier = { nominationId: after.id, number: 1, ...text, hash, fileIds: [], submittedAt };
      await deps.nominations.save({ after, dossier, events: [] });
      const current = after.route.findIndex(({ name }) => name === stage);
      await openStage(deps, { nominationId: after.id, current, visit: 1, taskToken: `token of ${after.id}` });
    },
    openVote: async () => {
      await deps.open(1, {}, "council");
      await deps.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken: "vote" });
    },
    askSigner: async () => {
      const { nominee, province, seasonId } = await find();
      const awardee = { nominationId: id, nominee, province, organisationName: "HTX Pô Kô" };
      await startDecision(deps, { id: anId("d", 1), seasonId, award: "MERIT_CHAIR", awardees: [awardee] });
      await requestSignature(deps, { decisionId: anId("d", 1), taskToken: "signature" });
    },
    upholdObjection: async () => {
      await change({ published: { from: deps.clock.now(), until: deps.clock.now() } });
      await raiseObjection(deps, { nominationId: id, name: "Người Mẫu", text: "Doanh thu sai" }, "mau@mau.example");
      const desk = signedInAs("desk");
      const answer = { finding: "founded", answer: "Doanh thu thấp hơn báo cáo." } as const;
      await saveObjectionAnswer(deps, id, { person: desk.person, seat: desk.seats[0]! }, { first: 1, last: 1 }, answer);
    },
    resolve: (rival: string, reason: string, act = "another-person", clerk = signedInAs("desk")) => {
      const form = new URLSearchParams({ rival, reason, act });
      return resolveDuplicate(deps, aSignedInRequest(clerk, { params: { id }, method: "POST", form }));
    },
    pages: {
      dossier: (who = "desk") => showDossier(deps, aSignedInRequest(signedInAs(who), { params: { id } })),
      review: async (fields?: Record<string, string>) =>
        reviewDossier(deps, aReviewRequest(`${reviewToken()}/${buildReviewPath(await find())}`, fields)),
      table: (fields?: [string, string][]) =>
        reviewTable(deps, aReviewRequest(`${reviewToken()}/desk_lien-minh-htx-viet-nam_lm-kon-tum`, fields)),
      ballot: (fields?: Record<string, string>) =>
        deps.ballotRoute(aBallotRequest(deps.ballotToken("council-2"), fields)),
      signing: () => signDecision(deps, linkRequestBuilder("sign")(deps.mailedTokens("sign").at(-1)!)),
    },
  });
}
