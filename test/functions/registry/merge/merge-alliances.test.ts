import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { mergeAlliances } from "../../../../functions/registry/merge/merge-alliances.ts";
import { undoMerger } from "../../../../functions/registry/merge/undo-merger.ts";
import { inForce } from "../../../../schemas/values/dates.ts";
import { showSeatLog } from "../../../../functions/registry/log/show-seat-log.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import { visitBy } from "../../../support/a-request.ts";
import { anId, aSession, aVoter } from "../../../support/a-session.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { invented, signedIn } from "../../../support/invented.ts";
import { changing } from "../a-registry.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
let seats: ReturnType<typeof changing>;
beforeEach(async () => {
  world = await deskWorld();
  seats = changing(world);
});
afterEach(() => world.close());

const wanted = {
  lead: "lm-gia-lai",
  name: "Liên minh HTX tỉnh Gia Lai",
  province: "Gia Lai",
  from: "2022-11-01",
  reason: "Nghị quyết 202",
};
const post = async (
  fields: Partial<typeof wanted> & { step?: string; shown?: string } = {},
  members: readonly string[] = ["lm-kon-tum", "lm-gia-lai"],
  who = "admin",
) => {
  const form = new URLSearchParams({ ...wanted, ...fields });
  for (const id of members) form.append("members", id);
  const path = "/registry/mergers/new";
  const reply = await mergeAlliances(world)(visitBy(signedIn(who), { method: "POST", path, form }));
  return { ...reply, text: String(reply.body) };
};
const merger = async () =>
  (await world.registry.alliances()).find(({ predecessors }) => predecessors.length > 0);

describe("a merger of alliances", () => {
  it("shows what follows before anything does", async () => {
    await world.nominate(1, { seasonId: "nam-2022" });
    await world.sessions.save(
      aSession(undefined, { electorate: [{ ...aVoter(1), organisationId: "lm-kon-tum" }] }),
    );
    const { status, text } = await post();
    expect(status).toBe(200);
    expect(text).toMatch(/Hợp tác xã, đơn vị chuyển theo<\/dt><dd>4</);
    expect(text).toMatch(/Hồ sơ đang xét<\/dt><dd>1</);
    expect(text).toMatch(/Y Lan.*Tiếp tục tại liên minh mới/s);
    expect(text).toMatch(/An kon-tum.*Thôi giữ; An gia-lai bỏ phiếu/s);
    expect(text).toContain("Cụm thi đua Tây Nguyên: liên minh mới thay");
    expect(text).toContain("Phiên đã bắt đầu kết thúc với đúng những người đã được mời");
    expect(await merger()).toBeUndefined();
    expect(world.mails.filter(({ kind }) => kind === "seat-proposed")).toEqual([]);
  });

  it("takes a second person's word, given once", async () => {
    const shown = { step: "merge", shown: "1" };
    expect((await post(shown)).status).toBe(303);
    expect((await post(shown)).status).toBe(303);
    expect(seats.asked()).toEqual(["chu-tich", "council-1"]);
    expect(await merger()).toBeUndefined();
    expect(String((await seats.look("chu-tich")).body)).toContain("Đồng ý sáp nhập");
    await seats.answer("chu-tich", "agreed");
    await seats.answer("council-1", "refused");
    expect(await merger()).toMatchObject({
      name: wanted.name,
      from: "2022-11-01",
      predecessors: ["lm-gia-lai", "lm-kon-tum"],
    });
    expect(await world.registry.organisation("lm-kon-tum")).toMatchObject({ until: "2022-10-31" });
    expect(String((await seats.look("council-1")).body)).toContain("Đã đồng ý sáp nhập");
    const log = await showSeatLog(world)(visitBy(signedIn("admin"), {}));
    expect(String(log.body)).toContain(
      "Liên minh HTX tỉnh Gia Lai; Liên minh HTX tỉnh Kon Tum → Liên minh HTX tỉnh Gia Lai",
    );
    // A registry file that knows nothing of it does not bring them back.
    await world.registry.load(RegistryFile.parse({ organisations: invented.organisations }));
    expect(await world.registry.organisation("lm-kon-tum")).toMatchObject({ until: "2022-10-31" });
  });

  it("is void when one of the alliances has merged otherwise meanwhile", async () => {
    await post({ step: "merge" });
    await post({ step: "merge", lead: "lm-dak-lak", province: "Đắk Lắk", name: "Đắk Lắk" }, [
      "lm-dak-lak",
      "lm-kon-tum",
    ]);
    const [first, second] = world.mailedTokens("seat", "chu-tich");
    expect(first).not.toBe(second);
    await seats.answer("chu-tich", "agreed");
    expect(await merger()).toMatchObject({ province: "Đắk Lắk" });
    await seats.answer("council-1", "agreed");
    expect((await world.registry.alliances()).filter((one) => one.until)).toHaveLength(2);
  });

  it("is nobody's but an administrator's", async () => {
    await expect(post({}, undefined, "desk")).rejects.toMatchObject({ name: "Forbidden" });
  });
});

describe("a merger that was agreed to", () => {
  const undo = async (fields?: Record<string, string>, who = "admin") => {
    const params = { alliance: (await merger())?.id ?? "lien-minh-htx-gia-lai-2022-11-01" };
    const form = new URLSearchParams(fields);
    const method = fields ? "POST" : "GET";
    return undoMerger(world)(visitBy(signedIn(who), { method, params, form }));
  };
  const standing = async (day: string) =>
    (await world.registry.alliances()).filter((one) => inForce(one, day)).map(({ id }) => id);
  const reason = "Hoãn theo công văn 15";
  beforeEach(async () => {
    await post({ step: "merge" });
    await seats.answer("chu-tich", "agreed");
  });

  it("is taken back before its day with a reason and a second person's word", async () => {
    const before = invented.organisations.filter(({ kind }) => kind === "provincial-alliance");
    const form = visitBy(signedIn("admin"), { path: "/registry/mergers/new" });
    expect(String((await mergeAlliances(world)(form)).body)).toContain(
      'href="/registry/mergers/lien-minh-htx-gia-lai-2022-11-01"',
    );
    await expect(undo(undefined, "desk")).rejects.toMatchObject({ name: "Forbidden" });
    expect(String((await undo()).body)).toContain("Gửi đề nghị hủy");
    expect((await undo({ reason: "" })).status).toBe(422);
    expect((await undo({ reason, shown: "2" })).status).toBe(303);
    expect((await undo({ reason, shown: "2" })).status).toBe(303);
    expect(await standing("2022-11-02")).toHaveLength(4);
    expect(String((await seats.look("chu-tich")).body)).toContain("Đồng ý hủy sáp nhập");
    await seats.answer("chu-tich", "agreed");
    expect(await standing("2022-11-02")).toEqual(before.map(({ id }) => id).toSorted());
    expect((await undo({ reason })).status).toBe(303);
    const events = await world.seatChanges.log();
    expect(events.at(-1)).toMatchObject({
      kind: "unmerged",
      actor: { personId: "chu-tich" },
      facts: { reason, proposedBy: "Trần Quản" },
    });
    // The same alliances may merge after all.
    await post({ step: "merge", shown: "9" });
    await seats.answer("chu-tich", "agreed");
    expect(await standing("2022-11-02")).toHaveLength(4);
  });

  it("stands once its day has come, also where somebody has proposed to take it back", async () => {
    await undo({ reason });
    world.setNow("2022-11-01T03:00:00.000Z");
    expect(String((await seats.look("chu-tich")).body)).toContain("Đề nghị không còn hiệu lực");
    await seats.answer("chu-tich", "agreed");
    await expect(undo()).rejects.toMatchObject({ name: "NotFound" });
    expect(await standing("2022-11-02")).toHaveLength(4);
  });
});

it("mistakes are told at their fields, and what was typed stays", async () => {
  await world.registry.merge(
    {
      id: "lm-moi",
      kind: "provincial-alliance",
      name: "Liên minh mới",
      province: "Mới",
      from: "2022-09-01",
      predecessors: ["lm-dak-nong", "lm-lam-dong"],
      sample: false,
    },
    { actor: { kind: "system" }, facts: {} },
  );
  await world.sessions.save(
    aSession(undefined, {
      id: anId("s", 2),
      opensAt: "2022-09-20T01:00:00.000Z",
      state: "announced",
      done: true,
      electorate: [{ ...aVoter(1), organisationId: "lm-kon-tum" }],
    }),
  );
  const said = async (...given: Parameters<typeof post>) => {
    const { status, text } = await post(...given);
    expect(status).toBe(422);
    expect(text).toContain('value="Nghị quyết 202"');
    return text;
  };
  expect(await said({}, ["lm-gia-lai"])).toContain("Chọn ít nhất hai liên minh");
  expect(await said({}, ["lm-gia-lai", "lm-dak-nong"])).toContain(
    "Đã sáp nhập hoặc đã có ngày kết thúc: Liên minh HTX tỉnh Đắk Nông",
  );
  expect(await said({ lead: "lm-moi" }, ["lm-moi", "lm-dak-nong"])).toContain(
    "Không thể sáp nhập một liên minh với liên minh đã thay nó",
  );
  expect(await said({ lead: "lm-moi" })).toContain("Chọn một trong các liên minh sáp nhập");
  expect(await said({ name: "liên minh  mới" })).toContain("Đã có liên minh khác mang tên này");
  expect(await said({ province: "Đắk Lắk" })).toContain("Tỉnh này đã có liên minh khác");
  expect(await said({ from: "2022-09-15" })).toContain("Đến ngày 20/09/2022 liên minh cũ vẫn");
  expect(await said({ from: "2025-01-01" })).toContain("trong vòng một năm tới");
  expect((await post({ from: "2022-09-21" })).text).toContain("Xem lại trước khi sáp nhập");
});
