// @module-tag premerge

import { Document } from "mupdf";
import { describe, expect, it } from "vitest";
import { inspectFile } from "#functions/adapters/inspection/inspect-file.ts";
import { sanitiseFileName } from "#functions/platform/pure/files/file-name.ts";
import { readDemoNominees } from "#infra/scenarios/demo/nominees.ts";
import { readSampleDossier } from "#infra/scenarios/demo/sample-documents.ts";
import { awards } from "#schemas/catalogue/awards.ts";

const nominees = readDemoNominees();

it("has the three real nominees and three samples", () => {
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
])("the attachments of %s for %s", (_, award, nominee) => {
  const files = readSampleDossier(nominee, award);
  const { required, optional } = awards[award];

  it("fill every slot that the award requires", () => {
    const slots: readonly string[] = award === "FLAG_VCA" ? [...required, ...optional] : required;
    expect(files.map(({ slot }) => slot).sort()).toEqual(slots.toSorted());
  });

  it("pass upload inspection and keep their file names", async () => {
    for (const { bytes, mediaType, fileName } of files) {
      const inspection = await inspectFile({ bytes, declaredType: mediaType });
      expect(inspection).toMatchObject({ outcome: "accepted", mediaType });
      expect(sanitiseFileName(fileName)).toBe(fileName);
    }
  });

  it("name the nominee and are marked as samples", () => {
    const name = nominees.find(({ id }) => id === nominee)?.name.toUpperCase();
    for (const { bytes, mediaType } of files.filter((file) => file.mediaType.endsWith("pdf"))) {
      const page = Document.openDocument(bytes, mediaType).loadPage(0);
      const text = page.toStructuredText("").asText().replaceAll(/\s+/g, " ");
      expect(text).toContain(name);
      expect(text).toContain("dữ liệu mẫu");
    }
  });
});
