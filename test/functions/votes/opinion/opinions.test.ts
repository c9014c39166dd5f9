import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { NotFound } from "../../../../functions/platform/pure/errors.ts";
import { showSession } from "../../../../functions/votes/follow/show-session.ts";
import { recordReading } from "../../../../functions/votes/opinion/record-reading.ts";
import type { Answer } from "../../../../schemas/session.ts";
import { visitBy } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { signedIn } from "../../../support/invented.ts";
import { agreeTo, voteWorld } from "../vote-fixture.ts";
import { paperDesk } from "./paper-desk.ts";

let world: Awaited<ReturnType<typeof voteWorld>>;
let papers: ReturnType<typeof paperDesk>;
const session = anId("s", 1);
const leader = "an-lam-dong";
const disagreeTo = (number: number) => ({ [`choice-${anId("n", number)}`]: "disagree" });
const opinionOf = (member: string) => world.ballotBoxes.opinion(session, 1, member);
const mailsTo = (personId: string, kind: string) =>
  world.mails.filter((mail) => mail.to.personId === personId && mail.kind === kind);

beforeAll(async () => {
  world = await voteWorld();
  papers = paperDesk(world);
  await world.nominate(1, "kon-tum");
  await world.nominate(2, "gia-lai");
  await world.open(1);
  await world.steps.invite({ sessionId: session, round: 1, taskToken: "one" });
});
afterAll(() => world.close());

describe("the scan of a paper", () => {
  it("is asked for before the answers, and taken as a paper only", async () => {
    const page = String((await papers.enter(leader, "an-kon-tum")).body);
    expect(page).toContain("Gửi bản quét trước");
    expect(page).not.toContain("choice-");
    expect(page).toContain(`incoming/${session}/an-kon-tum/f-`);
    const refused = ["refused", "refused"];
    expect(await papers.send("an-kon-tum", "y-kien.docx", { type: "docx" })).toEqual(refused);
    const told = await papers.enter(leader, "an-kon-tum", undefined, { query: "had=0&look=1" });
    expect(told.body).toContain("không phải bản quét tờ ý kiến đã ký");
    expect(told.body).not.toContain("choice-");
  });

  it("is looked for by the page itself while it is checked", async () => {
    const query = "had=1&look=3";
    const page = await papers.enter(leader, "an-kon-tum", undefined, { query });
    expect(page.body).toContain("Đang kiểm tra bản quét");
    expect(page.body).toContain(`url=/sessions/${session}/opinions/an-kon-tum?had=1&amp;look=4`);
  });

  it("is shown by its pinned version to whoever reads it, and kept for members only", async () => {
    expect(await papers.send("an-kon-tum", "Ý kiến An.pdf")).toEqual(["accepted", "accepted"]);
    const shown = await papers.enter(leader, "an-kon-tum", undefined, { scan: true });
    expect(shown.status).toBe(303);
    expect(shown.headers?.["location"]).toContain("versionId=checked");
    expect(await papers.send("council-2", "a.pdf")).toEqual(["ignored", "ignored"]);
  });
});

describe("a paper that one person has typed in", () => {
  it.each([
    [{ step: "record" }, 422, "Chưa có ý kiến về HTX gia-lai"],
    [{ step: "record", [`choice-${anId("n", 2)}`]: "return" }, 422, "Cần ghi điều phải bổ sung"],
    [{ step: "cast", ...agreeTo(2) }, 400, "chưa có gì được ghi"],
    [{ step: "record", ...agreeTo(1, 2) }, 400, "chưa có gì được ghi"],
    [{ step: "record", scan: anId("f", 9), ...agreeTo(2) }, 422, "không còn là bản đã xem"],
  ])("records nothing when it does not fit: %j", async (fields, status, said) => {
    const scan = await papers.scanId("an-kon-tum");
    const reply = await papers.enter(leader, "an-kon-tum", { scan, ...fields });
    expect([reply.status, String(reply.body)]).toEqual([status, expect.stringContaining(said)]);
    expect(await opinionOf("an-kon-tum")).toBeUndefined();
  });

  it("is no ballot, and tells the member at once, by a link that votes", async () => {
    const sent = [1, 2, 3].map(() => papers.record(leader, "an-kon-tum", agreeTo(2)));
    expect((await Promise.all(sent)).map(({ status }) => status)).toEqual([303, 303, 303]);
    expect(await world.ballotBoxes.find(session, 1)).toMatchObject({ cast: 0 });
    const [told, ...more] = mailsTo("an-kon-tum", "opinion-entered");
    expect(more).toEqual([]);
    expect(told?.text.replaceAll(/\s+/g, " ")).toContain("An lam-dong đã nhập một tờ ý kiến");
    expect(told?.text).toContain(`/ballot/${world.ballotToken("an-kon-tum")}`);
    expect(mailsTo("desk", "opinion-to-compare")).toHaveLength(1);
  });

  it("lies in no table so that it can be read", async () => {
    const kept = JSON.stringify(await opinionOf("an-kon-tum"));
    expect(kept).toContain("an-lam-dong");
    expect(kept).not.toMatch(/agree|choice/);
  });

  it("is for the other person to read, who is not shown the first reading", async () => {
    const list = await papers.list("desk");
    expect(list).toContain("An kon-tum");
    expect(list).not.toContain("An gia-lai");
    const page = String((await papers.enter("desk", "an-kon-tum")).body);
    expect(page).toContain(`name="choice-${anId("n", 2)}"`);
    expect(page).not.toContain("checked");
    expect(String((await papers.enter(leader, "an-kon-tum")).body)).toContain("checked");
    for (const other of ["an-gia-lai", "an-kon-tum", "council-2"]) {
      await expect(papers.enter(other, "an-kon-tum")).rejects.toThrow(NotFound);
    }
  });

  it("cannot be compared by whoever typed it in, nor by the desk's people of the cluster", async () => {
    const deskSeat = signedIn("desk").seats;
    const only = { organisations: [], clusters: [], campaigns: [], seasons: [], pastAwards: [] };
    const also = (personId: string) => deskSeat.map((seat) => ({ ...seat, personId }));
    await world.registry.load({ ...only, people: [], roles: [...also(leader), ...also("lan")] });
    // The leader types in still; Lan, who reviews in Kon Tum, does not compare.
    const again = await papers.record(leader, "an-kon-tum", agreeTo(2));
    expect(again.status).toBe(303);
    await expect(papers.record("lan", "an-kon-tum", agreeTo(2))).rejects.toThrow(NotFound);
    // Nor may somebody who has come to the other side since.
    const listed = await world.session(1);
    const [member] = listed.electorate.filter(({ personId }) => personId === "an-kon-tum");
    const { scan } = (await opinionOf("an-kon-tum"))!;
    const answers: Answer[] = [{ nominationId: anId("n", 2), choice: "agree" }];
    const typed = { member: member!, scan, answers, by: leader, reader: "compares" } as const;
    const twice = recordReading({ ...world, files: papers.files })(listed, typed);
    expect(await twice).toEqual({ outcome: "yourself" });
    const twin = { id: "an-2", name: "AN LAM-DONG", email: "an@elsewhere.example" };
    await world.registry.load({ ...only, people: [twin], roles: [] });
    const by = recordReading({ ...world, files: papers.files })(listed, { ...typed, by: twin.id });
    expect(await by).toEqual({ outcome: "yourself" });
    expect(await opinionOf("an-kon-tum")).not.toHaveProperty("ready");
  });
});

describe("two readings", () => {
  it("that differ are told to both, by nominee, and nothing is lost", async () => {
    const reply = await papers.record("desk", "an-kon-tum", disagreeTo(2));
    expect([reply.status, String(reply.body)]).toEqual([
      422,
      expect.stringContaining("Người kia đọc ý kiến về HTX gia-lai khác"),
    ]);
    expect(reply.body).toMatch(/value="disagree" checked/);
    const told = mailsTo(leader, "opinion-to-compare").at(-1);
    expect(told?.text.replaceAll(/\s+/g, " ")).toContain("khác nhau ở: HTX gia-lai");
    const page = String((await papers.enter(leader, "an-kon-tum")).body);
    expect(page).toContain("Hai người đọc khác nhau ở: HTX gia-lai");
    expect(page).toMatch(/value="agree" checked/);
    expect(await opinionOf("an-kon-tum")).not.toHaveProperty("ready");
  });

  it("that are alike, whoever corrects a slip, stand until the closing", async () => {
    expect((await papers.record(leader, "an-kon-tum", disagreeTo(2))).status).toBe(303);
    expect(await opinionOf("an-kon-tum")).toMatchObject({ ready: expect.any(String) });
    for (const reader of [leader, "desk"]) {
      const late = await papers.record(reader, "an-kon-tum", agreeTo(2));
      expect([late.status, String(late.body)]).toEqual([
        409,
        expect.stringContaining("Hai người đã đọc giống nhau"),
      ]);
    }
    expect(await world.ballotBoxes.find(session, 1)).toMatchObject({ cast: 0 });
  });
});

describe("whoever runs a session", () => {
  /** A page without what is each member's own, and without the keys and signatures of its upload form. */
  const bare = (body: unknown, member: string) =>
    String(body)
      .replaceAll(/<form[^>]*multipart[\s\S]*?<\/form>/g, "")
      .replaceAll(/f-\w{16}/g, "f-")
      .replaceAll(member, "X")
      .replaceAll(member.replace("an-", "An "), "X");

  it("reads the same of a member who has voted and of one who has not, word by word", async () => {
    await world.cast("an-dak-lak", agreeTo(1, 2));
    const turnout = await world.ballotBoxes.find(session, 1);
    const told = async (member: string) => {
      await papers.send(member, "giấy.pdf");
      const replies = [
        await papers.enter(leader, member),
        await papers.record(leader, member, agreeTo(1, 2)),
        await papers.enter(leader, member),
        await papers.enter("desk", member),
        await papers.record("desk", member, { ...agreeTo(1), ...disagreeTo(2) }),
        await papers.record("desk", member, agreeTo(1, 2)),
        await papers.record(leader, member, agreeTo(1, 2)),
        await papers.enter(leader, member),
      ];
      return replies.map(({ status, headers, body }) => [
        status,
        bare(headers?.["location"], member),
        bare(body, member),
      ]);
    };
    const [voted, not] = [await told("an-dak-lak"), await told("an-dak-nong")];
    expect(voted.map(([status]) => status)).toEqual([200, 303, 200, 200, 422, 303, 409, 200]);
    expect(voted).toEqual(not);
    expect(await world.ballotBoxes.find(session, 1)).toEqual(turnout);
    // Each is told by mails of the same kind and subjects; only the member reads which it is.
    const [one, other] = ["an-dak-lak", "an-dak-nong"].map((to) => mailsTo(to, "opinion-entered"));
    // Whoever has voted need not vote again because of a forged paper, and should report it all the same.
    for (const told of [one, other])
      expect(told?.at(-1)?.text.replaceAll(/\s+/gu, " ")).toContain("không gửi tờ ý kiến nào, xin");
    expect(one?.some(({ text }) => text.includes("ý kiến này vào hòm"))).toBe(false);
    expect(one?.map(({ subject }) => subject)).toEqual(other?.map(({ subject }) => subject));
    expect(one?.map(({ text }) => text.includes("/ballot/"))).toEqual([false, false]);
    expect(other?.map(({ text }) => text.includes("/ballot/"))).toEqual([true, true]);
  });

  it("is seen by everybody of the session to have typed in what others compare", async () => {
    const visit = visitBy(signedIn("an-gia-lai"), { params: { id: session } });
    const page = String((await showSession(world)(visit)).body);
    expect(page).toContain("3 được nhập, người nhập: An lam-dong");
    expect(page).toContain("3 được người thứ hai đọc giống như vậy: Nguyễn Thị Sổ");
    expect(page).not.toContain("An dak-nong");
  });

  it("cannot type anything in when the member would have no time to answer it", async () => {
    world.setNow("2022-10-16T08:30:00.000Z");
    await papers.send("an-gia-lai", "muộn.pdf");
    const late = await papers.record(leader, "an-gia-lai", agreeTo(1));
    expect([late.status, String(late.body)]).toEqual([
      409,
      expect.stringContaining("Thành viên phải có ít nhất 2 giờ"),
    ]);
    expect(await opinionOf("an-gia-lai")).toBeUndefined();
  });
});
