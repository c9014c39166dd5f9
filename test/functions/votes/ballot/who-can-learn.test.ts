// @module-tag premerge

import { describe, expect, it, onTestFinished } from "vitest";
import { showNomination as describeNomination } from "#functions/api/show-nomination.ts";
import { showSession as describeSession } from "#functions/api/show-session.ts";
import { startDecision } from "#functions/decisions/draft/start-decision.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { showAwardeeDossier } from "#functions/decisions/sign/show-awardee-dossier.handler.ts";
import { awaitRevision } from "#functions/nomination-steps/await-revision.handler.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { checkReceipt } from "#functions/votes/ballot/receipts/check-receipt.handler.ts";
import { askByBallot } from "#functions/votes/ballot/requests/ask-by-ballot.handler.ts";
import { showCandidateDossier } from "#functions/votes/ballot/show-candidate-dossier.handler.ts";
import { printMinutes } from "#functions/votes/minutes/print-minutes.handler.ts";
import { showSession } from "#functions/votes/session/view/show-session.handler.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { aBallotRequest, aPageRequest, aSignedInRequest, linkRequestBuilder } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { askAsEverybody, listWhoLearns } from "#test/support/ask-as-everybody.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { agreeTo, voteFixture } from "../vote-fixture.ts";

const id = anId("n", 1);
const sessionId = anId("s", 1);
const members = [1, 2, 3, 4, 5].map((number) => `council-${number}`);
const reason = "Thiếu xác nhận thuế";
const returning = { [`choice-${id}`]: "return", [`reason-${id}`]: reason };

type Vote = Awaited<ReturnType<typeof voteFixture>>;

async function openCouncilVote(): Promise<Vote> {
  const deps = await voteFixture();
  onTestFinished(() => deps.close());
  await deps.nominate(1, "kon-tum", {
    award: "MERIT_BCH",
    ownerId: "htx-po-ko",
    nominee: { kind: "collective", name: "HTX Pô Kô", organisationId: "htx-po-ko" },
    route: [
      { name: "council-vote", secondsToAnswer: 86_400 },
      { name: "decision", secondsToAnswer: 86_400 },
    ],
    holder: { role: "desk", organisationId: nationalAllianceId },
  });
  await deps.open(1, {}, "council");
  await deps.steps.invite({ sessionId, round: 1, taskToken: "one" });
  return deps;
}

/** The first members ask to return the dossier, and the others agree. */
async function castAll(deps: Vote, returns: number) {
  for (const [index, member] of members.entries()) await deps.cast(member, index < returns ? returning : agreeTo(1));
}

async function announce(deps: Vote) {
  await deps.steps.tally({ sessionId, round: 1 });
  await deps.steps.announce({ sessionId });
}

const readSignedIn = (deps: Vote) => (viewer: Viewer) => [
  showSession(deps, aSignedInRequest(viewer, { params: { id: sessionId } })),
  showDossier(deps, aSignedInRequest(viewer, { params: { id } })),
  describeSession(deps).serve({ params: { id: sessionId }, viewer: () => Promise.resolve(viewer) }),
  describeNomination(deps).serve({ params: { id }, viewer: () => Promise.resolve(viewer) }),
];

function readBallotDossier(deps: Vote, { person }: Viewer) {
  if (!members.includes(person.id)) return undefined;
  return showCandidateDossier(deps, aBallotRequest(deps.ballotToken(person.id), undefined, { id }));
}

describe("a member's choice", () => {
  it("opens only after the result, with a receipt that no role is shown", async () => {
    const deps = await openCouncilVote();
    await castAll(deps, 1);
    const receipt = await deps.readReceipt("council-1");
    const form = new URLSearchParams({ session: sessionId, receipt });
    const lookUp = async () => parsePage(await checkReceipt(deps, aPageRequest({ method: "POST", form }))).text;
    expect(await lookUp()).toContain("Phiếu còn niêm phong");
    expect(await lookUp()).not.toContain("Trả lại");

    await announce(deps);
    expect(await lookUp()).toContain("Trả lại");
    expect(await listWhoLearns(receipt, readSignedIn(deps))).toEqual([]);
  });
});

describe("who has voted", () => {
  it("changes nothing that any role reads while the vote is open", async () => {
    const readAfterVoteOf = async (member: string) => {
      const deps = await openCouncilVote();
      await deps.cast(member, agreeTo(1));
      return askAsEverybody(readSignedIn(deps));
    };
    const replies = await readAfterVoteOf("council-2");
    expect(replies.get("admin")).toContain("Sau đó, biên bản ghi tên những người đã tham gia");
    expect(await readAfterVoteOf("council-3")).toEqual(replies);
  });

  it("is in minutes that open only after the result, to those who see the session", async () => {
    const deps = await openCouncilVote();
    await castAll(deps, 0);
    const whoOpensMinutes = () =>
      listWhoLearns("application/pdf", (viewer) => [printMinutes(deps, { viewer, params: { id: sessionId } })]);
    expect(await whoOpensMinutes()).toEqual([]);
    await announce(deps);
    expect(await whoOpensMinutes()).toEqual(["admin", "chu-tich", ...members, "desk"]);
  });
});

describe("a reason for returning", () => {
  it("reaches nobody if the dossier is not returned", async () => {
    const deps = await openCouncilVote();
    await castAll(deps, 1);
    await announce(deps);
    expect(await listWhoLearns(reason, readSignedIn(deps))).toEqual([]);
    expect(await listWhoLearns(reason, (viewer) => [readBallotDossier(deps, viewer)])).toEqual([]);
    expect(JSON.stringify(deps.mails)).not.toContain(reason);
  });

  it("reaches the dossier's readers if it is returned", async () => {
    const deps = await openCouncilVote();
    await castAll(deps, 3);
    await announce(deps);
    await awaitRevision(deps, { nominationId: id, visit: 2, current: 0, taskToken: "revision" });
    expect(await listWhoLearns(reason, readSignedIn(deps))).toEqual(["admin", "desk", "hoa", "lan"]);
  });
});

it("shows a council member's question to every reader of the dossier, and to the signer", async () => {
  const deps = await openCouncilVote();
  const request = "Xin gửi giấy chứng nhận OCOP";
  await askByBallot(deps, aBallotRequest(deps.ballotToken("council-3"), { request }, { id }));
  const readers = await listWhoLearns(request, (viewer) => [
    ...readSignedIn(deps)(viewer),
    readBallotDossier(deps, viewer),
  ]);
  expect(readers).toEqual(["admin", ...members, "desk", "hoa", "lan"]);

  const { nominee, province, seasonId, award } = (await deps.nominations.find(id))!;
  const awardees = [{ nominationId: id, nominee, organisationName: nominee.name, province }];
  await startDecision(deps, { id: anId("d", 1), seasonId, award, sessionId, awardees });
  await requestSignature(deps, { decisionId: anId("d", 1), taskToken: "sign" });
  const bySigner = linkRequestBuilder("sign")(deps.mailedTokens("sign")[0]!, undefined, { id });
  expect((await showAwardeeDossier(deps, bySigner)).body).toContain(request);
});
