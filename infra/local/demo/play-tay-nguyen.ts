import { cast, reviewerOf } from "./cast.ts";
import { bringPapers, draft, nominationId, sendFiles, submit } from "./nominate.ts";
import { proposalOf, readNominees } from "./nominees.ts";
import { readDossier } from "./papers.ts";
import { answerObjection, objectTo } from "./object.ts";
import type { Play } from "./play.ts";
import { appraisedPoints, checkByMail, sayScale } from "./score.ts";
import { reviewByMail } from "./reviews.ts";
import { signByMail } from "./sign.ts";
import { castBallot, openSession, sessionId } from "./vote.ts";

const season = "co-thi-dua-2022";
const award = "FLAG_VCA";
const clusterTitle = "Hội nghị tổng kết, bình xét Cụm thi đua 5 tỉnh Tây Nguyên năm 2022";
const councilTitle = "Phiên họp Hội đồng xét tặng Cờ thi đua năm 2022";

/** What the play came to. */
export type TayNguyen = { readonly sessions: readonly string[]; readonly nominations: string[] };

/**
 * The flag season of the five highland provinces as people would go through it: six dossiers, one
 * returned and sent in again, a vote of the cluster whose last ballot comes in the last hour, the
 * desk, the council, the chairman.
 */
export const playTayNguyen = async ({ home, scene }: Play): Promise<TayNguyen> => {
  const nominees = readNominees();
  const chosen = nominees.filter(({ standing }) => standing === "put-forward");
  const nominations = nominees.map(({ name }) => nominationId(season, award, name));
  const sessions = [
    sessionId(season, "cluster", clusterTitle),
    sessionId(season, "council", councilTitle),
  ];

  await scene("2022-10-03T08:30", "six dossiers are written, scored and sent in", async () => {
    await sayScale(home, 2022);
    for (const facts of nominees) {
      const proposal = proposalOf(facts, season, award, readDossier(facts.id, award));
      const id = await draft(home, proposal);
      await bringPapers(home, id, proposal);
      await submit(home, id, proposal.officer);
    }
  });

  await scene(
    "2022-10-04T10:00",
    "other alliances of the cluster check the points, and doubt one",
    async () => {
      for (const nominee of nominees) await checkByMail(home, nominee);
    },
  );

  const byProvince = nominees.filter(({ kind }) => kind === "cooperative");
  const returned = byProvince.find(({ id }) => id === "htx-dan-len-quy-anh");
  await scene("2022-10-05T09:00", "one dossier is returned, the others are passed on", async () => {
    for (const { name, province } of byProvince) {
      await reviewByMail(
        home,
        reviewerOf(province),
        name,
        name === returned?.name
          ? {
              answer: "return",
              slot: "minutes",
              reason: "Biên bản bình xét chưa có chữ ký của thư ký; xin ký và nộp lại.",
            }
          : { answer: "approve" },
      );
    }
  });

  await scene("2022-10-06T10:00", "the returned dossier comes back complete", async () => {
    if (!returned) return;
    const { officer, files } = proposalOf(returned, season, award, readDossier(returned.id, award));
    const id = nominationId(season, award, returned.name);
    const signedAgain = files
      .filter(({ slot }) => slot === "minutes")
      .map((file) => ({ ...file, fileName: file.fileName.replace(".pdf", " - đã ký.pdf") }));
    await sendFiles(home, id, officer, signedAgain);
    await submit(home, id, officer, "again");
  });
  await scene("2022-10-07T08:00", "it is passed on too", async () => {
    if (returned) {
      await reviewByMail(home, reviewerOf(returned.province), returned.name, { answer: "approve" });
    }
  });

  await scene("2022-10-10T08:00", "the leader of the cluster opens the vote", async () => {
    await openSession(home, {
      opener: cast.voters["Gia Lai"],
      season,
      body: "cluster",
      title: clusterTitle,
      candidates: nominees.map(({ name }) => name),
      date: "2022-10-16",
      time: "17:00",
      note: "Mỗi đơn vị chọn không quá ba tập thể để đề nghị tặng Cờ thi đua năm 2022.",
    });
  });
  const names = chosen.map(({ name }) => name);
  const opinion = (nominee: string) => (names.includes(nominee) ? "agree" : "disagree");
  const [last = "", ...early] = Object.values(cast.voters).toReversed();
  await scene("2022-10-12T14:00", "four alliances vote", async () => {
    for (const voter of early) await castBallot(home, voter, clusterTitle, opinion);
  });
  await scene("2022-10-16T16:20", "the fifth votes in the last hour", () =>
    castBallot(home, last, clusterTitle, opinion),
  );

  const cooperative = chosen.find(({ kind }) => kind === "cooperative");
  const objected = nominationId(season, award, cooperative?.name ?? "");
  await scene("2022-10-17T19:30", "somebody objects to a nominee who is published", () =>
    objectTo(home, objected, {
      name: "Trần Thị Lời",
      email: "tran.thi.loi@dan.example",
      what: "Nghe nói năm 2021 đơn vị này còn nợ bảo hiểm xã hội của người lao động.",
      evidence: "Hỏi cơ quan bảo hiểm xã hội huyện.",
    }),
  );
  await scene("2022-10-18T09:00", "the desk answers in writing", () =>
    answerObjection(home, cast.desk, objected, {
      finding: "unfounded",
      answer:
        "Đã xem giấy xác nhận trong hồ sơ và hỏi lại cơ quan bảo hiểm xã hội: đơn vị không nợ khoản nào đến ngày 30/9/2022.",
    }),
  );

  await scene(
    "2022-10-19T09:00",
    "the appraisal desk settles the doubt, and passes on the three chosen",
    async () => {
      for (const { id, name } of chosen) {
        await reviewByMail(home, cast.desk, name, {
          answer: "approve",
          typed: appraisedPoints(id),
        });
      }
    },
  );
  await scene("2022-10-24T08:00", "the desk opens the council's vote", async () => {
    await openSession(home, {
      opener: cast.desk,
      season,
      body: "council",
      title: councilTitle,
      candidates: names,
      date: "2022-10-28",
      time: "17:00",
      note: "Kính đề nghị các thành viên Hội đồng cho ý kiến về ba tập thể được Cụm suy tôn.",
    });
  });
  await scene("2022-10-26T20:00", "eleven members vote by link", async () => {
    for (const member of cast.council) {
      await castBallot(home, member, councilTitle, () => "agree");
    }
  });
  await scene("2022-10-31T08:30", "the chairman signs", () =>
    signByMail(home, cast.chairman, "Cờ thi đua"),
  );
  return { sessions, nominations };
};
