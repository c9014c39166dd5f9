import { demoUsers, demoReviewerFor } from "./demo-users.ts";
import { buildNominationInput, readDemoNominees } from "./nominees.ts";
import { markAsCorrected, readSampleDossier } from "./sample-documents.ts";
import type { ScenarioContext } from "./scenario.ts";
import { appraisalFieldsFor, crossCheckByMail, uploadScoringScale } from "./score.ts";
import {
  completeDossier,
  draftNomination,
  demoNominationId,
  uploadAndWaitForChecks,
  submitNomination,
} from "./steps/nominate.ts";
import { answerObjection, fileObjection } from "./steps/objections.ts";
import { reviewByMail } from "./steps/reviews.ts";
import { signByMail } from "./steps/sign.ts";
import { issueSubmissionByMail } from "./steps/submission.ts";
import { castByMail, openSession, demoSessionId } from "./steps/vote.ts";

const season = "co-thi-dua-2022";
const award = "FLAG_VCA";
const clusterTitle = "Hội nghị tổng kết, bình xét Cụm thi đua 5 tỉnh Tây Nguyên năm 2022";
const councilTitle = "Phiên họp Hội đồng xét tặng Cờ thi đua năm 2022";

/** The ids of the sessions and nominations that the Tây Nguyên scenario created. */
export type TayNguyenResult = {
  readonly sessions: readonly string[];
  readonly nominations: string[];
};

/**
 * Simulates the flag season of the five Central Highlands provinces through the pages: six dossiers, one returned and
 * resubmitted, the cluster's vote with its last ballot in the final hour, then the desk, the council and the chairman.
 */
export async function playTayNguyen({ baseUrl, scene }: ScenarioContext): Promise<TayNguyenResult> {
  const nominees = readDemoNominees();
  const chosen = nominees.filter(({ standing }) => standing === "put-forward");
  const nominations = nominees.map(({ name }) => demoNominationId(season, award, name));
  const sessions = [demoSessionId(season, "cluster", clusterTitle), demoSessionId(season, "council", councilTitle)];

  await scene("2022-10-03T08:30", "six dossiers are written, scored and sent in", async () => {
    await uploadScoringScale(baseUrl, 2022);
    for (const nominee of nominees) {
      const input = buildNominationInput(nominee, season, award, readSampleDossier(nominee.id, award));
      const id = await draftNomination(baseUrl, input);
      await completeDossier(baseUrl, id, input);
      await submitNomination(baseUrl, id, input.officer);
    }
  });

  await scene("2022-10-04T10:00", "other alliances of the cluster check the points, and doubt one", async () => {
    for (const nominee of nominees) await crossCheckByMail(baseUrl, nominee);
  });

  const byProvince = nominees.filter(({ kind }) => kind === "cooperative");
  const returned = byProvince.find(({ id }) => id === "htx-dan-len-quy-anh");
  await scene("2022-10-05T09:00", "one dossier is returned, the others are passed on", async () => {
    for (const { name, province } of byProvince) {
      await reviewByMail(
        baseUrl,
        demoReviewerFor(province),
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
    const { officer, files } = buildNominationInput(returned, season, award, readSampleDossier(returned.id, award));
    const id = demoNominationId(season, award, returned.name);
    const signedAgain = await Promise.all(files.filter(({ slot }) => slot === "minutes").map(markAsCorrected));
    await uploadAndWaitForChecks(baseUrl, id, officer, signedAgain);
    await submitNomination(baseUrl, id, officer, "again");
  });
  await scene("2022-10-07T08:00", "it is passed on too", async () => {
    if (returned) {
      await reviewByMail(baseUrl, demoReviewerFor(returned.province), returned.name, {
        answer: "approve",
      });
    }
  });

  await scene("2022-10-07T14:00", "the provinces issue their submissions", async () => {
    for (const [province, number, signer] of [
      ["Lâm Đồng", "47", "Phạm Văn Trình"],
      ["Kon Tum", "31", "A Trình"],
    ] as const)
      await issueSubmissionByMail(baseUrl, demoReviewerFor(province), {
        number,
        signer,
        dossiers: 1,
      });
  });

  await scene("2022-10-10T08:00", "the leader of the cluster opens the vote", async () => {
    await openSession(baseUrl, {
      opener: demoUsers.voters["Gia Lai"],
      season,
      body: "cluster",
      title: clusterTitle,
      candidates: nominees.map(({ name }) => name),
      date: "2022-10-16",
      time: "17:00",
      note: "Mỗi đơn vị chọn không quá ba tập thể để đề nghị tặng Cờ thi đua năm 2022.",
      meeting: {
        meetingForm: "mixed",
        meetingPlace: "Hội trường của đơn vị Cụm trưởng",
        secretary: "Đỗ Thị Mai",
      },
    });
  });
  const names = chosen.map(({ name }) => name);
  const opinion = (nominee: string) => (names.includes(nominee) ? "agree" : "disagree");
  const [last = "", ...early] = Object.values(demoUsers.voters).toReversed();
  await scene("2022-10-12T14:00", "four alliances vote", async () => {
    for (const voter of early) await castByMail(baseUrl, voter, clusterTitle, opinion);
  });
  await scene("2022-10-16T16:20", "the fifth votes in the last hour", async () => {
    await castByMail(baseUrl, last, clusterTitle, opinion);
  });

  const cooperative = chosen.find(({ kind }) => kind === "cooperative");
  const objected = demoNominationId(season, award, cooperative?.name ?? "");
  await scene("2022-10-17T19:30", "somebody objects to a nominee who is published", () =>
    fileObjection(baseUrl, objected, {
      name: "Trần Thị Lời",
      email: "tran.thi.loi@dan.example",
      what: "Nghe nói năm 2021 đơn vị này còn nợ bảo hiểm xã hội của người lao động.",
      evidence: "Hỏi cơ quan bảo hiểm xã hội huyện.",
    }),
  );
  await scene("2022-10-18T09:00", "the desk answers in writing", () =>
    answerObjection(baseUrl, demoUsers.desk, objected, {
      finding: "unfounded",
      answer:
        "Đã xem giấy xác nhận trong hồ sơ và hỏi lại cơ quan bảo hiểm xã hội: đơn vị không nợ khoản nào đến ngày 30/9/2022.",
    }),
  );

  await scene("2022-10-19T09:00", "the appraisal desk settles the doubt, and passes on the three chosen", async () => {
    for (const { id, name } of chosen) {
      await reviewByMail(baseUrl, demoUsers.desk, name, {
        answer: "approve",
        extraFields: appraisalFieldsFor(id),
      });
    }
  });
  await scene("2022-10-24T08:00", "the desk opens the council's vote", async () => {
    await openSession(baseUrl, {
      opener: demoUsers.desk,
      season,
      body: "council",
      title: councilTitle,
      candidates: names,
      date: "2022-10-28",
      time: "17:00",
      note: "Kính đề nghị các thành viên Hội đồng cho ý kiến về ba tập thể được Cụm suy tôn.",
      meeting: { meetingForm: "remote", secretary: "Nguyễn Thị Sổ" },
    });
  });
  await scene("2022-10-25T20:00", "eleven members vote by link", async () => {
    for (const member of demoUsers.council) {
      await castByMail(baseUrl, member, councilTitle, () => "agree");
    }
  });
  await scene("2022-10-31T08:30", "the chairman signs", () => signByMail(baseUrl, demoUsers.chairman, "Cờ thi đua"));
  return { sessions, nominations };
}
