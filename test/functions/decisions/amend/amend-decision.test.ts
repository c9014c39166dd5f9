import { parse } from "node-html-parser";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { amendDecision } from "../../../../functions/decisions/amend/amend-decision.ts";
import {
  startAmendment,
  type WantedAmendment,
} from "../../../../functions/decisions/amend/start-amendment.ts";
import { endDecision } from "../../../../functions/decisions/end-decision.ts";
import { showDecision } from "../../../../functions/decisions/follow/show-decision.ts";
import { issueDecision } from "../../../../functions/decisions/issue/issue-decision.ts";
import { publishDecision } from "../../../../functions/decisions/issue/publish-decision.ts";
import { verifyDecision } from "../../../../functions/decisions/verify/verify-decision.ts";
import { listNominations } from "../../../../functions/nominations/list/list-nominations.ts";
import { decisionNumber } from "../../../../schemas/rules/decision-number.rules.ts";
import type { Decision } from "../../../../schemas/decision.ts";
import { aViewer, aVisit } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { withEveryFault } from "../../../support/faulty.ts";
import { anApproval, decisionWorld } from "../decision-fixture.ts";

const at = "2022-11-10T03:00:00.000Z";
let world: Awaited<ReturnType<typeof decisionWorld>>;
let made = 700;
const newId = () => anId("d", (made += 1));
beforeAll(async () => {
  world = await decisionWorld();
});
afterAll(() => world.close());

const published = async (nominees = 2): Promise<Decision> => {
  const { id } = await world.approved(nominees);
  await issueDecision(world)({ decisionId: id });
  await publishDecision(world)({ decisionId: id });
  return world.found(id);
};
const wanted = (original: Decision, more: Partial<WantedAmendment> = {}): WantedAmendment => ({
  id: newId(),
  original: original.id,
  act: "revoke",
  changes: [],
  nominationIds: [original.awardees[0]!.nominationId],
  reason: "Kê khai gian dối thành tích.",
  basis: "khoản 1 Điều 96 Luật Thi đua, khen thưởng",
  askedBy: "Thanh tra Liên minh",
  ...more,
});
const renamed = (original: Decision, to = "HTX Tên Đúng") =>
  wanted(original, {
    act: "correct",
    nominationIds: [],
    changes: [{ nominationId: original.awardees[0]!.nominationId, part: "name", to }],
  });
const start = (one: WantedAmendment) => startAmendment(world)(one);
const sign = async (id: string, moment = at) => {
  const decision = await world.found(id);
  await world.decisions.save({ ...decision, state: "approved", approval: anApproval(moment) });
  await issueDecision(world)({ decisionId: id });
};
const carryOut = async (one: WantedAmendment) => {
  expect(await start(one)).toBe("drafted");
  await sign(one.id);
  await publishDecision(world)({ decisionId: one.id });
  return world.found(one.id);
};
const kindsOf = async (id: string) => (await world.nominations.events(id)).map(({ kind }) => kind);
const awards = async ({ awardees }: Decision) =>
  (await world.registry.pastAwards("htx-quy-anh")).filter(
    ({ nominee }) => nominee === awardees[0]!.nominee.name,
  );

describe("amending an issued decision", () => {
  it("revokes one award by a decision of its own, and leaves the issued file as it was", async () => {
    const original = await published();
    const { file } = original;
    const revoking = await carryOut(wanted(original));
    expect(revoking).toMatchObject({ state: "published", number: (original.number ?? 0) + 1 });
    const after = await world.found(original.id);
    expect(after.file).toEqual(file);
    expect(after.pending).toBeUndefined();
    expect(after.amendedBy).toMatchObject([{ by: revoking.id, act: "revoke" }]);
    const [gone, stays] = original.awardees.map(({ nominationId }) => nominationId);
    expect((await kindsOf(gone!)).at(-1)).toBe("revoked");
    expect((await kindsOf(stays!)).at(-1)).toBe("decided");
    expect(await awards(original)).toMatchObject([
      { revokedBy: expect.stringContaining("10/11/2022") },
    ]);
  });

  it("corrects a name: the registry and later amendments know the new one", async () => {
    const original = await published();
    await carryOut(renamed(original));
    expect(await awards(original)).toMatchObject([{ correctedTo: "HTX Tên Đúng" }]);
    expect((await awards(original))[0]).not.toHaveProperty("revokedBy");
    const again = await carryOut(renamed(original, "HTX Tên Đúng Hơn"));
    expect(again.amends?.changes).toMatchObject([{ from: "HTX Tên Đúng", to: "HTX Tên Đúng Hơn" }]);
    const revoking = await carryOut(wanted(original));
    expect(revoking.amends?.lines.map(({ name }) => name)).toEqual(["HTX Tên Đúng Hơn"]);
    expect((await world.found(original.id)).amendedBy).toHaveLength(3);
  });

  it("lets one of two at the same moment through, and the other when that is cancelled", async () => {
    const original = await published();
    const both = [wanted(original), renamed(original)];
    const outcomes = await Promise.all(both.map(start));
    expect(outcomes.toSorted()).toEqual(["drafted", "pending"]);
    const [first, second] = outcomes[0] === "drafted" ? both : both.toReversed();
    const by = { at, why: "by-desk", reason: "Nhầm", by: { kind: "system" } } as const;
    await endDecision(world)(first!.id, by);
    expect((await world.found(original.id)).pending).toBeUndefined();
    expect(await start({ ...second!, id: newId() })).toBe("drafted");
  });

  it("says why it cannot: too early, an amendment, nobody left, nothing new", async () => {
    const early = await world.approved();
    await issueDecision(world)({ decisionId: early.id });
    expect(await start(wanted(await world.found(early.id)))).toBe("not-published");

    const original = await published(1);
    const same = renamed(original, original.awardees[0]!.nominee.name);
    expect(await start(same)).toBe("nothing-left");
    const revoking = await carryOut(wanted(original));
    expect(await start(wanted(revoking))).toBe("amends-another");
    expect(await start(wanted(original))).toBe("revoked");
  });

  it("is drawn up once, whatever call fails once", async () => {
    const faults = await withEveryFault(
      world,
      async () => wanted(await published(1)),
      (faulty, one) => startAmendment(faulty)(one),
      async ({ id, original }) => {
        expect((await world.found(original)).pending).toBe(id);
        expect((await world.found(id)).amends?.decisionId).toBe(original);
        expect(world.started.filter((one) => one.id === id)).toHaveLength(1);
      },
    );
    expect(faults).toBeGreaterThan(5);
  }, 60_000);

  it("takes effect once, with one number, whatever call fails once", async () => {
    let signed: Pick<Decision, "number"> = {};
    const faults = await withEveryFault(
      world,
      async () => {
        const one = wanted(await published(1));
        await start(one);
        await sign(one.id);
        signed = await world.found(one.id);
        return one;
      },
      (faulty, { id }) => publishDecision(faulty)({ decisionId: id }),
      async ({ id, original, nominationIds }) => {
        const revoking = await world.found(id);
        expect([revoking.state, revoking.number]).toEqual(["published", signed.number]);
        const after = await world.found(original);
        expect([after.amendedBy?.length, after.pending]).toEqual([1, undefined]);
        const kinds = await kindsOf(nominationIds[0]!);
        expect(kinds.filter((kind) => kind === "revoked")).toHaveLength(1);
      },
    );
    expect(faults).toBeGreaterThan(8);
  }, 60_000);

  it("belongs to the day of its signature in Vietnam, and to that year's series", async () => {
    const original = await published(1);
    const late = [wanted(original)];
    await start(late[0]!);
    await sign(late[0]!.id, "2023-12-31T16:30:00.000Z");
    await publishDecision(world)({ decisionId: late[0]!.id });
    expect(await world.found(late[0]!.id)).toMatchObject({ number: 1, date: "2023-12-31" });
    const next = renamed(await published(1));
    await start(next);
    await sign(next.id, "2023-12-31T17:30:00.000Z");
    expect(await world.found(next.id)).toMatchObject({ number: 1, date: "2024-01-01" });
  });
});

describe("the pages of an amended decision", () => {
  let original: Decision;
  let revoking: Decision;
  beforeAll(async () => {
    original = await published();
    revoking = await carryOut(wanted(original));
  });
  const look = async (decision: Decision, json = false) => {
    const params = { number: String(decision.number), year: "2022" };
    const path = `/verify/${params.number}/2022`;
    const reply = await verifyDecision(world)(aVisit({ path, params, wantsJson: json }));
    return { json: String(reply.body), page: parse(String(reply.body)) };
  };
  const links = (page: ReturnType<typeof parse>) =>
    page.querySelectorAll("a").map((link) => link.getAttribute("href"));

  it("tell everybody what stands, with links both ways", async () => {
    const old = await look(original);
    expect(old.page.querySelector("[role=alert] h2")?.textContent).toContain("thu hồi một phần");
    expect(links(old.page)).toContain(`/verify/${revoking.number}/2022`);
    expect(old.page.querySelectorAll("tbody s").map((one) => one.textContent)).toEqual([
      original.awardees[0]!.nominee.name,
    ]);
    const young = await look(revoking);
    expect(young.page.textContent).toContain("Quyết định này thu hồi khen thưởng tại");
    expect(links(young.page)).toContain(`/verify/${original.number}/2022`);
    expect(JSON.parse((await look(original, true)).json)).toMatchObject({
      standing: "partly-revoked",
      amendedBy: [{ act: "revoke", path: `/verify/${revoking.number}/2022` }],
      awardees: [{ revokedBy: expect.stringContaining("QĐ-LMHTXVN") }, {}],
    });
    expect(JSON.parse((await look(revoking, true)).json)).toMatchObject({
      standing: "in-force",
      amendedBy: [],
      amends: { act: "revoke", path: `/verify/${original.number}/2022` },
    });
  });

  it("are named on the unit’s own list, beside what its award is worth today", async () => {
    const { ownerId } = (await world.nominations.find(original.awardees[0]!.nominationId))!;
    const officer = aViewer("officer");
    const [seat] = officer.seats;
    const viewer = { ...officer, seats: [{ ...seat!, organisationId: ownerId }] };
    const rowOf = async ({ awardees }: Decision) => {
      const before = (await world.nominations.find(awardees[0]!.nominationId))!;
      const after = { ...before, state: "closed", ending: "decided" } as const;
      await world.nominations.save({ before, after, events: [] });
      const { body } = await listNominations(world)({ ...aVisit({}, viewer), viewer });
      const link = `a[href="/nominations/${awardees[0]!.nominationId}"]`;
      return parse(String(body)).querySelector(link)?.closest("li")?.textContent;
    };
    const number = (one: Decision) => decisionNumber(one.number ?? 0);
    const revoked = await rowOf(original);
    expect(revoked).toContain("Khen thưởng đã bị thu hồi");
    expect(revoked).toContain(
      `Đã bị thu hồi bởi Quyết định số ${number(revoking)} ngày 10/11/2022`,
    );
    expect(revoked).not.toContain("Đã có quyết định khen thưởng");
    const slip = await published(1);
    const correcting = await carryOut(renamed(slip));
    const corrected = await rowOf(slip);
    expect(corrected).toContain("Đã có quyết định khen thưởng");
    expect(corrected).toContain(`Đã được đính chính bởi Quyết định số ${number(correcting)}`);
  });

  it("show the desk what is left to do, and let nobody else see them", async () => {
    const visit = (id: string, viewer = aViewer("desk")) =>
      showDecision(world)({ ...aVisit({ params: { id } }, viewer), viewer });
    const { body } = await visit(original.id);
    expect(links(parse(String(body)))).toEqual(
      expect.arrayContaining([
        `/decisions/${revoking.id}`,
        `/decisions/${original.id}/amend/correct`,
      ]),
    );
    expect(links(parse(String((await visit(revoking.id)).body)))).toContain(
      `/decisions/${original.id}`,
    );
    await expect(visit(original.id, aViewer("officer"))).rejects.toThrow("desk");
    await expect(visit("d-0000000000000000")).rejects.toMatchObject({ name: "NotFound" });
  });
});

describe("the form that amends", () => {
  const viewer = aViewer("desk");
  const post = async (decision: Decision, act: string, fields: [string, string][]) => {
    const form = new URLSearchParams(fields);
    const visit = aVisit({ params: { id: decision.id, act }, method: "POST", form }, viewer);
    const reply = await amendDecision(world)({ ...visit, viewer });
    return { ...reply, page: parse(String(reply.body)) };
  };
  const why: [string, string][] = [
    ["reason", "Kê khai gian dối thành tích"],
    ["basis", "Căn cứ khoản 1 Điều 96 Luật Thi đua, khen thưởng."],
    ["askedBy", "Thanh tra Liên minh"],
  ];

  it("keeps what was typed, and says what is wrong with which field", async () => {
    const original = await published();
    const wrong = await post(original, "correct", [
      ...([
        ["decision", newId()],
        ["action", "preview"],
        ["to-0", "<b>HTX</b>"],
      ] as [string, string][]),
      ["reason", "ngắn"],
    ]);
    expect(wrong.status).toBe(422);
    expect(wrong.page.querySelectorAll("#errors a").map((one) => one.getAttribute("href"))).toEqual(
      ["#nominee-0", "#reason", "#basis", "#askedBy"],
    );
    expect(wrong.page.querySelector("#to-0")?.getAttribute("value")).toBe("<b>HTX</b>");
  });

  it.each([
    ["revoke", "2023-12-31T16:59:00.000Z", "khoản 1 Điều 96 Luật Thi đua, khen thưởng"],
    ["revoke", "2023-12-31T17:00:00.000Z", "khoản 2 Điều 93 Luật Thi đua, khen thưởng"],
    ["correct", at, "khoản 3 Điều 18 Nghị định số 30/2020/NĐ-CP"],
  ])("offers for %s at %s the provision that is in force then", async (act, now, provision) => {
    const original = await published(1);
    world.setNow(now);
    const visit = aVisit({ params: { id: original.id, act } }, viewer);
    const { body } = await amendDecision(world)({ ...visit, viewer });
    world.setNow(at);
    expect(parse(String(body)).querySelector("#basis-hint")?.textContent).toContain(provision);
  });

  it("shows the draft first, then sends it once, however often it is sent", async () => {
    const original = await published();
    const id = newId();
    const fields: [string, string][] = [["decision", id], ["scope", "whole"], ...why];
    const draft = await post(original, "revoke", [...fields, ["action", "preview"]]);
    const text = draft.page.querySelector(".paper")!.textContent;
    const number = decisionNumber(original.number!);
    expect(text).toContain(`Hủy bỏ Quyết định số ${number} ngày 10 tháng 11 năm 2022`);
    expect(text).toContain("Căn cứ khoản 1 Điều 96 Luật Thi đua, khen thưởng;");
    expect(text).toContain("Xét đề nghị của Thanh tra Liên minh;");
    expect(await world.decisions.find(id)).toBeUndefined();
    for (let time = 0; time < 2; time += 1) {
      const sent = await post(original, "revoke", [...fields, ["action", "send"]]);
      expect(sent.headers?.["location"]).toBe(`/decisions/${id}?said=drafted`);
    }
    expect((await world.found(id)).awardees).toHaveLength(2);
    const other = await post(original, "revoke", [
      ...([
        ["decision", newId()],
        ["scope", "whole"],
        ["action", "send"],
      ] as [string, string][]),
      ...why,
    ]);
    expect(other.headers?.["location"]).toBe(`/decisions/${original.id}?said=changed`);
  });
});
