// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { SessionResponse, showSession as showSessionJson } from "#functions/api/show-session.ts";
import { Forbidden, NotFound } from "#functions/platform/pure/errors.ts";
import { printMinutes } from "#functions/votes/minutes/print-minutes.handler.ts";
import { openSessionRoute } from "#functions/votes/session/open/open-session.handler.ts";
import { listSessions } from "#functions/votes/session/view/list-sessions.handler.ts";
import { showSession } from "#functions/votes/session/view/show-session.handler.ts";
import type { MinutesDocument } from "#schemas/documents/minutes-document.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { agreeTo, voteFixture } from "../../vote-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
const id = (number: number) => anId("n", number);
const day = "2022-10-10";

beforeAll(async () => {
  deps = await voteFixture();
  await deps.nominate(1, "kon-tum");
  await deps.nominate(2, "gia-lai");
});
afterAll(() => deps.close());

const requestAs = async (personId: string, path: string, fields?: [string, string][]) => {
  const person = (await deps.registry.findPerson(personId))!;
  const viewer = { person, seats: await deps.registry.listSeatsByPerson(personId, day) };
  const { pathname, searchParams } = new URL(path, "https://suyton.example");
  return {
    method: fields ? ("POST" as const) : ("GET" as const),
    path,
    query: searchParams,
    params: { id: pathname.split("/")[2] ?? "" },
    form: new URLSearchParams(fields ?? []),
    viewer,
    pageContext: { language: "vi" as const, path, viewer, csrfToken: "nonce", mock: true },
  };
};

const newSession = async (personId: string, body: string, fields?: [string, string][]) =>
  openSessionRoute(deps, await requestAs(personId, `/sessions/new?season=nam-2022&body=${body}`, fields));

const showSessionAs = async (personId: string, path: string) => showSession(deps, await requestAs(personId, path));
const printMinutesAs = async (personId: string) =>
  printMinutes(deps, await requestAs(personId, `/sessions/${anId("s", 1)}`));

const fetchSessionAs = async (personId: string) => {
  const { viewer } = await requestAs(personId, "/");
  const input = { params: { id: anId("s", 1) }, viewer: () => Promise.resolve(viewer) };
  const result = await showSessionJson(deps).serve(input);
  if (result.outcome !== "answered") throw new Error(result.outcome);
  return SessionResponse.parse(result.answer);
};

const form = (overrides: Record<string, string> = {}, nominations = [1, 2]): [string, string][] => [
  ...Object.entries({
    id: anId("s", 1),
    title: "Bình xét Cờ",
    note: "Đọc kỹ hồ sơ",
    agenda: "Thông qua danh sách\nBỏ phiếu",
    date: "2022-10-16",
    time: "17h00",
    ...overrides,
  }),
  ...nominations.map((number): [string, string] => ["nominations", id(number)]),
];

const failNoHolder = (): never => {
  throw new Error("nobody holds the seat");
};

describe("one session, in order", { shuffle: false }, () => {
  describe("the form that opens a session", () => {
    it("is open to the cluster's leader, and to the desk for a council session", async () => {
      expect((await newSession("an-lam-dong", "cluster")).status).toBe(200);
      expect((await newSession("desk", "council")).status).toBe(200);
      await expect(newSession("an-kon-tum", "cluster")).rejects.toThrow(Forbidden);
      await expect(newSession("an-lam-dong", "council")).rejects.toThrow(Forbidden);
      await expect(newSession("desk", "cluster")).rejects.toThrow(Forbidden);
    });

    it("preselects every waiting nomination and lists its recusals", async () => {
      const page = String((await newSession("an-lam-dong", "cluster")).body);
      for (const number of [1, 2]) expect(page).toContain(`value="${id(number)}" checked`);
      expect(page).toMatch(/An kon-tum<\/th><td[^>]*>HTX kon-tum/);
      expect(page).toContain("ít nhất 4 trên 5 người được mời bỏ phiếu");
      // Five days later is a Saturday.
      expect(page).toContain('value="17/10/2022"');
    });

    it.each([
      [{ opensDate: "2022-10-12" }, ["#opensTime"]],
      [{ opensTime: "08:00" }, ["#opensDate"]],
      [{ opensDate: "x", opensTime: "x", date: "x" }, ["#date", "#opensDate", "#opensTime"]],
      [{ opensDate: "2022-10-09", opensTime: "08:00", date: "2099-01-01" }, ["#date", "#opensDate"]],
    ])("lists the errors of %o at their fields, in the page's order", async (changes, fields) => {
      const { links } = parsePage(await newSession("an-lam-dong", "cluster", form(changes)));
      expect(links.map(({ href }) => href).filter((href) => /^#(?:date|opens)/u.test(href))).toEqual(fields);
    });

    it.each([
      ["nothing is ticked", form({}, []), "Chọn ít nhất một đề nghị"],
      ["it would close in the past", form({ date: "2022-10-09" }), "Giờ đóng phải sau giờ mở"],
      ["it would close too far in the future", form({ date: "2099-01-01" }), "nhiều nhất 60 ngày"],
      ["it would open yesterday", form({ opensDate: "2022-10-09", opensTime: "8h00" }), "đã qua"],
      ["it opens on a day without a time", form({ opensDate: "2022-10-12" }), "Cần cả ngày và giờ mở"],
      [
        "it would close before it opens",
        form({ opensDate: "2022-10-16", opensTime: "17:00" }),
        "Giờ đóng phải sau giờ mở",
      ],
      ["the agenda is too long", form({ agenda: "Một việc\n".repeat(21) }), "dài hơn 20 dòng"],
      ["the time cannot be read", form({ time: "chiều" }), "Ghi “Giờ đóng phiên” là một giờ trong ngày"],
      ["it has no name", form({ title: "  " }), "Cần tên phiên"],
      ["a nomination is not awaiting the vote", form({}, [1, 9]), "không còn chờ bình xét"],
    ])("is redisplayed with the error and the input when %s", async (_when, fields, reason) => {
      const { status, body } = await newSession("an-lam-dong", "cluster", fields);
      expect(status).toBe(422);
      expect(body).toContain(reason);
      expect(body).toContain("Đọc kỹ hồ sơ");
      expect(body).toContain(fields.find(([name]) => name === "agenda")?.[1].split("\n")[0]);
      expect(body).toContain(`name="id" value="${anId("s", 1)}"`);
      expect(await deps.sessions.find(anId("s", 1))).toBeUndefined();
    });

    it("excludes ineligible nominations with the reason and proceeds with the rest", async () => {
      const fixture = await voteFixture();
      await fixture.nominate(1, "kon-tum");
      const published = { from: "2022-10-09T01:00:00.000Z", until: "2022-10-19T16:59:59.999Z" };
      await fixture.nominate(2, "gia-lai", { published });
      const { registry } = fixture;
      for (const province of ["dak-lak", "dak-nong"]) {
        const seat = { role: "cluster-voter", organisationId: `lm-${province}` } as const;
        const [{ role, person } = failNoHolder()] = await registry.listSeatHolders(seat, day);
        const later = { ...role, from: "2022-12-01" };
        await registry.handOverSeat({ ...role, until: "2022-10-09" }, later, person);
      }
      await fixture.nominate(3, "dak-lak");
      const send = async (fields?: [string, string][]) =>
        openSessionRoute(fixture, await requestAs("an-lam-dong", "/sessions/new?season=nam-2022&body=cluster", fields));
      const blank = String((await send(form({}, [1, 2, 3]))).body);
      expect(blank).toContain("chỉ còn 2 người bỏ phiếu; cần ít nhất 3");
      expect(blank).toContain("19/10/2022");
      expect(blank.match(/name="nominations"/g)).toHaveLength(1);
      expect(blank).toContain(`value="${id(3)}" checked`);

      const stale = await send([...form({}, [1, 3]), ["step", "open"]]);
      expect(stale.status).toBe(422);
      expect(stale.body).toContain("Không đưa được vào danh sách: HTX kon-tum");
      expect(stale.body).toContain(`value="${id(3)}" checked`);
      expect((await send([...form({}, [3]), ["step", "open"]])).status).toBe(303);
      const next = String((await send()).body);
      expect(next).toContain("Đang ở trong danh sách của phiên khác: Bình xét Cờ.");
      expect(next).not.toContain('type="checkbox"');
      await fixture.close();
    });

    it("gives the whole list's quorum among those who would be invited", async () => {
      const fixture = await voteFixture();
      await fixture.nominate(1, "kon-tum");
      const request = await requestAs("an-lam-dong", "/sessions/new?season=nam-2022&body=cluster");
      const { body } = await openSessionRoute(fixture, request);
      await fixture.close();
      expect(body).toMatch(/5 thành viên\. Nếu chọn mọi đề nghị, [^.]*ít nhất 3 trên 4 người được mời/u);
    });

    it.each([
      ["votes", "kon-tum", "chỉ hủy được phiên khi chưa ai bỏ phiếu"],
      ["does not vote", "lam-dong", "chỉ hủy được phiên khi chưa kiểm phiếu"],
    ] as const)("tells an organiser who %s until when she can cancel", async (_, province, sentence) => {
      const fixture = await voteFixture();
      await fixture.nominate(1, province);
      const request = await requestAs("an-lam-dong", "/sessions/new?season=nam-2022&body=cluster", form({}, [1]));
      const { body } = await openSessionRoute(fixture, request);
      await fixture.close();
      expect(body).toContain(sentence);
    });

    it("labels a member's recusals, because a phone shows no column heads", async () => {
      const { body } = await newSession("an-lam-dong", "cluster");
      expect(body).toContain('<td data-label="Không bỏ phiếu cho">HTX kon-tum');
    });

    it("shows a preview before opening, and keeps all input on going back", async () => {
      const preview = await newSession("an-lam-dong", "cluster", form({}, [1]));
      const page = String(preview.body);
      expect(preview.status).toBe(200);
      for (const expectedText of [
        "4 thành viên được mời",
        "ít nhất 3 trên 4 người được mời bỏ phiếu",
        "Không được mời, vì có liên quan đến mọi đối tượng: An kon-tum.",
        "1 đối tượng · cần 3 trên 4 phiếu đồng ý",
        "Để lại phiên sau theo lựa chọn của ông/bà.",
        "HTX gia-lai",
        "Đạt khi từ 2/3 trở lên đồng ý",
        "Mức mặc định của hệ thống, chưa có quy định xác nhận.",
        "Cụm còn được đề nghị 2 Cờ",
      ]) {
        expect(page).toContain(expectedText);
      }
      expect(await deps.sessions.find(anId("s", 1))).toBeUndefined();
      expect(deps.started).toEqual([]);
      const back = await newSession("an-lam-dong", "cluster", [...form({}, [1]), ["step", "edit"]]);
      expect(back.status).toBe(200);
      expect(back.body).toContain(`value="${id(1)}" checked`);
      expect(back.body).not.toContain(`value="${id(2)}" checked`);
      expect(back.body).toContain("Thông qua danh sách\nBỏ phiếu");
    });

    it("opens one session when submitted twice, and redirects to it", async () => {
      const sent: [string, string][] = [...form(), ["step", "open"]];
      const once = await newSession("an-lam-dong", "cluster", sent);
      const twice = await newSession("an-lam-dong", "cluster", sent);
      for (const reply of [once, twice]) {
        expect([reply.status, reply.headers?.["location"]]).toEqual([303, `/sessions/${anId("s", 1)}`]);
      }
      expect(deps.started).toEqual([{ id: anId("s", 1), seconds: 550_800 }]);
      expect((await deps.loadSession(1)).agenda).toEqual(["Thông qua danh sách", "Bỏ phiếu"]);
    });
  });

  describe("the pages of a session", () => {
    it("show turnout, but neither who voted nor a result before the announcement", async () => {
      await deps.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken: "one" });
      await deps.cast("an-kon-tum", agreeTo(2));
      const page = String((await showSessionAs("an-gia-lai", `/sessions/${anId("s", 1)}`)).body);
      expect(page).toContain("1 trên 5");
      expect(page).not.toContain("An kon-tum");
      expect(page).not.toContain("Kết quả:");
      expect(page).toContain("Còn thiếu 3 phiếu: cần ít nhất 4 để có kết quả.");
      await expect(printMinutesAs("an-gia-lai")).rejects.toThrow(NotFound);
      const response = await fetchSessionAs("an-gia-lai");
      expect(response).toMatchObject({ state: "open", members: 5, turnout: { cast: 1, of: 5 } });
      expect(JSON.stringify(response)).not.toMatch(/result|agree|An kon-tum/u);
    });

    it("list bounced invitations only to the session's organiser", async () => {
      const path = `/sessions/${anId("s", 1)}`;
      const warning = "Thư chưa tới: An kon-tum";
      expect(String((await showSessionAs("an-lam-dong", path)).body)).not.toContain(warning);
      const invitation = deps.mails.find(({ kind, to }) => kind === "ballot-asked" && to.personId === "an-kon-tum");
      await deps.mailRecords.markBounced(invitation?.id ?? "");
      expect(String((await showSessionAs("an-lam-dong", path)).body)).toContain(warning);
      expect(String((await showSessionAs("an-gia-lai", path)).body)).not.toContain(warning);
    });

    it("are visible only to the body's members and the desk", async () => {
      expect((await showSessionAs("desk", `/sessions/${anId("s", 1)}`)).status).toBe(200);
      await expect(showSessionAs("council-2", `/sessions/${anId("s", 1)}`)).rejects.toThrow(NotFound);
      await expect(fetchSessionAs("council-2")).rejects.toThrow(NotFound);
      const list = async (person: string) =>
        String((await listSessions(deps, await requestAs(person, "/sessions"))).body);
      expect(await list("an-gia-lai")).toContain("Bình xét Cờ");
      expect(await list("council-2")).not.toContain("Bình xét Cờ");
      expect(await list("desk")).toContain("Bình xét Cờ");
      // Later seasons must not push this season's sessions off the list.
      const [season] = await deps.registry.listSeasons();
      const later = ["a", "b", "c"].map((id) => ({ ...season!, id, opens: "2099-01-01" }));
      await deps.registry.saveEdit(
        { seasons: later, campaigns: [] },
        { kind: "added", actor: { kind: "system" }, facts: {} },
      );
      expect(await list("desk")).toContain("Bình xét Cờ");
    });

    it("show all counts, every entry and the minutes after the announcement", async () => {
      await deps.cast("an-gia-lai", agreeTo(1));
      await deps.cast("an-dak-lak", agreeTo(1, 2));
      for (const voter of ["an-dak-nong", "an-lam-dong"]) {
        await deps.cast(voter, { ...agreeTo(1), [`choice-${id(2)}`]: "disagree" });
      }
      await deps.steps.tally({ sessionId: anId("s", 1), round: 1 });
      expect((await fetchSessionAs("desk")).result).toBeUndefined();
      await deps.steps.announce({ sessionId: anId("s", 1) });
      const page = String((await showSessionAs("desk", `/sessions/${anId("s", 1)}`)).body);
      expect(page).toContain("Đồng ý <strong>4</strong>");
      expect(page.match(/Xếp thứ \d+/g)).toEqual(["Xếp thứ 1"]);
      expect(page).toContain("Không đủ phiếu đồng ý.");
      expect(page).toContain("Mọi phiếu đều giống nhau đối với: HTX kon-tum");
      const { results } = await deps.loadSession(1);
      const { result } = await fetchSessionAs("desk");
      expect(result?.rounds).toMatchObject([{ present: 5, mayVote: 5, digest: results[0]!.digest }]);
      expect(result?.nominees).toMatchObject([
        { agree: 2, disagree: 2, outcome: "not-chosen" },
        { agree: 4, needed: 3, basis: 4, rank: 1, outcome: "chosen" },
      ]);
      expect(result?.nominees[0]?.sentence).toBe("Không đạt: 2/4 phiếu đồng ý, cần ít nhất 3.");
      const resultJson = JSON.stringify(result);
      for (const { code } of results[0]!.candidates.flatMap(({ entries }) => entries)) {
        expect(resultJson).not.toContain(code);
      }
      for (const { code } of results[0]!.candidates.flatMap(({ entries }) => entries)) {
        expect(page).toContain(code);
      }
      const pdf = await printMinutesAs("desk");
      expect(pdf.headers?.["content-type"]).toBe("application/pdf");
      expect(Buffer.from(pdf.body).subarray(0, 5).toString()).toBe("%PDF-");
    });

    it("keep the leader at the time of the session in the minutes after a change of leader", async () => {
      const printed: MinutesDocument[] = [];
      const print = async () => {
        const drawMinutes = (minutes: MinutesDocument) => {
          printed.push(minutes);
          return Promise.resolve(new Uint8Array());
        };
        const request = await requestAs("desk", `/sessions/${anId("s", 1)}`);
        await printMinutes({ ...deps, drawMinutes }, request);
      };
      await print();
      const cluster = (await deps.registry.findCluster("tay-nguyen", 2022))!;
      await deps.registry.saveEdit(
        { clusters: [{ ...cluster, leader: "lm-gia-lai" }] },
        { kind: "corrected", actor: { kind: "system" }, facts: {} },
      );
      await print();
      expect(JSON.stringify(printed[0])).toContain("An lam-dong");
      expect(printed[1]).toEqual(printed[0]);
    });
  });
});
