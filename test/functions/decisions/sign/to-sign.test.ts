import { afterEach, beforeEach, expect, it } from "vitest";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { showPendingSignatures } from "#functions/decisions/sign/to-sign.handler.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Decision } from "#schemas/decision.ts";
import { aViewer, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { decisionFixture } from "../decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
let chairman: Viewer;
let decision: Decision;

beforeEach(async () => {
  deps = await decisionFixture();
  decision = await deps.draft([await deps.nominate()]);
  await requestSignature(deps, { decisionId: decision.id, taskToken: "token" });
  const person = (await deps.registry.findPerson("chu-tich"))!;
  chairman = { person, seats: await deps.registry.listSeatsByPerson(person.id, "2022-11-10") };
});
afterEach(() => deps.close());

const showPage = async (query = "", viewer = chairman) =>
  parsePage(await showPendingSignatures(deps, aSignedInRequest(viewer, { query: new URLSearchParams(query) })));
const requestNewLink = async (id: string, viewer = chairman) => {
  const form = new URLSearchParams({ decision: id });
  return (await showPendingSignatures(deps, aSignedInRequest(viewer, { method: "POST", form }))).headers?.["location"];
};

it("shows a signed-in chairman what is waiting, since when, and where the link was sent, but not the link", async () => {
  const { text, html } = await showPage();
  expect(text).toContain("1 quyết định chờ ông/bà ký");
  expect(text).toContain("10:00, thứ Năm, 10/11/2022");
  expect(text).toContain(chairman.person.email);
  expect(html).not.toContain(deps.signToken());
  expect(html).not.toContain("/sign/");
});

it("promises no more decisions of a season on a page that may hold none", async () => {
  for (let number = 100; number < 120; number += 1)
    await deps.decisions.save({ ...decision, id: anId("d", number), version: 0 });
  expect((await showPage("season=nam-2022")).text).toContain("Danh sách có thể còn tiếp.");
});

it("has one primary button, however many decisions wait", async () => {
  await deps.decisions.save({ ...decision, id: anId("d", 100), version: 0 });
  expect((await showPage()).html.match(/button (primary|secondary)/gu)).toEqual(["button primary", "button secondary"]);
});

it("reports that the email with the link bounced", async () => {
  expect((await showPage()).text).not.toContain("Bị trả lại");
  const mail = deps.mails.find(({ link }) => link?.purpose === "sign")!;
  await deps.mailRecords.markBounced(mail.id);
  expect((await showPage()).text).toContain("Bị trả lại");
});

it("resends the link only to the viewer, at most once an hour, and voids the earlier one", async () => {
  const earlierToken = deps.signToken();
  const before = deps.mails.length;
  expect(await requestNewLink(decision.id)).toBe("/sign?said=sent");
  expect(await requestNewLink(decision.id)).toBe("/sign?said=sent");
  expect(deps.mails.slice(before).map(({ to }) => to.personId)).toEqual(["chu-tich"]);
  expect(await resolveLink(deps, earlierToken, "sign")).toMatchObject({ why: "resent" });
  expect(await resolveLink(deps, deps.signToken(), "sign")).toMatchObject({ outcome: "live" });
  expect((await showPage("said=sent")).text).toContain("đang tới hộp thư của ông/bà");
  deps.setNow("2022-11-10T04:00:00.000Z");
  await requestNewLink(decision.id);
  expect(deps.mails).toHaveLength(before + 2);
});

it("is forbidden to other roles, and reports when nothing is waiting", async () => {
  for (const role of ["desk", "administrator", "council-chair", "officer"] as const)
    await expect(showPage("", aViewer(role))).rejects.toMatchObject({ name: "Forbidden" });
  await deps.decisions.save({ ...(await deps.getDecision(decision.id)), state: "approved" });
  expect(await requestNewLink(decision.id)).toBe("/sign?said=gone");
  expect((await showPage()).text).toContain("Không có quyết định nào chờ ông/bà ký");
});
