import { afterAll, beforeAll, expect, it } from "vitest";
import { gatherDecision } from "../../../functions/decisions/draft/draft-decision.ts";
import { issueDecision } from "../../../functions/decisions/issue/issue-decision.ts";
import { publishDecision } from "../../../functions/decisions/issue/publish-decision.ts";
import { passWorkOn } from "../../../functions/registry/pass-work-on.ts";
import { asOneVisit } from "../../../functions/platform/once.ts";
import { signingSeat } from "../../../functions/decisions/ask-signer.ts";
import { anId } from "../../support/a-session.ts";
import { nearMeter } from "../../support/read-meter.ts";
import { decisionWorld } from "./decision-fixture.ts";

const meter = nearMeter();
const awardees = 48;
let world: Awaited<ReturnType<typeof decisionWorld>>;
beforeAll(async () => {
  world = await decisionWorld(meter.through);
});
afterAll(() => world.close());

/** Each nominee is written once; what is read is read for a dozen, and what they share for all. */
const expectFew = async (act: () => Promise<unknown>) => {
  const { requests, chain } = await meter.measure(() => asOneVisit(act));
  expect(requests).toBeLessThanOrEqual(awardees + 25);
  expect(chain).toBeLessThanOrEqual(25);
};

it("a decision over a long list is drawn up with one request for each nominee", async () => {
  for (let one = 0; one < awardees; one += 1) await world.nominate();
  const id = anId("d", 900);
  const gathering = { id, seasonId: "dot-xuat", award: "FLAG_VCA" } as const;
  await expectFew(() => gatherDecision(world)({ ...gathering, actor: { kind: "system" } }));
  expect((await world.found(id)).awardees).toHaveLength(awardees);
});

it("a decision over a long list is published with one request for each awardee", async () => {
  const { id: decisionId } = await world.approved(awardees);
  await issueDecision(world)({ decisionId });
  await expectFew(() => publishDecision(world)({ decisionId }));
  expect(await world.registry.pastAwards("htx-quy-anh")).toHaveLength(awardees);
});

it("a new chairman is asked at once for as many signatures as a form has the time for", async () => {
  const nomination = await world.nominate();
  const before = (await world.decisions.unfinished()).filter(({ state }) => state === "waiting");
  for (let more = before.length; more < 102; more += 1) await world.draft([nomination]);
  const chairman = (await world.registry.person("chu-tich"))!;
  expect(await passWorkOn(world)(signingSeat, chairman)).toMatchObject({ left: 2 });
  const asked = world.mails.filter(({ link }) => link?.purpose === "sign");
  expect(asked).toHaveLength(100);
});
