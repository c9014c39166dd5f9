import { signedInBrowser, type SimulatedBrowser } from "../browser.ts";
import type { DemoOutput } from "../collect-output.ts";
import type { ScenarioContext } from "../scenario.ts";
import { commendByList, findPaperUrl, sendProposal } from "../steps/province.ts";
import { castByMail, demoSessionId, openSession } from "../steps/vote.ts";
import { demoProvince, seedBlocInProgress } from "./seed-bloc.ts";

const { alliance, bloc, season, leader, members, nominees } = demoProvince;
const title = "Bình xét Cờ thi đua của tỉnh năm 2022";
const signer = "Phan Văn Phiếu";

const commended = `HTX lúa gạo Mẫu; Liên kết tiêu thụ lúa cho 120 hộ
Hồ Thị Mẫu; HTX mật ong Mẫu; Giám đốc; Đưa mật ong đạt OCOP 3 sao`;

/** Plays a province's own awards: its bloc's vote, the proposal and giấy khen. Returns the papers. */
export async function playProvince(scenario: ScenarioContext): Promise<DemoOutput["files"]> {
  const { baseUrl, scene } = scenario;
  const signIn = () => signedInBrowser(baseUrl, demoProvince.reviewer);

  await seedBlocInProgress(scenario, "2022-11-10T10:00");
  await scene("2022-11-10T10:30", "the bloc votes", () => holdVote(baseUrl));
  await scene("2022-11-10T11:00", "the province proposes the winners", async () => {
    await sendProposal(await signIn(), { alliance, season, signer, dossiers: nominees.length });
  });
  await scene("2022-11-10T11:30", "it grants its own giấy khen by list", async () => {
    await commendByList(await signIn(), season, { lines: commended, number: "01", signer });
  });

  return downloadPapers(await signIn());
}

async function downloadPapers(reviewer: SimulatedBrowser): Promise<DemoOutput["files"]> {
  const decisionUrl = await findPaperUrl(reviewer, "01/QĐ-");
  const proposalUrl = await findPaperUrl(reviewer, "01/TTr-");
  if (decisionUrl === undefined || proposalUrl === undefined)
    throw new Error("The province's list lacks its decision or its proposal");

  const urls = {
    "province-minutes-bloc.pdf": `/sessions/${demoSessionId(season, "cluster", title)}/minutes.pdf`,
    "province-proposal.pdf": `${proposalUrl}?file=drawn`,
    "province-decision.pdf": `${decisionUrl}?file=drawn`,
    "province-certificates.pdf": `${decisionUrl}?file=certificates`,
    "province-report.docx": `/province/report.docx?alliance=${alliance}&year=2022`,
  };
  return Promise.all(
    Object.entries(urls).map(async ([name, url]) => ({
      name,
      bytes: await reviewer.download(url),
    })),
  );
}

async function holdVote(baseUrl: string): Promise<void> {
  const candidates = nominees.map(({ name }) => name);
  await openSession(baseUrl, {
    opener: leader,
    season,
    body: "cluster",
    bloc,
    title,
    candidates,
    date: "2022-11-15",
    time: "17:00",
    note: "",
  });

  // The leader opposes the second nominee, so that the two do not tie.
  for (const { officer } of members)
    await castByMail(baseUrl, officer, title, (name) =>
      officer === leader && name === candidates[1] ? "disagree" : "agree",
    );
}
