import { type AwardCode, awardCodes } from "#schemas/catalogue/awards.ts";
import type { Id, LocalDate } from "#schemas/primitives.ts";
import type { Cluster, Organisation } from "#schemas/registry/registry.ts";
import { lineAwardState, mapAnsweredLines } from "#schemas/submissions/submission-answer.ts";
import { type AnsweredSubmission, countRecipients, type OutsideGrant } from "../grants/outside-grant.rules.ts";
import type { GrantCounts } from "../results/results.rules.ts";
import { formatCount } from "../word-parts.rules.ts";

/** A province's records for the awards of one year, whenever they were sent or answered. */
export type ProvinceRecords = {
  /** The code of the paper that the alliance filed last. */
  readonly issuerCode?: string;
  readonly alliance: Organisation;
  readonly year: number;
  readonly today: LocalDate;
  readonly blocs: readonly { readonly bloc: Cluster; readonly pledged: number }[];
  readonly sent: readonly AnsweredSubmission[];
  readonly grants: readonly OutsideGrant[];
  /** The entries of the grants that were refused or withdrawn afterwards. */
  readonly voidedIds: ReadonlySet<Id>;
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
  /** Includes the grants that were voided. */
  readonly refused: number;
  /** How many of `proposed` got no award entry, because their dossiers had left the submission. */
  readonly left: number;
  readonly unanswered: number;
};

/** Lists the awards that were proposed or granted, in catalogue order. */
export function summariseAwards({ sent, grants, voidedIds }: ProvinceRecords): AwardResult[] {
  const entries = sent
    .filter(({ submission }) => submission.kind === "proposal")
    .flatMap(({ submission, answers }) => {
      const outcomes = mapAnsweredLines(answers);
      return submission.entries.map(({ award, nominee }, index) => ({
        award,
        nomineeKind: nominee?.kind,
        outcome: outcomes.get(index),
        state: lineAwardState(outcomes.get(index), voidedIds),
      }));
    });
  const changes = entries.flatMap(({ award, state, outcome: { granted } = {} }) =>
    granted && granted.award !== award && state === "held" ? { from: award, to: granted.award } : [],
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
      refused: proposed.filter(({ state }) => state === "refused" || state === "voided").length,
      left: proposed.filter(({ state }) => state === "left").length,
      unanswered: proposed.filter(({ state }) => state === "awaited").length,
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
