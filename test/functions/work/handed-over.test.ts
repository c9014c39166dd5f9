// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { openTask } from "#functions/home/open-task.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { resolveReviewerLink } from "#functions/nominations/review/resolve-review-link.ts";
import { endRole } from "#functions/registry/seats/end-role/end-role.handler.ts";
import { nameStandIn } from "#functions/registry/seats/stand-in/name-stand-in.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { homeFixture } from "#test/functions/home/home-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { play, type SeasonEvent } from "./season-events.ts";

let deps: Awaited<ReturnType<typeof homeFixture>>;
beforeEach(async () => {
  deps = await homeFixture();
});
afterEach(() => deps.close());

const happen = async (...events: readonly SeasonEvent[]) => {
  for (const [index, event] of events.entries()) {
    await play(deps, event, index + 1);
    if (event.act === "wait") await sweepDeadlines(deps);
  }
};
const wait = (days: 1 | 4 | 7 | 8 | 15) => ({ act: "wait", days }) as const;
const recipientsOf = (text: string) =>
  deps.mails
    .filter((mail) => `${mail.subject} ${mail.text}`.replaceAll(/\s+/gu, " ").includes(text))
    .map(({ to }) => to.personId);
const asDesk = (id: string) => aSignedInRequest(signedInAs("desk"), { params: { id } });

describe("an alliance's own earlier award", () => {
  it("is the desk's from the first reminder, and then on the administrator's home page and the board", async () => {
    await happen({ act: "ownAward" }, wait(4));
    expect(recipientsOf("Nhắc: cần xác nhận khen thưởng")).toEqual(["desk"]);
    const row = "Xác nhận khen thưởng đã tặng: HTX Số 1.";
    expect(await deps.rows("admin")).not.toContain(row);
    await happen(wait(7), wait(4));
    expect(recipientsOf("Cần xác nhận thay")).toEqual(["admin"]);
    expect(await deps.rows("admin")).toContain(row);
    expect(parsePage(await showDesk(deps, asDesk(""))).text).toContain(`Việc khác đã quá hạn ${row}`);
  });
});

describe("an overdue signature", () => {
  const pages = async () => [
    parsePage(await showDossier(deps, asDesk(anId("n", 1)))),
    parsePage(await showDecision(deps, asDesk(anId("d", 1)))),
  ];

  it("has the decision's dates in the trace", async () => {
    await deps.waitAt(1, "decision", { decisionId: anId("d", 1) });
    deps.setNow("2022-10-13T03:00:00.000Z");
    await deps.awaitSignature(1);
    const [trace, decision] = await pages();
    expect(trace?.text).toMatch(/Từ thứ Năm, 13\/10\/2022 Hạn thứ Năm, 27\/10\/2022/u);
    expect(decision?.text).toMatch(/Hạn ký: thứ Năm, 27\/10\/2022.*Lập và trình ký.*13\/10\/2022/u);
  });

  it("offers a reminder until the last is used up, and then leads the administrator to a stand-in", async () => {
    const offered = async () => (await pages()).map(({ html }) => html.includes('/remind"'));
    await happen({ act: "sign" }, wait(15));
    expect(await offered()).toEqual([true, true]);
    await happen(wait(7));
    expect(await offered()).toEqual([false, false]);
    const { href } = (await deps.home("admin")).links.find(({ text }) => text === "Cử người ký thay")!;
    const query = new URL(href, "https://suyton.example").searchParams;
    const form = parsePage(await nameStandIn(deps, aSignedInRequest(signedInAs("admin"), { query })));
    expect(form.html).toMatch(/value="chairman@lien-minh-htx-viet-nam"[^>]* (checked|selected)/u);
  });

  it("leads the administrator to the appointment if the chairman's seat is empty", async () => {
    await happen({ act: "sign" }, { act: "leave", personId: "chu-tich" }, wait(15), wait(7));
    const appointment = "/registry/organisations/lien-minh-htx-viet-nam/people?role=chairman";
    const hrefs = (await deps.home("admin")).links.map(({ href }) => href);
    expect(hrefs).toContain(appointment);
    expect(hrefs.filter((href) => href.startsWith("/stand-in?"))).toEqual([]);
    const query = new URLSearchParams({ seat: "chairman@lien-minh-htx-viet-nam" });
    const emailed = await nameStandIn(deps, aSignedInRequest(signedInAs("admin"), { query }));
    expect(emailed.headers?.["location"]).toBe(appointment);
  });
});

describe("a province's submission", () => {
  it("is asked for in one digest after the appraisal", async () => {
    await happen({ act: "appraise" }, wait(1), wait(1));
    expect(recipientsOf("Lập và gửi tờ trình của tỉnh cho 1 hồ sơ")).toEqual(["lan"]);
  });

  it("passes to the successor's reviewers in a merger", async () => {
    await happen({ act: "appraise" }, { act: "merge" }, wait(1));
    expect(await deps.rows("binh")).toEqual(["Lập tờ trình của tỉnh: HTX Số 1."]);
  });
});

describe("when its owner is gone", () => {
  it("an ended unit's draft is listed with the reason, and not reminded of", async () => {
    await happen({ act: "draft" }, { act: "endUnit" });
    deps.setNow("2022-12-28T03:00:00.000Z");
    await sweepDeadlines(deps);
    expect([await deps.rows("hoa"), recipientsOf("cần nộp hồ sơ")]).toEqual([
      ["Không nộp được, vì đơn vị đã giải thể hoặc sáp nhập: HTX Số 1."],
      [],
    ]);
  });

  it("a newcomer and a returned dossier go to the desk", async () => {
    await happen(
      { act: "join" },
      { act: "return" },
      { act: "leave", personId: "lan" },
      { act: "leave", personId: "hoa" },
      wait(1),
    );
    expect(await deps.rows("desk")).toEqual(["Gỡ vướng mắc: HTX Số 2.", "Xác nhận hợp tác xã mới: HTX Số 1."]);
  });

  it("a proposal to replace someone who has left is no longer a task", async () => {
    const next = { from: "chu-tich", signsAs: "own", name: "Trần Kế", email: "ke@vca.example" };
    await deps.seats.propose(signedInAs("admin"), "chairman", next);
    await happen({ act: "leave", personId: "chu-tich" });
    expect(await deps.rows("council-1")).toEqual([]);
  });

  it("warns of the waiting work before the last reviewer's role is ended", async () => {
    await happen({ act: "arrive", stage: "province-review" });
    const params = { organisation: "lm-kon-tum", role: "reviewer" };
    const { text } = parsePage(await endRole(deps, aSignedInRequest(signedInAs("admin"), { params })));
    expect(text).toContain("1 hồ sơ đang chờ vai trò này: HTX Số 1.");
  });
});

it("a signed-in reviewer's button opens the first review without an email", async () => {
  await happen({ act: "arrive", stage: "province-review" });
  const press = async (personId: string) => {
    const form = new URLSearchParams({ task: "review" });
    return (await openTask(deps, { viewer: signedInAs(personId), form })).headers?.["location"] ?? "";
  };
  const [, page, token = "", nominationId] = (await press("lan")).split("/");
  expect([page, nominationId, deps.mails]).toEqual(["review", anId("n", 1), []]);
  expect(await resolveReviewerLink(deps, token)).toMatchObject({ outcome: "live" });
  expect(await press("binh")).toBe("/?said=gone");
});
