// @module-tag premerge

import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { checkEarlierAwards } from "#functions/audit/checks/check-entries.rules.ts";
import { loadNominationRecords } from "#functions/audit/verify/read-records.ts";
import { verifyCorrections } from "#functions/audit/verify/verify-corrections.ts";
import { verifySubmissions } from "#functions/audit/verify/verify-submissions.ts";
import { answerEntry } from "#functions/earlier-awards/answer-entry.handler.ts";
import { showEntry } from "#functions/earlier-awards/show-entry.handler.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { submitSignedIn } from "#functions/submissions/submit-signed-in.handler.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import { getStandingNumber } from "#schemas/submissions/province-submission.ts";
import { mapAnsweredLines } from "#schemas/submissions/submission-answer.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { cutOff, sweepLater } from "#test/support/cut-off.ts";
import { secondReviewer, secondReviewerFile } from "#test/support/one-province.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { ask, createProvinceWorld, idOf, type ProvinceWorld } from "./province-world.ts";

let world: ProvinceWorld;
let deps: ProvinceWorld["deps"];
let papers: { paperId: string; ids: string[] }[];
let reset: () => void;

beforeAll(async () => {
  world = await createProvinceWorld();
  ({ deps } = world);
  reset = deps.keep();
});
afterAll(() => deps.close());

/** Files papers 21 and 22 once, and starts each test of the block from them. */
function startFromPapers(award: AwardCode, firstNames: readonly string[], secondNames: readonly string[]) {
  let filed: typeof papers;
  let restore: () => void;
  beforeAll(async () => {
    reset();
    filed = [await world.filePaper(award, firstNames, "21"), await world.filePaper(award, secondNames, "22")];
    restore = deps.keep();
  });
  beforeEach(() => {
    restore();
    papers = [...filed];
  });
}

const findPaper = async (index: number) => (await deps.submissions.find(papers[index]!.paperId))!;

/** Each paper's number, followed by a mark if the list of taken numbers gives that to another paper, or to none. */
const listNumbers = () =>
  Promise.all(
    papers.map(async (_, index) => {
      const paper = await findPaper(index);
      const standing = getStandingNumber(paper);
      const holder = await deps.submissions.findNumberHolder({ ...paper, ...standing, id: "t-0" });
      return holder?.id === paper.id ? standing.number : `${standing.number}?`;
    }),
  );

async function listDifferences(): Promise<string[]> {
  const { records } = await loadNominationRecords(
    deps,
    papers.flatMap(({ ids }) => ids),
  );
  const confirmed = await deps.earlierAwards.listByState("confirmed");
  const checks = [
    ...checkEarlierAwards(confirmed, await deps.seatChanges.listChain(), deps.hasher),
    ...(await verifySubmissions(deps, records)),
    await verifyCorrections(deps, records),
  ];
  return checks.flatMap(({ differences }) => differences);
}

/** The ticks that a page offers to its second person. */
const readTicks = ({ body }: Reply): Record<string, string> =>
  Object.fromEntries(
    [...String(body).matchAll(/<input[^>]*type="checkbox"[^>]*>/gu)].map(([input]): [string, string] => [
      /name="([^"]*)"/u.exec(input)![1]!,
      /value="([^"]*)"/u.exec(input)![1]!,
    ]),
  );

describe("two decisions that were filed under each other's numbers", () => {
  startFromPapers("COMMENDATION", ["Lê Bảy", "Lê Tám"], ["Võ Chín", "Võ Dần"]);

  const send = (index: number, number: string, fields = {}) =>
    world.sendCorrection(papers[index]!.paperId, 0, { number, ...fields });
  const sendBoth = async () => [await send(0, "22", { swaps: "yes" }), await send(1, "21")] as const;
  const open = (id: string) => showEntry(deps, ask("desk", "", { id }));
  const askToConfirm = async (id: string) => ask("desk", "", { id }, readTicks(await open(id)));
  const listCited = () =>
    Promise.all(
      papers.map(async ({ paperId }) =>
        [...mapAnsweredLines(await deps.submissions.listAnswers(paperId)).values()].map(({ answer }) =>
          Number.parseInt(answer.number, 10),
        ),
      ),
    );

  async function expectSwapped(entryIds: readonly string[]) {
    expect(await listNumbers()).toEqual([22, 21]);
    expect(await listCited()).toEqual([
      [22, 22],
      [21, 21],
    ]);
    for (const id of entryIds) expect((await deps.earlierAwards.find(id))?.state).toBe("confirmed");
    expect(await listDifferences()).toEqual([]);
  }

  it("asks whether a taken number is a swap", async () => {
    const refused = await withoutWrites(deps, () => world.enterCorrection(papers[0]!.paperId, 0, { number: "22" }));
    expect([refused.status, readTicks(refused)]).toEqual([422, { swaps: "yes" }]);
  });

  it.each([0, 1])("end with their own numbers when correction %i is confirmed", async (index) => {
    const entryIds = await sendBoth();
    expect(parsePage(await open(entryIds[index]!)).links).toContainEqual(
      expect.objectContaining({ href: expect.stringContaining(entryIds[1 - index]!) }),
    );
    const request = await askToConfirm(entryIds[index]!);
    idOf(await answerEntry(deps, request));
    await expectSwapped(entryIds);
    expect((await withoutWrites(deps, () => answerEntry(deps, request))).status).toBe(303);
  });

  it("are not confirmed by a tick that does not name the other", async () => {
    const [first] = await sendBoth();
    expect((await withoutWrites(deps, () => world.answer("desk", first, "confirm"))).status).toBe(422);
  });

  it("both stay if one correction is refused", async () => {
    const [first, second] = await sendBoth();
    const request = await askToConfirm(first);
    await world.answer("desk", second, "refuse");
    const page = parsePage(await withoutWrites(deps, () => answerEntry(deps, request)));
    expect([page.status, page.text]).toEqual([409, expect.stringContaining("đang thuộc Quyết định số 22/")]);
  });

  it("are not confirmed by the author of one correction", async () => {
    await deps.importRegistryFile(secondReviewerFile);
    const first = await send(0, "22", { swaps: "yes" });
    const second = idOf(await world.enterCorrection(papers[1]!.paperId, 0, { number: "21" }));
    const post = (id: string, form: URLSearchParams) =>
      answerEntry(deps, aSignedInRequest(secondReviewer, { method: "POST", params: { id }, form }));
    idOf(await post(second, new URLSearchParams({ action: "send" })));

    const { form } = await askToConfirm(first);
    expect((await withoutWrites(deps, () => post(first, form))).status).toBe(409);
  });

  it.each(["earlierAwards.saveNumberChanges", "earlierAwards.save"] as const)(
    "are finished by the sweep if the request dies after %s",
    async (lastCall) => {
      const entryIds = await sendBoth();
      const request = await askToConfirm(entryIds[0]);
      await cutOff(deps, lastCall, (dying) => answerEntry(dying, request));
      expect(await listNumbers()).toEqual([22, 21]);
      for (const id of entryIds)
        expect((await withoutWrites(deps, () => world.answer("desk", id, "refuse"))).status).toBe(409);

      await sweepLater(deps);
      await expectSwapped(entryIds);
    },
  );

  it("fail a withdrawal that was read before the swap", async () => {
    const [first, second] = await sendBoth();
    const stale = (await deps.earlierAwards.find(second))!;
    const request = await askToConfirm(first);
    await cutOff(deps, "earlierAwards.saveNumberChanges", (dying) => answerEntry(dying, request));
    await expect(deps.earlierAwards.save({ ...stale, state: "withdrawn" })).rejects.toMatchObject({
      name: "StaleWrite",
    });
  });

  it.each([
    ["a ring of three", "21", [22, 23, 21]],
    ["a chain that ends at a free number", "24", [22, 23, 24]],
  ])("are confirmed together in %s", async (_case, last, expected) => {
    papers.push(await world.filePaper("COMMENDATION", ["Võ Mười"], "23"));
    const first = await send(0, "22", { swaps: "yes" });
    await send(1, "23", { swaps: "yes" });
    await send(2, last);
    idOf(await answerEntry(deps, await askToConfirm(first)));
    expect(await listNumbers()).toEqual(expected);
    expect(await deps.submissions.isNumberTaken({ ...(await findPaper(0)), number: 21 })).toBe(last === "21");
  });

  it("may both name one person", async () => {
    papers = [];
    for (const number of ["31", "32"])
      papers.push({ paperId: await world.fileList(["Lê Ánh; HTX Pô Kô; Kế toán"], number), ids: [] });
    for (const { paperId } of papers) idOf(await world.answer("desk", await world.findEntryId(paperId, 0), "confirm"));
    const first = await send(0, "32", { swaps: "yes" });
    await send(1, "31");
    idOf(await answerEntry(deps, await askToConfirm(first)));
    expect(await listCited()).toEqual([[32], [31]]);
  });
});

describe("two submissions that were filed under each other's numbers", () => {
  startFromPapers("MERIT_PROVINCE", ["Lê Tám"], ["Võ Chín"]);

  const request = (who: string, index: number, fields?: Record<string, string>) =>
    deps.request(who, `${papers[index]!.paperId}?renumber`, fields && { fields });
  const propose = (index: number, number: string, fields = {}) =>
    request("lan", index, { number, date: "10/10/2022", reason: "Nhập lẫn số", ...fields });

  it("are confirmed together, or not at all", async () => {
    expect((await withoutWrites(deps, () => propose(0, "22"))).status).toBe(422);
    idOf(await propose(0, "22", { swaps: "yes" }));
    const alone = { compared: "22-2022-10-10" };
    expect((await withoutWrites(deps, () => request("desk", 0, alone))).status).toBe(409);

    idOf(await propose(1, "21"));
    expect((await withoutWrites(deps, () => request("desk", 0, alone))).status).toBe(422);
    idOf(await request("desk", 0, readTicks(await request("desk", 0))));
    expect([await listNumbers(), await listDifferences()]).toEqual([[22, 21], []]);
  });

  it("both reach their dossiers with the sweep if the confirmation dies", async () => {
    await propose(0, "22", { swaps: "yes" });
    await propose(1, "21");
    const posted = ask("desk", "renumber", { id: papers[1]!.paperId }, readTicks(await request("desk", 1)));
    await cutOff(deps, "submissions.saveNumberChanges", (dying) => submitSignedIn(dying, posted));
    expect(await listNumbers()).toEqual([22, 21]);
    await sweepLater(deps);
    expect(await listDifferences()).toEqual([]);
  });
});
