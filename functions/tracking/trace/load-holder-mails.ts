import type { Deps } from "#functions/ports/deps.ts";
import type { DossierWait } from "#functions/work/stalls/stall.rules.ts";
import { type HolderMails, listAskedHolders, selectHolderMails } from "./holder-mails.rules.ts";

/** Loads the emails that ask a dossier's holders. They are stored under the dossier, its decision or their reader. */
export async function loadHolderMails(
  { clock, mailRecords }: Pick<Deps, "clock" | "mailRecords">,
  wait: DossierWait,
): Promise<HolderMails[]> {
  const { nomination, turn, decision } = wait;
  const holders = listAskedHolders(wait);
  if (!turn || holders.length === 0) return [];

  const [ofDossier, ofDecision, ofReaders] = await Promise.all([
    // The page's list makes the same query, so this costs no request.
    mailRecords.listBySubject(nomination.id),
    decision ? mailRecords.listLatestBySubject(decision.id) : [],
    Promise.all(holders.map(({ id }) => mailRecords.listLatestBySubject(id))),
  ]);

  const mails = [
    ...ofDossier.filter(({ waiting }) => !waiting?.mayWait),
    ...ofDecision,
    ...ofReaders.flat().map((mail) => ({ ...mail, subject: undefined })),
  ];
  return holders.map((holder) => selectHolderMails(holder, mails, { since: turn.since, now: clock.now() }));
}
