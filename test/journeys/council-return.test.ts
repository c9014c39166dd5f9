import { afterAll, beforeAll, expect, it } from "vitest";
import { type Host, startHost } from "#infra/local/host/host.ts";
import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { demoStartMs, loadBaseRegistry } from "#infra/scenarios/demo/start-demo.ts";
import { demoNominationId } from "#infra/scenarios/demo/steps/nominate.ts";
import { playTrial } from "#infra/scenarios/trial/play-trial.ts";
import { planTrial } from "#infra/scenarios/trial/trial-registry.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import { connectToLocalTrial } from "./support/local-trial.ts";
import { indexLagEnv } from "./support/season-host.ts";

const plan = planTrial("123456", new Date(demoStartMs).toISOString());
const path = `/nominations/${demoNominationId(plan.seasonId, "FLAG_VCA", plan.unit.name)}`;
const cleanup = new AsyncDisposableStack();
let host: Host;

// The trial's story: the council returns a flag for its unsigned minutes, and approves it with the new ones.
beforeAll(async () => {
  const folder = cleanup.use(await createTempFolder());
  host = await startHost({ dataDir: folder.path, port: 0, clockStart: demoStartMs, env: indexLagEnv });
  cleanup.defer(host.close);
  await loadBaseRegistry(host);
  const trial = connectToLocalTrial(host);
  await playTrial({ trial, plan, step: (_name, _functions, run) => run() });
  await host.settled();
});
afterAll(() => cleanup.disposeAsync());

it("emails the unit the three members' reason once, and names no part", async () => {
  const mails = await fetchEmailsTo(host.url, plan.officer.email);
  const returned = mails.filter(({ subject }) => subject.startsWith("Cần bổ sung hồ sơ"));
  expect(returned.map(({ text }) => text.match(/^Lý do.*/gmu))).toEqual([
    ["Lý do trả lại: Biên bản bình xét chưa có chữ ký (chạy thử 123456)."],
  ]);
});

it("keeps the return's notice and the unit's reply in the history of the decided dossier", async () => {
  const officer = await signedInBrowser(host.url, plan.officer.email);
  const { text, links } = await officer.open(path);
  expect(text).toMatch(/Ban hành quyết định.*Đơn vị trả lời: Đã thay biên bản có chữ ký\..*Trả lại để bổ sung/su);
  const notices = links.filter(({ href }) => href.endsWith("/notice.pdf"));
  expect(notices).toHaveLength(1);
  expect(new TextDecoder().decode(await officer.download(notices[0]!.href))).toMatch(/^%PDF-/u);
});

it("verifies the decision and both of the council's votes", async () => {
  expect(await host.invoke("VerifyRecord", { asked: "01/2022" })).toMatchObject({ outcome: "fits" });
});
