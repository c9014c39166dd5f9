import { createHash } from "node:crypto";
import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { describeNomination } from "#functions/nominations/achievement-report/describe-nomination.handler.ts";
import { scoreSelf } from "#functions/nominations/scores/score-self.handler.ts";
import { listCriterionFacts } from "#functions/nominations/scores/scores.messages.ts";
import { hashDossier } from "#functions/nominations/submit/dossier-version.rules.ts";
import { submitDossier } from "#functions/nominations/submit/submit-dossier.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { anAcceptedFile, aDraft, requiredFlagSlots } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { loseRace } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";
import { sampleCriteria, seedScale } from "./scale-fixture.ts";

let deps: Awaited<ReturnType<typeof storedFixture>>;
beforeAll(async () => {
  deps = await storedFixture();
  await seedScale(deps);
});
afterAll(() => deps.close());

const { id } = aDraft();
const submit = async () =>
  submitDossier(deps, {
    nominationId: id,
    seat: signedInAs("hoa").seats[0]!,
    seenVersion: (await deps.nominations.find(id))!.version,
  });
const scale = createHash("sha256").update(canonicalJson(sampleCriteria)).digest("hex");
const score = async (fields: Readonly<Record<string, string>>) => {
  const form = new URLSearchParams({ ...fields, scale });
  const reply = await scoreSelf(deps, aSignedInRequest(signedInAs("hoa"), { params: { id }, method: "POST", form }));
  return { status: reply.status, page: String(reply.body) };
};

it("a unit's self-assessment replaces the score sheet file and is hashed with the dossier", async () => {
  await deps.nominations.save({
    after: aDraft({ achievements: "Tăng 20 %" }),
    events: [],
    files: requiredFlagSlots.map((slot) => anAcceptedFile(id, slot)),
  });
  // An uploaded score sheet does not satisfy the cluster's scale.
  const gap = { kind: "slot", slot: "score-sheet", byScale: true };
  expect(await submit()).toMatchObject({ outcome: "refused", gaps: [gap] });

  const unfinished = await score({
    "points-thanh-lap-moi": "61",
    "reached-thanh-lap-moi": "72",
    "points-cung-co": "35",
  });
  expect(unfinished.status).toBe(422);
  expect(unfinished.page).toContain("phải từ 0 đến 60");
  expect((await deps.nominations.find(id))?.scoreSheet?.lines).toMatchObject([
    { self: { reached: "72" } },
    { self: { points: 35 } },
  ]);
  const full = { "points-thanh-lap-moi": "60", "points-cung-co": "35" };
  expect((await score(full)).status).toBe(303);
  expect((await score(full)).status).toBe(303);
  const events = await deps.nominations.listEvents(id);
  expect(events.map(({ facts }) => facts.score)).toEqual(["–", "95"]);

  expect((await submit()).outcome).toBe("submitted");
  expect((await deps.nominations.find(id))?.scoreSheet?.check).toEqual({
    allianceId: "lm-gia-lai",
    due: "2022-10-17T16:59:59.999Z",
  });
  const dossier = (await deps.nominations.findDossier(id, 1))!;
  const files = (await deps.nominations.listFiles(id)).filter(({ state }) => state === "accepted");
  const hashWithPoints = (points: number) =>
    hashDossier(
      {
        ...dossier,
        files: files as Parameters<typeof hashDossier>[0]["files"],
        scores: dossier.scores!.map((line) => ({ ...line, self: { ...line.self, points } })),
      },
      deps.hasher,
    );
  expect(dossier.scores).toMatchObject([{ self: { points: 60 } }, { self: { points: 35 } }]);
  expect(hashWithPoints(60)).not.toBe(dossier.hash);
  expect((await score(full)).status).toBe(303);
  const late = await score({ ...full, "evidence-thanh-lap-moi": "Báo cáo số 21" });
  expect([late.status, late.page]).toEqual([409, expect.stringContaining("Báo cáo số 21")]);
  await expect(deps.registry.findScale("tay-nguyen", 2022)).resolves.toMatchObject({ used: true });
});

it("totals the points that an unfinished sheet has just saved, and unfolds only the fields in use", async () => {
  const draft = await deps.nominations.save({ after: aDraft({ id: anId("n", 4) }), events: [] });
  const form = new URLSearchParams({
    scale,
    "points-thanh-lap-moi": "61",
    "points-cung-co": "35",
    "reached-cung-co": "7",
  });
  const { body } = await scoreSelf(
    deps,
    aSignedInRequest(signedInAs("hoa"), { params: { id: draft.id }, method: "POST", form }),
  );
  const page = parse(String(body));
  expect(page.querySelector(".submit-panel > div")?.structuredText).toBe("Điểm đã lưu (1/2 tiêu chí)\n35/100 điểm");
  expect(page.querySelectorAll(".criterion details").map((fold) => fold.hasAttribute("open"))).toEqual([false, true]);
});

it("counts the empty criteria in one line that leads to the first, and marks each", async () => {
  const draft = await deps.nominations.save({ after: aDraft({ id: anId("n", 5) }), events: [] });
  const form = new URLSearchParams({ scale, "reached-cung-co": "7" });
  const { body } = await scoreSelf(
    deps,
    aSignedInRequest(signedInAs("hoa"), { params: { id: draft.id }, method: "POST", form }),
  );
  const page = parse(String(body));
  const links = page.querySelectorAll("a[href^='#points-']").map((link) => [link.getAttribute("href"), link.text]);
  expect(links).toEqual([["#points-thanh-lap-moi", "Ghi điểm cho 2 tiêu chí còn trống"]]);
  expect(page.querySelectorAll("[aria-invalid]")).toHaveLength(2);
  expect(page.querySelector(".notice.done")?.text).toContain("Đã lưu");
});

it.each([
  ["10", "% so với năm trước", "10% so với năm trước"],
  ["6,5", "Triệu đồng", "6,5 triệu đồng"],
  ["3", "HTX", "3 HTX"],
  ["Ít nhất 3 sản phẩm", "Sản phẩm", "Ít nhất 3 sản phẩm"],
  ["Từ 5 trở lên", "Lớp", "Từ 5 trở lên (lớp)"],
])("words the target “%s” with its unit “%s”", (target, unit, text) => {
  expect(listCriterionFacts({ ...sampleCriteria[0]!, target, unit }, "", "vi")).toEqual([`Chỉ tiêu: ${text}`]);
});

it("shows both versions when scores were saved in another tab, and saves nothing", async () => {
  const other = aDraft({ id: "n-00000000000000aa" });
  await deps.nominations.save({ after: other, events: [] });
  const open = async (fields?: Readonly<Record<string, string>>) =>
    parsePage(
      await scoreSelf(
        deps,
        aSignedInRequest(signedInAs("hoa"), {
          params: { id: other.id },
          method: fields ? "POST" : "GET",
          form: new URLSearchParams({ ...fields, scale }),
        }),
      ),
    );
  const formVersion = (await open()).hidden("formVersion");
  await open({ formVersion, "points-thanh-lap-moi": "50", "points-cung-co": "31" });
  const conflict = await open({ formVersion, "points-thanh-lap-moi": "55 điểm" });
  expect(conflict.status).toBe(409);
  expect(conflict.statuses.join()).toMatch(/50.*55 điểm/u);
  expect(conflict.html).toContain('value="31"');
  expect((await deps.nominations.find(other.id))?.scoreSheet?.lines[0]?.self.points).toBe(50);
});

it.each([
  ["scores", scoreSelf, { "points-thanh-lap-moi": "60", "evidence-thanh-lap-moi": "Báo cáo số 21" }],
  ["answers", describeNomination, { achievements: "Báo cáo số 21" }],
])("shows %s as unsaved when the dossier is submitted at that moment", async (_what, handle, fields) => {
  onTestFinished(deps.keep());
  const before = await deps.nominations.save({ after: aDraft({ id: anId("n", 3) }), events: [] });
  const submitMeanwhile = () => deps.nominations.save({ before, after: { ...before, state: "in-stage" }, events: [] });
  const request = aSignedInRequest(signedInAs("hoa"), {
    params: { id: before.id },
    method: "POST",
    form: new URLSearchParams({ ...fields, scale }),
  });
  const { status, body } = await loseRace(deps, [deps.nominations, "save"], submitMeanwhile, () =>
    handle(deps, request),
  );
  expect([status, body]).toEqual([409, expect.stringContaining("Báo cáo số 21")]);
});
