import { afterAll, beforeAll, expect, it } from "vitest";
import { asOneVisit } from "../../../../functions/platform/once.ts";
import { askByReview } from "../../../../functions/nominations/ask/ask-by-review.ts";
import { reviewDossier } from "../../../../functions/nominations/review/review-dossier.ts";
import { reviewList } from "../../../../functions/nominations/review/review-list.ts";
import { openStage } from "../../../../functions/nominations/stages/open-stage.ts";
import { showWaiting } from "../../../../functions/nominations/waiting/show-waiting.ts";
import { reviewVisit } from "../../../support/a-request.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { nearMeter } from "../../../support/read-meter.ts";
import { expectChain } from "../../../support/reads-at-any-size.ts";
import { peopleListsOf } from "../by-sheet/a-people-sheet.ts";

const meter = nearMeter();
let world: Awaited<ReturnType<typeof deskWorld>>;
let [token, review, list] = ["", "", ""];

beforeAll(async () => {
  world = await deskWorld(undefined, meter.through);
  await world.nominate(1);
  const [person] = await peopleListsOf(world).sendIn("hoa", 3);
  if (!person) throw new Error("nobody was sent in");
  await openStage(world)({ nominationId: person.id, current: 0, visit: 1, taskToken: "waits" });
  review = world.tokens("lan").at(-1) ?? "";
  token = review.split("/")[0] ?? "";
  list = `${token}/${person.listId}`;
});
afterAll(() => world.close());

const asking = (whom: string) =>
  askByReview(world)({ ...reviewVisit(review), query: new URLSearchParams({ whom }) });

const longerChains = {
  "all that waits": 6,
  "a review of many people": 6,
  "a question to the unit": 6,
  "a question to an office": 5,
};

it.each<[string, () => Promise<unknown>]>([
  ["all that waits", () => showWaiting(world)(reviewVisit(token))],
  ["a review", () => reviewDossier(world)(reviewVisit(review))],
  ["a review of many people", () => reviewList(world)(reviewVisit(list))],
  ["a question to the unit", () => asking("unit")],
  ["a question to an office", () => asking("office")],
])("%s is there after few questions in a row", async (page, look) => {
  const { requests, chain } = await meter.measure(() => asOneVisit(look));
  expect(requests).toBeLessThanOrEqual(12);
  expectChain(page, chain, 4, longerChains);
});
