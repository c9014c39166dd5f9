import { afterEach, beforeEach, expect, it } from "vitest";
import { keys } from "../../../../functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "../../../../functions/adapters/dynamodb/work-table.ts";
import { answerStage } from "../../../../functions/nominations/answer-stage.ts";
import { placeOfGrant } from "../../../../schemas/rules/result-sums.rules.ts";
import { gatherResults } from "../../../../functions/reports/results/show-results.ts";
import { writtenOut } from "../../../../functions/reports/results/written-out.rules.ts";
import { product } from "../../../../infra/local/product.ts";
import type { StageOutcome } from "../../../../schemas/nomination.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import { anId } from "../../../support/a-session.ts";
import { voteWorld } from "../../votes/vote-fixture.ts";

let world: Awaited<ReturnType<typeof voteWorld>>;
beforeEach(async () => {
  world = await voteWorld();
});
afterEach(() => world.close());

const answer = (number: number, outcome: StageOutcome) =>
  answerStage(world)({
    nominationId: anId("n", number),
    visit: 1,
    outcome,
    actor: { kind: "system" },
    event: { kind: "returned", facts: {} },
  });

it("count the first answer to a stage, what it asked for and how long it took", async () => {
  await world.nominate(1, "kon-tum");
  await world.nominate(2, "kon-tum", { due: "2022-10-12T16:59:59.999Z" });
  await world.nominate(3, "gia-lai");
  await world.nominate(4, "gia-lai");
  // Monday to Thursday.
  world.setNow("2022-10-13T02:00:00.000Z");
  const reasons = [{ slot: "minutes", reason: "Thiếu dấu." } as const, { reason: "Ghi rõ năm." }];
  const twice = [...reasons, { slot: "minutes", reason: "Thiếu chữ ký." } as const];
  await answer(1, { outcome: "returned", reasons: twice });
  await answer(1, { outcome: "advanced" });
  await answer(2, { outcome: "returned", reasons: reasons.slice(0, 1) });
  world.setNow("2022-10-14T02:00:00.000Z");
  await answer(3, { outcome: "advanced" });
  await answer(4, { outcome: "withdrawn" });

  const results = await gatherResults(world)({ year: 2022, part: "H2" });
  expect(results.stages).toEqual([
    { stage: "cluster-vote", dealtWith: 3, returned: 2, late: 1, days: 3.3 },
  ]);
  expect(writtenOut(results).slice(1)).toEqual([
    "- Có 02 lượt hồ sơ được trả lại để bổ sung; nội dung cần bổ sung: Biên bản bình xét của đơn vị (02 lượt); Nội dung khác (01 lượt).",
    "- Thời gian giải quyết bình quân mỗi hồ sơ: Cụm thi đua bình xét, suy tôn: 3,3 ngày làm việc.",
  ]);
  expect((await gatherResults(world)({ year: 2022, part: "H1" })).stages).toEqual([]);
});

it("are counted anew, and the same, for decisions of before they were kept", async () => {
  const nominee = { kind: "collective", name: "HTX", organisationId: "htx-po-ko" } as const;
  const decision = await world.decisions.save({
    id: anId("d", 1),
    seasonId: "nam-2022",
    award: "FLAG_VCA",
    year: 2022,
    awardees: ["htx-po-ko", "htx-khac", "lm-gia-lai"].map((organisationId, at) => ({
      nominationId: anId("n", at + 1),
      nominee: { ...nominee, organisationId },
      organisationName: "HTX",
      province: at === 2 ? "Gia Lai" : "Kon Tum",
    })),
    state: "approved",
    resumed: true,
    openedAt: world.clock.now(),
    version: 0,
  });
  await world.decisions.number(decision, "2022-11-10");
  const before = await world.reportSums.granted("2022");
  expect(before).toMatchObject([
    { half: "2022-H2", province: "Gia Lai", collective: 1, "provincial-alliance": 1 },
    { half: "2022-H2", province: "Kon Tum", collective: 2, cooperative: 2, individual: 0 },
  ]);
  const [lost, kept] = before;
  const table = dynamoWorkTable(product.tables.work);
  await table.write([
    { remove: keys.registryLayout() },
    { remove: keys.grantSum(placeOfGrant(lost!)) },
    { put: { ...keys.grantSum(placeOfGrant(kept!)), ...kept, collective: 7 } },
  ]);
  await world.registry.load(RegistryFile.parse({}));
  expect(await world.reportSums.granted("2022")).toEqual(before);
});
