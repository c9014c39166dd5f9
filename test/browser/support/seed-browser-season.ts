import { localConfig } from "#infra/local/host/local-config.ts";
import { signedInBrowser, stableId, pollUntil, createBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers, demoReviewerFor } from "#infra/scenarios/demo/demo-users.ts";
import { waitForEmailedLink, fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { buildNominationInput, readDemoNominees } from "#infra/scenarios/demo/nominees.ts";
import { readSampleDossier } from "#infra/scenarios/demo/sample-documents.ts";
import { createScenarioContext } from "#infra/scenarios/demo/scenario.ts";
import { seedSeasonInProgress } from "#infra/scenarios/demo/seed.ts";
import {
  requestHeadConfirmation,
  completeDossier,
  draftNomination,
  submitNomination,
} from "#infra/scenarios/demo/steps/nominate.ts";
import { reviewByMail, waitForReviewPath } from "#infra/scenarios/demo/steps/reviews.ts";
import { castByMail, openSession } from "#infra/scenarios/demo/steps/vote.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { createSubmittedNomination } from "#test/journeys/support/create-nomination.ts";
import type { SeasonHost } from "#test/journeys/support/season-host.ts";
import { registrationApplicant, officerOf } from "./cooperatives.ts";
import { submitNomineeList } from "./send-list.ts";

/** URLs and ids of the demo season that the browser tests share. */
export type BrowserSeason = {
  readonly url: string;
  /** Where browsers post their uploads. */
  readonly store: string;
  /** Nomination ids by state. */
  readonly nominations: Readonly<
    Record<"closed" | "draft" | "frozen" | "inStage" | "objected" | "published" | "returned" | "written", string>
  >;
  /** Paths of emailed links. */
  readonly links: Readonly<
    Record<
      | "reviews"
      | "recorded"
      | "review"
      | "reviewList"
      | "frozen"
      | "appraisal"
      | "answered"
      | "ballot"
      | "absentBallot"
      | "longBallot"
      | "shortBallot"
      | "announced"
      | "seat"
      | "sign"
      | "unit"
      | "facts"
      | "report"
      | "scores"
      | "pledge"
      | "pledged"
      | "requests"
      | "question"
      | "office",
      string
    >
  >;
  readonly sessions: Readonly<Record<"open" | "announced", string>>;
  /** The receipt of a ballot in the announced session. */
  readonly receipt: string;
  readonly decision: string;
  /** Year of a campaign that is open for pledges. */
  readonly campaign: string;
  /** Path of an earlier award that still lacks its scan. */
  readonly earlierAward: string;
};

const flag = "Cờ thi đua";
const cluster = "Hội nghị bình xét, suy tôn Cụm thi đua 5 tỉnh Tây Nguyên năm 2022";
const council = "Phiên họp Hội đồng Thi đua - Khen thưởng xét tặng Bằng khen năm 2022";

/** Nominations submitted after the demo season is seeded. */
const extraNominations = [{ of: "co-thi-dua-2022", award: "FLAG_VCA", nominee: "htx-nam-yang" }] as const;

/**
 * Seeds the demo season and adds the states that the browser tests need, such as an open vote and
 * an announced one.
 */
export const seedBrowserSeason = async (season: SeasonHost): Promise<BrowserSeason> => {
  const { url } = season;
  await seedSeasonInProgress(createScenarioContext(url));
  await openProvinceSeason(url);
  const nominees = Object.fromEntries(readDemoNominees().map(({ id, name }) => [id, name]));
  const named = (id: string) => nominees[id] ?? "";
  const nomination = (of: string, award: string, nominee: string) => stableId("n", `${of} ${award} ${named(nominee)}`);

  const open = await openSession(url, {
    opener: demoUsers.voters["Gia Lai"],
    season: "co-thi-dua-2022",
    body: "cluster",
    title: cluster,
    candidates: [named("htx-cong-bang-po-ko"), named("lien-minh-htx-dak-lak")],
    date: "2022-10-16",
    time: "17:00",
    note: "Mỗi đơn vị chọn không quá ba tập thể để đề nghị tặng Cờ thi đua năm 2022.",
  });
  const announced = await openSession(url, {
    opener: demoUsers.desk,
    season: "bang-khen-2022",
    body: "council",
    title: council,
    candidates: [named("htx-cong-bang-thuan-an")],
    date: "2022-10-14",
    time: "17:00",
    note: "",
  });
  const receipts = [];
  for (const member of demoUsers.council) receipts.push(await castByMail(url, member, council, () => "agree"));
  for (const { of, award, nominee } of extraNominations) {
    const facts = readDemoNominees().find(({ id }) => id === nominee);
    if (!facts) throw new Error(`no facts about ${nominee}`);
    const proposal = buildNominationInput(facts, of, award, readSampleDossier(nominee, award));
    const id = await draftNomination(url, proposal);
    await completeDossier(url, id, proposal);
    await submitNomination(url, id, proposal.officer);
  }
  // Leaves a nomination waiting for the cluster's next session.
  const thuanAn = `${named("htx-cong-bang-thuan-an")}, ${getAward("FLAG_VCA").name.vi}`;
  const answered = await reviewByMail(url, demoReviewerFor("Đắk Nông"), thuanAn, {
    answer: "approve",
  });
  const frozen = await createSubmittedNomination(season, { person: "Siu Tạm Dừng" });
  await freezeNomination(url, frozen.id);
  await proposeDeputy(url);
  await applyForRegistration(url);
  const written = await draftForCooperative(url);
  await askQuestions(url, nomination("co-thi-dua-2022", "FLAG_VCA", "htx-nam-yang"));
  const { reviewerIn, voters } = demoUsers;
  const medals = readSampleDossier("htx-nam-yang", "FLAG_VCA").filter(({ slot }) =>
    getAward("MEDAL_COOP").required.includes(slot),
  );
  const reviewList = await submitNomineeList(url, officerOf("htx-nam-yang"), reviewerIn["Gia Lai"], medals);
  await season.settled();
  const councilBallot = await waitForEmailedLink(url, demoUsers.council[0] ?? "", "ballot", council);

  return {
    url,
    store: uploadUrlOf(season),
    sessions: { open, announced },
    receipt: receipts[0] ?? "",
    decision: "/verify/1/2022",
    campaign: await openCampaign(url),
    earlierAward: await enterEarlierAward(url),
    nominations: {
      draft: nomination("co-thi-dua-2022", "FLAG_VCA", "htx-van-tai-dien-hong"),
      inStage: nomination("co-thi-dua-2022", "FLAG_VCA", "htx-nam-yang"),
      returned: nomination("co-thi-dua-2022", "FLAG_VCA", "htx-dan-len-quy-anh"),
      frozen: frozen.id,
      published: nomination("nong-thon-moi-2022", "MERIT_BCH", "htx-cong-bang-po-ko"),
      objected: nomination("nong-thon-moi-2022", "MERIT_BCH", "htx-nam-yang"),
      written,
      closed: nomination("dot-xuat-2022", "MERIT_CHAIR", "htx-nam-yang"),
    },
    links: {
      reviews: await waitForEmailedLink(url, reviewerIn["Gia Lai"], "review", ""),
      review: await waitForReviewPath(url, reviewerIn["Gia Lai"], flag),
      reviewList,
      frozen: await waitForReviewPath(url, reviewerIn["Gia Lai"], frozen.name),
      appraisal: await waitForReviewPath(url, demoUsers.desk, named("htx-cong-bang-po-ko")),
      answered,
      recorded: answered.replace(/^(\/review\/[^/]+)\//, "$1?after="),
      ballot: await waitForEmailedLink(url, voters["Gia Lai"], "ballot", cluster),
      // The check of the written opinion's pages revokes this link, so no other file may need it.
      absentBallot: await waitForEmailedLink(url, voters["Lâm Đồng"], "ballot", cluster),
      longBallot: await waitForEmailedLink(url, voters["Đắk Nông"], "ballot", cluster),
      shortBallot: await waitForEmailedLink(url, voters["Kon Tum"], "ballot", cluster),
      announced: councilBallot,
      requests: `${councilBallot}/nominations/${nomination("bang-khen-2022", "MERIT_CHAIR", "htx-cong-bang-thuan-an")}/requests`,
      seat: await waitForEmailedLink(url, demoUsers.chairman, "seat", "Chủ tịch"),
      unit: await waitForEmailedLink(url, reviewerIn["Gia Lai"], "unit", registrationApplicant.unit),
      report: await askDirector(url),
      facts: await waitForEmailedLink(url, officerOf(draftedForUnitId), "facts", "Bằng khen"),
      question: await waitForEmailedLink(url, officerOf("htx-nam-yang"), "question", "3,5 tỷ"),
      office: await waitForEmailedLink(url, taxOffice, "office", "nợ thuế"),
      scores: await waitForEmailedLink(url, reviewerIn["Đắk Nông"], "scores", named("lien-minh-htx-dak-lak")),
      pledge: await waitForEmailedLink(url, voters["Kon Tum"], "pledge", "2023"),
      pledged: await waitForEmailedLink(url, voters["Gia Lai"], "pledge", "2023"),
      sign: await waitForEmailedLink(url, demoUsers.chairman, "sign", "Ban Chấp hành"),
    },
  };
};

/**
 * Asks the head of a cooperative with a draft dossier to confirm its report. Returns the emailed
 * link.
 */
const askDirector = async (url: string): Promise<string> => {
  const facts = readDemoNominees().find(({ id }) => id === "htx-van-tai-dien-hong");
  const proposal = facts && buildNominationInput(facts, "co-thi-dua-2022", "FLAG_VCA", []);
  if (!proposal) throw new Error("no facts about the draft");
  const id = stableId("n", `co-thi-dua-2022 FLAG_VCA ${proposal.name}`);
  return (await requestHeadConfirmation(url, id, proposal)) ?? "";
};

const enterEarlierAward = async (url: string): Promise<string> => {
  const officer = await signedInBrowser(url, officerOf("htx-van-tai-dien-hong"));
  const form = await officer.open("/units/htx-van-tai-dien-hong/earlier-awards");
  const entry = await officer.send(form, ({ fields }) => fields.has("issuer"), {
    who: "collective",
    award: "MERIT_CHAIR",
    year: "2015",
    number: "15/QĐ-LMHTXVN",
    date: "20/12/2015",
    issuer: "Liên minh Hợp tác xã Việt Nam",
  });
  if (entry.status !== 200) throw new Error(`the earlier award was refused: ${entry.text}`);
  return new URL(entry.url).pathname;
};

const taxOffice = "vanthu@thue-dak-doa.example";

const askQuestions = async (url: string, id: string): Promise<void> => {
  const reviewer = await signedInBrowser(url, demoUsers.reviewerIn["Gia Lai"]);
  const path = `/nominations/${id}/questions`;
  const postsTo = (form: { readonly action: string }) => new URL(form.action).pathname === path;
  const question = "Doanh thu năm 2021 là 3 tỷ hay 3,5 tỷ đồng?";
  await reviewer.send(await reviewer.open(path), postsTo, { question });
  const office = { office: "Chi cục Thuế khu vực Đắk Đoa", email: taxOffice };
  await reviewer.send(await reviewer.open(`${path}?whom=office`), postsTo, office);
};

const openCampaign = async (url: string): Promise<string> => {
  const { links } = await (await signedInBrowser(url, demoUsers.desk)).open("/campaigns");
  return links.flatMap(({ href }) => new URL(href).searchParams.get("year") ?? [])[0] ?? "";
};

const freezeNomination = async (url: string, id: string): Promise<void> => {
  const desk = await signedInBrowser(url, demoUsers.desk);
  const path = `/desk/nominations/${id}/freeze`;
  const form = await desk.open(path);
  await desk.send(form, ({ action }) => new URL(action).pathname === path, {
    kind: "inspection",
    paper: "Công văn số 21/BC-LM ngày 05/8/2022",
    note: "Chờ kết luận của Thanh tra tỉnh Gia Lai, dự kiến trong tháng 11.",
  });
};

const proposeDeputy = async (url: string): Promise<void> => {
  const administrator = await signedInBrowser(url, "quantri@lmhtxvn.example");
  const path = "/registry/roles/lien-minh-htx-viet-nam/chairman";
  const form = await administrator.open(path);
  await administrator.send(form, ({ action }) => new URL(action).pathname === path, {
    name: "Trần Thị Phó",
    email: "phochutich@lmhtxvn.example",
    signsAs: "deputy",
    reason: "Chủ tịch đi công tác nước ngoài đến hết tháng.",
  });
};

const applyForRegistration = async (url: string): Promise<void> => {
  const phone = createBrowser(url);
  const postsTo = (path: string) => (form: { readonly action: string }) => new URL(form.action).pathname === path;
  const page = await phone.send(await phone.open("/join"), postsTo("/join"), registrationApplicant);
  const code = await pollUntil("the code", async () => {
    const mails = await fetchEmailsTo(url, registrationApplicant.email);
    return mails.flatMap(({ text }) => /\d{4}-\d{4}/.exec(text)?.[0] ?? [])[0];
  });
  await phone.send(page, postsTo("/join/code"), { code });
};

const draftedForUnitId = "htx-van-tai-dien-hong";

/**
 * Has the provincial reviewer draft a nomination for a cooperative and request its confirmation.
 * Returns the nomination id.
 */
const draftForCooperative = async (url: string): Promise<string> => {
  const reviewer = await signedInBrowser(url, demoUsers.reviewerIn["Gia Lai"]);
  const id = stableId("n", "written for a cooperative");
  const send = async (path: string, fields: Readonly<Record<string, string>>) => {
    const page = await reviewer.open(path);
    const action = path.split("?")[0];
    return reviewer.send(page, (form) => new URL(form.action).pathname === action, fields);
  };
  await send(`/nominations/new?season=bang-khen-2022&award=MERIT_BCH&unit=${draftedForUnitId}`, {
    id,
    who: "unit",
  });
  await send(`/nominations/${id}/details`, {
    achievements: "Doanh thu năm 2021 tăng 12 %, nộp ngân sách 310 triệu đồng.",
    earlierAwards: "",
  });
  const page = await reviewer.open(`/nominations/${id}`);
  await reviewer.send(page, ({ action }) => action.endsWith("/confirm"));
  return id;
};

async function openProvinceSeason(url: string): Promise<void> {
  const reviewer = await signedInBrowser(url, demoUsers.reviewerIn["Lâm Đồng"]);
  const page = await reviewer.open("/province/seasons");
  await reviewer.send(page, ({ fields }) => fields.has("awards"), { name: "Năm 2022" });
}

export function uploadUrlOf({ url }: { readonly url: string }): string {
  return `${url}/${localConfig.buckets.dossiers}`;
}
