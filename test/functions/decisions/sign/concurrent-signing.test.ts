// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import { withdrawNomination } from "#functions/withdrawals/withdraw-nomination.handler.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { aPageRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { freezeAsDesk } from "#test/support/freezing.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { decisionFixture } from "../decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeAll(async () => {
  deps = await decisionFixture();
});
afterAll(() => deps.close());

const officer = signedInAs("hoa");
const ownedByHoa = { ownerId: "htx-po-ko" };

/**
 * Creates a decision with two nominations that awaits the chairman, and returns its signing page
 * and form.
 */
const createWaitingDecision = async () => {
  const listed = [await deps.nominate(ownedByHoa), await deps.nominate()];
  const { id } = await deps.draft(listed);
  for (const before of listed) {
    await deps.nominations.save({ before, after: { ...before, decisionId: id }, events: [] });
  }
  await requestSignature(deps, { decisionId: id, taskToken: `parked for ${id}` });
  const token = deps.signToken();
  const page = async (form?: URLSearchParams) => {
    const request = { path: `/sign/${token}`, method: form ? "POST" : "GET" } as const;
    return signDecision(deps, { ...aPageRequest({ ...request, ...(form && { form }) }), token });
  };
  const shown = /name="shown" value="([^"]+)"/.exec(String((await page()).body))?.[1] ?? "";
  return { id, first: listed[0]!, page, form: new URLSearchParams({ action: "sign", shown }) };
};
const withdraw = ({ id }: Nomination, method: "GET" | "POST" = "POST") =>
  withdrawNomination(deps, aSignedInRequest(officer, { method, params: { id }, path: `/nominations/${id}/withdraw` }));

describe("a withdrawal racing with the signature", () => {
  it("lets exactly one succeed, in either order", async () => {
    for (const delay of [0, 0, 2, 4, 6, 8, 12, 16, 24, 32]) {
      const { id, first, page, form } = await createWaitingDecision();
      const [signed, withdrawn] = await Promise.all([
        page(form),
        new Promise((resolve) => setTimeout(resolve, delay)).then(() => withdraw(first)),
      ]);
      const decision = await deps.getDecision(id);
      const honoured =
        decision.state === "approved" && decision.awardees.some(({ nominationId }) => nominationId === first.id);
      const { ending } = (await deps.nominations.find(first.id))!;
      expect([honoured, ending, withdrawn.status, signed.status]).toEqual(
        honoured ? [true, undefined, 409, 303] : [false, "withdrawn", 303, 409],
      );
    }
  });

  it("refuses the withdrawal once the decision is signed, and explains why", async () => {
    const { first, page, form } = await createWaitingDecision();
    expect((await page(form)).status).toBe(303);
    for (const method of ["GET", "POST"] as const) {
      const reply = await withdraw(first, method);
      expect([reply.status, String(reply.body).includes("Chủ tịch đã đồng ý ban hành quyết định")]).toEqual([
        409,
        true,
      ]);
    }
    expect((await deps.nominations.find(first.id))?.state).toBe("in-stage");
  });

  it("shows the chairman the updated list when the withdrawal comes first", async () => {
    const { first, page, form } = await createWaitingDecision();
    expect((await withdraw(first)).status).toBe(303);
    const reply = await page(form);
    expect(reply.status).toBe(409);
    expect(String(reply.body)).toContain("Dự thảo vừa thay đổi, chưa ký");
  });
});

describe("a freeze racing with the numbering of a signed decision", () => {
  it("lets exactly one succeed, in either order", async () => {
    for (const delay of [0, 2, 5, 10, 15, 20, 30, 60]) {
      const { id, first, page, form } = await createWaitingDecision();
      await page(form);
      const [, frozen] = await Promise.all([
        issueDecision(deps, { decisionId: id }),
        new Promise((resolve) => setTimeout(resolve, delay)).then(() => freezeAsDesk(deps, first.id)),
      ]);
      const { number, cancelled } = await deps.getDecision(id);
      expect([frozen.outcome, number === undefined, cancelled?.why]).toEqual(
        frozen.outcome === "done" ? ["done", true, "frozen"] : ["not-under-way", false, undefined],
      );
    }
  });
});
