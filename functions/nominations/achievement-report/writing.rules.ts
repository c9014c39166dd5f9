import type { DossierFile } from "#schemas/files/dossier.ts";
import { FactName, type CheckedFact } from "#schemas/nominations/assisted-writing.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { isAppraisedOfficeDossier } from "#schemas/rules/provincial.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { currentFiles } from "../documents/file-order.rules.ts";
import { isEditable } from "../dossier/editing.rules.ts";
import { digestText } from "../submit/timely-attempt.rules.ts";

/**
 * One part of a dossier written on a cooperative's behalf: the hash of its current content, and whether the cooperative
 * confirmed it.
 */
export type ConfirmableFact = {
  readonly name: FactName;
  readonly digest: string;
  readonly state: "open" | "confirmed" | "wrong";
  /** Id of the person who confirmed or disputed it. */
  readonly by?: string;
  readonly wrong?: string | undefined;
  readonly onPaper?: true | undefined;
};

/**
 * Returns the confirmation status of each fact of a dossier written on a cooperative's behalf; empty if the cooperative
 * wrote it. A fact edited after its confirmation is open again.
 */
export const listConfirmableFacts = (
  nomination: Nomination,
  files: readonly DossierFile[],
  sha256: (text: string) => string,
): readonly ConfirmableFact[] =>
  nomination.writing === undefined
    ? []
    : FactName.options.map((name) => {
        const answer = nomination.writing?.checked[name];
        const isVoid = answer?.onPaper && isEditable(nomination) && !isDeclarationValid(answer, nomination, sha256);
        return factStatus(
          name,
          sha256(canonicalJson(factContent(name, nomination, files))),
          isVoid ? undefined : answer,
        );
      });

/** Before appraisal the writer declares, and the appraiser compares. Afterwards somebody else must do both. */
function isDeclarationValid(
  { personId, textDigest }: CheckedFact,
  nomination: Nomination,
  sha256: (text: string) => string,
): boolean {
  const isByWriter = personId === nomination.writing?.personId;
  return isAppraisedOfficeDossier(nomination)
    ? !isByWriter && textDigest === digestText(sha256, nomination)
    : isByWriter;
}

function factStatus(name: FactName, digest: string, answer: CheckedFact | undefined): ConfirmableFact {
  if (answer?.digest !== digest) return { name, digest, state: "open" };
  const { personId: by, wrong, onPaper } = answer;
  return { name, digest, by, wrong, onPaper, state: wrong === undefined ? "confirmed" : "wrong" };
}

function factContent(
  name: FactName,
  { award, nominee, achievements, earlierAwards }: Nomination,
  files: readonly DossierFile[],
) {
  switch (name) {
    case "nominee":
      return [award, nominee.kind, nominee.name, nominee.position ?? ""];
    case "achievements":
      return [achievements];
    case "earlierAwards":
      return [earlierAwards];
    case "papers":
      return currentFiles(files)
        .map(({ slot, sha256 }) => `${slot} ${sha256}`)
        .sort();
  }
}
