// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { startDecision } from "#functions/decisions/draft/start-decision.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { inviteVoters } from "#functions/votes/session/open/invite-voters.handler.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { createWriteCutter, sweepLater } from "#test/support/cut-off.ts";
import { type RealOutbox, startRealOutbox } from "#test/support/real-outbox.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { registryFormDriver } from "../registry-forms.ts";

const sessionId = anId("s", 1);
const decisionIds = [anId("d", 2), anId("d", 3)];
const newcomer = { name: "Lê Mới", email: "moi@elsewhere.example" };
const cutter = createWriteCutter();

let fixture: Awaited<ReturnType<typeof voteFixture>>;
let outbox: RealOutbox;
/** The fixture with the real mailer. */
let deps: typeof fixture;

/** The chairman sits on the council, whose vote is open. Two decisions wait, and have reached a second signer too. */
beforeEach(async () => {
  fixture = await voteFixture({}, cutter.through);
  outbox = await startRealOutbox(fixture);
  deps = { ...fixture, ...outbox.ports };

  const { loadSeat } = registryFormDriver(fixture);
  await loadSeat("council-member", signedInAs("chu-tich").person, { from: "2020-01-01" });
  await loadSeat("chairman", { id: "pho", name: "Trần Thị Phó", email: "pho@vca.example" }, { from: "2020-01-01" });

  await nominateAt(1, "council-vote", "council-chair");
  await fixture.open(1, {}, "council");
  await inviteVoters(deps, { sessionId, round: 1, taskToken: "vote" });
  for (const number of [2, 3]) await awaitSignature(number);
  deps.setNow(addSeconds(deps.clock.now(), 60));
});
afterEach(() => Promise.all([outbox.close(), fixture.close()]));

function nominateAt(number: number, stage: "council-vote" | "decision", role: "council-chair" | "chairman") {
  const { route } = aNominationInStage(deps.clock.now(), [stage], {});
  return fixture.nominate(number, "kon-tum", {
    route,
    holder: { role, organisationId: nationalAllianceId },
    ...(stage === "decision" && { decisionId: anId("d", number) }),
  });
}

async function awaitSignature(number: number) {
  const { id: nominationId, nominee, province, seasonId, award } = await nominateAt(number, "decision", "chairman");
  const id = anId("d", number);
  const awardees = [{ nominationId, nominee, province, organisationName: nominee.name }];
  await startDecision(deps, { id, seasonId, award, awardees });
  await requestSignature(deps, { decisionId: id, taskToken: id });
}

function approve() {
  const { answer, approversAsked } = registryFormDriver(deps);
  return answer(approversAsked().at(-1)!, "agreed");
}

/** Sweeps, and plays the vote's workflow if the sweep wakes it. */
async function recover() {
  await sweepLater(deps);
  if (deps.resumed.some(({ token }) => token === "vote"))
    await inviteVoters(deps, { sessionId, round: 1, taskToken: "woken" });
}

/** The subject of each emailed link at the new address. The mailer repeats an interrupted send under the same id. */
async function listRequests(): Promise<string[]> {
  const mails = new Map(outbox.sent.filter(({ to }) => to === newcomer.email).map(({ id, body }) => [id, body]));
  const subjects = [...mails.values()].map(async (body) => {
    const [, purpose, token] = /\/(sign|ballot)\/([\w-]{43})/.exec(body) ?? [];
    if (!token) return [];
    const { outcome, link } = await resolveLink(deps, token, purpose as "sign" | "ballot");
    return outcome === "live" ? link.subjectId : "a dead link";
  });
  return (await Promise.all(subjects)).flat().toSorted();
}

describe.each([
  {
    act: "the hand-over of a signer's seat",
    propose: () => registryFormDriver(fixture).handOver("admin", "chairman", "chu-tich", newcomer),
    requests: decisionIds,
  },
  {
    act: "the hand-over of a voter's seat",
    propose: () => registryFormDriver(fixture).handOver("admin", "council-member", "chu-tich", newcomer),
    requests: [sessionId],
  },
  {
    act: "a change of address",
    propose: () => registryFormDriver(fixture).correct("admin", "chu-tich", { email: newcomer.email }),
    requests: [...decisionIds, sessionId],
  },
])("$act", ({ propose, requests }) => {
  it("sends each waiting request from its page, and none again from the sweep or a second press", async () => {
    await propose();
    await approve();
    expect(await listRequests()).toEqual(requests);

    await recover();
    await approve();
    expect(await listRequests()).toEqual(requests);
  });

  it("ends alike, whichever write is its last", async () => {
    await propose();
    const restore = fixture.keep();
    const writeCount = await cutter.countWrites(approve);
    const { voterChanges } = await deps.loadSession(1);
    expect(writeCount).toBeGreaterThan(5);

    for (let last = 1; last <= writeCount; last += 1) {
      restore();
      outbox.sent.length = 0;
      await cutter.cutAfter(last, approve);
      await recover();

      expect(await listRequests(), `after write ${last}`).toEqual(requests);
      expect((await deps.loadSession(1)).voterChanges, `after write ${last}`).toEqual(voterChanges);
    }
  });

  it("queues no second request while the first waits in the outbox", async () => {
    await propose();
    const queuedIds = new Set<string>();
    const send: typeof deps.mailer.send = (...mails) => {
      for (const { id, link } of mails) if (link && requests.includes(link.subjectId)) queuedIds.add(id);
      return Promise.resolve();
    };
    deps = { ...deps, mailer: { ...deps.mailer, send } };

    await approve();
    await sweepLater(deps);
    expect(queuedIds.size).toBe(requests.length);
  });
});
