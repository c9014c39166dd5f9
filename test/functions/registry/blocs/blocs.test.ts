// @module-tag premerge

import { afterEach, expect, it } from "vitest";
import { moveBlocs } from "#functions/jobs/mergers/move-blocs.ts";
import { createClusterReassigner } from "#functions/jobs/mergers/reassign-to-cluster.ts";
import { passOnIfSilent } from "#functions/jobs/reminders/pass-on.ts";
import { buildScoreCheckMails } from "#functions/nominations/scores/score-check-mails.ts";
import { assignScoreChecker, loadScoringScale } from "#functions/nominations/scores/scoring-scale.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { copyBlocs } from "#functions/registry/blocs/copy-blocs.handler.ts";
import { editBloc } from "#functions/registry/blocs/edit-bloc.handler.ts";
import { showBlocs } from "#functions/registry/blocs/show-blocs.handler.ts";
import { editCluster } from "#functions/registry/clusters/edit-cluster.handler.ts";
import { editScale } from "#functions/registry/clusters/scale/edit-scale.handler.ts";
import { findStageWork } from "#functions/work/kinds.rules.ts";
import { loadDossiers } from "#functions/work/records/load-dossiers.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { normaliseForSearch } from "#schemas/values/normalise-text.ts";
import { aBloc, blocFixture, type BlocFixture, range, unitName } from "#test/support/bloc-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { fillServedForm } from "#test/support/served-form.ts";

let deps: BlocFixture;
afterEach(() => deps.close());

const twoBlocs = [aBloc(1, range(1, 5)), aBloc(2, range(6, 10))];
const first = "lm-kon-tum-khoi-1";
const system = { actor: { kind: "system" }, facts: {} } as const;
const criterion = { id: "doanh-thu", name: "Doanh thu", unit: "đồng", source: "Sổ", most: 100 };
const listBlocs = (year = 2022) => deps.registry.listClusters(year, "lm-kon-tum");
const blocTasks = async (who: string) =>
  (await loadTasks(deps, deps.viewer(who))).rows
    .map(({ kind }) => kind)
    .filter((kind) => /bloc|cluster|session|overdue|stalled/iu.test(kind));

async function edit(changes: Parameters<typeof fillServedForm>[1], bloc = first, who = "lan") {
  const send = (form?: URLSearchParams) =>
    editBloc(deps, deps.request(who, `/blocs/2022/${bloc}`, form, { year: "2022", bloc }));
  return parsePage(await send(fillServedForm(await send(), changes)));
}

async function reassign(unit: number) {
  const nomination = await deps.findNomination(unit);
  const stage = await deps.nominations.findStage(nomination.id, 1);
  await createClusterReassigner(deps, [])({ nomination, stage } as never);
  return deps.findNomination(unit);
}

it("shows twenty blocs with their pledges, dossiers and state within the read budget", async () => {
  const meter = inProcessReadMeter();
  deps = await blocFixture({
    units: 81,
    blocs: range(1, 20).map((n) => aBloc(n, range(4 * n - 3, 4 * n))),
    through: meter.through,
  });
  const year = {
    id: "c-0000000000000001",
    campaignId: "phong-trao",
    name: "Phong trào",
    year: 2022,
    until: "2022-12-01",
    pledge: "Giao ước",
    openedAt: deps.clock.now(),
  };
  await deps.registry.launchCampaignYear(year, undefined, system);
  const signed = { personId: "lan", name: "Y Lan", position: "Giám đốc", at: deps.clock.now() };
  for (const unit of [1, 2, 5])
    await deps.registry.savePledge(
      {
        campaignId: "phong-trao",
        year: 2022,
        organisationId: `mau-${unit}`,
        name: unitName(unit),
        allianceId: "lm-kon-tum",
        titles: [],
        targets: [],
        version: 0,
        ...(unit < 5 && { signed }),
      },
      undefined,
    );
  for (const unit of [1, 2, 6, 81]) await deps.nominate(unit);
  await deps.openVote("can-bo-1", [1, 2]);

  const texts: string[] = [];
  for (const who of ["lan", "can-bo-6"]) {
    const { requests } = await meter.measure(async () =>
      texts.push(parsePage(await withRequestCache(() => showBlocs(deps, deps.request(who, "/blocs")))).text),
    );
    // The session lookup is the twelfth.
    expect(requests, who).toBeLessThanOrEqual(11);
  }
  expect(texts[0]).toMatch(
    /số 1 HTX mẫu 01 2\/4 2 Đang bỏ phiếu.*số 2 HTX mẫu 05 0\/4 1 Chưa bình xét.*20 khối 2\/80 3/u,
  );
  expect(texts[0]).toContain("chưa thuộc khối nào: HTX mẫu 81");
  expect(texts[1]).toContain("Khối thi đua số 2");
  expect(texts[1]).not.toMatch(/số 1 |Mở phiên|mẫu 81/u);
  await expect(showBlocs(deps, deps.request("binh", "/blocs?alliance=lm-kon-tum"))).rejects.toThrow(NotFound);
});

it("offers a bloc that is too small for a secret ballot only the meeting", async () => {
  deps = await blocFixture({ blocs: [aBloc(1, range(1, 3))] });
  await deps.nominate(2);
  const { text } = parsePage(await showBlocs(deps, deps.request("can-bo-1", "/blocs")));
  expect(text).toContain("Ghi kết quả họp");
  expect(text).not.toContain("Mở phiên");
});

it("lets the reviewer correct a bloc, and refuses a mistake at its field", async () => {
  deps = await blocFixture({ blocs: twoBlocs });
  const members = (from: number, to: number) => range(from, to).map((n) => `mau-${n}`);
  const mistakes = [
    [{ added: unitName(6) }, "#added", "đã thuộc Khối thi đua số 2"],
    [{ added: "HTX gia-lai" }, "#added", "Không tìm thấy"],
    [{ members: members(2, 5) }, "#leader", "Chọn một thành viên của khối"],
    [{ members: members(1, 3) }, "#members", "Khối cần từ 4"],
    [{ name: "khối 2" }, "#name", "đã có khối tên như vậy"],
  ] as const;
  for (const [changes, href, message] of mistakes)
    expect((await edit(changes)).links).toContainEqual({
      href,
      text: expect.stringContaining(message),
    });
  await expect(edit({}, first, "binh")).rejects.toThrow(NotFound);
  await expect(
    editCluster(deps, deps.request("desk", "/", undefined, { year: "2022", cluster: first })),
  ).rejects.toThrow(NotFound);
  expect(await listBlocs()).toEqual(twoBlocs);

  await deps.nominate(11);
  expect([await blocTasks("lan"), await blocTasks("desk")]).toEqual([["bloc"], []]);
  expect((await edit({ added: "htx mau 11", leader: "mau-2" })).status).toBe(303);
  expect(await reassign(11)).toMatchObject({
    clusterId: first,
    holder: { role: "officer", organisationId: "mau-2" },
  });
  await edit({ dissolve: "yes" });
  expect((await reassign(11)).clusterId).toBeUndefined();
  await edit({ name: "Khối mới", added: range(11, 14).map(unitName).join("\n") }, "new");
  expect((await listBlocs()).map(({ name }) => name)).toEqual(["Khối mới", "Khối thi đua số 2"]);
});

it("gives a dissolved bloc's late name back under its label", async () => {
  deps = await blocFixture({ blocs: twoBlocs });
  const bloc = twoBlocs[0]!.id;
  await edit({ dissolve: "yes" }, bloc);

  const request = deps.request("lan", `/blocs/2022/${bloc}`, { name: "Khối đổi tên" }, { year: "2022", bloc });
  expect(parsePage(await editBloc(deps, request)).text).toMatch(/Tên khối\s*Khối đổi tên/u);
});

it("copies last year's blocs once, without the units that have ended", async () => {
  deps = await blocFixture({ blocs: twoBlocs });
  const ended = { ...(await deps.registry.findOrganisation("mau-1"))!, until: "2022-06-30" };
  await deps.registry.saveEdit({ organisations: [ended] }, { kind: "corrected", ...system });
  for (const who of ["binh", "lan", "lan"]) await copyBlocs(deps, deps.request(who, "/blocs", { year: "2023" }));
  expect(await listBlocs(2023)).toEqual([
    aBloc(1, range(2, 5), { year: 2023, leader: "lm-kon-tum" }),
    { ...twoBlocs[1], year: 2023 },
  ]);
  expect(await deps.registry.listClusters(2023, "lm-gia-lai")).toEqual([]);
});

it("scores on the scale that the bloc's leader uploads, checked by the next unit", async () => {
  deps = await blocFixture({ blocs: twoBlocs });
  await deps.registry.saveScale({ clusterId: "tay-nguyen", year: 2022, criteria: [criterion] }, system);
  const [own, other] = [await deps.nominate(2), await deps.nominate(7)];
  const bytes = Buffer.from("Tiêu chí;Đơn vị tính;Nguồn số liệu;Điểm tối đa\nViệc làm;người;Sổ;100");
  const upload = (who: string) =>
    editScale(deps, {
      ...deps.request(who, "/scale", {}, { year: "2022", cluster: first }),
      readUpload: () => Promise.resolve({ outcome: "read", bytes, fields: new URLSearchParams() }),
    });
  for (const who of ["can-bo-2", "can-bo-6", "binh", "desk"]) await expect(upload(who), who).rejects.toThrow(NotFound);
  expect((await upload("can-bo-1")).status).toBe(303);

  expect((await loadScoringScale(deps, own))?.criteria[0]?.name).toBe("Việc làm");
  expect(await loadScoringScale(deps, other)).toBeUndefined();
  expect(await deps.registry.listScales(2022)).toHaveLength(1);
  const scored = {
    ...own,
    scoreSheet: {
      at: own.since,
      lines: [{ criterion, self: { points: 90, reached: "", evidence: "" } }],
    },
  };
  const mails = await buildScoreCheckMails(deps, {
    ...scored,
    ...(await assignScoreChecker(deps, scored, "province-review")),
  });
  expect(mails[0]).toMatchObject({
    to: { personId: "can-bo-3" },
    link: { role: "officer", organisationId: "mau-3" },
  });
  expect(mails[0]?.text).not.toMatch(/cụm|liên minh của/u);
});

it("passes a silent leader's vote to the reviewer, and never further", async () => {
  deps = await blocFixture({ blocs: twoBlocs });
  await deps.nominate(2);
  // The leader's time begins when intake ends.
  for (const now of ["2023-03-21T03:00:00.000Z", "2023-06-21T03:00:00.000Z"]) {
    deps.setNow(now);
    const [dossier] = await loadDossiers(deps, [await deps.findNomination(2)]);
    await passOnIfSilent(deps, findStageWork(dossier!, now)!);
    expect((await reassign(2)).holder).toEqual({ role: "reviewer", organisationId: "lm-kon-tum" });
    expect([await blocTasks("lan"), await blocTasks("desk"), await blocTasks("admin")]).toEqual([
      ["blocSession"],
      [],
      [],
    ]);
  }
  expect((await deps.findNomination(2)).wait?.passedOn).toBeUndefined();
});

it("moves blocs and their locked scales to the successor of a merged alliance", async () => {
  deps = await blocFixture({ blocs: [aBloc(1, range(1, 5), { leader: "lm-kon-tum" })] });
  await deps.registry.saveScale(
    { clusterId: first, allianceId: "lm-kon-tum", year: 2022, criteria: [criterion] },
    system,
  );
  await deps.registry.markScaleUsed((await deps.registry.findScale(first, 2022, "lm-kon-tum"))!);
  const [merged, successor] = await deps.registry.findOrganisations(["lm-kon-tum", "lm-gia-lai"]);
  for (let sweeps = 0; sweeps < 2; sweeps += 1)
    await moveBlocs(deps, new Map([[merged!.id, successor!]]), [merged!], [2022]);

  expect(await listBlocs()).toEqual([]);
  expect(await deps.registry.listClusters(2022, "lm-gia-lai")).toMatchObject([
    { id: first, leader: "lm-gia-lai", name: "Khối thi đua số 1 (Kon Tum)" },
  ]);
  expect(await deps.registry.listScales(2022, "lm-gia-lai")).toMatchObject([{ criteria: [criterion], used: true }]);
});

it("adds a typed unit only if its accents fit", async () => {
  deps = await blocFixture({ blocs: twoBlocs });
  const otherAccents = unitName(11).replace(/ẫ/u, "ầ");
  expect(otherAccents).not.toBe(unitName(11));
  expect((await edit({ added: otherAccents })).status).toBe(422);
  expect((await edit({ added: normaliseForSearch(unitName(11)) })).status).toBe(303);
});
