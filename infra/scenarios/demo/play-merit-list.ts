import { getAward } from "#schemas/catalogue/awards.ts";
import { pollUntil, postsTo, signedInBrowser } from "./browser.ts";
import { waitForPublishedDecision, type DemoOutput } from "./collect-output.ts";
import { demoReviewerFor, demoUsers } from "./demo-users.ts";
import { readDemoNominees } from "./nominees.ts";
import { readSampleDossier } from "./sample-documents.ts";
import type { ScenarioContext } from "./scenario.ts";
import { uploadAndWaitForChecks } from "./steps/nominate.ts";
import { expectAccepted } from "./steps/province.ts";
import { listTaskLinks, reviewByLink, waitForReviewPath } from "./steps/reviews.ts";
import { draftDecision, signByMail } from "./steps/sign.ts";

const season = "dot-xuat-2022";
const award = "MERIT_CHAIR";
const unit = "htx-nam-yang";

/** Invented people. Seven is the shortest list that a decision puts into an annex. */
const people = `Họ và tên;Chức vụ, đơn vị công tác;Tóm tắt thành tích;Thành tích ghi trên bằng khen
Nguyễn Văn Hùng;Giám đốc;Giữ chất lượng sau bão;Đưa hạt tiêu đạt OCOP 4★
Trần Thị Ánh;Kế toán trưởng;Quyết toán đúng hạn;
Nguyễn Văn Hùng;Tổ trưởng tổ sấy;Sấy kịp nông sản;Dựng lại 600 ㎡ sân phơi
Lê Văn Đạt;Thủ kho;Giữ kho an toàn trong bão;
Phạm Thị Dung;Trưởng ban kiểm soát;Kiểm kê sau bão;
Võ Thị Lan;Thành viên;Giúp 12 hộ dựng lại vườn;
Đỗ Văn An;Lái xe;Chở hàng cứu trợ;`;

/**
 * Plays an ad-hoc award for one cooperative's list of people. Returns its decision, which has an annex, and their
 * certificates.
 */
export async function playMeritList({ baseUrl, scene }: ScenarioContext): Promise<DemoOutput["files"]> {
  const cooperative = readDemoNominees().find(({ id }) => id === unit);
  if (!cooperative) throw new Error(`nominees.json has no nominee ${unit}`);
  await scene("2022-11-07T09:00", "a cooperative sends a list of seven people", () =>
    sendList(baseUrl, cooperative.contact.email),
  );
  await scene("2022-11-08T09:00", "the province passes the list on", () =>
    approveList(baseUrl, demoReviewerFor(cooperative.province)),
  );
  await scene("2022-11-09T09:00", "so does the desk", () => approveList(baseUrl, demoUsers.desk));
  await scene("2022-11-10T09:00", "the chairman signs a decision with an annex", async () => {
    await draftDecision(baseUrl, demoUsers.desk, season, award);
    await signByMail(baseUrl, demoUsers.chairman, getAward(award).name.vi);
  });
  const { path, decisionPath } = await waitForPublishedDecision(baseUrl, demoUsers.desk, season);
  const desk = await signedInBrowser(baseUrl, demoUsers.desk);
  return [
    { name: "annex.pdf", bytes: await desk.download(`${path}/decision.pdf`) },
    {
      name: "certificates-people.pdf",
      bytes: await desk.download(`${decisionPath}/certificates.pdf`),
    },
  ];
}

async function sendList(baseUrl: string, address: string): Promise<void> {
  const officer = await signedInBrowser(baseUrl, address);
  const page = await officer.open(`/nominations/lists/new?season=${season}&award=${award}`);
  const form = page.forms.find(({ multipart }) => multipart);
  if (!form) throw new Error(`The page has no form for a list: ${page.text}`);
  const sheet = { fileName: "danh-sach.csv", mediaType: "text/csv", bytes: Buffer.from(people) };
  const preview = await officer.upload(form, sheet);
  if (preview.status >= 400) throw new Error(`The list was refused: ${preview.text}`);
  const path = new URL(preview.url).pathname;
  expectAccepted(await officer.send(preview, postsTo(path)));
  const files = readSampleDossier(unit, award);
  await uploadAndWaitForChecks(baseUrl, path.replace("/nominations/", ""), address, files);
  expectAccepted(await officer.send(await officer.open(path), postsTo(path)));
}

async function approveList(baseUrl: string, address: string): Promise<void> {
  const reviewer = await signedInBrowser(baseUrl, address);
  const count = people.split("\n").length - 1;
  const page = await pollUntil(`the whole list before ${address}`, async () => {
    const list = await reviewer.open(await waitForReviewPath(baseUrl, address, "trong một danh sách"));
    const together = list.forms.flatMap(({ fields }) => fields.getAll("approve"));
    return together.length + listTaskLinks(list).length === count ? list : undefined;
  });
  const score = address === demoUsers.desk && { score: "90" };
  // The two namesakes each need an answer of their own.
  for (const path of listTaskLinks(page))
    expectAccepted(await reviewByLink(baseUrl, path, { answer: "approve", ...score }));
  const answered = await reviewer.send(page, postsTo(new URL(page.url).pathname), { consent: "yes", ...score });
  if (answered.status >= 400) throw new Error(`Approving the list failed: ${answered.text}`);
}
