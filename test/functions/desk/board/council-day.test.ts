// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { listNominations } from "#functions/api/list-nominations.ts";
import { freezeNomination } from "#functions/desk/actions/freeze/freeze-nomination.handler.ts";
import { downloadDesk } from "#functions/desk/board/download-desk.handler.ts";
import { maxNamedDossiers } from "#functions/desk/board/named/named-dossiers.rules.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { showHome } from "#functions/home/show-home.handler.ts";
import { awaitRevision } from "#functions/nomination-steps/await-revision.handler.ts";
import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import { buildReturnNotice } from "#functions/nominations/letters/return-notice.rules.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import { awardsOfficeAt } from "#schemas/law/legal-register.rules.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import { storeRange } from "#test/functions/home/home-fixture.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const id = anId("n", 1);
const route: readonly StageName[] = ["province-review", "cluster-vote", "appraisal", "council-vote", "decision"];
const desk = signedInAs("desk");

let deps: Awaited<ReturnType<typeof voteFixture>>;

// Today is 10 October 2022.
beforeEach(async () => {
  deps = await voteFixture({ closes: "2022-10-07", councilMeets: "2022-11-01", daysPublished: 10 });
});
afterEach(() => deps.close());

async function reach(stage: StageName, step: typeof openStage = openStage) {
  const after = aNominationInStage(deps.clock.now(), route, { visit: 0, current: route.indexOf(stage) });
  await deps.nominations.save({ after, events: [] });
  await step(deps, { nominationId: id, current: after.current, visit: 1, taskToken: "token" });
}

const setDay = (day: string) => {
  deps.setNow(`${day}T03:00:00.000Z`);
};

it.each([
  {
    today: "2022-10-10",
    cells: "Có thể lỡ họp Hội đồng,13/10/2022",
    council: { state: "at-risk", lastDay: "2022-10-13" },
  },
  { today: "2022-10-18", cells: "Không kịp họp Hội đồng,", council: { state: "too-late", lastDay: undefined } },
  { today: "2022-11-02", cells: "Chờ cuộc họp sau,", council: { state: "next-meeting", lastDay: undefined } },
])("gives the same outlook in the download and the API on $today", async ({ today, cells, council }) => {
  await reach("province-review");
  setDay(today);

  const { body } = await downloadDesk(deps, aSignedInRequest(desk, { query: new URLSearchParams("as=csv") }));
  expect(Buffer.from(body).toString()).toContain(`,${cells}\r\n`);
  const result = await listNominations(deps).serve({ params: {}, viewer: () => Promise.resolve(desk) });
  expect(result).toMatchObject({ answer: { items: [{ council: { meets: "2022-11-01", ...council } }] } });
});

describe("the email that ends a hold", () => {
  async function holdAndLift() {
    const acts = [
      { act: "freeze", kind: "inspection", paper: "Công văn 21" },
      { act: "lift", outcome: "nothing-found" },
    ];
    for (const fields of acts) {
      const form = new URLSearchParams(Object.entries({ ...fields, shown: "999", note: "Theo thanh tra." }));
      await freezeNomination(deps, aSignedInRequest(desk, { params: { id }, method: "POST", form }));
    }
    return deps.mails
      .filter(({ kind, text }) => kind.endsWith("frozen") && text.includes("Để kịp"))
      .map(({ kind, to, text }) => [kind, to.personId, /cần được (.+?)\./su.exec(text)?.[1]?.replaceAll("\n", " ")]);
  }

  it("tells only the reviewer her last day", async () => {
    await reach("province-review");
    expect(await holdAndLift()).toEqual([["unfrozen", "lan", "thẩm định xong chậm nhất ngày 13/10/2022"]]);
  });

  it("tells the officer of a returned dossier her last day", async () => {
    await reach("province-review", awaitRevision);
    expect(await holdAndLift()).toEqual([["unfrozen", "hoa", "nộp lại chậm nhất ngày 12/10/2022"]]);
  });
});

it.each([
  { today: "2022-10-26", sentence: "chậm nhất là hết ngày 28 tháng 10 năm 2022" },
  { today: "2022-10-10", sentence: undefined },
])("prints the council's last day on the notice of a return on $today: $sentence", async ({ today, sentence }) => {
  setDay(today);
  await reach("appraisal", awaitRevision);

  const revision = (await deps.nominations.findStage(id, 1))!;
  const notice = buildReturnNotice({
    nomination: (await deps.nominations.find(id))!,
    season: { kind: "annual", year: 2022 },
    owner: { name: "HTX Pô Kô" },
    alliance: { name: "Liên minh", province: "Kon Tum" },
    office: awardsOfficeAt([], revision.openedAt),
    cluster: undefined,
    returned: { ...revision, answer: { outcome: "returned", reasons: [] }, answeredAt: revision.openedAt },
    revision,
    reviewedVersion: { number: 1, nomineeName: "HTX Pô Kô", submittedAt: revision.openedAt },
    reviewer: undefined,
  });
  const printed = notice!.parts.flatMap(({ paragraphs }) => paragraphs).find((text) => text.includes("Để kịp"));
  expect(printed?.match(/chậm nhất[^.]+/u)?.[0]).toBe(sentence);
});

it.each([
  { today: "2022-10-27", isNamed: true },
  { today: "2022-10-26", isNamed: false },
])("names the last day in the task of an objection of $today: $isNamed", async ({ today, isNamed }) => {
  await reach("appraisal");
  setDay(today);
  const before = (await deps.nominations.find(id))!;
  const at = deps.clock.now();
  const objection = { nominationId: id, number: 1, name: "Ksor Phản", email: "phan@example.com", text: "Sai.", at };
  const objections = [{ ...objection, nominee: before.nominee.name }];
  await deps.nominations.save({ before, after: { ...before, objected: at }, events: [], objections });

  const { text } = parsePage(await showHome(deps, aSignedInRequest(desk)));
  expect([/phản đối/u.test(text), text.includes("Để kịp họp: 31/10/2022")]).toEqual([true, isNamed]);
});

describe("the large board", () => {
  const readRow = async (name: string) => {
    const board = parse(String((await showDesk(deps, aSignedInRequest(desk))).body));
    return board.querySelectorAll(".holders > li").find((row) => row.querySelector("h3")?.text.includes(name))?.text;
  };
  const fillBoard = () =>
    storeRange(11, 10 + maxNamedDossiers, (number) => {
      const changes = { id: anId("n", number), holder: deskSeat, due: "2022-12-01T16:59:59.999Z" };
      return deps.nominations.save({ after: aNominationInStage(deps.clock.now(), ["appraisal"], changes), events: [] });
    });

  it("gives the phone of a unit whose returned dossier may miss the council", async () => {
    await deps.registry.savePhone("hoa", "0912345678");
    await reach("province-review", awaitRevision);
    await fillBoard();
    expect(await readRow("Chờ bổ sung")).toMatch(/Có thể lỡ họp Hội đồng: 1.*HTX Pô Kô.*Y Hoa · 0912 345 678/su);
  });

  it("names a dossier once, although it is late and may miss the council", async () => {
    const late = aNominationInStage(deps.clock.now(), route, {
      holder: { role: "reviewer", organisationId: "lm-kon-tum" },
      due: "2022-10-07T16:59:59.999Z",
    });
    await deps.nominations.save({ after: late, events: [] });
    await fillBoard();
    const row = await readRow("Kon Tum");
    expect(row?.match(/Có thể lỡ họp Hội đồng: 1|HTX Pô Kô/gu)).toEqual(["Có thể lỡ họp Hội đồng: 1", "HTX Pô Kô"]);
  });

  it("counts the desk's whole queue, also what is due before the last day", async () => {
    const early = aNominationInStage(deps.clock.now(), ["appraisal"], {
      holder: deskSeat,
      due: "2022-10-20T16:59:59.999Z",
    });
    await deps.nominations.save({ after: early, events: [] });
    await fillBoard();
    const { text } = parsePage(await showDesk(deps, aSignedInRequest(desk)));
    expect(text).toContain("Còn 26 hồ sơ cần thẩm định xong chậm nhất ngày 31/10/2022");
  });

  it("gives the phone of a leader whose vote closes too late", async () => {
    await deps.registry.savePhone("an-lam-dong", "0912345678");
    await reach("cluster-vote");
    setDay("2022-10-14");
    await deps.open(1, { date: "2022-10-19" });
    await fillBoard();
    expect(await readRow((await deps.loadSession(1)).title)).toMatch(/0912 345 678.*Có thể lỡ họp Hội đồng: 1/su);
  });
});
