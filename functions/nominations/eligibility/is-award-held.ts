import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { awardScope, buildAwardClaim, holdsAward } from "#schemas/rules/award-claims.rules.ts";
import { lineageNames } from "#schemas/rules/award-history.rules.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { findAwardInScope, selectOwnAwards } from "#schemas/rules/same-award.rules.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";
import type { HeldAward } from "./duplicates.rules.ts";

/** Finds the award that a draft's nominee has already, through another dossier or on record. */
export async function findHeldAward(
  { nominations, registry }: Pick<Deps, "nominations" | "registry">,
  { nomination, season, owner }: Pick<DossierRecord, "nomination" | "owner" | "season">,
  { readsRecords = true } = {},
): Promise<HeldAward | undefined> {
  const { state, award, nominee } = nomination;
  if (state !== "draft" || !season || !owner) return undefined;

  const claim = buildAwardClaim(nomination, season, owner);
  const needsRecords = readsRecords && awardScope(award, season) !== "season";
  const [holder, records] = await Promise.all([
    nominations.findClaimHolder(claim),
    needsRecords ? registry.listPastAwards(nominee.organisationId) : [],
  ]);

  const isHeldByDossier =
    holder && claim.isRival(holder) && holdsAward(holder, award) && awardStanding(holder).state === "held";
  if (isHeldByDossier) return { citation: holder.decisionNumber, href: findDossierHref(holder, nomination) };

  const own = selectOwnAwards(nominee, records, lineageNames([owner]));
  const record = findAwardInScope(award, season, own);
  return record && { citation: record.citation, href: findRecordHref(record) };
}

/** The draft's authors can open only a dossier of their own unit. */
function findDossierHref(holder: Nomination, draft: Pick<Nomination, "ownerId">): string | undefined {
  return holder.ownerId === draft.ownerId ? routes.nomination(holder.id) : undefined;
}

function findRecordHref({ dossier, entry }: PastAward): string | undefined {
  if (dossier) return routes.nomination(dossier.id);
  return entry && routes.earlierAward(entry.id);
}

export const isAwardHeld = async (...input: Parameters<typeof findHeldAward>): Promise<boolean> =>
  (await findHeldAward(...input)) !== undefined;
