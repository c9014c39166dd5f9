import { afterEach, beforeEach, expect, it } from "vitest";
import { sweepDeadlines } from "../../../../functions/desk/sweep/sweep-deadlines.ts";
import { withdrawNomination } from "../../../../functions/desk/withdraw/withdraw-nomination.ts";
import { reviewDossier } from "../../../../functions/nominations/review/review-dossier.ts";
import { reviewVisit, visitBy } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { atOnce } from "../../../support/at-once.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { signedIn } from "../../../support/invented.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
type Own = typeof world;
beforeEach(async () => {
  world = await deskWorld();
});
afterEach(() => world.close());

const ways = 6;
const all = (value: unknown) => Array.from({ length: ways }, () => value);
const id = anId("n", 1);

/** Two dossiers that are due today; the answer opens the review of the first. */
const due = async () => {
  await world.nominate(1);
  await world.nominate(2);
  const [opened = ""] = world.tokens("lan");
  world.setNow("2022-10-17T03:00:00.000Z");
  return opened;
};
const sweep = (own: Own) => sweepDeadlines(own)();
const answer = (given: Record<string, string>) => (own: Own, opened: string) =>
  reviewDossier(own)(reviewVisit(opened, given));
const withdraw = (own: Own) =>
  withdrawNomination(own)(
    visitBy(signedIn("hoa"), {
      method: "POST",
      params: { id },
      path: `/nominations/${id}/withdraw`,
    }),
  );

it("two sweeps that overlap remind once, also while somebody answers", async () => {
  const acts = [sweep, sweep, answer({ answer: "approve" })];
  const found = await atOnce(world, ways, due, acts, async () => ({
    kinds: await world.kinds(1),
    // One of the day on which it came, and one of today.
    mails: world.mails.filter(({ kind, to }) => kind === "daily" && to.personId === "lan").length,
  }));
  expect(found).toEqual(all({ kinds: ["stage-opened", "stage-approved"], mails: 2 }));
});

it("of two answers and a withdrawal one stands, and the workflow hears of it alone", async () => {
  const sentBack = answer({ answer: "return", "why-minutes": "Thiếu chữ ký." });
  const acts = [answer({ answer: "approve" }), sentBack, withdraw];
  const found = await atOnce(world, ways, due, acts, async () => ({
    events: (await world.kinds(1)).filter((kind) => kind !== "closed").length,
    told: world.resumed.map(({ result }) => result),
    stands: (await world.stage(1)).answer,
  }));
  for (const { events, told, stands } of found) expect([events, told]).toEqual([2, [stands]]);
});
