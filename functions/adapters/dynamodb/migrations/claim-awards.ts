import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { Decision } from "#schemas/decision.ts";
import { Nomination } from "#schemas/nominations/nomination.ts";
import { Organisation, Season } from "#schemas/registry/registry.ts";
import { type AwardClaim, buildAwardClaim, holdsAward } from "#schemas/rules/award-claims.rules.ts";
import { buildClaimWrite, claimKey, ClaimRow } from "../indexes/claims.ts";
import { keys } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";
import type { MigrationContext } from "./to-format-2.ts";

type Context = Pick<MigrationContext, "table" | "warn">;

/**
 * Gives each standing dossier the claim of its award's scope. Of two dossiers for one nominee, the awarded one gets the
 * claim, or else the earlier. The other stays open, and is noted by the next sweep.
 */
export async function claimAwards({ table, warn }: Context, page: readonly Nomination[]): Promise<void> {
  const standing = page.filter((one) => one.state !== "draft" && holdsAward(one));
  await mapInBatches(standing, async (nomination) => {
    const [season, unit] = await Promise.all([
      table.get(Season, keys.season(nomination.seasonId)),
      table.get(Organisation, keys.organisation(nomination.nominee.organisationId)),
    ]);
    if (!season) return;
    const claim = buildAwardClaim(nomination, season, unit);
    const rival = await retryOnConflict(() => contestClaim(table, nomination, claim));
    if (rival) warn(`Duplicate award: the nominations ${rival.id} and ${nomination.id}`);
  });
}

/** Returns the dossier that held the claim, whichever of the two has it now. */
async function contestClaim(table: WorkTable, nomination: Nomination, claim: AwardClaim) {
  const row = await table.get(ClaimRow, claimKey(claim.kind, claim.value));
  const holder = row && (await table.get(Nomination, row.holder));
  if (holder?.id === nomination.id) return undefined;
  const rival = holder && claim.isRival(holder) ? holder : undefined;
  if (rival && (await loadSortKey(table, rival)) < (await loadSortKey(table, nomination))) return rival;
  const { put } = buildClaimWrite({ ...claim, holder: keys.nomination(nomination.id), isHeldBy: () => false });
  await table.write([{ put, when: row ? { state: row.state } : "absent" }]);
  return rival;
}

async function loadSortKey(table: WorkTable, { id, state, decisionId, createdAt }: Nomination): Promise<string> {
  const decision = decisionId === undefined ? undefined : await table.get(Decision, keys.decision(decisionId));
  const isAwarded = state === "closed" || (decision?.approval !== undefined && decision.state !== "cancelled");
  return `${isAwarded ? 0 : 1} ${createdAt} ${id}`;
}
