import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import type { DossierFile } from "#infra/scenarios/demo/sample-documents.ts";
import { uploadAndWaitForChecks } from "#infra/scenarios/demo/steps/nominate.ts";
import { waitForReviewPath } from "#infra/scenarios/demo/steps/reviews.ts";

const people = `Họ và tên;Chức vụ, đơn vị công tác;Tóm tắt thành tích
Rơ Châm Mẫu;Giám đốc;Doanh thu tăng 20 %
Siu Mẫu;Kế toán;Giữ sổ 20 năm`;

/** Drafts a list for a medal from a spreadsheet, uploads its documents, and returns its path. */
export const draftNomineeList = async (
  url: string,
  officer: string,
  files: readonly DossierFile[],
  rows = people,
): Promise<string> => {
  const visitor = await signedInBrowser(url, officer);
  const page = await visitor.open("/nominations/lists/new?season=bang-khen-2022&award=MEDAL_COOP");
  const form = page.forms.find(({ multipart }) => multipart);
  if (!form) throw new Error(`no list can be sent: ${page.text}`);
  const sheet = { fileName: "danh-sach.csv", mediaType: "text/csv", bytes: Buffer.from(rows) };
  const checked = await visitor.upload(form, sheet);
  const path = new URL(checked.url).pathname;
  await visitor.send(checked, ({ action }) => new URL(action).pathname === path);
  await uploadAndWaitForChecks(url, path.replace("/nominations/", ""), officer, files);
  return path;
};

/**
 * Nominates two people for a medal from one spreadsheet, and opens a document before submitting.
 * Returns the path of the list's review page.
 */
export const submitNomineeList = async (
  url: string,
  officer: string,
  reviewer: string,
  files: readonly DossierFile[],
): Promise<string> => {
  const path = await draftNomineeList(url, officer, files);
  const visitor = await signedInBrowser(url, officer);
  const { links } = await visitor.open(`${path}/files`);
  const uploaded = links.find(({ href }) => href.startsWith(`${url}${path}/files/`));
  if (!uploaded) throw new Error("the list's page links to no uploaded file");
  await visitor.download(uploaded.href);
  await visitor.send(await visitor.open(path), ({ action }) => new URL(action).pathname === path);
  return waitForReviewPath(url, reviewer, "trong một danh sách");
};
