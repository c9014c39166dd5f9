import { afterAll, beforeAll, it } from "vitest";
import { listNominations } from "../../functions/api/list-nominations.ts";
import { listSessions } from "../../functions/api/list-sessions.ts";
import type { Operation } from "../../functions/api/operation.ts";
import { amendDecision } from "../../functions/decisions/amend/amend-decision.ts";
import type { Reply } from "../../functions/platform/reply.ts";
import { keepCluster } from "../../functions/registry/cluster/keep-cluster.ts";
import { mergeAlliances } from "../../functions/registry/merge/merge-alliances.ts";
import { enterRegulation } from "../../functions/registry/regulate/enter-regulation.ts";
import { withdrawRegulation } from "../../functions/registry/regulate/withdraw-regulation.ts";
import { openSessionRoute } from "../../functions/votes/open/open-session.ts";
import { decideTie } from "../../functions/votes/tie/decide-tie.ts";
import { nationalAllianceId } from "../../schemas/catalogue/national-alliance.ts";
import { aCandidate, anId, aSession } from "../support/a-session.ts";
import { aSessionWithResults } from "../support/a-session-with-results.ts";
import { visitBy, visitByLink } from "../support/a-request.ts";
import { signedIn } from "../support/invented.ts";
import { nearMeter } from "../support/read-meter.ts";
import { expectFewReads } from "../support/reads-at-any-size.ts";
import { listsOf } from "./registry/sheet/a-list.ts";
import { paperDesk } from "./votes/opinion/paper-desk.ts";
import { agreeTo, voteWorld } from "./votes/vote-fixture.ts";

let world: Awaited<ReturnType<typeof voteWorld>>;
let papers: ReturnType<typeof paperDesk>;
const meter = nearMeter();
const links = { chair: "", sheet: "", regulation: "" };

beforeAll(async () => {
  world = await voteWorld({ flagsPerCluster: 1000 }, meter.through);
  await world.nominate(1, "kon-tum");
  await world.open(1);
  await world.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken: "waits" });
  papers = paperDesk(world);
  await papers.compared("an-gia-lai", agreeTo(1));
  await world.nominate(2, "gia-lai");
  const council = { role: "desk", organisationId: nationalAllianceId } as const;
  await world.nominate(3, "gia-lai", {
    route: [{ name: "council-vote", secondsToAnswer: 1000 }],
    holder: council,
  });
  await tie();
  await decision();
  links.regulation = await regulation();
  const list = [{ kind: "Hợp tác xã", name: "HTX Măng Đen", province: "Gia Lai" }];
  links.sheet = (await listsOf(world).send("desk", list)).path;
});
afterAll(() => world.close());

/** Five members agree to both nominees of a session, where there is one place. */
const tie = async () => {
  const opened = aSession({}, { id: anId("s", 9), flagPlaces: 1, body: "council" });
  const agree = Array.from({ length: 5 }, () => ["agree", "agree"]);
  const counted = aSessionWithResults(opened, [{ votes: agree }, { votes: agree }]);
  await world.sessions.save({ ...counted, state: "tied" });
  links.chair = await world.tokenOf({
    purpose: "chair",
    subjectId: opened.id,
    occasion: counted.round,
    personId: "council-1",
    role: "council-chair",
    organisationId: nationalAllianceId,
    email: (await world.registry.person("council-1"))!.email,
    expires: "2022-12-01T00:00:00.000Z",
  });
};

const decision = () => {
  const nominee = { kind: "collective", name: "HTX", organisationId: "htx-gia-lai" } as const;
  return world.decisions.save({
    id: anId("d", 1),
    seasonId: "nam-2022",
    award: "FLAG_VCA",
    year: 2022,
    version: 0,
    awardees: [
      { nominationId: anId("n", 2), nominee, organisationName: "HTX", province: "Gia Lai" },
    ],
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
  from: "2022-10-20",
  note: "https://vca.example/45",
  passing: "percent",
  percent: "60",
  quorum: "",
  rounds: "same",
  awards: "FLAG_VCA",
  bodies: "cluster",
};

const regulation = async () => {
  const form = new URLSearchParams({ ...rule, step: "propose" });
  const path = "/registry/regulations/new";
  await enterRegulation(world)(visitBy(signedIn("admin"), { method: "POST", path, form }));
  return (await world.seatChanges.waiting())[0]?.id ?? "";
};

const by = (id: string, params: Readonly<Record<string, string>>, path = "/") =>
  visitBy(signedIn(id), { path, params, query: new URLSearchParams(path.split("?")[1]) });
const sent = (id: string, fields: Readonly<Record<string, string>>, path = "/") => ({
  ...by(id, {}, path),
  method: "POST" as const,
  form: new URLSearchParams(fields),
});

/** What is asked for by few, or by programs, or comes in answer to a form. */
const looksAt = (seen: typeof world): Readonly<Record<string, () => Promise<Partial<Reply>>>> => {
  const merger = new URLSearchParams({
    lead: "lm-gia-lai",
    name: "Liên minh HTX tỉnh Gia Lai",
    province: "Gia Lai",
    from: "2022-11-01",
    reason: "Nghị quyết 202",
  });
  for (const id of ["lm-kon-tum", "lm-gia-lai"]) merger.append("members", id);
  const program = async ({ serve }: Operation, params: Readonly<Record<string, string>> = {}) => {
    const viewer = () => Promise.resolve(signedIn("desk"));
    return { status: (await serve({ params, viewer })).outcome === "answered" ? 200 : 400 };
  };
  return {
    "a tie, for the chair": () => decideTie(seen)(visitByLink("chair")(links.chair)),
    "what was typed in for a member": () => papers.own("an-gia-lai"),
    "amending a decision": () =>
      amendDecision(seen)(by("desk", { id: anId("d", 1), act: "correct" })),
    "a regulation that waits": () =>
      withdrawRegulation(seen)(by("desk", { regulation: links.regulation })),
    "a regulation, rehearsed": () => enterRegulation(seen)(sent("admin", rule)),
    "a list of cooperatives, checked": async () => {
      const { status } = await listsOf(seen).look("desk", links.sheet);
      return { status };
    },
    "a merger, looked over": () => mergeAlliances(seen)({ ...sent("admin", {}), form: merger }),
    "a cluster": () => keepCluster(seen)(by("desk", { year: "2022", cluster: "tay-nguyen" })),
    "nominations, for a program": () => program(listNominations(seen), { list: "open" }),
    "sessions, for a program": () => program(listSessions(seen)),
  };
};

const sessionsLookedOver = (seen: typeof world) => {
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
      openSessionRoute(seen)(sent("an-lam-dong", session(2), `${opening}cluster`)),
    "the council's session, looked over": () =>
      openSessionRoute(seen)(sent("desk", session(3), `${opening}council`)),
  };
};

it("what few people ask for is read as seldom, however much is stored", () =>
  expectFewReads(world, meter, looksAt(world), {
    longerChains: {
      "what was typed in for a member": 6,
    },
  }));

it("a session is looked over without those that its body has behind it", async () => {
  for (const [at, body] of (["cluster", "council"] as const).entries()) {
    const of = {
      body,
      clusterId: at === 0 ? "tay-nguyen" : undefined,
      state: "announced" as const,
      candidates: [aCandidate(1, { award: "MERIT_CHAIR" })],
    };
    const place = { seasonId: "nam-2022", body, clusterId: of.clusterId };
    const { openings } = await world.sessions.ofBody(place, () => false);
    for (let more = 0; more < 20; more += 1) {
      const over = aSession({}, { ...of, id: anId("s", 100 * (at + 1) + more) });
      await world.sessions.open(over, { openings: openings + more, nominations: [] });
    }
  }
  // One turn tells which of them count still.
  await expectFewReads(world, meter, sessionsLookedOver(world), {
    longerChains: {
      "a cluster's session, looked over": 8,
      "the council's session, looked over": 7,
    },
  });
});
