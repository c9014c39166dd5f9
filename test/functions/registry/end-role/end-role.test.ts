import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { answerProposal } from "../../../../functions/registry/agree/answer-proposal.ts";
import { endRole } from "../../../../functions/registry/end-role/end-role.ts";
import { lackingAfter } from "../../../../functions/registry/end-role/end-role.rules.ts";
import { showSeatLog } from "../../../../functions/registry/log/show-seat-log.ts";
import { seatsInLog } from "../../../../schemas/rules/seat-log.rules.ts";
import { nationalAllianceId } from "../../../../schemas/catalogue/national-alliance.ts";
import type { RoleName } from "../../../../schemas/registry.ts";
import { seatVisit, visitBy } from "../../../support/a-request.ts";
import { invented, signedIn } from "../../../support/invented.ts";
import { storedWorld } from "../../../support/stored-fixture.ts";
import { changing } from "../a-registry.ts";

let world: Awaited<ReturnType<typeof storedWorld>>;
let seats: ReturnType<typeof changing>;
beforeEach(async () => {
  world = await storedWorld();
  seats = changing(world);
});
afterEach(() => world.close());

const end = async (
  who: string,
  role: RoleName,
  fields?: Record<string, string>,
  organisation: string = nationalAllianceId,
) => {
  const reply = await endRole(world)(
    visitBy(signedIn(who), {
      method: fields ? "POST" : "GET",
      params: { organisation, role },
      path: `/registry/roles/${organisation}/${role}/end`,
      form: new URLSearchParams(fields),
    }),
  );
  return { ...reply, text: String(reply.body) };
};
const reason = "Chuyển công tác";
const until = "2022-10-09";

describe("somebody whom nobody follows", () => {
  it("leaves a cooperative by the word of whoever keeps it, and no registry file brings them back", async () => {
    const leave = (fields?: Record<string, string>, who = "lan") =>
      end(who, "officer", fields, "htx-po-ko");
    expect((await leave()).text).toContain("Không còn ai lập hồ sơ cho đơn vị này");
    await expect(leave(undefined, "binh")).rejects.toMatchObject({ name: "NotFound" });
    await expect(leave(undefined, "hoa")).rejects.toMatchObject({ name: "Forbidden" });
    const wrong = await leave({ from: "hoa", until: "2022-10-01", reason });
    expect(wrong.status).toBe(422);
    expect(wrong.text).toContain(`value="${reason}"`);

    const done = {
      status: 303,
      headers: { location: "/registry/organisations/htx-po-ko?said=ended" },
    };
    expect(await leave({ from: "hoa", until, reason })).toMatchObject(done);
    expect(await leave({ from: "hoa", until, reason })).toMatchObject(done);
    expect(await world.registry.seatsOf("hoa", "2022-10-10")).toEqual([]);
    expect(world.mails.map(({ to, subject }) => [to.personId, subject])).toEqual([
      ["hoa", expect.stringContaining("Ông/bà thôi giữ vai trò")],
    ]);
    await world.registry.load({ ...invented, organisations: [] });
    expect(await world.registry.seatsOf("hoa", "2022-10-10")).toEqual([]);
    const log = await showSeatLog(world)(visitBy(signedIn("admin"), {}));
    expect(String(log.body)).toContain("HTX Pô Kô: Y Hoa, đến hết ngày 09/10/2022.");
  });

  it("leaves a role that decides only when a second person agrees, and the log says who decides since", async () => {
    const before = await end("admin", "desk");
    expect(before.text).toContain("Không còn ai ở Ban Tổ chức cán bộ");
    const form = { from: "desk", until, reason, shown: "1" };
    expect((await end("admin", "desk", form)).status).toBe(303);
    expect((await end("admin", "desk", form)).status).toBe(303);
    expect(await seats.holders("desk")).toEqual(["desk"]);
    expect(seats.asked()).toEqual(["desk"]);
    const asked = String((await seats.look("desk")).body);
    expect(asked).toContain("Ngày cuối cùng giữ vai trò");
    // Whoever leaves signs and decides by right until the day on which it was agreed to.
    world.setNow("2022-10-12T03:00:00.000Z");
    await seats.answer("desk", "agreed");
    expect(await seats.holders("desk")).toEqual([]);
    const held = seatsInLog(await world.seatChanges.log()).filter(({ role }) => role === "desk");
    expect(held).toMatchObject([{ personId: "desk", until: "2022-10-11" }]);
    expect(String((await seats.look("desk")).body)).toContain("Đã đồng ý: vai trò kết thúc");
  });

  it("does not come back when the seat has passed to somebody else meanwhile", async () => {
    await end("admin", "council-member", { from: "council-2", until: "2022-12-31", reason });
    const [asked = ""] = world.mailedTokens("seat", "council-3");
    const next = { name: "Lê Mới", email: "moi@vca.example" };
    await seats.propose(signedIn("admin"), "council-member", { from: "council-2", ...next });
    await seats.answer("council-2", "agreed");
    await answerProposal(world)(seatVisit(asked, { answer: "agreed" }));
    expect(String((await answerProposal(world)(seatVisit(asked))).body)).toContain(
      "Đề nghị không còn hiệu lực",
    );
    const holders = await seats.holders("council-member");
    expect(holders).toHaveLength(4);
    expect(holders).not.toContain("council-2");
  });

  it("is never the last administrator", async () => {
    expect((await end("admin", "administrator")).text).toContain("Đây là quản trị cuối cùng");
    const form = { from: "admin", until, reason };
    expect((await end("admin", "administrator", form)).status).toBe(409);
    expect(await seats.holders("administrator")).toEqual(["admin"]);
  });
});

it("a council that is left with fewer than three people is warned of", () => {
  const council = (members: number) => [
    { role: { role: "council-chair" as const } },
    ...Array.from({ length: members }, () => ({ role: { role: "council-member" as const } })),
  ];
  expect(lackingAfter("council-member", council(3))).toBeUndefined();
  expect(lackingAfter("council-member", council(2))).toBe("council");
  expect(lackingAfter("council-chair", council(5))).toBe("council-chair");
});
