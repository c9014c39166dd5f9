// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { listParagraphs } from "#test/functions/reports/results/results-fixture.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { type SubmissionFixture, submissionFixture } from "./submission-fixture.ts";

let deps: SubmissionFixture;
beforeEach(async () => {
  deps = await submissionFixture();
});
afterEach(() => deps.close());

const readWord = async (id: string) => listParagraphs(await deps.request("lan", `${id}?file=word`));

async function drawDecision(lines: readonly string[], more = {}): Promise<string> {
  const fields = {
    number: "7",
    date: "10/10/2022",
    signer: "Trần Bình",
    signsAs: "deputy",
    lines: lines.join("\n"),
    ...more,
  };
  const { headers } = await deps.request("lan", `?commend=${aProvincialSeason().id}`, { fields });
  return headers!["location"]!.split("/").at(-1)!;
}

async function drawProposal(award: "MERIT_CHAIR_PAPER" | "MERIT_PROVINCE" = "MERIT_PROVINCE"): Promise<string> {
  const nominee = { kind: "individual", name: "Lê Ánh", salutation: "Bà", organisationId: "htx-po-ko" } as const;
  const nomination = await deps.saveAtDispatch({ id: anId("n", 1), nominee, award });
  return deps.drawProposal("lan", nomination, { number: "3", addressee: "Chủ tịch tỉnh" });
}

it.each(["MERIT_PROVINCE", "MERIT_CHAIR_PAPER"] as const)("offers a submission for %s in Word", async (award) => {
  const id = await drawProposal(award);
  const page = parsePage(await deps.request("lan", id));
  expect(page.links).toContainEqual(expect.objectContaining({ href: expect.stringMatching(/\?file=word$/u) }));
  expect(page.text.match(/Nếu đổi tên, hình thức khen thưởng, số hoặc ngày/gu)).toHaveLength(2);
  expect((await readWord(id)).join("|")).toMatch(
    /Số: 03\/TTr-LMHTX.*ngày 10 tháng 10 năm 2022\|TỜ TRÌNH.*Kính gửi: .*Căn cứ .*quyết định\.\/\..*CHỦ TỊCH\|Trần Bình\|PHỤ LỤC.*\(Kèm theo Tờ trình số 03.*\|01\|Bà Lê Ánh\|/u,
  );
});

it("prints a signer for the standing board, with her name in capitals", async () => {
  const id = await drawDecision(["Lê Ánh; htx-po-ko; Kế toán"], { signer: "trần thị bình", signsAs: "board-deputy" });
  expect((await readWord(id)).join("|")).toMatch(
    /THƯỜNG TRỰC LIÊN MINH.*TM\. THƯỜNG TRỰC\|KT\. CHỦ TỊCH\|PHÓ CHỦ TỊCH\|Trần Thị Bình/u,
  );
});

it("prints a typed form of address, infers none, and names the alliance's province once", async () => {
  const id = await drawDecision([
    "Ông Lê Văn An; Liên minh HTX tỉnh Kon Tum; Kế toán",
    "Lê Thị Bảy; HTX Pô Kô; Thủ quỹ",
  ]);
  expect(await readWord(id)).toEqual(
    expect.arrayContaining([
      "QUYẾT ĐỊNH:",
      expect.stringMatching(/^Điều 1\. Tặng Giấy khen/u),
      "1. Ông Lê Văn An, Kế toán, Liên minh HTX tỉnh Kon Tum;",
      expect.stringMatching(/^2\. Lê Thị Bảy, Thủ quỹ, HTX Pô Kô, .*tỉnh Kon Tum\.$/u),
      "KT. CHỦ TỊCH",
    ]),
  );
  expect((await deps.submissions.find(id))?.entries.map(({ name }) => name)).toEqual(["Lê Văn An", "Lê Thị Bảy"]);
});

it("annexes a long list of a decision", async () => {
  const names = ["An", "Ba", "Chi", "Dung", "Hà", "Lan", "Mai"];
  const id = await drawDecision(names.map((name) => `Lê ${name}; HTX Pô Kô; Kế toán; Quản lý tốt tài chính`));
  expect((await readWord(id)).join("|")).toMatch(
    /PHỤ LỤC.*\(Kèm theo Quyết định số 07.*\|Thành tích\|01\|.*\|07\|Lê Mai\|/u,
  );
});

it("offers no Word file once the paper is recorded", async () => {
  const id = await drawProposal();
  await deps.request("lan", id, { fields: { how: "scan" } });
  await expect(readWord(id)).rejects.toMatchObject({ name: "NotFound" });
});

it("makes no Word file of a PDF that was exchanged in storage", async () => {
  const ids = [await drawProposal(), await drawDecision(["HTX Pô Kô"])];
  const [own, other] = await Promise.all(ids.map(async (id) => (await deps.submissions.find(id))!.drawn.key));
  deps.objects.set(own!, deps.objects.get(other!)!);
  await expect(readWord(ids[0]!)).rejects.toMatchObject({ name: "Altered" });
});
