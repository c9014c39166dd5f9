import { getAward, type AwardCode, isNationalAward } from "#schemas/catalogue/awards.ts";
import { type Slot, slotNames, slots } from "#schemas/catalogue/documents/slots.ts";
import { type StageName } from "#schemas/catalogue/stages.ts";
import type { Nomination, ReturnReason } from "#schemas/nominations/nomination.ts";
import type { AwardedPoints } from "#schemas/nominations/scores.ts";
import type { Language } from "#schemas/primitives.ts";
import { getStageTitles } from "#schemas/rules/provincial.rules.ts";
import type { Verdict } from "../lifecycle/moves.rules.ts";
import { reviewMessages } from "./review.messages.ts";

/** A reviewer's validated answer: approve, return or reject. */
export type ReviewAnswer =
  | {
      readonly answer: "approve";
      readonly score?: number;
      /** The points per criterion that make up the score, when the cluster has a scale. */
      readonly given?: ReadonlyMap<string, AwardedPoints>;
    }
  | { readonly answer: "return"; readonly reasons: readonly ReturnReason[] }
  | { readonly answer: "reject"; readonly reason: string };

/** A part of a dossier that can be returned: a document slot or the text. */
type ReturnPart = Slot | "text";

/** Returns the parts of a dossier that a reviewer can return for an award, in reading order. */
export function listReturnableParts(award: AwardCode): readonly ReturnPart[] {
  const { required, optional } = getAward(award);
  return ["text", ...slotNames.filter((slot) => required.includes(slot) || optional.includes(slot))];
}

/** Checks whether an approval at a stage takes a score. A bloc ranks by its province's score. */
export const takesScore = (stage: StageName, award?: AwardCode): boolean =>
  stage === "appraisal" ||
  (stage === "province-review" && award !== undefined && !isNationalAward(award) && getAward(award).perCluster);

export function toVerdict(stage: StageName, review: ReviewAnswer): Verdict {
  switch (review.answer) {
    case "approve":
      return {
        name: "advance",
        event: {
          kind: "stage-approved",
          facts: {
            stage,
            ...(review.score !== undefined && { score: String(review.score) }),
          },
        },
      };
    case "return":
      return {
        name: "return",
        reasons: review.reasons,
        event: {
          kind: "returned",
          facts: {
            stage,
            reason: review.reasons
              // Stored in Vietnamese, like the documents and all other user input.
              .map(({ slot, reason }) => `${returnPartTitle(slot ?? "text", "vi")}: ${reason}`)
              .join("\n"),
          },
        },
      };
    case "reject":
      return {
        name: "reject",
        reason: review.reason,
        event: { kind: "rejected", facts: { stage, reason: review.reason } },
      };
  }
}

/** Returns the title of the stage after `stage` on a nomination's route; undefined after the last. */
export function nextStageTitle(
  nomination: Pick<Nomination, "award" | "route">,
  stage: StageName,
  language: Language,
): string | undefined {
  const { route } = nomination;
  const next = route[route.findIndex(({ name }) => name === stage) + 1];
  return next && getStageTitles(next.name, nomination).title[language];
}

/** Returns the display name of a returnable part of a dossier. */
export const returnPartTitle = (part: ReturnPart, language: Language): string =>
  part === "text" ? reviewMessages[language].returnDossier.text : slots[part][language];
