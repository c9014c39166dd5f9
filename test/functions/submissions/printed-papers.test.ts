// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { listBundleFolders } from "#functions/reports/bundle/bundle-contents.ts";
import { sortAsPrinted } from "#functions/submissions/draw/printed-order.rules.ts";
import type { PrintedCertificates } from "#schemas/documents/certificate-document.ts";
import type { DecisionDocument } from "#schemas/documents/document.ts";
import type { SubmissionDocument } from "#schemas/documents/submission-document.ts";
import { renderPages } from "#test/functions/adapters/pdf/render-pages.ts";
import {
  createProvinceWorld,
  idOf,
  type ProvinceWorld,
} from "#test/functions/earlier-awards/standing/province-world.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";

const heading = { number: "3", date: "10/10/2022", signer: "Trần Bình", signsAs: "own" };

let world: ProvinceWorld;
let deps: ProvinceWorld["deps"];
beforeEach(async () => {
  world = await createProvinceWorld();
  ({ deps } = world);
});
afterEach(() => deps.close());

const find = async (id: string) => (await deps.submissions.find(id))!;
const readDrawn = async (id: string) => deps.readDrawnContent(deps.objects.get((await find(id)).drawn.key)!);
const aPerson = (name: string) =>
  ({ kind: "individual", name, position: "Kế toán", organisationId: "htx-po-ko" }) as const;

async function drawList(typed: Readonly<Record<string, string>>): Promise<string> {
  return idOf(await deps.request("lan", `?commend=${aProvincialSeason().id}`, { fields: { ...heading, ...typed } }));
}

describe("certificates without a border", () => {
  async function download(id: string, file: string) {
    const bytes = (await deps.request("lan", `${id}?file=${file}`)).body as Uint8Array;
    const pages = renderPages(bytes, 30);
    const borders = pages.filter((page) => page.bounds({ left: 0, top: 0, right: 18, bottom: 210 }) !== undefined);
    return { content: deps.readDrawnContent(bytes), pages: pages.length, borders: borders.length };
  }

  it("differ in nothing else, after a name is corrected and an award is refused", async () => {
    const { paperId } = await world.filePaper("COMMENDATION", ["Lê Ánh", "Lê Bảy", "Lê Chín"], "3/QĐ-LM");
    await world.correct(paperId, 0, { name: "Lê Ân" });
    await world.answer("desk", await world.findEntryId(paperId, 1), "refuse");

    const [bordered, borderless] = [await download(paperId, "certificates"), await download(paperId, "borderless")];
    expect(bordered).toMatchObject({ pages: 2, borders: 2, content: { code: "QĐ-LM" } });
    expect(borderless).toEqual({ pages: 2, borders: 0, content: { ...bordered.content, isBorderless: true } });

    const reprint = await download(paperId, "borderless-0");
    expect(reprint).toMatchObject({ borders: 0, content: { holders: [{ name: expect.stringMatching(/Lê Ân$/u) }] } });
    const { links } = parsePage(await deps.request("lan", paperId));
    expect(links.flatMap(({ href }) => /file=(borderless.*)/u.exec(href)?.[1] ?? [])).toEqual([
      "borderless",
      "borderless-0",
    ]);
  });

  it("are offered before the decision is signed, and not once it is discarded", async () => {
    const id = await drawList({ number: "", lines: "HTX Pô Kô" });
    expect(await download(id, "borderless")).toMatchObject({ pages: 1, borders: 0, content: { number: null } });

    await deps.request("lan", id, { fields: { discard: "yes", consent: "yes" } });
    await expect(download(id, "borderless")).rejects.toMatchObject({ name: "NotFound" });
  });
});

describe("a certificate's form of address", () => {
  async function readNames(paperId: string) {
    const { body } = await deps.request("lan", `${paperId}?file=certificates`);
    return (deps.readDrawnContent(body as Uint8Array) as PrintedCertificates).holders.map(({ name }) => name);
  }

  it.each([
    ["Lê Văn Anh", { salutation: "Bà" }],
    ["Lê Minh Anh", { name: "Bà Lê Minh Anh" }],
  ])("is corrected for %s by %j, once a second person confirms", async (name, changes) => {
    const { paperId } = await world.filePaper("COMMENDATION", [name], "3/QĐ-LM");
    const before = await readNames(paperId);
    const id = await world.sendCorrection(paperId, 0, changes);
    expect(await readNames(paperId)).toEqual(before);

    await world.answer("desk", id, "confirm");
    expect(await readNames(paperId)).toEqual([`Bà ${name}`]);
  });

  it("stays corrected when another line gives the decision a new number", async () => {
    const { paperId } = await world.filePaper("COMMENDATION", ["Lê Văn Anh", "Lê Văn Ba"], "3/QĐ-LM");
    await world.correct(paperId, 0, { salutation: "Bà" });
    await world.correct(paperId, 1, { number: "4" });
    expect((await world.findLine(paperId, 0)).answer.number).toBe("04/QĐ-LM");
    expect(await readNames(paperId)).toEqual(["Bà Lê Văn Anh", "Ông Lê Văn Ba"]);
  });
});

describe("a decision's first article", () => {
  const sharedMerit = "Đã có thành tích xuất sắc tại Hội chợ";
  const people = ["An", "Ba", "Chín", "Dần", "Gấm", "Hai"].map((name) => `Lê ${name}; HTX Pô Kô; Kế toán`);

  it.each([
    [1, [undefined, "Dẫn đầu về liên kết"]],
    [6, [...people.map(() => sharedMerit), "Dẫn đầu về liên kết"]],
  ])("states the shared merit of %i names beside a name that has its own", async (count, merits) => {
    const lines = [...people.slice(0, count), "HTX Pô Kô; Dẫn đầu về liên kết"].join("\n");
    const { articles, appendix } = (await readDrawn(await drawList({ lines, sharedMerit }))) as DecisionDocument;
    expect(articles[0]!.paragraphs[0]).toContain("cá nhân đã có thành tích xuất sắc tại Hội chợ");
    expect((appendix?.rows ?? articles[0]!.awardees!).map(({ merit }) => merit)).toEqual(merits);
  });
});

describe("a proposal's bundle", () => {
  it("numbers each folder as the proposal numbers its row", async () => {
    const listed: [string, string][] = [];
    const awards = { "Lê An": "MERIT_PROVINCE", "Lê Ba": "LABOUR_ORDER_3", "Lê Chín": "MERIT_PROVINCE" } as const;
    for (const [name, award] of Object.entries(awards)) {
      const id = anId("n", listed.length + 1);
      await deps.saveAtDispatch({ id, award, nominee: aPerson(name) }, [Buffer.from(name)]);
      listed.push(["listed", id]);
    }
    const query = `?alliance=lm-kon-tum&season=${aProvincialSeason().id}&kind=proposal`;
    const fields = [...Object.entries({ ...heading, addressee: "Tỉnh" }), ...listed];
    const id = idOf(await deps.request("lan", query, { fields }));

    const { sections } = ((await readDrawn(id)) as SubmissionDocument).appendix;
    expect(sections.map(({ rows }) => rows.map(({ name }) => name))).toEqual([["Lê An", "Lê Chín"], ["Lê Ba"]]);
    const paper = await find(id);
    // Before format 20, the entries were stored in the order in which they were ticked.
    for (const entries of [paper.entries, paper.entries.toReversed()]) {
      const folders = await listBundleFolders(deps, { ...paper, entries });
      const files = (await Promise.all(folders.map((load) => load()))).flat();
      expect(files.map(({ name }) => name.replace(/\/[^/]+$/u, "")).toSorted()).toEqual([
        "ho-so/muc-1/001-le-an",
        "ho-so/muc-1/002-le-chin",
        "ho-so/muc-2/001-le-ba",
      ]);
    }
  });

  it("follows a bloc's ranks before the names", () => {
    const ranked = [
      ["Lê An", "MERIT_PROVINCE", 3],
      ["Lê Ba", "MERIT_PROVINCE", 2],
      ["Lê Chín", "FLAG_PROVINCE", 1],
    ] as const;
    const listed = ranked.map(([name, award, rank]) => ({
      nominee: aPerson(name),
      award,
      ranking: { voteId: anId("s", 1), bloc: "Khối 1", date: "2022-10-09", rank },
    }));
    expect(sortAsPrinted(listed).map(({ nominee }) => nominee.name)).toEqual(["Lê Chín", "Lê Ba", "Lê An"]);
  });
});
