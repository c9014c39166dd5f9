import { type AwardCode, awardOf, isAwardCode } from "../../../schemas/catalogue/awards.ts";
import type { Actor } from "../../../schemas/event.ts";
import type { Nomination, Nominee } from "../../../schemas/nomination.ts";
import type { Id, Instant } from "../../../schemas/primitives.ts";
import type { PastAward } from "../../../schemas/registry.ts";
import { chainStart } from "../../../schemas/values/audit-chain.ts";
import type { Changed } from "../editing.rules.ts";
import type { Obstacle } from "./eligibility.rules.ts";

/** What the registry knows of a nominee's earlier awards, as its officer would type it. */
export const pastAwardLines = (pastAwards: readonly PastAward[]): string =>
  pastAwards
    .filter(({ revokedBy }) => revokedBy === undefined)
    .toSorted((one, two) => one.year - two.year)
    .map(({ award, year, citation }) =>
      [
        isAwardCode(award) ? awardOf(award).name.vi : award,
        String(year),
        citation?.replace(/(\d{4})-(\d\d)-(\d\d)$/u, "ngày $3/$2/$1"),
      ]
        .filter((part) => part !== undefined)
        .join(", "),
    )
    .join("\n");

/** Those lines of a nomination that the registry wrote, and that name an award which was taken back since. */
export const revokedLines = (
  { earlierAwards }: Pick<Nomination, "earlierAwards">,
  pastAwards: readonly PastAward[],
): readonly Extract<Obstacle, { readonly kind: "award-revoked" }>[] => {
  const lines = earlierAwards.split("\n");
  return pastAwards.flatMap(({ revokedBy: decision, ...award }) => {
    const line = pastAwardLines([award]);
    return decision !== undefined && lines.includes(line)
      ? [{ kind: "award-revoked", line, decision }]
      : [];
  });
};

/** What is known when a nomination begins. */
type Beginning = {
  readonly id: Id;
  readonly seasonId: string;
  readonly award: AwardCode;
  readonly nominee: Nominee;
  readonly ownerId: string;
  readonly allianceId: string;
  readonly province: string;
  /** Awards that the registry knows of, so that nobody has to look them up. */
  readonly earlierAwards: string;
  readonly achievements?: string;
  readonly listId?: Id;
  readonly writing?: Nomination["writing"];
};

/** A draft of what is known, which may be nothing but its nominee. */
export const newNomination = (
  beginning: Beginning,
  { actor, at }: { readonly actor: Actor; readonly at: Instant },
): Changed => ({
  after: {
    achievements: "",
    ...beginning,
    state: "draft",
    route: [],
    current: 0,
    visit: 0,
    since: at,
    returnReasons: [],
    dossierVersion: 0,
    createdAt: at,
    updatedAt: at,
    version: 0,
    eventCount: 0,
    chainHead: chainStart,
  },
  events: [
    {
      kind: "drafted",
      at,
      actor,
      facts: { award: beginning.award, name: beginning.nominee.name },
    },
  ],
});
