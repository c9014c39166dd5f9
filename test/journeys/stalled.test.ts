import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "vitest";
import { deskWords } from "../../functions/desk/board/desk.messages.ts";
import { stallWords } from "../../functions/desk/board/stalls.messages.ts";
import { manifest } from "../../functions/manifest.ts";
import { cast } from "../../infra/local/demo/cast.ts";
import { mailsTo } from "../../infra/local/demo/mailbox.ts";
import { reviewByMail } from "../../infra/local/demo/reviews.ts";
import { signedIn, type Form, until } from "../../infra/local/demo/visitor.ts";
import { openSession, type SessionPlan } from "../../infra/local/demo/vote.ts";
import { RegistryFile } from "../../schemas/registry-file.ts";
import { aSeason, type Season } from "./a-season.ts";
import { post, reviewLink } from "./by-hand.ts";
import { nominated, type Nominated } from "./nominated.ts";

const hour = 3_600_000;
const day = 24 * hour;
const reviewer = cast.reviewerIn["Gia Lai"];
let season: Season;

beforeAll(async () => {
  season = await aSeason();
}, 300_000);
afterAll(() => season[Symbol.asyncDispose]());

const at = (path: string) => (form: Form) => new URL(form.action).pathname === path;

const demoPeople = RegistryFile.parse(
  JSON.parse(readFileSync("infra/local/demo/data/registry.json", "utf8")),
).people;
const personOf = (address: string) => demoPeople.find(({ email }) => email === address)?.id;

/** What the board says of a nomination among those that have stalled; nothing where it is not there. */
const saysOf = async ({ name }: Pick<Nominated, "name">, on = season): Promise<string> => {
  const { text } = await (await signedIn(on.url, cast.desk)).open("/desk");
  const [, stalled = ""] = text.split(stallWords.vi.title);
  const [rows = ""] = stalled.split(deskWords.vi.all);
  return rows.split("\nChọn ").find((row) => row.startsWith(name)) ?? "";
};
const remind = async ({ id }: Nominated) => {
  const desk = await signedIn(season.url, cast.desk);
  const told = await desk.send(await desk.open("/desk"), at(`/desk/nominations/${id}/remind`));
  expect(told.text).toContain("Đã nhắc");
};
const reviewBy = async (address: string, { name }: Nominated, fields: Record<string, string>) => {
  const link = await reviewLink(season.url, address, name);
  expect((await post(link, fields)).status).toBe(303);
  await season.settled();
};

it("tells what is overdue, what was begun and left, and what waits for an opinion, until whoever is reminded has answered", async () => {
  const late = await nominated(season, { person: "Rơ Châm Muộn" });
  const begun = await nominated(season, { person: "Siu Dở Dang" });
  const asked = await nominated(season, { person: "Ksor Chờ Thuế" });
  expect(await saysOf(late)).toBe("");
  const ask = async ({ name }: Nominated, fields: Record<string, string>) => {
    const link = await reviewLink(season.url, reviewer, name);
    expect((await post(`${link}/questions`, fields)).status).toBe(303);
  };
  await ask(begun, { question: "Doanh thu năm 2021 là bao nhiêu?" });
  const officer = await signedIn(season.url, begun.officer);
  const path = `/nominations/${begun.id}/questions`;
  await officer.send(await officer.open(path), at(path), { "answer-1": "2 tỷ đồng." });
  const office = "thue@chu-se.example";
  await ask(asked, {
    whom: "office",
    office: "Chi cục Thuế Chư Sê",
    email: office,
    question: "Đơn vị còn nợ thuế không?",
    until: "2022-10-20",
  });

  await season.pass(hour);
  expect(await saysOf(asked)).toContain("Đang chờ ý kiến của Chi cục Thuế Chư Sê");
  await remind(asked);
  expect(await saysOf(asked)).toBe("");
  const [again] = await mailsTo(season.url, office);
  expect(again?.subject).toContain("Nhắc: xin ý kiến trước 20/10/2022: Ksor Chờ Thuế");
  const [place = ""] = /\/office\/[\w-]{43}/.exec(again?.text ?? "") ?? [];
  const signer = { name: "Trần Văn Thuế", position: "Chi cục trưởng" };
  const answer = await post(season.url + place, { verdict: "clear", ...signer });
  expect(answer.status).toBe(303);

  await season.pass(3 * day);
  expect(await saysOf(begun)).toContain("Đã bắt đầu làm rồi dừng lại");
  expect(await saysOf(late)).toBe("");
  await remind(begun);
  expect(await saysOf(begun)).toBe("");
  await reviewBy(reviewer, begun, { answer: "approve" });

  await season.pass(14 * day);
  for (const one of [late, asked]) expect(await saysOf(one)).toContain("Quá hạn trả lời");
  await remind(late);
  expect(await saysOf(late)).toBe("");
  await season.pass(hour);
  expect(await saysOf(late)).toBe("");
  await reviewBy(reviewer, late, { answer: "approve" });
  await season.pass(4 * day);
  for (const one of [late, begun]) expect(await saysOf(one)).toBe("");
  expect(await saysOf(asked)).toContain("Quá hạn");
});

it("tells where nobody may answer, and who can be found for it", async () => {
  await using other = await aSeason();
  const { url } = other;
  const desk = await signedIn(url, cast.desk);
  const give = async (one: Nominated) => {
    const path = `/desk/nominations/${one.id}/reassign`;
    const board = await desk.open("/desk");
    expect(board.links.map(({ href }) => href)).toContain(url + path);
    await desk.send(await desk.open(path), at(path), {
      to: "desk@lien-minh-htx-viet-nam",
      reason: "Không có ai khác.",
    });
    await other.pass(hour);
    expect(await saysOf(one, other)).toBe("");
  };
  const seat = { role: "reviewer", from: "2021-01-01" };
  await other.invoke("LoadRegistry", {
    roles: [
      // Nobody reviews for Đắk Nông any more, and in Lâm Đồng somebody who speaks for the unit.
      {
        ...seat,
        organisationId: "lien-minh-htx-dak-nong",
        until: "2022-09-30",
        personId: personOf(cast.reviewerIn["Đắk Nông"]),
      },
      {
        ...seat,
        role: "officer",
        organisationId: "htx-dan-len-quy-anh",
        personId: personOf(cast.reviewerIn["Lâm Đồng"]),
      },
    ],
  });
  const vacant = await nominated(other, { nominee: "htx-cong-bang-thuan-an", person: "Điểu Chờ" });
  const flags = { season: "co-thi-dua-2022", award: "FLAG_VCA" } as const;
  const own = await nominated(other, { ...flags, nominee: "htx-dan-len-quy-anh" });
  await other.pass(hour);
  expect(await saysOf(vacant, other)).toContain("Nơi đang giữ chưa có ai phụ trách");
  expect(await saysOf(own, other)).toContain("Người đang giữ không được tự thẩm định");
  const administrator = await signedIn(url, "quantri@lmhtxvn.example");
  const { links } = await administrator.open("/desk");
  const [appoint] = links.filter(({ text }) => text.startsWith("Ghi người phụ trách"));
  const form = await administrator.open(appoint?.href ?? "");
  expect(form.forms.some(({ fields }) => fields.getAll("role").includes("reviewer"))).toBe(true);
  await give(vacant);
  await give(own);

  // Gia Lai is left out of its cluster.
  const cluster = "/registry/clusters/2022/tay-nguyen";
  const all = ["kon-tum", "dak-lak", "dak-nong", "lam-dong", "gia-lai"].map(
    (province) => `lien-minh-htx-${province}`,
  );
  const setUp = async (members: readonly string[]) => {
    const filled = { members, leader: members[0] ?? "", deputy: "" };
    const told = await desk.send(await desk.open(cluster), at(cluster), filled);
    expect(told.status).toBe(200);
  };
  await setUp(all.slice(0, 4));
  const flag = await nominated(other, flags);
  await reviewByMail(url, reviewer, flag.name, { answer: "approve" });
  await other.pass(hour);
  expect(await saysOf(flag, other)).toContain("Đơn vị chưa thuộc cụm thi đua nào");
  expect(await saysOf(flag, other)).toContain("Xếp cụm");
  await setUp(all);
  await other.pass(hour);
  expect(await saysOf(flag, other)).toBe("");
});

/** Waits until so many mails came back, and that was noted. */
const cameBack = async (count: number) => {
  await until("mails that came back", async () => {
    const mails = (await season.items("work")).filter(({ state }) => state === "bounced");
    return mails.length >= count ? true : undefined;
  });
  await season.settled();
};

const council: Omit<SessionPlan, "candidates"> = {
  season: "bang-khen-2022",
  body: "council",
  opener: cast.desk,
  note: "",
  title: "Hội đồng xét Bằng khen",
  date: "2022-11-25",
  time: "17:00",
};

it("tells whom no mail has reached, and when a vote will lack its quorum for that, until they are reached", async () => {
  const one = await nominated(season, { season: "bang-khen-2022", person: "Siu Hội Đồng" });
  const loadPeople = async (prefix: string, people: readonly string[]) => {
    const changed = demoPeople
      .filter(({ email }) => people.includes(email))
      .map((person) => ({ ...person, email: `${prefix}${person.email}` }));
    await season.invoke("LoadRegistry", { people: changed });
  };
  await loadPeople("bounce-", [reviewer]);
  await remind(one);
  await cameBack(1);
  await season.pass(hour);
  expect(await saysOf(one)).toContain("Thư chưa tới Rơ Châm Thị Duyệt");
  expect(await saysOf(one)).toContain("Người quản trị danh bạ sửa được địa chỉ thư");
  await loadPeople("", [reviewer]);
  await remind(one);
  await season.pass(hour);
  expect(await saysOf(one)).toBe("");

  await reviewBy(reviewer, one, { answer: "approve" });
  await reviewBy(cast.desk, one, { answer: "approve", score: "90" });
  // Of eleven members eight make a quorum.
  const four = cast.council.slice(0, 4);
  await loadPeople("bounce-", four);
  await openSession(season.url, { ...council, candidates: [one.name] });
  await cameBack(5);
  await season.pass(hour);
  expect(await saysOf(one)).toMatch(
    /Phiên bỏ phiếu sẽ thiếu người: thư mời chưa tới .*Phạm Văn Nhất/,
  );
  expect(await saysOf(one)).toContain("Mở phiên để gia hạn");

  // One of them is reached at another address, which a second person confirms.
  const path = "/registry/people/p-hoi-dong-01";
  const administrator = await signedIn(season.url, "quantri@lmhtxvn.example");
  const proposed = await administrator.send(await administrator.open(path), at(path), {
    email: "pham-van-nhat@lmhtxvn.example",
    reason: "Địa chỉ cũ không nhận thư.",
  });
  expect(proposed.status).toBe(200);
  const mails = await mailsTo(season.url, "");
  const [agree = ""] = mails.flatMap(({ text }) => /\/seat\/[\w-]{43}/.exec(text)?.[0] ?? []);
  await post(`${season.url}${agree}`, { answer: "agreed" });
  await season.settled();
  await season.pass(hour);
  expect(await saysOf(one)).toBe("");

  // Nobody votes. The closing is moved twice for those who were not reached.
  await loadPeople("", four.slice(1));
  await season.pass(45 * day);
  expect(await saysOf(one)).toContain("Phiên bỏ phiếu không đủ người, nên chưa quyết định gì");
  const desk = await signedIn(season.url, cast.desk);
  const { links } = await desk.open("/desk");
  const again = links.find(({ text }) => text.startsWith("Mở phiên mới"));
  expect((await desk.open(again?.href ?? "")).text).toContain(one.name);
  const next = { ...council, title: "Hội đồng xét lại", date: "2022-12-30" };
  await openSession(season.url, { ...next, candidates: [one.name] });
  await season.pass(hour);
  expect(await saysOf(one)).toBe("");
});

it("tells what the system cannot move on by itself, and the button moves it on", async () => {
  const { NominationActs, SweepDeadlines } = manifest;
  const { "GET|POST /desk/several": several, ...routes } = NominationActs.routes;
  const cannot = { machines: ["look"] } as const;
  await using broken = await aSeason({
    functions: {
      ...manifest,
      NominationActs: {
        ...NominationActs,
        routes,
        grants: { ...NominationActs.grants, ...cannot },
      },
      SweepDeadlines: { ...SweepDeadlines, grants: { ...SweepDeadlines.grants, ...cannot } },
      HelpSeveral: { ...NominationActs, routes: { "GET|POST /desk/several": several } },
    },
  });
  const one = await nominated(broken, { person: "Kpă Lạc Lối" });
  await broken.pass(hour);
  expect(await saysOf(one, broken)).toContain("Hệ thống không tự đưa hồ sơ đi tiếp được");
  const desk = await signedIn(broken.url, cast.desk);
  const run = (form: Form) =>
    at("/desk/several")(form) && (form.fields.get("n") ?? "").startsWith(one.id);
  const told = await desk.send(await desk.open("/desk"), run, { act: "run" });
  expect(told.text).toContain("Đã xử lý 1 hồ sơ");
  await broken.settled();
  expect(await saysOf(one, broken)).toBe("");
  expect(await reviewLink(broken.url, reviewer, one.name)).toContain("/review/");
});
