// @module-tag premerge

import { parse } from "node-html-parser";
import { expect, it, onTestFinished } from "vitest";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { buildStall } from "#functions/work/stalls/stall.rules.ts";
import { decisionFixture } from "#test/functions/decisions/decision-fixture.ts";
import { homeFixture } from "#test/functions/home/home-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { visitNational } from "#test/support/one-province.ts";

it("offers the address that bounced, although a stall of data format 16 names another voter", async () => {
  const deps = await homeFixture();
  onTestFinished(() => deps.close());
  const { id } = await deps.waitAt(1, "council-vote", { award: "MERIT_CHAIR" });
  await deps.startVote(1, "council");
  const [first, second] = deps.mails.filter(({ kind }) => kind === "ballot-asked");
  const names = [first!.to.name, second!.to.name];
  const details = { names, personId: first!.to.personId, sessionId: anId("s", 1), hasBounced: true } as const;
  const stall = buildStall((await deps.nominations.find(id))!, "short", deps.clock.now(), details);
  await deps.stalls.saveMany([{ nominationId: id, stall }]);
  const readTrace = async () =>
    parse(String((await showDossier(deps, visitNational("admin", { params: { id } }))).body)).querySelector(".trace")!;

  const { text } = await readTrace();
  expect(text).toContain("Xin gọi điện cho người chưa nhận được thư");
  expect(text).not.toMatch(/Sửa địa chỉ thư|Thư gần nhất/u);

  await deps.mailRecords.markBounced(second!.id);
  const link = (await readTrace()).querySelectorAll("a").find(({ text }) => text.includes("Sửa địa chỉ thư"));
  expect(link?.attributes["href"]).toBe(`/registry/people/${second!.to.personId}`);
});

it.each([
  ["pending", "còn chờ ở phía hệ thống", false],
  ["expired", "chưa từng được gửi đi", true],
])("a decision whose request to sign is %s blames neither address nor reminders", async (state, says, mayRemind) => {
  const deps = await decisionFixture();
  onTestFinished(() => deps.close());
  const { id } = await deps.draft([await deps.nominate()]);
  await requestSignature(deps, { decisionId: id, taskToken: "token" });
  deps.setNow("2023-01-10T03:00:00.000Z");
  const person = (await deps.registry.findPerson("desk"))!;
  const viewer = { person, seats: await deps.registry.listSeatsByPerson("desk", "2023-01-10") };
  const readPage = async (mailRecords: typeof deps.mailRecords) =>
    parse(String((await showDecision({ ...deps, mailRecords }, aSignedInRequest(viewer, { params: { id } }))).body));
  expect((await readPage(deps.mailRecords)).text).toContain("hết lượt nhắc");

  const listBySubject = async (subjectId: string) =>
    (await deps.mailRecords.listBySubject(subjectId)).map((record) => ({ ...record, state }));
  const page = await readPage({ ...deps.mailRecords, listBySubject });
  expect(page.text).toContain(says);
  expect(page.text).not.toMatch(/địa chỉ thư|hết lượt nhắc/u);
  expect(page.querySelector('form[action*="/remind"]') !== null).toBe(mayRemind);
});
