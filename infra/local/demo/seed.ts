import { awardOf, type AwardCode } from "../../../schemas/catalogue/awards.ts";
import { cast, reviewerOf } from "./cast.ts";
import { publishedDecision } from "./gather-papers.ts";
import { linkMailedTo } from "./mailbox.ts";
import { bringPapers, draft, nominationId, sendFiles, submit } from "./nominate.ts";
import { type NomineeFacts, proposalOf, readNominees } from "./nominees.ts";
import { objectTo } from "./object.ts";
import { readDossier } from "./papers.ts";
import type { Play } from "./play.ts";
import { openRegistration, pledgeByMail, pledgeSignedIn } from "./register.ts";
import { checkByMail, sayScale } from "./score.ts";
import { reviewByMail } from "./reviews.ts";
import { draftDecision, signByMail } from "./sign.ts";

const flags = "co-thi-dua-2022";
const merits = "bang-khen-2022";
const thematic = "nong-thon-moi-2022";
const adHoc = "dot-xuat-2022";

/** How far a nomination of the season in flight has come. */
type Way = {
  readonly nominee: string;
  readonly season: string;
  readonly award: AwardCode;
  /** The award for which its papers were made, where that is another one. */
  readonly papersFor?: AwardCode;
  readonly as: "draft" | "sent in" | "returned" | "past the province" | "past the desk";
};

const ways: readonly Way[] = [
  { nominee: "htx-nam-yang", season: adHoc, award: "MERIT_CHAIR", as: "past the desk" },
  { nominee: "htx-van-tai-dien-hong", season: adHoc, award: "MERIT_BCH", as: "past the desk" },
  { nominee: "htx-cong-bang-thuan-an", season: merits, award: "MERIT_CHAIR", as: "past the desk" },
  { nominee: "htx-cong-bang-po-ko", season: thematic, award: "MERIT_BCH", as: "past the province" },
  {
    nominee: "htx-nam-yang",
    season: thematic,
    award: "MERIT_BCH",
    papersFor: "FLAG_VCA",
    as: "past the province",
  },
  { nominee: "lien-minh-htx-dak-lak", season: flags, award: "FLAG_VCA", as: "sent in" },
  { nominee: "htx-cong-bang-po-ko", season: flags, award: "FLAG_VCA", as: "past the province" },
  { nominee: "htx-dan-len-quy-anh", season: flags, award: "FLAG_VCA", as: "returned" },
  { nominee: "htx-cong-bang-thuan-an", season: flags, award: "FLAG_VCA", as: "sent in" },
  { nominee: "htx-van-tai-dien-hong", season: flags, award: "FLAG_VCA", as: "draft" },
];

/**
 * Plays a season in flight: nominations at every stage, a decision that waits for its signature and
 * one that is issued. What is left to do is done by whoever tries the product.
 */
export const seed = async ({ home, scene }: Play): Promise<void> => {
  const nominees = readNominees();
  const factsOf = (id: string): NomineeFacts => {
    const facts = nominees.find((one) => one.id === id);
    if (!facts) throw new Error(`no facts about ${id}`);
    return facts;
  };
  const reached = (way: Way, ...points: readonly Way["as"][]) => points.includes(way.as);

  await scene("2022-10-03T08:30", "dossiers are written and sent in", async () => {
    await sayScale(home, 2022);
    for (const way of ways) {
      const facts = factsOf(way.nominee);
      const { required } = awardOf(way.award);
      const papers = readDossier(way.nominee, way.papersFor ?? way.award).filter(
        ({ slot }) => !way.papersFor || required.includes(slot),
      );
      const proposal = proposalOf(facts, way.season, way.award, papers);
      const id = await draft(home, proposal);
      if (way.as === "draft") {
        const tax = proposal.files.filter(({ slot }) => slot === "tax-confirmation");
        await sendFiles(home, id, proposal.officer, tax);
      } else {
        await bringPapers(home, id, proposal);
        await submit(home, id, proposal.officer);
      }
    }
  });

  await scene("2022-10-04T10:00", "some points are checked", async () => {
    for (const id of ["htx-cong-bang-po-ko", "htx-dan-len-quy-anh"])
      await checkByMail(home, factsOf(id));
  });

  await scene("2022-10-05T09:00", "the provinces answer", async () => {
    for (const way of ways) {
      const { name, province } = factsOf(way.nominee);
      const about = `${name}, ${awardOf(way.award).name.vi}`;
      if (reached(way, "past the province", "past the desk")) {
        await reviewByMail(home, reviewerOf(province), about, { answer: "approve" });
      } else if (reached(way, "returned")) {
        await reviewByMail(home, reviewerOf(province), about, {
          answer: "return",
          slot: "minutes",
          reason: "Biên bản bình xét chưa có chữ ký của thư ký; xin ký và nộp lại.",
        });
      }
    }
  });

  await scene("2022-10-06T19:30", "somebody objects to a nominee who is published", () =>
    objectTo(home, nominationId(thematic, "MERIT_BCH", factsOf("htx-nam-yang").name), {
      name: "Trần Thị Lời",
      email: "tran.thi.loi@dan.example",
      what: "Năm 2021 đường vào khu sản xuất do xã làm, không phải hợp tác xã làm như báo cáo.",
      evidence: "UBND xã có hồ sơ công trình.",
    }),
  );

  await scene("2022-10-07T14:00", "the desk answers", async () => {
    for (const way of ways.filter((one) => reached(one, "past the desk"))) {
      await reviewByMail(
        home,
        cast.desk,
        `${factsOf(way.nominee).name}, ${awardOf(way.award).name.vi}`,
        {
          answer: "approve",
          score: "92",
        },
      );
    }
  });

  await scene("2022-10-10T08:30", "two decisions are drafted, one is signed", async () => {
    await draftDecision(home, cast.desk, adHoc, "MERIT_CHAIR");
    await draftDecision(home, cast.desk, adHoc, "MERIT_BCH");
    await signByMail(home, cast.chairman, awardOf("MERIT_CHAIR").name.vi);
    await publishedDecision(home, cast.desk, adHoc);
    await linkMailedTo(home, cast.chairman, "sign", awardOf("MERIT_BCH").name.vi);
  });
  await scene("2022-10-10T09:30", "the next year is opened, and the first pledge", async () => {
    await openRegistration(home);
    await pledgeByMail(home, cast.voters["Gia Lai"], 2023, ["12"]);
    await pledgeSignedIn(home, factsOf("htx-nam-yang"), ["2500"]);
  });
};
