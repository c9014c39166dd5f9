import type { StageName } from "#schemas/catalogue/stages.ts";
import type { AcceptedFile, DossierFile, DossierVersion } from "#schemas/files/dossier.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Nomination, PlannedStage } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { currentFiles } from "../documents/file-order.rules.ts";
import type { NominationUpdate } from "../dossier/editing.rules.ts";

type SubmitUpdateInput = {
  readonly nomination: Nomination;
  readonly files: readonly DossierFile[];
  readonly route: readonly PlannedStage[];
  readonly stage: StageName;
  /** The next holder and due date. */
  readonly next: {
    readonly holder: Seat;
    readonly clusterId?: string;
    readonly due: Instant;
  };
  /** Who wrote the dossier on the cooperative's behalf, and who confirmed it. */
  readonly written?: DossierVersion["written"];
  readonly actor: Actor;
  readonly at: Instant;
};

/**
 * Builds a hashed dossier version and the update that moves the nomination to its first stage, or
 * back to the one that returned it. Holder and due date are set immediately, so that there is
 * always a holder; the workflow confirms them when it opens the stage.
 */
export const buildSubmitUpdate = (
  { nomination, files, route, stage, next, written, actor, at }: SubmitUpdateInput,
  sha256: (text: string) => string,
): NominationUpdate & { readonly dossier: DossierVersion } => {
  const includedFiles = currentFiles(files);
  const number = nomination.dossierVersion + 1;
  const { scoreSheet, merit } = nomination;
  const content = {
    nominationId: nomination.id,
    number,
    nomineeName: nomination.nominee.name,
    ...(nomination.nominee.kind === "individual" && {
      position: nomination.nominee.position ?? "",
    }),
    achievements: nomination.achievements,
    earlierAwards: nomination.earlierAwards,
    ...(merit !== undefined && { merit }),
    ...(written && { written }),
    ...(scoreSheet && {
      scores: scoreSheet.lines.map(({ criterion, self }) => ({ criterion, self })),
    }),
    fileIds: includedFiles.map(({ id }) => id),
    ordered: true as const,
  };
  const hash = hashDossier({ ...content, files: includedFiles }, sha256);
  const isResubmission = nomination.dossierVersion > 0;
  return {
    after: {
      ...nomination,
      state: "in-stage",
      route: [...route],
      ...next,
      since: at,
      dossierVersion: number,
      dossierHash: hash,
      updatedAt: at,
    },
    events: [
      {
        kind: isResubmission ? "resubmitted" : "submitted",
        at,
        actor,
        facts: { version: String(number), hash, stage },
      },
    ],
    dossier: { ...content, hash, submittedAt: at },
  };
};

/**
 * What a dossier version's hash covers: nomination id, version number, text, scores and file
 * hashes.
 */
type HashedContent = Pick<
  DossierVersion,
  "nominationId" | "number" | "nomineeName" | "achievements" | "earlierAwards" | "merit" | "written" | "scores"
> &
  Partial<Pick<DossierVersion, "fileIds" | "ordered">> & {
    readonly files: readonly Pick<AcceptedFile, "id" | "slot" | "sha256">[];
  };

/**
 * Computes a dossier version's hash, which can be recomputed from the version and its files to
 * detect tampering.
 */
export const hashDossier = (content: HashedContent, sha256: (text: string) => string): string =>
  sha256(
    canonicalJson({
      nominationId: content.nominationId,
      number: content.number,
      nomineeName: content.nomineeName,
      achievements: content.achievements,
      earlierAwards: content.earlierAwards,
      ...(content.merit !== undefined && { merit: content.merit }),
      ...(content.written && { written: content.written }),
      ...(content.scores && { scores: content.scores }),
      ...(content.ordered && { order: content.fileIds }),
      files: content.files
        .map(({ id, slot, sha256: digest }) => ({ id, slot, sha256: digest }))
        .sort((a, b) => (a.id < b.id ? -1 : 1)),
    }),
  );
