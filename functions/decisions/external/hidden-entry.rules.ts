/*
 * The confirmer must read a decision's number and date from the signed copy, and any desk officer or administrator may
 * become the confirmer. So once a copy has been sent, only its sender is shown them.
 */

import type { DossierFile } from "#schemas/files/dossier.ts";
import type { SigningDecision } from "./signing.rules.ts";

/** An office names a scan after its number. */
export const neutralCopyName = "ban-da-ky.pdf";

/** Returns the decision without the entry, the copy to sign or the file names that would tell this person its number. */
export function hideEntry(decision: SigningDecision, personId: string): SigningDecision {
  const { external } = decision;
  if (external.filing?.by.id === personId || !wasEverSent(decision)) return decision;

  // A return or a new file erases who sent the copy. Whoever sends it next needs the files, but types the entry again.
  if (!external.filing)
    return { ...decision, external: { ...external, entry: undefined, files: external.files.map(maskDigits) } };

  const files = external.files.map((file) => ({ ...file, name: neutralCopyName }));
  return { ...decision, external: { ...external, entry: undefined, drawn: undefined, files } };
}

/** The rest of the name still tells its uploader which file it is. */
const maskDigits = (file: DossierFile): DossierFile => ({ ...file, name: file.name.replaceAll(/\d/gu, "*") });

/** The approval begins the first step of signing, and sending the copy begins the second. */
function wasEverSent({ external, extensions = [] }: SigningDecision): boolean {
  const steps = extensions.filter(({ reason }) => reason === "external-signing");
  return external.filing !== undefined || steps.length > 1;
}
