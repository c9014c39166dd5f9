import { afterEach, beforeEach, expect, it } from "vitest";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { withdrawNomination } from "#functions/withdrawals/withdraw-nomination.handler.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { concernsFixture, id, unitId } from "../nominations/concerns/concerns-fixture.ts";
import { registryFormDriver } from "../registry/registry-forms.ts";

let deps: Awaited<ReturnType<typeof concernsFixture>>;
let forms: ReturnType<typeof registryFormDriver>;
let newcomerId: string;
beforeEach(async () => {
  deps = await concernsFixture();
  forms = registryFormDriver(deps);
  await forms.appoint("lan", "officer", { name: "Lê Mới", email: "moi@poko.example" }, unitId);
  newcomerId = (await deps.registry.findPersonByEmail("moi@poko.example"))!.id;
});
afterEach(() => deps.close());

const withdraw = async (personId: string, method: "GET" | "POST" = "POST") =>
  parsePage(await withdrawNomination(deps, aSignedInRequest(await forms.viewer(personId), { params: { id }, method })));

async function recordEvent(kind: "resubmitted" | "submitted", personId: string) {
  const before = await deps.find();
  const actor = actorFromSeat((await forms.viewer(personId)).seats[0]!);
  await deps.nominations.save({ before, after: before, events: [{ kind, at: deps.clock.now(), actor, facts: {} }] });
}

async function expectToWait(personId: string) {
  const text: unknown = expect.stringContaining("từ ngày 09/11/2022");
  expect(await withdraw(personId, "GET")).toMatchObject({ status: 200, text });
  expect(await withdraw(personId)).toMatchObject({ status: 409, text });
  expect((await deps.find()).state).toBe("in-stage");
}

it("refuses a new officer the withdrawal of the council's choice, until the day that it names", async () => {
  await deps.nominateAt("decision");
  await recordEvent("submitted", "hoa");
  await recordEvent("resubmitted", newcomerId);
  deps.setNow("2022-11-08T16:59:00.000Z");
  await expectToWait(newcomerId);
  deps.setNow("2022-11-08T17:00:00.000Z");
  await withdraw(newcomerId);
  expect((await deps.find()).ending).toBe("withdrawn");
});

it("protects a cluster's choice from a new officer at its appraisal too", async () => {
  const route = (["cluster-vote", "appraisal"] as const).map((name) => ({ name, secondsToAnswer: 60 }));
  await deps.nominateAt("appraisal", { route });
  await expectToWait(newcomerId);
});

it("refuses the officer who submitted it after the reviewer changed her address", async () => {
  await deps.nominateAt("decision");
  await recordEvent("submitted", "hoa");
  await forms.correct("lan", "hoa", { email: "hoa@elsewhere.example" });
  await expectToWait("hoa");
});

it("lets a new officer withdraw the winner that she submitted", async () => {
  await deps.nominateAt("decision");
  await recordEvent("submitted", newcomerId);
  await withdraw(newcomerId);
  expect((await deps.find()).ending).toBe("withdrawn");
});

it("lets a new officer withdraw a dossier before any vote", async () => {
  await deps.nominateAt("appraisal");
  await withdraw(newcomerId);
  expect((await deps.find()).ending).toBe("withdrawn");
});

it("sends a new officer to the administrator, not the national desk, for a province's dossier", async () => {
  await deps.nominateAt("decision");
  await deps.change({ award: "FLAG_PROVINCE" });
  const { text } = await withdraw(newcomerId, "GET");
  expect(text).toContain("xin đề nghị người quản trị tạm dừng hồ sơ");
});
