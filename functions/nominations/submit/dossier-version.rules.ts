import type { AcceptedFile, DossierFile, DossierVersion } from "#schemas/files/dossier.ts";
import { pickTexts, type TextField } from "#schemas/nominations/dossier-texts.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { currentFiles } from "../documents/file-order.rules.ts";

type DossierVersionInput = {
  readonly nomination: Nomination;
  readonly files: readonly DossierFile[];
  /** Who wrote the dossier on the cooperative's behalf, and who confirmed it. */
  readonly written?: DossierVersion["written"];
  readonly at: Instant;
};

/** What a reader compares between two versions. */
export type DossierContent = Pick<
  DossierVersion,
  "nomineeName" | "position" | TextField | "scores" | "fileIds" | "turns"
>;

export function toDossierContent(nomination: Nomination, files: readonly DossierFile[]): DossierContent {
  const { scoreSheet } = nomination;
  return {
    nomineeName: nomination.nominee.name,
    ...(nomination.nominee.kind === "individual" && {
      position: nomination.nominee.position ?? "",
    }),
    ...pickTexts(nomination),
    ...(scoreSheet && {
      scores: scoreSheet.lines.map(({ criterion, self }) => ({ criterion, self })),
    }),
    fileIds: currentFiles(files).map(({ id }) => id),
    turns: Object.fromEntries(currentFiles(files).flatMap(({ id, turned }) => (turned ? [[id, turned]] : []))),
  };
}

/** Fixes a nomination's text and current files as its next version. */
export function buildDossierVersion(
  { nomination, files, written, at }: DossierVersionInput,
  sha256: (text: string) => string,
): DossierVersion {
  const content = {
    ...toDossierContent(nomination, files),
    nominationId: nomination.id,
    number: nomination.dossierVersion + 1,
    ...(written && { written }),
    ordered: true as const,
  };
  const hash = hashDossier({ ...content, files: currentFiles(files) }, sha256);
  return { ...content, hash, submittedAt: at };
}

/** What a dossier version's hash covers: nomination id, version number, text, scores and file hashes. */
type HashedContent = Pick<
  DossierVersion,
  "nominationId" | "number" | "nomineeName" | TextField | "written" | "scores"
> &
  Partial<Pick<DossierVersion, "fileIds" | "ordered">> & {
    readonly files: readonly Pick<AcceptedFile, "id" | "slot" | "sha256">[];
  };

/** Computes a dossier version's hash, which can be recomputed from the version and its files to detect tampering. */
export const hashDossier = (content: HashedContent, sha256: (text: string) => string): string =>
  sha256(
    canonicalJson({
      nominationId: content.nominationId,
      number: content.number,
      nomineeName: content.nomineeName,
      ...pickTexts(content),
      ...(content.written && { written: content.written }),
      ...(content.scores && { scores: content.scores }),
      ...(content.ordered && { order: content.fileIds }),
      files: content.files
        .map(({ id, slot, sha256: digest }) => ({ id, slot, sha256: digest }))
        .sort((a, b) => (a.id < b.id ? -1 : 1)),
    }),
  );
