import { type AwardCode, awardCodes } from "#schemas/catalogue/awards.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Cluster, Organisation } from "#schemas/registry/registry.ts";
import { mapAnsweredLines } from "#schemas/submissions/submission-answer.ts";
import { type AnsweredSubmission, countRecipients, type OutsideGrant } from "../grants/outside-grant.rules.ts";
import type { GrantCounts } from "../results/results.rules.ts";
import { formatCount } from "../word-parts.rules.ts";

/** A province's records for the awards of one year, whenever they were sent or answered. */
export type ProvinceRecords = {
  readonly alliance: Organisation;
  readonly year: number;
  readonly today: LocalDate;
  readonly blocs: readonly { readonly bloc: Cluster; readonly pledged: number }[];
  readonly sent: readonly AnsweredSubmission[];
  readonly grants: readonly OutsideGrant[];
  /** The blocs' leaders and the recipients' units. */
  readonly organisations: readonly Organisation[];
};

export type AwardResult = {
  readonly award: AwardCode;
  /** Zero for the alliance's own award, which it proposes to nobody. */
  readonly proposed: GrantCounts;
  readonly granted: GrantCounts;
  /** How many of `granted` were proposed for another award. */
  readonly proposedForOther: number;
  /** How many of `proposed` were granted another award. */
  readonly grantedOther: number;
  readonly refused: number;
  /** How many of `proposed` got no award entry, because their dossiers had left the submission. */
  readonly left: number;
  readonly unanswered: number;
};

/** Lists the awards that were proposed or granted, in catalogue order. */
export function summariseAwards({ sent, grants }: ProvinceRecords): AwardResult[] {
  const entries = sent
    .filter(({ submission }) => submission.kind === "proposal")
    .flatMap(({ submission, answers }) => {
      const outcomes = mapAnsweredLines(answers);
      return submission.entries.map(({ award, nominee }, index) => ({
        award,
        nomineeKind: nominee?.kind,
        outcome: outcomes.get(index),
      }));
    });
  const counted = new Set(grants.map(({ earlierAwardId }) => earlierAwardId));
  const changes = entries.flatMap(({ award, outcome: { granted } = {} }) =>
    granted && granted.award !== award && counted.has(granted.earlierAwardId) ? { from: award, to: granted.award } : [],
  );
  return awardCodes.flatMap((award) => {
    const proposed = entries.filter((entry) => entry.award === award);
    const granted = grants.filter((grant) => grant.award === award);
    if (proposed.length === 0 && granted.length === 0) return [];
    return {
      award,
      proposed: countRecipients(proposed),
      granted: countRecipients(granted),
      proposedForOther: changes.filter(({ to }) => to === award).length,
      grantedOther: changes.filter(({ from }) => from === award).length,
      refused: proposed.filter(({ outcome }) => outcome && !outcome.granted && !outcome.hasLeft).length,
      left: proposed.filter(({ outcome }) => outcome?.hasLeft).length,
      unanswered: proposed.filter(({ outcome }) => !outcome).length,
    };
  });
}

/** Explains why an award's counts do not add up to its proposals. A part is false if it does not apply. */
export const describeOtherOutcomes = ({
  proposedForOther,
  grantedOther,
  left,
}: AwardResult): Record<"gained" | "lost" | "left", string | false> => ({
  gained: proposedForOther > 0 && `${formatCount(proposedForOther)} trường hợp được trình hình thức khác`,
  lost: grantedOther > 0 && `${formatCount(grantedOther)} trường hợp được tặng hình thức khác`,
  left: left > 0 && `${formatCount(left)} trường hợp hồ sơ đã rút hoặc dừng xét`,
});
