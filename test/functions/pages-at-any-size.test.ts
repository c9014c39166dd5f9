import { afterAll, beforeAll, it } from "vitest";
import { inspectFile } from "../../functions/adapters/inspection/inspect-file.ts";
import { mailPut } from "../../functions/adapters/dynamodb/kept-mail.ts";
import { dynamoWorkTable } from "../../functions/adapters/dynamodb/work-table.ts";
import { writeDocument } from "../../functions/adapters/office/write-document.ts";
import { writeWorkbook } from "../../functions/adapters/spreadsheets/write-workbook.ts";
import { admitLate } from "../../functions/campaigns/late/admit-late.ts";
import { showRegistered } from "../../functions/campaigns/registered/show-registered.ts";
import { registerUnit } from "../../functions/campaigns/register/register-unit.ts";
import { listDecisions } from "../../functions/decisions/draft/list-decisions.ts";
import { showDesk } from "../../functions/desk/board/show-desk.ts";
import { helpSeveral } from "../../functions/desk/several/help-several.ts";
import { noteStalls } from "../../functions/desk/sweep/note-stalls.ts";
import type { Reply } from "../../functions/platform/reply.ts";
import { describeNomination } from "../../functions/nominations/describe/describe-nomination.ts";
import { askHead } from "../../functions/nominations/report/ask-head.ts";
import { showNomination } from "../../functions/nominations/follow/show-nomination.ts";
import { listNominations } from "../../functions/nominations/list/list-nominations.ts";
import { startNomination } from "../../functions/nominations/start/start-nomination.ts";
import { showNominees } from "../../functions/objections/nominees/show-nominees.ts";
import { showSeason } from "../../functions/reports/season/show-season.ts";
import { openSeason } from "../../functions/registry/season/open-season.ts";
import { showReport } from "../../functions/reports/fairness/show-report.ts";
import { showResults } from "../../functions/reports/results/show-results.ts";
import { castBallot } from "../../functions/votes/ballot/cast-ballot.ts";
import { readCandidate } from "../../functions/votes/ballot/read-candidate.ts";
import { listSessions } from "../../functions/votes/follow/list-sessions.ts";
import { showSession } from "../../functions/votes/follow/show-session.ts";
import { openSessionRoute } from "../../functions/votes/open/open-session.ts";
import { product } from "../../infra/local/product.ts";
import type { StageName } from "../../schemas/catalogue/stages.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import { aDraft } from "../support/a-nomination.ts";
import { filesOnPaper } from "../support/officer-fixture.ts";
import { aVisit, linkVisit, visitBy } from "../support/a-request.ts";
import { anId } from "../support/a-session.ts";
import { signedIn } from "../support/invented.ts";
import { realStores } from "../support/stored-fixture.ts";
import { nearMeter } from "../support/read-meter.ts";
import { expectFewReads } from "../support/reads-at-any-size.ts";
import { voteWorld } from "./votes/vote-fixture.ts";

let world: Awaited<ReturnType<typeof voteWorld>>;
const meter = nearMeter();

beforeAll(async () => {
  world = await voteWorld({}, meter.through);
  const table = dynamoWorkTable(product.tables.work);
  // So many nominees, and mails that came back, that nobody may ask for each of them.
  for (let number = 11; number < 25; number += 1) {
    const nominee = { kind: "collective", name: "HTX", organisationId: `htx-${number}` } as const;
    await world.nominate(number, "kon-tum", { nominee });
    const mail = { id: `lost-mail-${number}`, kind: "returned", state: "bounced" } as const;
    const reader = { personId: "hoa", name: "Y Hoa", subject: "-", about: [anId("n", number)] };
    await table.write([{ put: mailPut({ ...mail, ...reader, at: world.clock.now() }) }]);
  }
  await world.nominate(1, "kon-tum");
  await world.open(1);
  await world.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken: "waits" });
  const before = (
    number: number,
    stage: StageName,
    role: "chairman" | "desk" | "reviewer",
    more: Partial<Nomination> = {},
  ) =>
    world.nominate(number, "kon-tum", {
      route: [{ name: stage, secondsToAnswer: 1000 }],
      holder: {
        role,
        organisationId: role === "reviewer" ? "lm-kon-tum" : "lien-minh-htx-viet-nam",
      },
      ownerId: "htx-po-ko",
      ...more,
    });
  await world.nominate(2, "gia-lai", { clusterId: "tay-nguyen" });
  await world.nominations.save({ after: aDraft({ id: anId("n", 30) }), events: [] });
  const year = { campaignId: "phong-trao", name: "Phong trào", year: 2022, pledge: "Cam kết." };
  const [until, openedAt] = ["2022-12-01", world.clock.now()];
  const word = { actor: { kind: "system" }, facts: {} } as const;
  await world.registry.launch({ ...year, id: anId("c", 1), until, openedAt }, undefined, word);
  await before(3, "province-review", "reviewer");
  await before(4, "council-vote", "desk");
  await before(6, "appraisal", "desk", {
    published: { from: world.clock.now(), until: "2022-10-24T16:59:59.999Z" },
  });
  await before(5, "decision", "chairman");
  world.setNow("2022-11-20T01:00:00.000Z");
  await (
    await noteStalls(world)([])
  )(await standing(3));
  world.setNow("2022-10-10T01:00:00.000Z");
});
afterAll(() => world.close());

const standing = async (number: number) => {
  const nomination = (await world.nominations.find(anId("n", number)))!;
  const stage = await world.nominations.stage(nomination.id, nomination.visit);
  return [{ nomination, stage, adrift: false }];
};

/** The pages that list something, as those see them who see most of it. */
const looksAt = (seen: typeof world): Readonly<Record<string, () => Promise<Reply>>> => {
  const by = (id: string, path: string, params: Readonly<Record<string, string>> = {}) =>
    visitBy(signedIn(id), { path, params, query: new URLSearchParams(path.split("?")[1]) });
  // The mails of a test are kept nowhere, but the desk looks for those that came back.
  const desk = realStores(seen.clock);
  const opening = "/sessions/new?season=nam-2022&body=";
  return {
    "an officer's nominations": () => listNominations(seen)(by("hoa", "/nominations")),
    "a reviewer's nominations": () => listNominations(seen)(by("lan", "/nominations")),
    "choosing an award": () => startNomination(seen)(by("hoa", "/nominations/new")),
    "the last part of a report": () =>
      describeNomination(seen)(by("hoa", "/nominations/1?part=awards", { id: anId("n", 30) })),
    "the papers of a report": () =>
      askHead({ ...seen, inspector: inspectFile, files: filesOnPaper() })(
        by("hoa", "/nominations/1", { id: anId("n", 30) }),
      ),
    "a nomination": () => showNomination(seen)(by("hoa", "/nominations/1", { id: anId("n", 3) })),
    "a draft": () => showNomination(seen)(by("hoa", "/nominations/1", { id: anId("n", 30) })),
    "who has registered": () => showRegistered(seen)(by("desk", "/campaigns")),
    "who has registered in a province": () => showRegistered(seen)(by("lan", "/campaigns")),
    "registering a cooperative": () =>
      registerUnit(seen)(
        by("hoa", "/campaigns/1/units/1", { campaign: anId("c", 1), unit: "htx-po-ko" }),
      ),
    "admitting a unit late": () =>
      admitLate(seen)(by("desk", "/campaigns/1/late?q=HTX", { campaign: anId("c", 1) })),
    "a new season": () => openSeason(seen)(by("desk", "/registry/seasons/new?like=nam-2022")),
    "the desk": () => showDesk(desk)(by("desk", "/desk")),
    "the season at a glance": () => showSeason(seen)(by("desk", "/desk/season")),
    "several nominations to be helped at once": () =>
      helpSeveral(seen)(by("desk", `/desk/several?n=${anId("n", 3)}&n=${anId("n", 5)}`)),
    "the desk, narrowed": () => showDesk(desk)(by("desk", "/desk?province=kon")),
    "the desk, by a name": () => showDesk(desk)(by("desk", "/desk?name=lan")),
    "the desk, narrowed to what is frozen": () => showDesk(desk)(by("desk", "/desk?frozen=yes")),
    "the desk's sessions": () => listSessions(seen)(by("desk", "/sessions")),
    "a leader's sessions": () => listSessions(seen)(by("an-lam-dong", "/sessions")),
    "a session": () => showSession(seen)(by("desk", "/sessions/1", { id: anId("s", 1) })),
    "a new session of a cluster": () =>
      openSessionRoute(seen)(by("an-lam-dong", `${opening}cluster`)),
    "a new session of the council": () => openSessionRoute(seen)(by("desk", `${opening}council`)),
    "a ballot": () => castBallot(seen)(linkVisit(seen.ballotToken("an-lam-dong"))),
    "a nominee, for who votes": () =>
      readCandidate({ ...seen, files: filesOnPaper() })({
        ...linkVisit(seen.ballotToken("an-lam-dong")),
        params: { id: anId("n", 1) },
      }),
    "the report on fairness": () =>
      showReport({ ...seen, makeWorkbook: writeWorkbook })(by("desk", "/reports/fairness")),
    "who is published": () => showNominees(seen)(aVisit({ path: "/nominees" })),
    "the results of half a year": () =>
      showResults({ ...seen, makeDocument: writeDocument, makeWorkbook: writeWorkbook })(
        by("desk", "/reports/results?year=2022&part=H2"),
      ),
    decisions: () => listDecisions(seen)(by("desk", "/decisions")),
  };
};

it("pages ask the database as often, however much is stored", () =>
  expectFewReads(world, meter, looksAt(world), {
    longerChains: {
      "the desk, by a name": 5,
      "a session": 5,
      "a new session of a cluster": 6,
      "a new session of the council": 5,
      "a nominee, for who votes": 6,
    },
  }));
