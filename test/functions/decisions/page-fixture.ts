import { parse } from "node-html-parser";
import { startAmendment } from "#functions/decisions/amend/start-amendment.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import { verifyDecision } from "#functions/decisions/verify/verify-decision.handler.ts";
import type { Decision } from "#schemas/decision.ts";
import { aPageRequest, linkRequestBuilder } from "#test/support/a-request.ts";
import type { DatabaseInterceptor } from "#test/support/embedded-stores.ts";
import { anApproval, decisionFixture } from "./decision-fixture.ts";

/** Brings decisions to their signing page and to their public check. */
export async function decisionPageFixture(through?: DatabaseInterceptor) {
  const deps = await decisionFixture(through);
  const openSignLink = async (fields?: Record<string, string>) => {
    const { body } = await signDecision(deps, linkRequestBuilder("sign")(deps.signToken(), fields));
    return parse(String(body));
  };

  return Object.assign(deps, {
    openSignLink,
    draftFor: async (awardeeCount: number) => {
      const nominations = [];
      while (nominations.length < awardeeCount) nominations.push(await deps.nominate());
      return deps.draft(nominations);
    },
    /** Drafts an amendment about the first awardee. */
    draftAmendment: async (original: Decision, act: "correct" | "revoke") => {
      const id = deps.random.id("d");
      const { nominationId } = original.awardees[0]!;
      await startAmendment(deps, {
        id,
        original: original.id,
        act,
        changes: act === "correct" ? [{ nominationId, part: "name", to: "HTX Tên Đúng" }] : [],
        nominationIds: act === "revoke" ? [nominationId] : [],
        reason: "Hồ sơ kê khai không đúng.",
        basis: "khoản 1 Điều 96 Luật Thi đua, khen thưởng",
        askedBy: "Thanh tra Liên minh",
      });
      return deps.getDecision(id);
    },
    presentToSigner: async ({ id }: Decision) => {
      await requestSignature(deps, { decisionId: id, taskToken: "parked" });
      return openSignLink();
    },
    publish: async ({ id }: Decision) => {
      const draft = await deps.getDecision(id);
      await deps.decisions.save({ ...draft, state: "approved", approval: anApproval(deps.clock.now()) });
      await issueDecision(deps, { decisionId: id });
      await publishDecision(deps, { decisionId: id });
      return deps.getDecision(id);
    },
    openCheck: async ({ number }: Decision, query: Record<string, string> = {}) => {
      const request = aPageRequest({
        params: { number: String(number), year: "2022" },
        query: new URLSearchParams(query),
        headers: { "sec-fetch-site": "same-origin" },
      });
      return parse(String((await verifyDecision(deps, request)).body));
    },
  });
}
