// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, describe, expect, it } from "vitest";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { TasksPage } from "#functions/home/home.page.tsx";
import { loadHome } from "#functions/home/load-home.ts";
import { watchOperation } from "#functions/jobs/watch-operation.handler.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { followUpOnHandOver, handOverSeat } from "#functions/registry/seats/hand-over/hand-over-seat.ts";
import { showSeason } from "#functions/reports/season/show-season.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { nameDeputyRoute } from "#functions/votes/ballot/deputy/name-deputy.handler.ts";
import { loadMandates } from "#functions/votes/seats/seats.ts";
import { showSession } from "#functions/votes/session/view/show-session.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { homeFixture } from "#test/functions/home/home-fixture.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { visitNational } from "#test/support/one-province.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { agreeTo } from "../vote-fixture.ts";

let deps: Awaited<ReturnType<typeof homeFixture>>;
afterEach(() => deps.close());

const sessionId = anId("s", 1);
const pastHalfTime = "2022-10-14T01:00:00.000Z";
const toDocument = ({ body }: Reply) => parse(String(body));

async function openClusterVote() {
  deps = await homeFixture();
  await deps.registry.savePhone("an-gia-lai", "0905000001");
  await deps.waitAt(1, "cluster-vote");
  await deps.startVote(1, "cluster");
}

describe("a silent vote's page", () => {
  async function listMembers(who = "admin") {
    deps.setNow(pastHalfTime);
    const page = toDocument(await showSession(deps, visitNational(who, { params: { id: sessionId } })));
    return page.querySelectorAll(".notice li").map((line) => line.innerHTML);
  }

  async function nameDeputy(memberId: string) {
    const fields = { step: "name", name: "Vũ Thị Thay", position: "Phó Chủ tịch", email: "thay@example.com" };
    expect((await nameDeputyRoute(deps, aBallotRequest(deps.ballotToken(memberId), fields))).status).toBe(303);
  }

  async function handOverGiaLai() {
    const next = { id: "chi", name: "Lê Thị Chi", email: "chi@gialai.example" };
    await deps.importRegistryFile(RegistryFile.parse({ people: [{ ...next, phone: "0905000002" }] }));
    const seat = { role: "cluster-voter", organisationId: "lm-gia-lai" } as const;
    const [holding] = await deps.registry.listSeatHolders(seat, "2022-10-10");
    const change = { occasion: "0123456789abcdef", next: (await deps.registry.findPerson(next.id))! };
    await handOverSeat(deps, {
      ...change,
      holding: holding!,
      signsAs: undefined,
      actor: { kind: "system" },
      givenBy: [],
    });
    await followUpOnHandOver(deps, { ...change, seat, from: holding!.person, by: "admin" });
  }

  it("names every member with her alliance, and a deputy with her member", async () => {
    await openClusterVote();
    await nameDeputy("an-dak-lak");

    const lines = await listMembers();
    expect(lines).toHaveLength(4);
    expect(lines.filter((line) => line.includes("Vũ Thị Thay"))).toEqual([
      expect.stringContaining("An dak-lak, Liên minh HTX tỉnh Đắk Lắk"),
    ]);
  });

  it.each([
    ["admin", true],
    ["desk", true],
    ["an-lam-dong", false],
    ["chu-tich", false],
  ])("shows %s the numbers: %s", async (who, seesNumbers) => {
    await openClusterVote();
    const line = (await listMembers(who)).find((one) => one.includes("An gia-lai"));
    expect(line?.includes("tel:")).toBe(seesNumbers);
  });

  it("lists the same whoever has voted", async () => {
    await openClusterVote();
    const before = await listMembers();
    expect((await deps.cast("an-gia-lai", agreeTo(1))).status).toBe(303);
    expect(await listMembers()).toEqual(before);
  });

  it.each([false, true])("lists the same whether a seat voted before its hand-over (deputy: %s)", async (hasDeputy) => {
    async function listAfterHandOver(hasSeatVoted: boolean) {
      await openClusterVote();
      if (hasDeputy) await nameDeputy("an-gia-lai");
      const [mandate] = await loadMandates(deps, await deps.loadSession(1), 1);
      const voterId = hasSeatVoted ? (mandate?.deputyId ?? "an-gia-lai") : "an-dak-lak";
      expect((await deps.cast(voterId, agreeTo(1))).status).toBe(303);
      await handOverGiaLai();
      return listMembers();
    }

    const afterOwnBallot = await listAfterHandOver(true);
    await deps.close();
    expect(await listAfterHandOver(false)).toEqual(afterOwnBallot);
    expect(afterOwnBallot.join()).toContain("Lê Thị Chi");
    expect(afterOwnBallot.join()).not.toMatch(/An gia-lai|Vũ Thị Thay/u);
  });
});

describe("two votes that lack ballots", () => {
  async function letBothFallSilent() {
    await openClusterVote();
    await deps.waitAt(2, "council-vote");
    await deps.startVote(2, "council");
    deps.setNow(pastHalfTime);
    await watchOperation(deps, { outages: [] });
  }

  /** Lists the votes that each notice links to. */
  const listNotices = (html: string) =>
    parse(html)
      .querySelectorAll(".notice")
      .map((notice) =>
        notice
          .querySelectorAll("li a")
          .map((link) => link.getAttribute("href") ?? "")
          .toSorted(),
      );
  const bothVotes = [[1, 2].map((number) => `/sessions/${anId("s", number)}`)];

  it.each([0, 26])("share one notice on a board with %i other dossiers, which gives no all-clear", async (others) => {
    await letBothFallSilent();
    for (let number = 100; number < 100 + others; number += 1) await deps.waitAt(number, "province-review");

    const { html, text } = parsePage(await showDesk(deps, visitNational("admin")));
    expect(listNotices(html)).toEqual(bothVotes);
    expect(text).toContain("(Cụm thi đua Tây Nguyên): hầu như chưa ai bỏ phiếu, đóng 17:00");
    expect(text).not.toContain("(Hội đồng");
    expect(text).not.toContain("Không có nơi nào quá hạn");
    expect(text).toContain(others === 0 ? "Chưa đủ phiếu 2" : "Chưa đủ phiếu: 2 phiên, 2 hồ sơ");
  });

  it("are on the administrator's home page until they close, and are the desk's tasks", async () => {
    await letBothFallSilent();
    const home = await deps.home("admin");
    expect(listNotices(home.html)).toEqual(bothVotes);
    for (const who of ["desk", "lan"]) expect(listNotices((await deps.home(who)).html), who).toEqual([]);

    deps.setNow("2022-10-16T10:00:00.000Z");
    expect(listNotices((await deps.home("admin")).html)).toEqual([]);
  });

  it("keep a home page without tasks from saying that nothing waits", async () => {
    await letBothFallSilent();
    const { viewer, pageContext, query } = visitNational("admin");
    const view = { ...(await loadHome(deps, viewer, pageContext, query)), rows: [] };
    expect(parsePage(await htmlReply(pageContext, TasksPage, view)).headings[0]).toBe("Có phiên cần đôn đốc");
  });

  it("keep the forecast from saying that all will be in time", async () => {
    await letBothFallSilent();
    const history = [{ stage: "cluster-vote", advanced: 20, late: 0, returned: 0, rejected: 0, "not-chosen": 0 }];
    const reportSums = { ...deps.reportSums, listStageSums: () => Promise.resolve(history) };

    const request = visitNational("admin", { query: "forecast=yes" });
    const { html, text } = parsePage(await showSeason({ ...deps, reportSums }, request));
    expect(listNotices(html)).toEqual(bothVotes);
    expect(text).toContain("Dự báo dựa trên");
    expect(text).not.toContain("đều có thể xong đúng hạn");
  });

  it("are each on their own dossiers' pages, but only for those who may see the session", async () => {
    await letBothFallSilent();
    const listOnDossier = async (who: string) =>
      listNotices(String((await showDossier(deps, visitNational(who, { params: { id: anId("n", 2) } }))).body)).flat();

    expect(await listOnDossier("admin")).toEqual([`/sessions/${anId("s", 2)}`]);
    for (const who of ["hoa", "lan"]) expect(await listOnDossier(who), who).toEqual([]);
  });
});
