import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { showDesk } from "../../../functions/desk/board/show-desk.ts";
import { sweepDeadlines } from "../../../functions/desk/sweep/sweep-deadlines.ts";
import type { Reply } from "../../../functions/platform/reply.ts";
import { isFrozen } from "../../../functions/nominations/freeze.rules.ts";
import { showNomination } from "../../../functions/nominations/follow/show-nomination.ts";
import { reviewDossier } from "../../../functions/nominations/review/review-dossier.ts";
import { answerObjections } from "../../../functions/objections/answer/answer-objections.ts";
import { showNominees } from "../../../functions/objections/nominees/show-nominees.ts";
import { objectToNominee } from "../../../functions/objections/object/object-to-nominee.ts";
import type { StageName } from "../../../schemas/catalogue/stages.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { aVisit, reviewVisit, visitBy } from "../../support/a-request.ts";
import { anId } from "../../support/a-session.ts";
import { deskWorld } from "../../support/desk-fixture.ts";
import { invented, signedIn } from "../../support/invented.ts";
import { pageOf } from "../../support/page-reader.ts";

const seasons = invented.seasons.map((one) => ({ ...one, daysPublished: 5 }));
const appraised = (...stages: StageName[]): Partial<Nomination> => ({
  seasonId: "nam-2022",
  holder: { role: "desk", organisationId: "lien-minh-htx-viet-nam" },
  route: stages.map((name) => ({ name, secondsToAnswer: 1000 })),
});

let world: Awaited<ReturnType<typeof deskWorld>>;
beforeEach(async () => {
  world = await deskWorld({ ...invented, seasons });
  world.setNow("2022-10-10T01:00:00.000Z");
  await world.nominate(1, appraised("appraisal", "council-vote", "decision"));
});
afterEach(() => world.close());

const someone = { name: "Trần Thị Lo", email: "lo@dan.example" };
const what = "Năm 2021 hợp tác xã còn nợ lương <b>12</b> người lao động.";
type Fields = Readonly<Record<string, string>>;

/** Somebody's browser on the page of a nominee. */
const aPhone = (number = 1) => {
  const cookies: Record<string, string> = {};
  const path = `/nominees/${anId("n", number)}`;
  return async (fields?: Fields) => {
    const reply: Reply = await objectToNominee(world)(
      aVisit({
        path,
        params: { nomination: anId("n", number) },
        cookies: { ...cookies },
        method: fields ? "POST" : "GET",
        form: new URLSearchParams(fields),
      }),
    );
    for (const { name, value } of reply.cookies ?? []) cookies[name] = value;
    return pageOf(reply);
  };
};
const lastCode = () =>
  world.mails.flatMap(({ text }) => /\d{4}-\d{4}/.exec(text)?.[0] ?? []).at(-1) ?? "";
const object = async (fields: Fields = {}, number = 1) => {
  const phone = aPhone(number);
  await phone({ ...someone, what, ...fields });
  return (await phone({ code: lastCode() })).location?.split("said=")[1];
};
const published = async () => pageOf(await showNominees(world)(aVisit({ path: "/nominees" }))).text;
const looked = async (who: string) =>
  pageOf(await showNomination(world)(visitBy(signedIn(who), { params: { id: anId("n", 1) } })))
    .text;
const answer = async (fields?: Fields) =>
  pageOf(
    await answerObjections(world)(
      visitBy(signedIn("desk"), {
        path: "/desk/nominations/1/objections",
        params: { id: anId("n", 1) },
        method: fields ? "POST" : "GET",
        form: new URLSearchParams(fields),
      }),
    ),
  );
const told = (kind: string) => world.mails.filter((mail) => mail.kind === kind);
const approve = async () =>
  (
    await reviewDossier(world)(
      reviewVisit(world.tokens("desk")[0]!, { answer: "approve", score: "90" }),
    )
  ).status;

describe("a nominee on whom the council will vote", () => {
  it("is published for the working days of its season, and no longer", async () => {
    expect((await world.nomination(1)).published).toEqual({
      from: "2022-10-10T01:00:00.000Z",
      until: "2022-10-17T16:59:59.999Z",
    });
    await world.nominate(2, { ...appraised("appraisal", "decision"), province: "Gia Lai" });
    expect(await published()).toMatch(/Năm 2022.*HTX Pô Kô.*Kon Tum.*17\/10\/2022/);
    expect(await published()).not.toContain("Gia Lai");
    world.setNow("2022-10-18T01:00:00.000Z");
    expect(await published()).toContain("Hiện không có đề nghị nào");
    const late = await aPhone()({ ...someone, what });
    expect([late.status, late.headings]).toEqual([410, ["Đề nghị này không nhận ý kiến"]]);
  });
});

describe("an objection", () => {
  it("counts by a proven address, and keeps the nomination until the desk answers in writing", async () => {
    const phone = aPhone();
    const wrong = await phone({ ...someone, what: "Sai", email: "lo" });
    expect([wrong.status, wrong.alerts.length]).toEqual([422, 1]);
    expect(wrong.labelled("Họ và tên của ông/bà")?.getAttribute("value")).toBe(someone.name);
    await phone({ ...someone, what });
    expect((await phone({ code: "0000-0000" })).status).toBe(422);
    expect(isFrozen(await world.nomination(1))).toBe(false);
    await phone({ code: lastCode() });
    expect(isFrozen(await world.nomination(1))).toBe(true);
    expect(await object()).toBe("sent");
    expect(await object({ what: "Còn một việc khác nữa.", email: "lo+2@dan.example" })).toBe(
      "stood",
    );

    const board = pageOf(await showDesk(world)(visitBy(signedIn("desk"), { path: "/desk" })));
    expect(board.links).toContainEqual({
      text: "HTX Pô Kô",
      href: `/desk/nominations/${anId("n", 1)}/objections`,
    });
    expect(await approve()).toBe(409);
    expect(await looked("hoa")).toContain("Hồ sơ đang tạm dừng xét");
    expect(await looked("hoa")).not.toMatch(/nợ lương|Trần Thị Lo/);
    const open = await answer();
    expect(open.text).toContain(what);
    expect(open.text).toContain("Trần Thị Lo, lo@dan.example");

    expect((await answer({ shown: "1", finding: "unfounded" })).status).toBe(422);
    const reply = { shown: "1", finding: "unfounded", answer: "Sổ lương cho thấy đã trả đủ." };
    await answer(reply);
    await answer({ ...reply, finding: "founded" });
    const [mail, ...more] = told("objection-answered");
    expect([mail?.to.email, more, mail?.about]).toEqual([someone.email, [], []]);
    expect(mail?.text).toContain("Sổ lương cho thấy đã trả đủ.");
    for (const who of ["hoa", "lan", "desk"]) {
      const text = await looked(who);
      expect(text).toContain(what);
      expect(text).toContain("Đã xem xét: không có cơ sở Sổ lương cho thấy đã trả đủ.");
      expect(text).not.toMatch(/Trần Thị Lo|lo@dan/);
    }
    expect(await approve()).toBe(303);
  });

  it("that names no facts is answered at a look, with all others, and read by nobody else", async () => {
    const people = ["a", "b", "c"].map((name) => `${name}@dan.example`);
    for (const email of people) expect(await object({ email, what: `Đồ ${email}` })).toBe("sent");
    await answer({ shown: "2", finding: "vague" });
    expect(isFrozen(await world.nomination(1))).toBe(true);
    await answer({ shown: "1", finding: "vague", all: "yes" });
    expect(isFrozen(await world.nomination(1))).toBe(false);
    expect(
      told("objection-answered")
        .map(({ to }) => to.email)
        .toSorted(),
    ).toEqual(people);
    const text = await looked("hoa");
    expect(text).toContain("không nêu sự việc cụ thể");
    expect(text).not.toContain("@dan.example");
    expect((await answer()).statuses.join()).toContain("Không còn ý kiến nào chờ trả lời");
  });

  it("stands in the desk’s mail of the day when it is new, and again when it waits too long", async () => {
    world.setNow("2022-10-10T09:00:00.000Z");
    await object();
    const remind = async (day: number) => {
      world.setNow(`2022-10-${day}T02:00:00.000Z`);
      await sweepDeadlines(world)();
      return told("daily").filter(({ text }) => text.includes("Trả lời ý kiến phản đối: 1 hồ sơ"))
        .length;
    };
    expect([await remind(11), await remind(12), await remind(12), await remind(13)]).toEqual([
      1, 2, 2, 3,
    ]);
    await answer({ shown: "1", finding: "vague" });
    expect(await remind(14)).toBe(3);
  });

  it("can be answered when its nomination has ended", async () => {
    await object();
    const before = await world.nomination(1);
    await world.nominations.save({
      before,
      after: { ...before, state: "closed", ending: "withdrawn" },
      events: [],
    });
    expect(await published()).toContain("Hiện không có đề nghị nào");
    await answer({ shown: "1", finding: "vague" });
    expect(told("objection-answered")).toHaveLength(1);
    expect(await world.nomination(1)).toMatchObject({ state: "closed", ending: "withdrawn" });
  });

  it("comes from one address for a few nominees an hour", async () => {
    const said: (string | undefined)[] = [];
    for (let number = 2; number < 8; number += 1) {
      await world.nominate(number, appraised("appraisal", "council-vote", "decision"));
      said.push(await object({}, number));
    }
    expect(said).toEqual([...Array.from({ length: 5 }, () => "sent"), undefined]);
    expect((await world.nomination(7)).objected).toBeUndefined();
  });
});
