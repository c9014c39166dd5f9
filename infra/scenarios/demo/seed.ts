import * as z from "zod";
import { getAward, type AwardCode } from "#schemas/catalogue/awards.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import { signedInBrowser } from "./browser.ts";
import { waitForAnnouncedDecision } from "./collect-output.ts";
import { demoUsers, demoReviewerFor } from "./demo-users.ts";
import { findEmailedLink, waitForEmailedLink } from "./mailbox.ts";
import { type DemoNominee, buildNominationInput, readDemoNominees } from "./nominees.ts";
import { readSampleDossier } from "./sample-documents.ts";
import type { ScenarioContext } from "./scenario.ts";
import { crossCheckByMail, uploadScoringScale } from "./score.ts";
import {
  confirmByHead,
  draftNomination,
  demoNominationId,
  type NominationInput,
  uploadFiles,
  waitForFileChecks,
  submitNomination,
} from "./steps/nominate.ts";
import { fileObjection } from "./steps/objections.ts";
import { openRegistration, pledgeByMail, signPledgeAsOfficer } from "./steps/register.ts";
import { type ReviewAnswer, reviewByMail } from "./steps/reviews.ts";
import { draftDecision, isWaitingForOffice, signByLink } from "./steps/sign.ts";

const flagSeason = "co-thi-dua-2022";
const meritSeason = "bang-khen-2022";
const thematicSeason = "nong-thon-moi-2022";
const adHocSeason = "dot-xuat-2022";

/** A seeded nomination and how far it is taken. */
type SeedNomination = {
  readonly nominee: string;
  readonly season: string;
  readonly award: AwardCode;
  /** The award whose sample documents are used, if different. */
  readonly documentsFrom?: AwardCode;
  readonly progress: "draft" | "sent in" | "returned" | "past the province" | "past the desk";
};

const seedNominations: readonly SeedNomination[] = [
  { nominee: "htx-nam-yang", season: adHocSeason, award: "MERIT_CHAIR", progress: "past the desk" },
  {
    nominee: "htx-van-tai-dien-hong",
    season: adHocSeason,
    award: "MERIT_BCH",
    progress: "past the desk",
  },
  {
    nominee: "htx-cong-bang-thuan-an",
    season: meritSeason,
    award: "MERIT_CHAIR",
    progress: "past the desk",
  },
  {
    nominee: "htx-cong-bang-po-ko",
    season: thematicSeason,
    award: "MERIT_BCH",
    progress: "past the province",
  },
  {
    nominee: "htx-nam-yang",
    season: thematicSeason,
    award: "MERIT_BCH",
    documentsFrom: "FLAG_VCA",
    progress: "past the province",
  },
  { nominee: "lien-minh-htx-dak-lak", season: flagSeason, award: "FLAG_VCA", progress: "sent in" },
  {
    nominee: "htx-cong-bang-po-ko",
    season: flagSeason,
    award: "FLAG_VCA",
    progress: "past the province",
  },
  { nominee: "htx-dan-len-quy-anh", season: flagSeason, award: "FLAG_VCA", progress: "returned" },
  { nominee: "htx-cong-bang-thuan-an", season: flagSeason, award: "FLAG_VCA", progress: "sent in" },
  { nominee: "htx-van-tai-dien-hong", season: flagSeason, award: "FLAG_VCA", progress: "draft" },
];

/** A draft has only its tax confirmation so far. */
function buildSeedInput(entry: SeedNomination, nominee: DemoNominee): NominationInput {
  const { required } = getAward(entry.award);
  const documents = readSampleDossier(entry.nominee, entry.documentsFrom ?? entry.award).filter(
    ({ slot }) => !entry.documentsFrom || required.includes(slot),
  );
  const input = buildNominationInput(nominee, entry.season, entry.award, documents);
  if (entry.progress !== "draft") return input;
  return { ...input, files: input.files.filter(({ slot }) => slot === "tax-confirmation") };
}

const Position = z.object({ state: z.string(), stage: z.string().optional() });

/** Asks by id, because a seeded nominee may have another dossier at the same stage. */
async function hasLeftStage(baseUrl: string, id: string, stage: StageName): Promise<boolean> {
  const { html } = await (await signedInBrowser(baseUrl, demoUsers.desk)).open(`/api/v1/nominations/${id}`);
  const position = Position.parse(JSON.parse(html));
  return position.state !== "in-stage" || position.stage !== stage;
}

/** Drafts an ad-hoc award's decision unless an interrupted run has, and returns the chairman's link. */
async function draftOnce(baseUrl: string, award: AwardCode): Promise<string> {
  const search = [baseUrl, demoUsers.chairman, "sign", getAward(award).name.vi] as const;
  if ((await findEmailedLink(...search)) === undefined)
    await draftDecision(baseUrl, demoUsers.desk, adHocSeason, award);
  return waitForEmailedLink(...search);
}

/**
 * Seeds a season in progress: nominations at every stage, one decision awaiting signature and one issued. The remaining
 * steps are left for the user to try.
 */
export async function seedSeasonInProgress({ baseUrl, scene }: ScenarioContext): Promise<void> {
  const nominees = readDemoNominees();
  const findNominee = (id: string): DemoNominee => {
    const nominee = nominees.find((candidate) => candidate.id === id);
    if (!nominee) throw new Error(`nominees.json has no nominee ${id}`);
    return nominee;
  };
  const hasProgress = (entry: SeedNomination, ...states: readonly SeedNomination["progress"][]) =>
    states.includes(entry.progress);
  const idOf = ({ season, award, nominee }: SeedNomination) =>
    demoNominationId(season, award, findNominee(nominee).name);
  const review = (entry: SeedNomination, stage: "province-review" | "appraisal", answer: ReviewAnswer) => {
    const { name, province } = findNominee(entry.nominee);
    const reviewer = stage === "appraisal" ? demoUsers.desk : demoReviewerFor(province);
    const about = `${name}, ${getAward(entry.award).name.vi}`;
    return reviewByMail(baseUrl, reviewer, about, answer, () => hasLeftStage(baseUrl, idOf(entry), stage));
  };

  await scene("2022-10-03T08:30", "dossiers are written and sent in", async () => {
    await uploadScoringScale(baseUrl, 2022);
    const dossiers = seedNominations.map((entry) => ({
      id: idOf(entry),
      input: buildSeedInput(entry, findNominee(entry.nominee)),
      isDraft: entry.progress === "draft",
    }));
    // The officers write side by side, so that the host works while the database commits.
    const byOfficer = Map.groupBy(dossiers, ({ input }) => input.officer);
    await Promise.all(
      [...byOfficer.values()].map(async (ownDossiers) => {
        for (const { id, input, isDraft } of ownDossiers) {
          await draftNomination(baseUrl, input);
          if (!isDraft) await confirmByHead(baseUrl, id, input);
          await uploadFiles(baseUrl, id, input.officer, input.files);
        }
      }),
    );
    // One at a time, because the lists show dossiers in the order of their submission.
    for (const { id, input, isDraft } of dossiers) {
      await waitForFileChecks(baseUrl, id, input.officer, input.files);
      if (!isDraft) await submitNomination(baseUrl, id, input.officer);
    }
  });

  await scene("2022-10-04T10:00", "some points are checked", async () => {
    for (const id of ["htx-cong-bang-po-ko", "htx-dan-len-quy-anh"]) await crossCheckByMail(baseUrl, findNominee(id));
  });

  await scene("2022-10-05T09:00", "the provinces answer", async () => {
    for (const entry of seedNominations) {
      if (hasProgress(entry, "past the province", "past the desk")) {
        await review(entry, "province-review", { answer: "approve" });
      } else if (hasProgress(entry, "returned")) {
        await review(entry, "province-review", {
          answer: "return",
          slot: "minutes",
          reason: "Biên bản bình xét chưa có chữ ký của thư ký; xin ký và nộp lại.",
        });
      }
    }
  });

  await scene("2022-10-06T19:30", "somebody objects to a nominee who is published", () =>
    fileObjection(baseUrl, demoNominationId(thematicSeason, "MERIT_BCH", findNominee("htx-nam-yang").name), {
      name: "Trần Thị Lời",
      email: "tran.thi.loi@dan.example",
      what: "Năm 2021 đường vào khu sản xuất do xã làm, không phải hợp tác xã làm như báo cáo.",
      evidence: "UBND xã có hồ sơ công trình.",
    }),
  );

  await scene("2022-10-07T14:00", "the desk answers", async () => {
    for (const entry of seedNominations.filter((candidate) => hasProgress(candidate, "past the desk")))
      await review(entry, "appraisal", { answer: "approve", score: "92" });
  });

  await scene("2022-10-10T08:30", "two decisions are drafted, one is signed", async () => {
    const link = await draftOnce(baseUrl, "MERIT_CHAIR");
    await draftOnce(baseUrl, "MERIT_BCH");
    await signByLink(baseUrl, link);
    // An office that signs by itself finds the decision waiting for its number.
    if (!(await isWaitingForOffice(baseUrl, link))) await waitForAnnouncedDecision(baseUrl, demoUsers.chairman);
  });
  await scene("2022-10-10T09:30", "the next year is opened, and the first pledge", async () => {
    await openRegistration(baseUrl);
    await pledgeByMail(baseUrl, demoUsers.voters["Gia Lai"], 2023, ["12"]);
    await signPledgeAsOfficer(baseUrl, findNominee("htx-nam-yang"), ["2500"]);
  });
}
