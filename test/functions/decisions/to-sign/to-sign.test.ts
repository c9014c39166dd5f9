import { afterAll, beforeAll, expect, it } from "vitest";
import { requestSignature } from "../../../../functions/decisions/sign/request-signature.ts";
import { toSign } from "../../../../functions/decisions/to-sign/to-sign.ts";
import { followLink } from "../../../../functions/auth/follow-link.ts";
import type { Viewer } from "../../../../functions/platform/pure/page-context.ts";
import type { Decision } from "../../../../schemas/decision.ts";
import { aViewer, visitBy } from "../../../support/a-request.ts";
import { pageOf } from "../../../support/page-reader.ts";
import { decisionWorld } from "../decision-fixture.ts";

let world: Awaited<ReturnType<typeof decisionWorld>>;
let chairman: Viewer;
let decision: Decision;

beforeAll(async () => {
  world = await decisionWorld();
  decision = await world.draft([await world.nominate()]);
  await requestSignature(world)({ decisionId: decision.id, taskToken: "token" });
  const person = (await world.registry.person("chu-tich"))!;
  chairman = { person, seats: await world.registry.seatsOf(person.id, "2022-11-10") };
});
afterAll(() => world.close());

const look = async (query = "", viewer = chairman) =>
  pageOf(await toSign(world)(visitBy(viewer, { query: new URLSearchParams(query) })));
const ask = async (id: string, viewer = chairman) => {
  const form = new URLSearchParams({ decision: id });
  return (await toSign(world)(visitBy(viewer, { method: "POST", form }))).headers?.["location"];
};

it("tells a chairman who signs in what waits, since when, and where the link is; not the link", async () => {
  const { text, html } = await look();
  expect(text).toContain("1 quyết định chờ ông/bà ký");
  expect(text).toContain("10:00, thứ Năm, 10/11/2022");
  expect(text).toContain(chairman.person.email);
  expect(html).not.toContain(world.signToken());
  expect(html).not.toContain("/sign/");
});

it("says so when the mail with the link came back", async () => {
  expect((await look()).text).not.toContain("Bị trả lại");
  const mail = world.mails.find(({ link }) => link?.purpose === "sign")!;
  await world.mailRecords.bounced(mail.id);
  expect((await look()).text).toContain("Bị trả lại");
});

it("mails the link again to the reader alone, once an hour, and the earlier one stops working", async () => {
  const early = world.signToken();
  const before = world.mails.length;
  expect(await ask(decision.id)).toBe("/sign?said=sent");
  expect(await ask(decision.id)).toBe("/sign?said=sent");
  expect(world.mails.slice(before).map(({ to }) => to.personId)).toEqual(["chu-tich"]);
  expect(await followLink(world)(early, "sign")).toMatchObject({ why: "resent" });
  expect(await followLink(world)(world.signToken(), "sign")).toMatchObject({ outcome: "live" });
  expect((await look("said=sent")).text).toContain("đang tới hộp thư của ông/bà");
  world.setNow("2022-11-10T04:00:00.000Z");
  await ask(decision.id);
  expect(world.mails).toHaveLength(before + 2);
});

it("is for nobody else, and says when nothing waits any more", async () => {
  for (const role of ["desk", "administrator", "council-chair", "officer"] as const)
    await expect(look("", aViewer(role))).rejects.toMatchObject({ name: "Forbidden" });
  await world.decisions.save({ ...(await world.found(decision.id)), state: "approved" });
  expect(await ask(decision.id)).toBe("/sign?said=gone");
  expect((await look()).text).toContain("Không có quyết định nào chờ ông/bà ký");
});
