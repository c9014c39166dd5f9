import type { Deps } from "#functions/ports/deps.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import type { NominationSummary } from "#schemas/nominations/nomination.ts";
import { ReusableSlot } from "#schemas/nominations/returned-paper.ts";
import type { Id } from "#schemas/primitives.ts";
import { findReturnedPaper } from "./returned-papers.rules.ts";
import { type Borrower, findReuseOffer, needsPaper, type ReuseOffer } from "./reuse.rules.ts";

/** Only the latest started dossiers are compared, because each is read with its texts. */
const maxLenders = 10;

/** For one paper, each of these costs a query. */
const maxLendersRead = 4;

/**
 * Loads, for each paper that a dossier or list needs, the one that its unit submitted last. `listed` has the unit's dossiers of
 * the season, newest first. It may lag, so the lender is read again by key.
 */
export async function loadReuseOffers(
  deps: Pick<Deps, "nominations">,
  borrower: Borrower,
  listed: readonly NominationSummary[],
): Promise<ReuseOffer[]> {
  const lacking = ReusableSlot.options.filter((slot) => needsPaper(borrower, slot));
  if (lacking.length === 0) return [];

  const lenders = await sortByLastSubmission(
    deps,
    listed.filter(({ state }) => state === "in-stage").slice(0, maxLenders),
  );
  const offers = await Promise.all(
    lacking.map(async (slot) => {
      const ids = lenders.filter(({ award }) => getAward(award).required.includes(slot)).map(({ id }) => id);
      return loadOffer(deps, borrower, ids, slot);
    }),
  );
  return offers.filter((offer) => offer !== undefined);
}

/**
 * Offers the paper of the first lender. If that paper or the borrower's own was returned, looks for the corrected one: in
 * the dossier that was returned for it, and then in those of the other lenders.
 */
async function loadOffer(
  { nominations }: Pick<Deps, "nominations">,
  borrower: Borrower,
  lenderIds: readonly Id[],
  slot: ReusableSlot,
): Promise<ReuseOffer | undefined> {
  const findReturnedIn = (files: readonly DossierFile[]) => findReturnedPaper(borrower.returned, files, slot);
  const readIds = [borrower.holder.id];
  let returned = findReturnedIn(borrower.files);

  while (readIds.length <= maxLendersRead) {
    const id = [returned?.nominationId, ...lenderIds].find((one) => one !== undefined && !readIds.includes(one));
    if (id === undefined) break;
    readIds.push(id);

    const lender = await nominations.findWithFiles(id);
    const offer = lender && findReuseOffer(borrower, lender, slot);
    returned = (lender && findReturnedIn(lender.files)) ?? returned;
    if (offer || !returned) return offer;
  }
  return undefined;
}

async function sortByLastSubmission(
  { nominations }: Pick<Deps, "nominations">,
  dossiers: readonly NominationSummary[],
): Promise<readonly NominationSummary[]> {
  if (dossiers.length < 2) return dossiers;

  const dated = await Promise.all(
    dossiers.map(async (dossier) => {
      const version = await nominations.findDossier(dossier.id, dossier.dossierVersion);
      return { dossier, submittedAt: version?.submittedAt ?? "" };
    }),
  );
  return dated.toSorted((one, other) => other.submittedAt.localeCompare(one.submittedAt)).map(({ dossier }) => dossier);
}
