import { Document } from "mupdf";
import { describe, expect, it } from "vitest";
import { inspectFile } from "../../../functions/adapters/inspection/inspect-file.ts";
import { cleanFileName } from "../../../functions/platform/pure/file-name.ts";
import { readNominees } from "../../../infra/local/demo/nominees.ts";
import { readDossier } from "../../../infra/local/demo/papers.ts";
import { awards } from "../../../schemas/catalogue/awards.ts";

const nominees = readNominees();

it("the nominees are the three of the source, and three that say they are samples", () => {
  const put = nominees.filter(({ standing }) => standing === "put-forward");
  expect(put.map(({ name }) => name)).toEqual([
    "Liên minh HTX tỉnh Đắk Lắk",
    "HTX nông nghiệp Công bằng Pô Kô",
    "HTX đan len Quý Anh",
  ]);
  expect(nominees.length - put.length).toBe(3);
});

describe.each([
  ...nominees.map(({ id, name }) => [name, "FLAG_VCA", id] as const),
  ["HTX Nam Yang", "MERIT_CHAIR", "htx-nam-yang"] as const,
  ["HTX Công bằng Thuận An", "MERIT_CHAIR", "htx-cong-bang-thuan-an"] as const,
  ["HTX Công bằng Pô Kô", "MERIT_BCH", "htx-cong-bang-po-ko"] as const,
  ["HTX vận tải Diên Hồng", "MERIT_BCH", "htx-van-tai-dien-hong"] as const,
])("the papers of %s for %s", (_, award, nominee) => {
  const files = readDossier(nominee, award);
  const { required, optional } = awards[award];

  it("are all that the award asks for", () => {
    const slots: readonly string[] = award === "FLAG_VCA" ? [...required, ...optional] : required;
    expect(files.map(({ slot }) => slot).sort()).toEqual(slots.toSorted());
  });

  it("pass the upload check under names that stay as they are", async () => {
    for (const { bytes, mediaType, fileName } of files) {
      const inspection = await inspectFile({ bytes, declaredType: mediaType });
      expect(inspection).toMatchObject({ outcome: "accepted", mediaType });
      expect(cleanFileName(fileName)).toBe(fileName);
    }
  });

  it("name the nominee and say that they are samples", () => {
    const name = nominees.find(({ id }) => id === nominee)?.name.toUpperCase();
    for (const { bytes, mediaType } of files.filter((file) => file.mediaType.endsWith("pdf"))) {
      const page = Document.openDocument(bytes, mediaType).loadPage(0);
      const text = page.toStructuredText("").asText().replaceAll(/\s+/g, " ");
      expect(text).toContain(name);
      expect(text).toContain("dữ liệu mẫu");
    }
  });
});
