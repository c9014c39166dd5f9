// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { dynamoMailRecords } from "#functions/adapters/dynamodb/messaging/dynamo-mail-records.ts";
import { buildMailItem, buildOutboxWrites } from "#functions/adapters/dynamodb/messaging/mail-outbox.ts";
import { buildObjectionWrite } from "#functions/adapters/dynamodb/publications.ts";
import type { TableWrite } from "#functions/adapters/dynamodb/table-writes.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { listDecisions } from "#functions/decisions/draft/list-decisions.handler.ts";
import { showPendingSignatures } from "#functions/decisions/sign/to-sign.handler.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { listNominations } from "#functions/nominations/list/list-nominations.handler.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { slicePage } from "#functions/platform/pure/slice-page.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { showSeatLog } from "#functions/registry/seats/log/show-seat-log.handler.ts";
import type { SignedInRequest } from "#functions/serving/page.ts";
import { buildStall } from "#functions/work/stalls/stall.rules.ts";
import { formatStallReason } from "#functions/work/stalls/stalls.messages.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { decisionFixture } from "#test/functions/decisions/decision-fixture.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeEach(async () => {
  deps = await decisionFixture();
});
afterEach(() => deps.close());

const table = () => dynamoWorkTable(localConfig.tables.work);
const numbers = (count: number) => Array.from({ length: count }, (_, index) => index + 1);
const earlier = (number: number) => addSeconds("2022-11-01T00:00:00.000Z", number);

async function write(writes: readonly TableWrite[]): Promise<void> {
  for (let start = 0; start < writes.length; start += 100) await table().write(writes.slice(start, start + 100));
}

const viewerOf = async (id: string): Promise<Viewer> => ({
  person: (await deps.registry.findPerson(id))!,
  seats: await deps.registry.listSeatsByPerson(id, "2022-11-10"),
});

const parseQuery = (path: string) => new URL(path, "https://suyton.example").searchParams;

type List = {
  readonly show: (shared: typeof deps, request: SignedInRequest) => Promise<Reply>;
  readonly viewer: Viewer;
  readonly parameter: string;
  readonly item: RegExp;
};

/** Follows a list's "Xem tiếp" links as a reader does, and counts its pages and distinct items. */
async function readToEnd({ show, viewer, parameter, item }: List) {
  const items = new Set<string>();
  let pages = 0;
  let path: string | undefined = "/list";
  while (path !== undefined) {
    const query: URLSearchParams = parseQuery(path);
    const { html, links } = parsePage(await show(deps, aSignedInRequest(viewer, { path, query })));
    pages += 1;
    for (const [match] of html.matchAll(item)) items.add(match);
    const advances = (href: string) => parseQuery(href).get(parameter) !== query.get(parameter);
    path = links.find(({ text, href }) => text === "Xem tiếp" && advances(href))?.href;
  }
  return { pages, items: items.size };
}

it("leads to every unfinished decision, for the chairman and the desk", async () => {
  const first = await deps.draft([await deps.nominate()]);
  for (const number of numbers(54)) await deps.decisions.save({ ...first, id: anId("d", 100 + number), version: 0 });
  const [chairman, desk] = [await viewerOf("chu-tich"), await viewerOf("desk")];
  const item = /d-\d{16}/gu;
  expect([
    await readToEnd({ show: showPendingSignatures, viewer: chairman, parameter: "after", item }),
    await readToEnd({ show: listDecisions, viewer: desk, parameter: "waiting", item }),
    await readToEnd({ show: showDesk, viewer: desk, parameter: "decisions", item }),
  ]).toEqual([3, 3, 3].map((pages) => ({ pages, items: 55 })));

  const form = new URLSearchParams({ decision: anId("d", 154) });
  const resend = await showPendingSignatures(deps, aSignedInRequest(chairman, { method: "POST", form }));
  expect(resend.headers?.["location"]).toBe("/sign?said=sent");
});

it("does not say that a season has issued nothing, when drafts fill a page of its decisions", async () => {
  const first = await deps.draft([await deps.nominate()]);
  for (const number of numbers(20)) await deps.decisions.save({ ...first, id: anId("d", 100 + number), version: 0 });
  const viewer = await viewerOf("desk");
  const open = async (path: string) =>
    parsePage(await listDecisions(deps, aSignedInRequest(viewer, { path, query: parseQuery(path) })));

  const newest = await open("/decisions?season=dot-xuat");
  const oldest = await open(newest.links.find(({ href }) => href.includes("earlier="))!.href);
  for (const { text } of [newest, oldest]) expect(text).toContain("Trang này không có quyết định nào đã ban hành");
});

it("shows what awaits a decision in an old season, and offers no page of idle seasons", async () => {
  await deps.nominate();
  const seasons = await deps.registry.listSeasons();
  const later = numbers(4).map((number) => ({
    ...seasons[0],
    id: `later-${number}`,
    opens: "2030-01-01",
    closes: "2030-02-01",
    year: 2030,
  }));
  await deps.registry.saveEdit({ seasons: later }, { kind: "corrected", actor: { kind: "system" }, facts: {} });
  expect(await deps.registry.listSeasons()).toHaveLength(seasons.length + 4);
  const { body } = await listDecisions(deps, aSignedInRequest(await viewerOf("desk")));
  expect(body).toMatch(/href="\/nominations\/n-/u);
  expect(body).not.toContain("seasons=");
});

describe("the desk's alerts", () => {
  const readDesk = async (parameter: string, item: RegExp) =>
    readToEnd({
      show: (shared, request) => showDesk({ ...shared, mailRecords: dynamoMailRecords(table()) }, request),
      viewer: await viewerOf("desk"),
      parameter,
      item,
    });
  const recipient = (number: number) => ({
    personId: `person-${number}`,
    name: `Người nhận ${number}`,
  });
  const mail = { kind: "reminder" as const, subject: "Nhắc việc", about: [] };
  const objection = (number: number) =>
    buildObjectionWrite({
      nominationId: anId("n", number),
      number: 1,
      name: "Y Lan",
      email: "lan@kon-tum.example",
      text: "Số liệu chưa đúng.",
      nominee: `HTX số ${number}`,
      at: earlier(number),
    });

  it("include every objection and every failed email, beyond 300", async () => {
    await write([
      ...numbers(310).map(objection),
      ...numbers(25).map((number) => ({
        put: buildMailItem({
          ...mail,
          ...recipient(number),
          id: `bounced-mail-${number}`,
          at: earlier(number),
          state: "bounced",
          failure: "tls",
        }),
      })),
    ]);
    expect(await readDesk("objections", /HTX số \d+/gu)).toEqual({ pages: 7, items: 310 });
    expect(await readDesk("failures", /Người nhận \d+/gu)).toEqual({ pages: 2, items: 25 });
  });

  const bounce = (number: number) => ({
    put: buildMailItem({
      ...mail,
      ...recipient(number),
      id: `bounced-mail-${number}`,
      at: earlier(number),
      state: "bounced",
    }),
  });

  it("name everyone whose email bounced, beyond those that the rows know of", async () => {
    await write(numbers(230).map((number) => bounce(number)));
    expect(await readDesk("failed", /Người nhận \d+/gu)).toEqual({ pages: 3, items: 230 });
  });

  it("name a single bounce for 30 days", async () => {
    await write([bounce(1)]);
    expect((await readDesk("failed", /Người nhận \d+/gu)).items).toBe(1);
    deps.setNow("2022-12-02T00:00:00.000Z");
    expect((await readDesk("failed", /Người nhận \d+/gu)).items).toBe(0);
  });

  it("name the address that bounced", async () => {
    const { id, name, email } = (await deps.registry.findPerson("hoa"))!;
    await write([{ put: { ...bounce(1).put, personId: id, name } }]);
    const withMails = { ...deps, mailRecords: dynamoMailRecords(table()) };
    const { text } = parsePage(await showDesk(withMails, aSignedInRequest(await viewerOf("desk"))));
    expect(text).toContain(`${name} (${email})`);
  });

  it("name the recipient of a single email that has waited an hour", async () => {
    const queued = { ...mail, id: "queued-mail", text: "-", html: "-", to: { ...recipient(1), email: "a@b.example" } };
    await write(buildOutboxWrites([queued], earlier(0)));
    expect((await readDesk("delayed", /Người nhận \d+/gu)).items).toBe(1);
  });

  it.each([
    { kind: "ballot-receipt" },
    { kind: "ballot-reminder" },
    { personId: "applicant" },
    { personId: "objector" },
  ])("do not name the recipient of %o", async (fields) => {
    await write([{ put: { ...bounce(1).put, ...fields } }, { put: { ...bounce(2).put, ...fields, failure: "tls" } }]);
    expect((await readDesk("failed", /Người nhận \d+/gu)).items).toBe(0);
  });

  it("keep a dossier stalled whose bounce is older than those that the rows know of", async () => {
    const nomination = await deps.nominate();
    const stall = buildStall(nomination, "unreached", earlier(0), { names: ["Y Lan"] });
    await deps.stalls.saveMany([{ nominationId: nomination.id, stall }]);
    const reason = new RegExp(formatStallReason(stall, { nomination: aDraft(), turn: undefined }, "vi"), "gu");
    expect((await readDesk("failed", reason)).items).toBe(0);
    await write(numbers(101).map((number) => bounce(number)));
    expect((await readDesk("failed", reason)).items).toBe(1);
  });

  it("include the notices and the objections when the notices fill a page", async () => {
    for (const number of numbers(60)) {
      const missed = { seasonId: `season-${number}`, due: earlier(number), nominationIds: [] };
      await deps.stalls.saveMissedDrafts(missed);
    }
    await write(numbers(2).map(objection));
    expect(await deps.stalls.listMissedDrafts()).toHaveLength(60);
    expect(await readDesk("objections", /HTX số \d+/gu)).toEqual({ pages: 1, items: 2 });
  });

  it("start a list again for the cursor of another in the same partition", async () => {
    await write(numbers(101).flatMap((number) => [bounce(number), objection(number)]));
    const mailRecords = dynamoMailRecords(table());
    const failed = await mailRecords.listFailed();
    const objections = await deps.taskSources.listOpenObjections();
    expect((await mailRecords.listFailed(objections.next)).items).toEqual(failed.items);
    expect((await deps.taskSources.listOpenObjections(failed.next)).items).toEqual(objections.items);
  });

  it("name everyone whose email waits in a long backlog", async () => {
    const queued = numbers(60).map((number) => ({
      ...mail,
      id: `queued-mail-${number}`,
      text: "Mở hồ sơ.",
      html: "<p>Mở hồ sơ.</p>",
      to: { ...recipient(number), email: "lan@kon-tum.example" },
    }));
    await write(buildOutboxWrites(queued, earlier(0)));
    expect(await readDesk("delayed", /Người nhận \d+/gu)).toEqual({ pages: 2, items: 60 });
  });
});

it("leads a reviewer of two provinces to every waiting dossier", async () => {
  const desk = await viewerOf("desk");
  const seats = ["lm-kon-tum", "lm-lam-dong"].map((organisationId) => ({
    ...desk.seats[0]!,
    role: "reviewer" as const,
    organisationId,
  }));
  for (const number of numbers(57)) {
    const { role, organisationId } = seats[Number(number > 2)]!;
    await deps.nominate({ holder: { role, organisationId } });
  }
  const list = { show: listNominations, viewer: { ...desk, seats }, parameter: "waiting" };
  expect(await readToEnd({ ...list, item: /HTX số \d+/gu })).toEqual({ pages: 2, items: 57 });
});

it("leads to the oldest entries of the seat log", async () => {
  const [event] = await deps.seatChanges.listEvents();
  await write(
    numbers(210).map((number) => ({
      put: {
        ...keys.seatEvent(number),
        ...event,
        number,
        kind: "corrected",
        facts: { name: `HTX số ${number}`, reason: `Lý do ${number}` },
      },
    })),
  );
  await write([{ at: keys.seatLogHead(), set: { version: 210 }, when: "present" }]);
  const list = { show: showSeatLog, viewer: await viewerOf("desk"), parameter: "after" };
  expect(await readToEnd({ ...list, item: /Lý do \d+/gu })).toEqual({ pages: 2, items: 210 });
});

it.each(["-1", "x", "3", "1e1", "", null])("starts a list again for the offset %j", (cursor) => {
  expect(slicePage([1, 2, 3], 2, cursor)).toEqual({ items: [1, 2], next: "2" });
});
