import { type BrowserPage, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { submitNomination, uploadAndWaitForChecks } from "#infra/scenarios/demo/steps/nominate.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { giaLaiSeason, loadProvincialSeason } from "#test/journeys/provinces/provincial-season.ts";
import { createDraftNomination } from "#test/journeys/support/create-nomination.ts";
import type { SeasonHost } from "#test/journeys/support/season-host.ts";
import { aSealPicture } from "#test/support/a-picture.ts";
import { accepted, submit } from "./cases.ts";

const reviewer = demoUsers.reviewerIn["Gia Lai"];

const sheet = [
  "Mã;Loại;Tên đơn vị;Tỉnh, thành phố;Cán bộ lập hồ sơ;Thư điện tử của cán bộ;Khối;Vai trò",
  "htx-nam-yang;;HTX Nam Yang;;;;Khối thi đua số 1;Khối trưởng",
  ...[1, 2, 3].map((n) => `;Hợp tác xã;HTX Ia Băng ${n};Gia Lai;Siu Băng;bang${n}@iabang.example;1;`),
].join("\n");

function findPath({ links, title }: BrowserPage, part: string): string {
  const link = links.find(({ href }) => href.includes(part));
  if (!link) throw new Error(`“${title}” has no link with ${part}`);
  return link.href;
}

const picture = { mediaType: "image/png", bytes: aSealPicture(200) };

/** Gives Gia Lai a season of its own, and a bloc that HTX Nam Yang leads. */
export async function setUpBloc(host: SeasonHost): Promise<void> {
  const { url } = host;
  await loadProvincialSeason(host);
  const province = await signedInBrowser(url, reviewer);
  const upload = (await province.open("/registry/sheet")).forms.find(({ multipart }) => multipart)!;
  const file = { fileName: "khoi.csv", mediaType: "text/csv", bytes: Buffer.from(sheet) };
  const preview = accepted(await province.upload(upload, file));
  await submit(url, reviewer, new URL(preview.url).pathname, { reason: "Chia khối thi đua" });
  await host.settled();
  await submit(url, reviewer, findPath(await province.open("/blocs"), "/blocs/2022/lien-minh"), {
    added: "HTX vận tải Diên Hồng",
  });
}

/** Nominates the bloc's leader for a flag, and appraises it with a mistyped score. */
export async function appraiseBlocNominee(host: SeasonHost) {
  const { url } = host;
  const { id, name, officer } = await createDraftNomination(host, {
    season: giaLaiSeason.id,
    award: "FLAG_PROVINCE",
  });
  const papers = (["score-sheet", "tax-confirmation"] as const).map((slot) => ({
    ...picture,
    slot,
    fileName: `${slot}.png`,
  }));
  await uploadAndWaitForChecks(url, id, officer, papers);
  await submitNomination(url, id, officer);
  await host.settled();
  await reviewByMail(url, reviewer, `${name}, Cờ`, { answer: "approve", score: "29" });
  await host.settled();
  return { id, officer };
}

/** Sets up a bloc of Gia Lai, and has its meeting recorded and confirmed. Returns the record's path. */
export async function playBlocMeeting(host: SeasonHost): Promise<string> {
  const { url } = host;
  await setUpBloc(host);
  await submit(url, reviewer, "/blocs?year=2023");
  const { id, officer } = await appraiseBlocNominee(host);

  const province = await signedInBrowser(url, reviewer);
  const correction = findPath(await province.open(`/nominations/${id}`), "/correct-score");
  await submit(url, reviewer, correction, { score: "92,5", reason: "Gõ nhầm điểm" });
  await submit(url, demoUsers.desk, correction, { score: "92,5" });
  await host.settled();
  const leader = await signedInBrowser(url, officer);
  const draft = await submit(url, officer, findPath(await leader.open("/blocs"), "/meetings/new"), {
    date: "01/09/2022",
    present: "5",
    consent: "yes",
    [`rank-${id}`]: "2",
  });
  const scan = { ...picture, fileName: "bien-ban.png" };
  accepted(
    await leader.upload(
      draft.forms.find(({ multipart }) => multipart)!,
      scan,
    ),
  );
  await host.settled();
  const path = new URL(draft.url).pathname;
  accepted(await leader.send(await leader.open(path), ({ fields }) => fields.has("act")));

  await province.download(findPath(await province.open(path), "?file="));
  await submit(url, reviewer, path, { checked: "yes" });
  await host.settled();
  const table = await province.open("/blocs");
  if (!table.text.includes("Đã có kết quả")) throw new Error(`The bloc has no result: ${table.text}`);
  return path;
}
