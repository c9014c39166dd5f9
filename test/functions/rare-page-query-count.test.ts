// @module-tag premerge

import { afterAll, beforeAll, it } from "vitest";
import { listNominations } from "#functions/api/list-nominations.ts";
import { listSessions } from "#functions/api/list-sessions.ts";
import type { Operation } from "#functions/api/operation.ts";
import { amendDecision } from "#functions/decisions/amend/amend-decision.handler.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { editCluster } from "#functions/registry/clusters/edit-cluster.handler.ts";
import { mergeAlliances } from "#functions/registry/merge/merge-alliances.handler.ts";
import { enterRegulation } from "#functions/registry/vote-regulations/enter-regulation.handler.ts";
import { withdrawRegulation } from "#functions/registry/vote-regulations/withdraw-regulation.handler.ts";
import { openSessionRoute } from "#functions/votes/session/open/open-session.handler.ts";
import { decideTie } from "#functions/votes/tie/decide-tie.handler.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { registrySheetDriver } from "#test/functions/registry/import/registry-sheet-fixture.ts";
import { createOpinionFixture } from "#test/functions/votes/opinion/opinion-fixture.ts";
import { agreeTo, voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aSignedInRequest, linkRequestBuilder } from "#test/support/a-request.ts";
import { aSessionWithResults } from "#test/support/a-session-with-results.ts";
import { aCandidate, anId, aSession } from "#test/support/a-session.ts";
import { expectFewReads } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
let papers: ReturnType<typeof createOpinionFixture>;
const meter = inProcessReadMeter();
const links = { chair: "", sheet: "", regulation: "" };

beforeAll(async () => {
  deps = await voteFixture({ flagsPerCluster: 1000 }, meter.through);
  await deps.nominate(1, "kon-tum");
  await deps.open(1);
  await deps.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken: "waits" });
  papers = createOpinionFixture(deps);
  await papers.enterAndConfirm("an-gia-lai", agreeTo(1));
  await deps.nominate(2, "gia-lai");
  const council = { role: "desk", organisationId: nationalAllianceId } as const;
  await deps.nominate(3, "gia-lai", {
    route: [{ name: "council-vote", secondsToAnswer: 1000 }],
    holder: council,
  });
  await seedTie();
  await seedDecision();
  links.regulation = await proposeRegulation();
  const list = [{ kind: "Hợp tác xã", name: "HTX Măng Đen", province: "Gia Lai" }];
  links.sheet = (await registrySheetDriver(deps).upload("desk", list)).path;
});
afterAll(() => deps.close());

/** Stores a tied session: five members agree to both nominees, with one place available. */
const seedTie = async () => {
  const opened = aSession({}, { id: anId("s", 9), flagPlaces: 1, body: "council" });
  const agree = Array.from({ length: 5 }, () => ["agree", "agree"]);
  const counted = aSessionWithResults(opened, [{ votes: agree }, { votes: agree }]);
  await deps.sessions.save({ ...counted, state: "tied" });
  links.chair = await deps.tokenOf({
    purpose: "chair",
    subjectId: opened.id,
    occasion: counted.round,
    personId: "council-1",
    role: "council-chair",
    organisationId: nationalAllianceId,
    email: (await deps.registry.findPerson("council-1"))!.email,
    expires: "2022-12-01T00:00:00.000Z",
  });
};

const seedDecision = () => {
  const nominee = { kind: "collective", name: "HTX", organisationId: "htx-gia-lai" } as const;
  return deps.decisions.save({
    id: anId("d", 1),
    seasonId: "nam-2022",
    award: "FLAG_VCA",
    year: 2022,
    version: 0,
    awardees: [{ nominationId: anId("n", 2), nominee, organisationName: "HTX", province: "Gia Lai" }],
    state: "published",
    number: 5,
    date: "2022-10-08",
    resumed: true,
    openedAt: "2022-10-01T03:00:00.000Z",
  });
};

const rule = {
  number: "45/QĐ-LMHTXVN",
  issuer: "Liên minh Hợp tác xã Việt Nam",
  date: "01/10/2022",
  subject: "Ban hành Quy chế thi đua, khen thưởng",
  from: "2022-10-20",
  note: "https://vca.example/45",
  passing: "percent",
  percent: "60",
  quorum: "",
  rounds: "same",
  awards: "FLAG_VCA",
  bodies: "cluster",
};

const proposeRegulation = async () => {
  const form = new URLSearchParams({ ...rule, step: "propose" });
  const path = "/registry/regulations/new";
  await enterRegulation(deps, aSignedInRequest(signedInAs("admin"), { method: "POST", path, form }));
  return (await deps.seatChanges.listPending())[0]?.id ?? "";
};

const requestAs = (id: string, params: Readonly<Record<string, string>>, path = "/") =>
  aSignedInRequest(signedInAs(id), {
    path,
    params,
    query: new URLSearchParams(path.split("?")[1]),
  });
const postAs = (id: string, fields: Readonly<Record<string, string>>, path = "/") => ({
  ...requestAs(id, {}, path),
  method: "POST" as const,
  form: new URLSearchParams(fields),
});

/** Returns rarely used pages, API operations and form previews. */
const pageRequests = (seen: typeof deps): Readonly<Record<string, () => Promise<Partial<Reply>>>> => {
  const merger = new URLSearchParams({
    lead: "lm-gia-lai",
    name: "Liên minh HTX tỉnh Gia Lai",
    province: "Gia Lai",
    from: "2022-11-01",
    reason: "Nghị quyết 202",
  });
  for (const id of ["lm-kon-tum", "lm-gia-lai"]) merger.append("members", id);
  const callApi = async ({ serve }: Operation, params: Readonly<Record<string, string>> = {}) => {
    const viewer = () => Promise.resolve(signedInAs("desk"));
    return { status: (await serve({ params, viewer })).outcome === "answered" ? 200 : 400 };
  };
  return {
    "a tie, for the chair": () => decideTie(seen, linkRequestBuilder("chair")(links.chair)),
    "what was typed in for a member": () => papers.memberPage("an-gia-lai"),
    "amending a decision": () => amendDecision(seen, requestAs("desk", { id: anId("d", 1), act: "correct" })),
    "a regulation that waits": () => withdrawRegulation(seen, requestAs("desk", { regulation: links.regulation })),
    "a regulation, rehearsed": () => enterRegulation(seen, postAs("admin", rule)),
    "a list of cooperatives, checked": async () => {
      const { status } = await registrySheetDriver(seen).review("desk", links.sheet);
      return { status };
    },
    "a merger, looked over": () => mergeAlliances(seen, { ...postAs("admin", {}), form: merger }),
    "a cluster": () => editCluster(seen, requestAs("desk", { year: "2022", cluster: "tay-nguyen" })),
    "nominations, for a program": () => callApi(listNominations(seen), { list: "open" }),
    "sessions, for a program": () => callApi(listSessions(seen)),
  };
};

const sessionPreviews = (seen: typeof deps) => {
  const session = (nominee: number) => ({
    id: anId("s", 5),
    step: "preview",
    title: "Phiên họp",
    keptReason: "Để phiên sau",
    date: "2022-10-16",
    time: "17:00",
    nominations: anId("n", nominee),
  });
  const opening = "/sessions/new?season=nam-2022&body=";
  return {
    "a cluster's session, looked over": () =>
      openSessionRoute(seen, postAs("an-lam-dong", session(2), `${opening}cluster`)),
    "the council's session, looked over": () => openSessionRoute(seen, postAs("desk", session(3), `${opening}council`)),
  };
};

it("rarely used pages need few database reads regardless of data volume", () =>
  expectFewReads(deps, meter, pageRequests(deps), {
    // It counts every kind of work that a merger moves.
  }));

it("a session preview does not load the body's past sessions one by one", async () => {
  for (const [index, body] of (["cluster", "council"] as const).entries()) {
    const sessionFields = {
      body,
      clusterId: index === 0 ? "tay-nguyen" : undefined,
      state: "announced" as const,
      candidates: [aCandidate(1, { award: "MERIT_CHAIR" })],
    };
    const bodyKey = { seasonId: "nam-2022", body, clusterId: sessionFields.clusterId };
    const { openings } = await deps.sessions.listByBody(bodyKey, () => false);
    for (let count = 0; count < 20; count += 1) {
      const pastSession = aSession({}, { ...sessionFields, id: anId("s", 100 * (index + 1) + count) });
      await deps.sessions.create(pastSession, { openings: openings + count, nominations: [] });
    }
  }
  // One extra round trip finds which of them still apply.
  await expectFewReads(deps, meter, sessionPreviews(deps));
});
