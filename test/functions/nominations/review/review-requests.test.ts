import { afterAll, beforeAll, expect, it } from "vitest";
import { asOneVisit } from "../../../../functions/platform/once.ts";
import { reviewDossier } from "../../../../functions/nominations/review/review-dossier.ts";
import { closeNomination } from "../../../../functions/nominations/stages/close-nomination.ts";
import { openStage } from "../../../../functions/nominations/stages/open-stage.ts";
import { anId } from "../../../support/a-session.ts";
import { reviewVisit } from "../../../support/a-request.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { nearMeter } from "../../../support/read-meter.ts";

// Answers concurrent reads together, so that batching does not depend on the machine's timing.
const meter = nearMeter();
let world: Awaited<ReturnType<typeof deskWorld>>;
let asked: string[] = [];

/** What a visit asks of the database. */
const askedBy = async <Answer>(visit: () => Promise<Answer>) => {
  asked = [];
  let answer: Answer | undefined;
  await meter.measure(async () => {
    answer = await asOneVisit(visit);
  });
  const writes = asked.filter((operation) => !/Get|Query/.test(operation));
  return { answer: answer!, reads: asked.length - writes.length, writes };
};

beforeAll(async () => {
  world = await deskWorld(undefined, (ask) =>
    meter.through((operation, input) => {
      asked.push(operation);
      return ask(operation, input);
    }),
  );
  await world.nominate(1);
});
afterAll(() => world.close());

it("a review asks the database for what it shows, and writes once what belongs together", async () => {
  const token = world.tokens("lan").at(-1)!;
  const visit = (fields?: Parameters<typeof reviewVisit>[1]) =>
    askedBy(() => reviewDossier(world)(reviewVisit(token, fields)));
  const read = await visit();
  expect([read.answer.status, read.writes]).toEqual([200, []]);
  expect(read.reads).toBeLessThanOrEqual(5);

  const answered = await visit({ answer: "approve" });
  expect(answered.writes).toEqual(["TransactWriteItems"]);
  // Two of them find the review that opens next.
  expect(answered.reads).toBeLessThanOrEqual(6);

  const after = await visit();
  expect(after.reads).toBeLessThanOrEqual(5);
});

it("a stage that opens asks once who is who, and little where its holder was told today", async () => {
  await world.nominate(5);
  const open = (number: number) =>
    askedBy(() =>
      openStage(world)({
        nominationId: anId("n", number),
        current: 1,
        visit: 2,
        taskToken: `second of ${number}`,
      }),
    );
  await open(1);
  const opened = await open(5);
  expect(opened.writes).toEqual(["TransactWriteItems"]);
  expect(opened.reads).toBeLessThanOrEqual(4);
});

it("a nomination that ends is written once, with the mail that tells of it", async () => {
  const outcome = { outcome: "advanced" } as const;
  const ended = await askedBy(() =>
    closeNomination(world)({ nominationId: anId("n", 5), outcome }),
  );
  expect(ended.writes).toEqual(["TransactWriteItems"]);
  expect(ended.reads).toBeLessThanOrEqual(4);
  expect(world.mails.filter(({ about }) => about.includes(anId("n", 5)))).toHaveLength(1);
});
