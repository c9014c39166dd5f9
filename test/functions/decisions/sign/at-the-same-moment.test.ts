import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { issueDecision } from "../../../../functions/decisions/issue/issue-decision.ts";
import { requestSignature } from "../../../../functions/decisions/sign/request-signature.ts";
import { signDecision } from "../../../../functions/decisions/sign/sign-decision.ts";
import { withdrawNomination } from "../../../../functions/desk/withdraw/withdraw-nomination.ts";
import type { Nomination } from "../../../../schemas/nomination.ts";
import { aVisit, visitBy } from "../../../support/a-request.ts";
import { freezeNow } from "../../../support/freezing.ts";
import { signedIn } from "../../../support/invented.ts";
import { decisionWorld } from "../decision-fixture.ts";

let world: Awaited<ReturnType<typeof decisionWorld>>;
beforeAll(async () => {
  world = await decisionWorld();
});
afterAll(() => world.close());

const officer = signedIn("hoa");
const ownedByHoa = { ownerId: "htx-po-ko" };

/** A decision over two nominations that waits for the chairman, as both people see it. */
const waiting = async () => {
  const listed = [await world.nominate(ownedByHoa), await world.nominate()];
  const { id } = await world.draft(listed);
  for (const before of listed) {
    await world.nominations.save({ before, after: { ...before, decisionId: id }, events: [] });
  }
  await requestSignature(world)({ decisionId: id, taskToken: `parked for ${id}` });
  const token = world.signToken();
  const page = async (form?: URLSearchParams) => {
    const visit = { path: `/sign/${token}`, method: form ? "POST" : "GET" } as const;
    return signDecision(world)({ ...aVisit({ ...visit, ...(form && { form }) }), token });
  };
  const shown = /name="shown" value="([^"]+)"/.exec(String((await page()).body))?.[1] ?? "";
  return { id, first: listed[0]!, page, form: new URLSearchParams({ action: "sign", shown }) };
};
const withdraw = ({ id }: Nomination, method: "GET" | "POST" = "POST") =>
  withdrawNomination(world)(
    visitBy(officer, { method, params: { id }, path: `/nominations/${id}/withdraw` }),
  );

describe("a withdrawal and the signature", () => {
  it("never both stand, whoever is first", async () => {
    for (const delay of [0, 0, 2, 4, 6, 8, 12, 16, 24, 32]) {
      const { id, first, page, form } = await waiting();
      const [signed, withdrawn] = await Promise.all([
        page(form),
        new Promise((later) => setTimeout(later, delay)).then(() => withdraw(first)),
      ]);
      const decision = await world.found(id);
      const honoured =
        decision.state === "approved" &&
        decision.awardees.some(({ nominationId }) => nominationId === first.id);
      const { ending } = (await world.nominations.find(first.id))!;
      expect([honoured, ending, withdrawn.status, signed.status]).toEqual(
        honoured ? [true, undefined, 409, 303] : [false, "withdrawn", 303, 409],
      );
    }
  });

  it("leave the officer without a way back once it is signed, and say so", async () => {
    const { first, page, form } = await waiting();
    expect((await page(form)).status).toBe(303);
    for (const method of ["GET", "POST"] as const) {
      const reply = await withdraw(first, method);
      expect([reply.status, String(reply.body).includes("Chủ tịch đã ký quyết định")]).toEqual([
        409,
        true,
      ]);
    }
    expect((await world.nominations.find(first.id))?.state).toBe("in-stage");
  });

  it("show the chairman the list without whoever was faster", async () => {
    const { first, page, form } = await waiting();
    expect((await withdraw(first)).status).toBe(303);
    const reply = await page(form);
    expect(reply.status).toBe(409);
    expect(String(reply.body)).toContain("Dự thảo vừa thay đổi, chưa ký");
  });
});

describe("a freeze and the number of a signed decision", () => {
  it("never both stand, whoever is first", async () => {
    for (const delay of [0, 2, 5, 10, 15, 20, 30, 60]) {
      const { id, first, page, form } = await waiting();
      await page(form);
      const [, frozen] = await Promise.all([
        issueDecision(world)({ decisionId: id }),
        new Promise((later) => setTimeout(later, delay)).then(() => freezeNow(world, first.id)),
      ]);
      const { number, cancelled } = await world.found(id);
      expect([frozen.outcome, number === undefined, cancelled?.why]).toEqual(
        frozen.outcome === "done" ? ["done", true, "frozen"] : ["not-under-way", false, undefined],
      );
    }
  });
});
