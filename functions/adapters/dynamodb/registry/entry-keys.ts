import type { ItemKey } from "../keys.ts";

/** Builds the keys of earlier awards and of edits of the legal register. */
export const entryKeys = {
  /** Shares the prefix `AWARD` with `keys.pastAward`, so that one query reads the whole history. */
  earlierAward: (organisationId: string, id: string): ItemKey => ({
    PK: `ORG#${organisationId}`,
    SK: `AWARD-ENTRY#${id}`,
  }),
  earlierAwardOwner: (id: string): ItemKey => ({ PK: `AWARD-ENTRY#${id}`, SK: "OWNER" }),
  awardList: (id: string): ItemKey => ({ PK: `AWARD-LIST#${id}`, SK: "LIST" }),
  awardListSummary: (allianceId: string, id: string): ItemKey => ({
    PK: `AWARD-LISTS#${allianceId}`,
    SK: `LIST#${id}`,
  }),
  /** The partition of the index `byQueue`. */
  queueOfEarlierAwards: (state: string): string => `AWARD-ENTRIES#${state}`,
  /** One partition for all, since there are few. */
  legalChange: (number: number): ItemKey => ({
    PK: "LEGAL-CHANGES",
    SK: String(number).padStart(6, "0"),
  }),
} as const;
