import { cast, reviewerOf } from "../../infra/local/demo/cast.ts";
import { linkMailedTo, mailsTo } from "../../infra/local/demo/mailbox.ts";
import { askHead, bringPapers, draft, submit } from "../../infra/local/demo/nominate.ts";
import { proposalOf, readNominees } from "../../infra/local/demo/nominees.ts";
import { readDossier } from "../../infra/local/demo/papers.ts";
import { stage } from "../../infra/local/demo/play.ts";
import { seed } from "../../infra/local/demo/seed.ts";
import { reviewByMail, reviewOf } from "../../infra/local/demo/reviews.ts";
import { signedIn, stableId, until, visitor } from "../../infra/local/demo/visitor.ts";
import { castBallot, openSession } from "../../infra/local/demo/vote.ts";
import { awardOf } from "../../schemas/catalogue/awards.ts";
import type { Season } from "../journeys/a-season.ts";
import { nominated } from "../journeys/nominated.ts";
import { asking, officerOf } from "./cooperatives.ts";
import { sendList } from "./send-list.ts";

/** What the files of this suite need to know of the season that they share. */
export type Stage = {
  readonly url: string;
  readonly store: string;
  /** Nominations by where they stand. */
  readonly nominations: Readonly<
    Record<
      "closed" | "draft" | "frozen" | "inStage" | "objected" | "published" | "returned" | "written",
      string
    >
  >;
  /** Mailed links, as paths. */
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
      | "question"
      | "office",
      string
    >
  >;
  readonly sessions: Readonly<Record<"open" | "announced", string>>;
  /** The receipt of a ballot in the announced session. */
  readonly receipt: string;
  readonly decision: string;
  /** The year of a campaign for which units register. */
  readonly campaign: string;
};

const flag = "Cờ thi đua";
const cluster = "Hội nghị bình xét, suy tôn Cụm thi đua 5 tỉnh Tây Nguyên năm 2022";
const council = "Phiên họp Hội đồng Thi đua - Khen thưởng xét tặng Bằng khen năm 2022";

/** What is sent in after the season in flight was played. */
const later = [{ of: "co-thi-dua-2022", award: "FLAG_VCA", nominee: "htx-nam-yang" }] as const;

/** Plays the season in flight, opens a vote and lets another one end. */
export const setTheStage = async (season: Season): Promise<Stage> => {
  const { url } = season;
  await seed(stage(url));
  const nominees = Object.fromEntries(readNominees().map(({ id, name }) => [id, name]));
  const named = (id: string) => nominees[id] ?? "";
  const nomination = (of: string, award: string, nominee: string) =>
    stableId("n", `${of} ${award} ${named(nominee)}`);

  const open = await openSession(url, {
    opener: cast.voters["Gia Lai"],
    season: "co-thi-dua-2022",
    body: "cluster",
    title: cluster,
    candidates: [named("htx-cong-bang-po-ko"), named("lien-minh-htx-dak-lak")],
    date: "2022-10-16",
    time: "17:00",
    note: "Mỗi đơn vị chọn không quá ba tập thể để đề nghị tặng Cờ thi đua năm 2022.",
  });
  const announced = await openSession(url, {
    opener: cast.desk,
    season: "bang-khen-2022",
    body: "council",
    title: council,
    candidates: [named("htx-cong-bang-thuan-an")],
    date: "2022-10-14",
    time: "17:00",
    note: "",
  });
  for (const member of cast.council) await castBallot(url, member, council, () => "agree");
  for (const { of, award, nominee } of later) {
    const facts = readNominees().find(({ id }) => id === nominee);
    if (!facts) throw new Error(`no facts about ${nominee}`);
    const proposal = proposalOf(facts, of, award, readDossier(nominee, award));
    const id = await draft(url, proposal);
    await bringPapers(url, id, proposal);
    await submit(url, id, proposal.officer);
  }
  // Something waits for the cluster's next session.
  const thuanAn = `${named("htx-cong-bang-thuan-an")}, ${awardOf("FLAG_VCA").name.vi}`;
  const answered = await reviewByMail(url, reviewerOf("Đắk Nông"), thuanAn, { answer: "approve" });
  const frozen = await nominated(season, { person: "Siu Tạm Dừng" });
  await freezeIt(url, frozen.id);
  await proposeDeputy(url);
  await askToJoin(url);
  const written = await writeForCooperative(url);
  await askSomething(url, nomination("co-thi-dua-2022", "FLAG_VCA", "htx-nam-yang"));
  const { reviewerIn, voters } = cast;
  const medals = readDossier("htx-nam-yang", "FLAG_VCA").filter(({ slot }) =>
    awardOf("MEDAL_COOP").required.includes(slot),
  );
  const reviewList = await sendList(url, officerOf("htx-nam-yang"), reviewerIn["Gia Lai"], medals);
  await season.settled();

  return {
    url,
    store: season.endpoints.s3,
    sessions: { open, announced },
    receipt: await receiptMailedTo(url, cast.council[0] ?? ""),
    decision: "/verify/1/2022",
    campaign: await openCampaign(url),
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
      reviews: await linkMailedTo(url, reviewerIn["Gia Lai"], "review", ""),
      review: await reviewOf(url, reviewerIn["Gia Lai"], flag),
      reviewList,
      frozen: await reviewOf(url, reviewerIn["Gia Lai"], frozen.name),
      appraisal: await reviewOf(url, cast.desk, named("htx-cong-bang-po-ko")),
      answered,
      recorded: answered.replace(/^(\/review\/[^/]+)\//, "$1?after="),
      ballot: await linkMailedTo(url, voters["Lâm Đồng"], "ballot", cluster),
      longBallot: await linkMailedTo(url, voters["Đắk Nông"], "ballot", cluster),
      shortBallot: await linkMailedTo(url, voters["Kon Tum"], "ballot", cluster),
      announced: await linkMailedTo(url, cast.council[0] ?? "", "ballot", council),
      seat: await linkMailedTo(url, cast.chairman, "seat", "Chủ tịch"),
      unit: await linkMailedTo(url, reviewerIn["Gia Lai"], "unit", asking.unit),
      report: await askDirector(url),
      facts: await linkMailedTo(url, officerOf(writtenFor), "facts", "Bằng khen"),
      question: await linkMailedTo(url, officerOf("htx-nam-yang"), "question", "3,5 tỷ"),
      office: await linkMailedTo(url, taxOffice, "office", "nợ thuế"),
      scores: await linkMailedTo(
        url,
        reviewerIn["Đắk Nông"],
        "scores",
        named("lien-minh-htx-dak-lak"),
      ),
      pledge: await linkMailedTo(url, voters["Kon Tum"], "pledge", "2023"),
      pledged: await linkMailedTo(url, voters["Gia Lai"], "pledge", "2023"),
      sign: await linkMailedTo(url, cast.chairman, "sign", "Ban Chấp hành"),
    },
  };
};

/** The head of a cooperative whose dossier is still a draft is asked to confirm its report. */
const askDirector = async (url: string): Promise<string> => {
  const facts = readNominees().find(({ id }) => id === "htx-van-tai-dien-hong");
  const proposal = facts && proposalOf(facts, "co-thi-dua-2022", "FLAG_VCA", []);
  if (!proposal) throw new Error("no facts about the draft");
  const id = stableId("n", `co-thi-dua-2022 FLAG_VCA ${proposal.name}`);
  return (await askHead(url, id, proposal)) ?? "";
};

const taxOffice = "vanthu@thue-dak-doa.example";

const askSomething = async (url: string, id: string): Promise<void> => {
  const reviewer = await signedIn(url, cast.reviewerIn["Gia Lai"]);
  const path = `/nominations/${id}/questions`;
  const isOf = (form: { readonly action: string }) => new URL(form.action).pathname === path;
  const question = "Doanh thu năm 2021 là 3 tỷ hay 3,5 tỷ đồng?";
  await reviewer.send(await reviewer.open(path), isOf, { question });
  const office = { office: "Chi cục Thuế khu vực Đắk Đoa", email: taxOffice };
  await reviewer.send(await reviewer.open(`${path}?whom=office`), isOf, office);
};

const openCampaign = async (url: string): Promise<string> => {
  const { links } = await (await signedIn(url, cast.desk)).open("/campaigns");
  return links.flatMap(({ href }) => new URL(href).searchParams.get("year") ?? [])[0] ?? "";
};

const freezeIt = async (url: string, id: string): Promise<void> => {
  const desk = await signedIn(url, cast.desk);
  const path = `/desk/nominations/${id}/freeze`;
  const form = await desk.open(path);
  await desk.send(form, ({ action }) => new URL(action).pathname === path, {
    kind: "inspection",
    paper: "Công văn số 21/BC-LM ngày 05/8/2022",
    note: "Chờ kết luận của Thanh tra tỉnh Gia Lai, dự kiến trong tháng 11.",
  });
};

const proposeDeputy = async (url: string): Promise<void> => {
  const administrator = await signedIn(url, "quantri@lmhtxvn.example");
  const path = "/registry/roles/lien-minh-htx-viet-nam/chairman";
  const form = await administrator.open(path);
  await administrator.send(form, ({ action }) => new URL(action).pathname === path, {
    name: "Trần Thị Phó",
    email: "phochutich@lmhtxvn.example",
    signsAs: "deputy",
    reason: "Chủ tịch đi công tác nước ngoài đến hết tháng.",
  });
};

const askToJoin = async (url: string): Promise<void> => {
  const phone = visitor(url);
  const isOf = (path: string) => (form: { readonly action: string }) =>
    new URL(form.action).pathname === path;
  const page = await phone.send(await phone.open("/join"), isOf("/join"), asking);
  const code = await until("the code", async () => {
    const mails = await mailsTo(url, asking.email);
    return mails.flatMap(({ text }) => /\d{4}-\d{4}/.exec(text)?.[0] ?? [])[0];
  });
  await phone.send(page, isOf("/join/code"), { code });
};

const writtenFor = "htx-van-tai-dien-hong";

/** The province's reviewer writes for a cooperative and asks it to confirm; answers with the nomination's id. */
const writeForCooperative = async (url: string): Promise<string> => {
  const reviewer = await signedIn(url, cast.reviewerIn["Gia Lai"]);
  const id = stableId("n", "written for a cooperative");
  const send = async (path: string, fields: Readonly<Record<string, string>>) => {
    const page = await reviewer.open(path);
    const action = path.split("?")[0];
    return reviewer.send(page, (form) => new URL(form.action).pathname === action, fields);
  };
  await send(`/nominations/new?season=bang-khen-2022&award=MERIT_BCH&unit=${writtenFor}`, {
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

const receiptMailedTo = async (url: string, address: string): Promise<string> => {
  const texts = (await mailsTo(url, address)).map(({ text }) => text);
  return texts.flatMap((text) => /\b[0-9A-Z]{16}\b/.exec(text) ?? [])[0] ?? "";
};
