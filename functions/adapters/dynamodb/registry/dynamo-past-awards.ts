import { Organisation, PastAward } from "../../../../schemas/registry.ts";
import { canonical } from "../../../../schemas/values/audit-chain.ts";
import { retryOnConflict } from "../../../platform/retry-on-conflict.ts";
import { awardSumsOf } from "../../../../schemas/rules/fairness-sums.rules.ts";
import type { Registry } from "../../../ports/registry.ts";
import { keys } from "../keys.ts";
import { awardSumWrite } from "../report-sums.ts";
import type { WorkTable } from "../work-table.ts";
import { keyOfAward, pastAwardWrite } from "./registry-writes.ts";

/** Written together, with as many sums at most. */
const awardsAtOnce = 50;

/** What organisations and their people were awarded. */
export const dynamoPastAwards = (
  table: WorkTable,
): Pick<Registry, "pastAwards" | "rememberAwards"> => {
  const remember = async (awards: readonly PastAward[]): Promise<void> => {
    const ids = awards.map(({ organisationId }) => organisationId);
    const [known, organisations] = await Promise.all([
      table.getMany(PastAward, awards.map(keyOfAward)),
      table.getMany(Organisation, ids.map(keys.organisation)),
    ]);
    const counted = new Set(known.map(nameOf));
    const isNew = (award: PastAward) => !counted.has(nameOf(award));
    await table.write([
      ...awards.map((award) => ({
        ...pastAwardWrite({ ...award, decidedHere: true }),
        ...(isNew(award) && { when: "absent" as const }),
      })),
      ...awardSumsOf(awards.filter(isNew), organisations).map(awardSumWrite),
    ]);
  };

  return {
    pastAwards: (organisationId) =>
      table.all(PastAward, { partition: keys.organisation(organisationId).PK, prefix: "AWARD#" }),
    rememberAwards: async (awards) => {
      const each = [...new Map(awards.map((award) => [nameOf(award), award])).values()];
      for (let start = 0; start < each.length; start += awardsAtOnce) {
        await retryOnConflict(() => remember(each.slice(start, start + awardsAtOnce)));
      }
    },
  };
};

const nameOf = (award: PastAward): string => canonical(keyOfAward(award));
