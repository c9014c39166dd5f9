import type { AwardCode } from "../../../schemas/catalogue/awards.ts";
import type { AcceptedFile, DossierVersion } from "../../../schemas/files/dossier.ts";
import type { Nomination, StageOutcome } from "../../../schemas/nominations/nomination.ts";
import type { Pledge } from "../../../schemas/registry/pledge.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { PastAward } from "../../../schemas/registry/registry.ts";
import type { StageRecord } from "../../../schemas/nominations/stage.ts";
import type { OfficeConsultation } from "../questions/offices.rules.ts";
import type { Doubt } from "../achievement-report/doubts.rules.ts";
import type { AnsweredObjection } from "../dossier/objections.rules.ts";
import type { Question } from "../questions/questions.rules.ts";
import type { Resubmission } from "../dossier/view/resubmission.rules.ts";
import type { StageResult } from "../dossier/view/stage-results.rules.ts";

export type ReviewContent = {
  readonly nomination: Nomination;
  readonly stage: StageRecord;
  readonly now: Instant;
  readonly seasonName: string;
  /** The reviewer's name, and the organisation for which they review. */
  readonly reviewer: { readonly name: string; readonly body: string };
  readonly ownerName: string;
  /** The nominating organisation's pledge for the year. */
  readonly pledge: Pledge | undefined;
  readonly dossier: DossierVersion;
  readonly files: readonly AcceptedFile[];
  readonly resubmission: Resubmission | undefined;
  readonly results: readonly StageResult[];
  readonly history: readonly PastAward[];
  readonly doubts: readonly Doubt[];
  readonly questions: readonly Question[];
  /** Questions to outside offices about the nominee. */
  readonly consulted: readonly OfficeConsultation[];
  /** Public objections that the desk has answered. */
  readonly objections: readonly AnsweredObjection[];
};

/** Everything shown to a reviewer who approves a people list in bulk. */
export type ListReviewContent = {
  readonly award: AwardCode;
  readonly seasonName: string;
  readonly ownerName: string;
  readonly reviewer: ReviewContent["reviewer"];
  /** The documents shared by everyone on the list. */
  readonly documents: readonly AcceptedFile[];
  /** The nominations that this reviewer can answer now. */
  readonly pendingReviews: readonly Pick<ReviewContent, "nomination" | "stage">[];
  readonly answeredCount: number;
};

export type RecordedReview = {
  readonly nomination: Nomination;
  readonly stage: StageRecord;
  readonly answer: Exclude<StageOutcome, { readonly outcome: "withdrawn" | "lapsed" }>;
  readonly seasonName: string;
  /** Who answered. `name` is undefined for the system; `isReader` is true for the link's owner. */
  readonly by: { readonly name: string | undefined; readonly isReader: boolean };
  /** The dossier has a newer version, so a newer email applies. */
  readonly newVersion: boolean;
};
