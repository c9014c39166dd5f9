import { afterEach, beforeEach, expect, it } from "vitest";
import { answerProposal } from "../../../../functions/registry/agree/answer-proposal.ts";
import { proposeChange } from "../../../../functions/registry/propose-change.ts";
import { seatVisit } from "../../../support/a-request.ts";
import { type StoredWorld, storedWorld } from "../../../support/stored-fixture.ts";
import { registryForms } from "../registry-forms.ts";

let world: StoredWorld;
let forms: ReturnType<typeof registryForms>;
const second = { id: "admin-2", name: "Lê Quản", email: "admin2@vca.example" };
beforeEach(async () => {
  world = await storedWorld();
  forms = registryForms(world);
  await forms.loadSeat("administrator", second, { from: "2020-01-01" });
});
afterEach(() => world.close());

const end = async (from: string, until: string) =>
  (await forms.end("admin", "administrator", from, until)).status;

it("an approved ending that lies ahead counts", async () => {
  await end("admin-2", "2022-12-31");
  await forms.answer("admin-2", "agreed");
  expect(await end("admin", "2022-12-31")).toBe(409);
  expect(await end("admin", "2023-06-30")).toBe(409);
});

it("a pending ending counts until it is refused", async () => {
  await end("admin-2", "2022-10-10");
  const refused = await forms.end("admin", "administrator", "admin", "2022-10-10");
  expect(refused.status).toBe(409);
  expect(String(refused.body)).toContain("Đây là quản trị cuối cùng");
  await forms.answer("admin-2", "refused");
  expect(await end("admin", "2022-10-10")).toBe(303);
});

it("a successor who begins later must leave no gap", async () => {
  await forms.loadSeat("administrator", second, { from: "2020-01-01", until: "2022-11-30" });
  const third = { id: "admin-3", name: "Vũ Quản", email: "admin3@vca.example" };
  await forms.loadSeat("administrator", third, { from: "2023-01-01" });
  expect(await end("admin", "2022-12-30")).toBe(409);
  expect(await end("admin", "2022-12-31")).toBe(303);
});

it("of two endings that an earlier release let wait, only one is approved, even at the same moment", async () => {
  for (const [by, from] of [
    ["admin", "admin-2"],
    ["admin-2", "admin"],
  ] as const) {
    const { person, seats } = await forms.viewer(by);
    const leaving = (await forms.viewer(from)).person;
    await proposeChange(world)({
      by: { person, seat: seats[0]! },
      seat: seats[0]!,
      leaving,
      next: leaving,
      signsAs: undefined,
      reason: "Chuyển công tác",
      shown: "1",
      ends: "2022-10-10",
    });
  }
  const tokens = world.mailedTokens("seat");
  await Promise.all(
    tokens.map((token) => answerProposal(world)(seatVisit(token, { answer: "agreed" }))),
  );
  world.setNow("2022-10-11T03:00:00.000Z");
  expect(await forms.holders("administrator")).toHaveLength(1);
  const pages = [await forms.page("admin"), await forms.page("admin-2")];
  expect(pages.filter((page) => page.includes("sẽ không còn quản trị"))).toHaveLength(1);
});
