// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { showHome } from "#functions/home/show-home.handler.ts";
import { listNominations } from "#functions/nominations/list/list-nominations.handler.ts";
import { searchDossiers } from "#functions/tracking/search/search-dossiers.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { nameDeputy } from "#functions/votes/ballot/deputy/give-mandate.ts";
import { listSessions } from "#functions/votes/session/view/list-sessions.handler.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import { aBallotRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId, aSession } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { agreeTo, voteFixture } from "./vote-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
let restore: () => void;
const atCouncil = { award: "MERIT_CHAIR", route: [{ name: "council-vote" as const, secondsToAnswer: 1_000 }] } as const;
const nominate = (number: number, province: string, ownerId = `htx-${province}`) =>
  deps.nominate(number, province, { ...atCouncil, route: [...atCouncil.route], ownerId });
async function openVote(number: number) {
  await deps.open(number, { title: `Phiên số ${number}` }, "council");
  await deps.steps.invite({ sessionId: anId("s", number), round: 1, taskToken: `token ${number}` });
}

beforeAll(async () => {
  deps = await voteFixture();
  await nominate(1, "kon-tum", "htx-po-ko");
});
beforeEach(() => {
  restore = deps.keep();
});
afterEach(() => {
  restore();
});
afterAll(() => deps.close());

describe.each([
  ["the officer's home", () => showHome(deps, aSignedInRequest(signedInAs("hoa")))],
  ["the officer's list", () => listNominations(deps, aSignedInRequest(signedInAs("hoa")))],
  [
    "the dossier's page",
    () => showDossier(deps, aSignedInRequest(signedInAs("hoa"), { params: { id: anId("n", 1) } })),
  ],
  [
    "the search",
    () => searchDossiers(deps, aSignedInRequest(signedInAs("lan"), { query: new URLSearchParams({ q: "Pô Kô" }) })),
  ],
])("%s", (_name, show) => {
  it("gives an open vote's closing time instead of the stage's due date", async () => {
    const dueDate = /0?1\/11|1 tháng 11/u;
    expect(parsePage(await show()).text).toMatch(dueDate);
    await openVote(1);
    const { text } = parsePage(await show());
    expect(text).toContain(formatDateTime((await deps.loadSession(1)).closesAt, "vi"));
    expect(text).not.toMatch(dueDate);
  });
});

it("lists last year's awaited vote before the new year's empty seasons", async () => {
  const seasons = [1, 2, 3].map((number) => ({
    ...sampleRegistry.seasons[1]!,
    id: `dot-${number}-2023`,
    year: 2023,
    opens: "2023-01-01",
    closes: "2023-12-31",
  }));
  await deps.importRegistryFile({ ...sampleRegistry, seasons: [...sampleRegistry.seasons, ...seasons] });
  deps.setNow("2023-01-03T03:00:00.000Z");
  const { links } = parsePage(await listSessions(deps, aSignedInRequest(signedInAs("desk"))));
  expect(links.map(({ href }) => href)).toContain("/sessions/new?season=nam-2022&body=council");
});

it.each([
  ["Cụm thi đua Liên minh HTX các tỉnh Tây Bắc", "Bình xét Cờ thi đua", "Cụm các tỉnh Tây Bắc"],
  ["Cụm thi đua Liên minh HTX các tỉnh Tây Bắc", "Hội nghị Cụm các tỉnh Tây Bắc", undefined],
  ["Cụm Thi đua Liên minh Hợp tác xã miền Trung", "Bình xét Cờ thi đua", "Cụm miền Trung"],
  ["Cụm thi đua 5 tỉnh Tây Nguyên", "Hội nghị cụm 5 tỉnh Tây Nguyên", undefined],
  ["Cụm thi đua Liên minh HTX Việt Nam số 2", "Bình xét Cờ thi đua", "Cụm số 2"],
  ["Cụm thi đua Liên minh HTX số 1", "Phiên số 1", "Cụm số 1"],
  ["Cụm 2", "Bình xét của Cụm 2022", "Cụm 2"],
  ["Cụm 2", "Cụm thi đua 2: bình xét", undefined],
  ["Khối thi đua Nông nghiệp", "Bình xét Cờ thi đua", "Khối thi đua Nông nghiệp"],
])("names “%s” once in the row of “%s”", async (bodyName, title, shown) => {
  const { id } = await deps.sessions.save({ ...aSession({ nominees: 1 }), title, bodyName });
  const { html } = parsePage(await listSessions(deps, aSignedInRequest(signedInAs("desk"))));
  const facts = parse(html).querySelector(`a[href="/sessions/${id}"] + .facts`)!.text.split(" · ");
  expect(facts.find((fact) => /^(Cụm|Khối)/u.test(fact))).toBe(shown);
});

describe("a ballot's receipt", () => {
  const tokensOf = (number: number) => deps.mailedTokens("ballot", "council-2", anId("s", number));
  const visit = async (token = "", fields?: Record<string, string>) =>
    parsePage(await deps.ballotRoute(aBallotRequest(token, fields)));
  const resend = (session = anId("s", 2)) => visit(tokensOf(1)[0], { step: "invitation", session });

  beforeEach(async () => {
    await openVote(1);
    await nominate(2, "gia-lai");
    await openVote(2);
    await visit(tokensOf(1)[0], { step: "cast", ...agreeTo(1) });
  });

  it("lists the member's other open vote without its link, the same before and after voting in it", async () => {
    const before = await visit(tokensOf(1)[0]);
    expect(before.text).toContain("Phiên số 2");
    expect(before.html).not.toContain(tokensOf(2)[0]);
    expect((await visit(tokensOf(2)[0], { step: "cast", ...agreeTo(2) })).status).toBe(303);
    expect((await visit(tokensOf(1)[0])).text).toBe(before.text);
  });

  it("shows a deputy none of the member's other votes, and resends none", async () => {
    const session = await deps.loadSession(1);
    const member = session.electorate.find(({ personId }) => personId === "council-3")!;
    await nameDeputy(deps, session, member, { name: "Lê Văn Thay", position: "Phó ban", email: "thay@vca.example" });
    const token = deps.mailedTokens("ballot", undefined, session.id).at(-1);
    expect((await visit(token, { step: "cast", ...agreeTo(1) })).status).toBe(303);
    expect((await visit(token)).text).not.toContain("Phiên số 2");
    expect((await visit(token, { step: "invitation", session: anId("s", 2) })).status).toBe(409);
  });

  it("resends that invitation once an hour, and keeps the earlier link valid", async () => {
    const sentBefore = deps.mails.length;
    expect((await resend()).location).toContain("?invitation=sent");
    await resend();
    expect(deps.mails.slice(sentBefore)).toMatchObject([{ kind: "ballot-asked", to: { personId: "council-2" } }]);
    for (const token of [tokensOf(2)[0], deps.ballotToken("council-2")])
      expect((await visit(token)).html).toContain(`choice-${anId("n", 2)}`);
  });

  it("neither lists nor resends a vote that has closed, or one that does not exist", async () => {
    const sentBefore = deps.mails.length;
    deps.setNow((await deps.loadSession(2)).closesAt);
    expect((await visit(tokensOf(1)[0])).text).not.toContain("Phiên số 2");
    expect((await resend()).location).not.toContain("sent");
    await expect(resend("?")).rejects.toMatchObject({ name: "NotFound" });
    expect(deps.mails).toHaveLength(sentBefore);
  });
});
