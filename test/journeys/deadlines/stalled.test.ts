// @module-tag long

import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "vitest";
import { manifest } from "#functions/manifest.ts";
import { signedInBrowser, type Form, pollUntil } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { openSession, type SessionPlan } from "#infra/scenarios/demo/steps/vote.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { openBoardPages } from "#test/support/board-pages.ts";
import { createSubmittedNomination, type TestNomination } from "../support/create-nomination.ts";
import { postForm, waitForReviewUrl } from "../support/http-helpers.ts";
import { startSeasonHost, type SeasonHost } from "../support/season-host.ts";

const hour = 3_600_000;
const day = 24 * hour;
const reviewer = demoUsers.reviewerIn["Gia Lai"];
let season: SeasonHost;

beforeAll(async () => {
  season = await startSeasonHost();
});
afterAll(() => season[Symbol.asyncDispose]());

const postsTo = (path: string) => (form: Form) => new URL(form.action).pathname === path;

const demoPeople = RegistryFile.parse(
  JSON.parse(readFileSync("infra/scenarios/demo/data/registry.json", "utf8")),
).people;
const personOf = (address: string) => demoPeople.find(({ email }) => email === address)?.id;

/** Returns what the opened board says of a nomination that is late or stalled, and otherwise "". */
const stalledRow = async ({ name }: Pick<TestNomination, "name">, on = season): Promise<string> => {
  const desk = await signedInBrowser(on.url, demoUsers.desk);
  const pages = await openBoardPages(async (path) => (await desk.open(path)).html);
  const texts = pages.flatMap((page) => {
    const readText = (selector: string) => page.querySelectorAll(selector).map((one) => one.structuredText);
    if (page.querySelector(".named")) return readText(".stalled tbody").filter((group) => group.includes(name));
    const named = readText(".cause").filter((cause) => cause.includes(name));
    const row = readText("tbody tr").find((one) => one.includes(name)) ?? "";
    const isStalled =
      named.length > 0 || row.includes("Quá hạn") || /chưa có ai phụ trách|Thư chưa tới/u.test(page.text);
    return row !== "" && isStalled ? [row, ...readText(".cause")] : named;
  });
  return texts.join("\n");
};
const remind = async ({ id }: TestNomination) => {
  const desk = await signedInBrowser(season.url, demoUsers.desk);
  const trace = await desk.open(`/nominations/${id}`);
  const page = await desk.send(trace, postsTo(`/desk/nominations/${id}/remind`));
  expect(page.text).toContain("Thư nhắc đang được gửi");
};
const reviewBy = async (address: string, { name }: TestNomination, fields: Record<string, string>) => {
  const link = await waitForReviewUrl(season.url, address, name);
  expect((await postForm(link, fields)).status).toBe(303);
  await season.settled();
};

it("lists nominations that are overdue, abandoned or awaiting an opinion, until they are answered", async () => {
  const late = await createSubmittedNomination(season, { person: "Rơ Châm Muộn" });
  const begun = await createSubmittedNomination(season, { person: "Siu Dở Dang" });
  const asked = await createSubmittedNomination(season, { person: "Ksor Chờ Thuế" });
  expect(await stalledRow(late)).toBe("");
  const ask = async ({ name }: TestNomination, fields: Record<string, string>) => {
    const link = await waitForReviewUrl(season.url, reviewer, name);
    expect((await postForm(`${link}/questions`, fields)).status).toBe(303);
    await season.settled();
  };
  await ask(begun, { question: "Doanh thu năm 2021 là bao nhiêu?" });
  const officer = await signedInBrowser(season.url, begun.officer);
  const path = `/nominations/${begun.id}/questions`;
  await officer.send(await officer.open(path), postsTo(path), { "answer-1": "2 tỷ đồng." });
  const office = "thue@chu-se.example";
  await ask(asked, {
    whom: "office",
    office: "Chi cục Thuế Chư Sê",
    email: office,
    question: "Đơn vị còn nợ thuế không?",
    until: "2022-10-20",
  });

  expect(await stalledRow(asked)).toContain("Đang chờ ý kiến của Chi cục Thuế Chư Sê");
  await remind(asked);
  expect(await stalledRow(asked)).toContain("Đã nhắc");
  const [again] = await fetchEmailsTo(season.url, office);
  expect(again?.subject).toContain("Nhắc: xin ý kiến, hạn 20/10/2022: Ksor Chờ Thuế");
  const [place = ""] = /\/office\/[\w-]{43}/.exec(again?.text ?? "") ?? [];
  const signer = { name: "Trần Văn Thuế", position: "Chi cục trưởng" };
  const answer = await postForm(season.url + place, { verdict: "clear", ...signer });
  expect(answer.status).toBe(303);

  await season.advanceTime(3 * day);
  expect(await stalledRow(begun)).toContain("Đang làm dở, chưa hoàn thành");
  expect(await stalledRow(late)).toBe("");
  await remind(begun);
  expect(await stalledRow(begun)).toContain("Đã nhắc");
  await reviewBy(reviewer, begun, { answer: "approve" });

  await season.advanceTime(5 * day);
  for (const one of [late, asked]) expect(await stalledRow(one)).toContain("Tỉnh chưa thẩm định");
  await remind(late);
  expect(await stalledRow(late)).toContain("Đã nhắc");
  await season.advanceTime(hour);
  expect(await stalledRow(late)).toContain("Đã nhắc");
  await reviewBy(reviewer, late, { answer: "approve" });
  await season.advanceTime(4 * day);
  for (const one of [late, begun]) expect(await stalledRow(one)).toBe("");
  expect(await stalledRow(asked)).toContain("chưa thẩm định");
});

it("lists nominations with no eligible holder and offers a way to assign one", async () => {
  await using other = await startSeasonHost();
  const { url } = other;
  const desk = await signedInBrowser(url, demoUsers.desk);
  const reassignToDesk = async (one: TestNomination) => {
    const path = `/desk/nominations/${one.id}/reassign`;
    const board = await desk.open("/desk");
    const offers = board.links.filter(({ text }) => text.startsWith("Chuyển nơi khác thẩm định"));
    const pages = await Promise.all(offers.map(({ href }) => desk.open(href)));
    expect(pages.some(({ text }) => text.includes(one.name))).toBe(true);
    await desk.send(await desk.open(path), postsTo(path), {
      to: "desk@lien-minh-htx-viet-nam",
      reason: "Không có ai khác.",
    });
    await other.advanceTime(hour);
    expect(await stalledRow(one, other)).toBe("");
  };
  const seat = { role: "reviewer", from: "2021-01-01" };
  await other.invoke("LoadRegistry", {
    roles: [
      // Đắk Nông has no reviewer, and Lâm Đồng's reviewer is also the nominee's officer.
      {
        ...seat,
        organisationId: "lien-minh-htx-dak-nong",
        until: "2022-09-30",
        personId: personOf(demoUsers.reviewerIn["Đắk Nông"]),
      },
      {
        ...seat,
        role: "officer",
        organisationId: "htx-dan-len-quy-anh",
        personId: personOf(demoUsers.reviewerIn["Lâm Đồng"]),
      },
    ],
  });
  const vacant = await createSubmittedNomination(other, {
    nominee: "htx-cong-bang-thuan-an",
    person: "Điểu Chờ",
  });
  const flags = { season: "co-thi-dua-2022", award: "FLAG_VCA" } as const;
  const own = await createSubmittedNomination(other, { ...flags, nominee: "htx-dan-len-quy-anh" });
  await other.advanceTime(hour);
  expect(await stalledRow(vacant, other)).toContain("Nơi đang giữ chưa có ai phụ trách");
  expect(await stalledRow(own, other)).toContain("Người đang giữ không được tự thẩm định");
  const administrator = await signedInBrowser(url, "quantri@lmhtxvn.example");
  const { links } = await administrator.open("/desk");
  const [appoint] = links.filter(({ text }) => text.startsWith("Ghi người phụ trách"));
  const form = await administrator.open(appoint?.href ?? "");
  expect(form.forms.some(({ fields }) => fields.getAll("role").includes("reviewer"))).toBe(true);
  await reassignToDesk(vacant);
  await reassignToDesk(own);

  // Gia Lai is left out of its cluster.
  const cluster = "/registry/clusters/2022/tay-nguyen";
  const all = ["kon-tum", "dak-lak", "dak-nong", "lam-dong", "gia-lai"].map((province) => `lien-minh-htx-${province}`);
  const setUp = async (members: readonly string[]) => {
    const filled = { members, leader: members[0] ?? "", deputy: "" };
    const page = await desk.send(await desk.open(cluster), postsTo(cluster), filled);
    expect(page.status).toBe(200);
  };
  await setUp(all.slice(0, 4));
  const flag = await createSubmittedNomination(other, flags);
  await reviewByMail(url, reviewer, flag.name, { answer: "approve" });
  await other.advanceTime(hour);
  expect(await stalledRow(flag, other)).toContain("Đơn vị chưa thuộc cụm thi đua nào");
  expect(await stalledRow(flag, other)).toContain("Xếp cụm");
  await setUp(all);
  await other.advanceTime(hour);
  expect(await stalledRow(flag, other)).toBe("");
});

/** Waits until `count` emails are recorded as bounced. */
const waitForBounces = async (count: number) => {
  await pollUntil("mails that came back", async () => {
    const mails = (await season.items("work")).filter(({ state }) => state === "bounced");
    return mails.length >= count ? true : undefined;
  });
  await season.settled();
};

const council: Omit<SessionPlan, "candidates"> = {
  season: "bang-khen-2022",
  body: "council",
  opener: demoUsers.desk,
  note: "",
  title: "Hội đồng xét Bằng khen",
  date: "2022-10-21",
  time: "17:00",
};

it("lists bounced emails and the quorum they put at risk, until the recipients are reached", async () => {
  const one = await createSubmittedNomination(season, {
    season: "bang-khen-2022",
    person: "Siu Hội Đồng",
  });
  const loadPeople = async (prefix: string, people: readonly string[]) => {
    const changed = demoPeople
      .filter(({ email }) => people.includes(email))
      .map((person) => ({ ...person, email: `${prefix}${person.email}` }));
    await season.invoke("LoadRegistry", { people: changed });
  };
  await loadPeople("bounce-", [reviewer]);
  await remind(one);
  await waitForBounces(1);
  await season.advanceTime(hour);
  expect(await stalledRow(one)).toContain("Thư chưa tới Rơ Châm Thị Duyệt");
  expect(await stalledRow(one)).toContain("Người quản trị danh bạ sửa được địa chỉ thư");
  await loadPeople("", [reviewer]);
  await remind(one);
  await season.advanceTime(hour);
  expect(await stalledRow(one)).toBe("");

  await reviewBy(reviewer, one, { answer: "approve" });
  await reviewBy(demoUsers.desk, one, { answer: "approve", score: "90" });
  // The quorum is eight of eleven members.
  const four = demoUsers.council.slice(0, 4);
  await loadPeople("bounce-", four);
  await openSession(season.url, { ...council, candidates: [one.name] });
  await waitForBounces(5);
  await season.advanceTime(hour);
  expect(await stalledRow(one)).toMatch(/Phiên bỏ phiếu sẽ thiếu người: thư mời chưa tới .*Phạm Văn Nhất/);
  expect(await stalledRow(one)).toContain("Gia hạn phiên bỏ phiếu");

  // One member gets a new address, which a second person approves.
  const path = "/registry/people/p-hoi-dong-01";
  const administrator = await signedInBrowser(season.url, "quantri@lmhtxvn.example");
  const proposed = await administrator.send(await administrator.open(path), postsTo(path), {
    email: "pham-van-nhat@lmhtxvn.example",
    reason: "Địa chỉ cũ không nhận thư.",
  });
  expect(proposed.status).toBe(200);
  const mails = await fetchEmailsTo(season.url, "");
  const [agree = ""] = mails.flatMap(({ text }) => /\/seat\/[\w-]{43}/.exec(text)?.[0] ?? []);
  await postForm(`${season.url}${agree}`, { answer: "agreed" });
  await season.settled();
  await season.advanceTime(hour);
  expect(await stalledRow(one)).toBe("");

  // No member votes. The session is extended twice for those who were not reached.
  await loadPeople("", four.slice(1));
  const afterLastExtensionMs = Date.parse("2022-11-03T13:30:00+07:00");
  await season.advanceTime(afterLastExtensionMs - season.clock.now());
  expect(await stalledRow(one)).toContain("Còn thiếu phiếu của thành viên, nên phiên chưa quyết định gì về hồ sơ này");
  const desk = await signedInBrowser(season.url, demoUsers.desk);
  const { links } = await desk.open("/desk");
  const again = links.find(({ text }) => text.startsWith("Mở phiên mới"));
  expect((await desk.open(again?.href ?? "")).text).toContain(one.name);
  const next = { ...council, title: "Hội đồng xét lại", date: "2022-12-30" };
  await openSession(season.url, { ...next, candidates: [one.name] });
  await season.advanceTime(hour);
  expect(await stalledRow(one)).toBe("");
});

it("lists a nomination whose workflow cannot start, and the desk's button starts it", async () => {
  const { EditNominations, SweepDeadlines } = manifest;
  const { "GET|POST /desk/several": several, ...routes } = EditNominations.routes;
  const readOnlyWorkflows = { machines: ["describe"] } as const;
  await using broken = await startSeasonHost({
    functions: {
      ...manifest,
      EditNominations: {
        ...EditNominations,
        routes,
        grants: { ...EditNominations.grants, ...readOnlyWorkflows },
      },
      SweepDeadlines: {
        ...SweepDeadlines,
        grants: { ...SweepDeadlines.grants, ...readOnlyWorkflows },
      },
      HelpSeveral: { ...EditNominations, routes: { "GET|POST /desk/several": several } },
    },
  });
  const one = await createSubmittedNomination(broken, { person: "Kpă Lạc Lối" });
  await broken.advanceTime(hour);
  expect(await stalledRow(one, broken)).toContain("Hệ thống không tự chuyển bước được cho hồ sơ");
  const desk = await signedInBrowser(broken.url, demoUsers.desk);
  const run = (form: Form) => postsTo("/desk/several")(form) && (form.fields.get("n") ?? "").startsWith(one.id);
  const page = await desk.send(await desk.open("/desk"), run, { act: "run" });
  expect(page.text).toContain("Đã cho xử lý tiếp");
  await broken.settled();
  expect(await stalledRow(one, broken)).toBe("");
  expect(await waitForReviewUrl(broken.url, reviewer, one.name)).toContain("/review/");
});
