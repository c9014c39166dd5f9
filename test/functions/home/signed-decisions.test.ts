import { expect, it } from "vitest";
import { taskMessages } from "#functions/home/home.messages.ts";
import { showHome } from "#functions/home/show-home.handler.ts";
import { recordAnswerAndResume } from "#functions/nominations/lifecycle/answer-stage.ts";
import { decisionFixture } from "#test/functions/decisions/decision-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

it("tells the chairman once the list of signed decisions is cut", async ({ onTestFinished }) => {
  const deps = await decisionFixture();
  onTestFinished(() => deps.close());
  const readHome = async () => parsePage(await showHome(deps, aSignedInRequest(signedInAs("chu-tich")))).text;
  await deps.createApproved(1);
  expect(await readHome()).not.toContain(taskMessages.vi.signedCut);
  for (let count = 0; count < 3; count += 1) await deps.createApproved(1);
  expect(await readHome()).toContain(taskMessages.vi.signedCut);
});

it("names up to two awardees of a signed decision, and counts more", async ({ onTestFinished }) => {
  const deps = await decisionFixture();
  onTestFinished(() => deps.close());
  await deps.createApproved(2);
  await deps.createApproved(3);
  const { text } = parsePage(await showHome(deps, aSignedInRequest(signedInAs("chu-tich"))));
  expect(text).toContain("HTX số 1, HTX số 2 Cờ thi đua");
  expect(text).toContain("03 tập thể Cờ thi đua");
});

it("gives a reviewer one row for each decision, and an officer one for each dossier", async ({ onTestFinished }) => {
  const deps = await decisionFixture();
  onTestFinished(() => deps.close());
  const [first, second] = [anId("d", 1), anId("d", 2)];
  const ids: string[] = [];
  for (const decisionId of [first, first, second]) {
    const holder = { role: "reviewer", organisationId: "lm-kon-tum" } as const;
    const route = [{ name: "province-review", secondsToAnswer: 1000 } as const];
    const { id } = await deps.nominate({ allianceId: "lm-kon-tum", ownerId: "htx-po-ko", holder, route });
    const { nomination: before } = await recordAnswerAndResume(deps, {
      nominationId: id,
      visit: 1,
      move: { name: "advance", event: { kind: "approved", facts: {} } },
      actor: { kind: "person", personId: "lan", ...holder },
    });
    const decided = { state: "closed", ending: "decided", since: "2022-01-05T03:00:00.000Z", decisionId } as const;
    await deps.nominations.save({
      before,
      after: { ...before, ...decided, decisionNumber: "01/QĐ-LMHTXVN" },
      events: [],
    });
    ids.push(id);
  }
  const listLinks = async (viewer: string) =>
    parsePage(await showHome(deps, aSignedInRequest(signedInAs(viewer))))
      .links.map(({ href }) => href)
      .filter((href) => /decision=|nominations\/n-/u.test(href))
      .toSorted();
  expect(await listLinks("lan")).toEqual([`/awards?decision=${first}`, `/awards?decision=${second}`]);
  expect(await listLinks("hoa")).toEqual(ids.map((id) => `/nominations/${id}`));
});
