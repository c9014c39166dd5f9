import { afterEach, beforeEach, expect, it } from "vitest";
import { answerProposal } from "#functions/registry/second-approval/answer-proposal.handler.ts";
import { proposeChange } from "#functions/registry/second-approval/propose-change.ts";
import { administratorSeat } from "#schemas/work/obligation.ts";
import { aSeatRequest } from "#test/support/a-request.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { registryFormDriver } from "../../registry-forms.ts";

let deps: StoredFixture;
let forms: ReturnType<typeof registryFormDriver>;
const second = { id: "admin-2", name: "Lê Quản", email: "admin2@vca.example" };
beforeEach(async () => {
  deps = await storedFixture();
  forms = registryFormDriver(deps);
  await forms.loadSeat("administrator", second, { from: "2020-01-01" });
});
afterEach(() => deps.close());

const proposeEnding = async (from: string, until: string) =>
  (await forms.end("admin", "administrator", from, until)).status;

it("an approved future ending counts towards the last-administrator check", async () => {
  await proposeEnding("admin-2", "2022-12-31");
  await forms.answer("admin-2", "agreed");
  expect(await proposeEnding("admin", "2022-12-31")).toBe(409);
  expect(await proposeEnding("admin", "2023-06-30")).toBe(409);
});

it("a pending ending counts until it is refused", async () => {
  await proposeEnding("admin-2", "2022-10-10");
  const refused = await forms.end("admin", "administrator", "admin", "2022-10-10");
  expect(refused.status).toBe(409);
  expect(String(refused.body)).toContain("Đây là quản trị cuối cùng");
  await forms.answer("admin-2", "refused");
  expect(await proposeEnding("admin", "2022-10-10")).toBe(303);
});

it("a successor who starts later must leave no gap", async () => {
  await forms.loadSeat("administrator", second, { from: "2020-01-01", until: "2022-11-30" });
  const third = { id: "admin-3", name: "Vũ Quản", email: "admin3@vca.example" };
  await forms.loadSeat("administrator", third, { from: "2023-01-01" });
  expect(await proposeEnding("admin", "2022-12-30")).toBe(409);
  expect(await proposeEnding("admin", "2022-12-31")).toBe(303);
});

it("approves only one of two endings left pending by an earlier release, even concurrently", async () => {
  // A proposal by either of them would end with their seat.
  const { person, seats } = await forms.viewer("chu-tich");
  for (const from of ["admin-2", "admin"]) {
    const leaving = (await forms.viewer(from)).person;
    await proposeChange(deps, {
      by: { person, seat: seats[0]! },
      seat: administratorSeat,
      leaving,
      next: leaving,
      signsAs: undefined,
      reason: "Chuyển công tác",
      formVersion: "1",
      ends: "2022-10-10",
    });
  }
  const tokens = deps.mailedTokens("seat");
  await Promise.all(tokens.map((token) => answerProposal(deps, aSeatRequest(token, { answer: "agreed" }))));
  deps.setNow("2022-10-11T03:00:00.000Z");
  expect(await forms.holders("administrator")).toHaveLength(1);
  const pages = await Promise.all(
    deps.mailedTokens("seat", "admin").map((token) => answerProposal(deps, aSeatRequest(token))),
  );
  expect(pages.filter(({ body }) => String(body).includes("sẽ không còn quản trị"))).toHaveLength(1);
});
