import type { StageName } from "../../../schemas/catalogue/stages.ts";
import type { AcceptedFile, DossierFile, DossierVersion } from "../../../schemas/dossier.ts";
import type { Actor } from "../../../schemas/event.ts";
import type { Nomination, PlannedStage } from "../../../schemas/nomination.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { Seat } from "../../../schemas/registry.ts";
import { canonical } from "../../../schemas/values/audit-chain.ts";
import type { Changed } from "../editing.rules.ts";
import { currentFiles } from "../file-order.rules.ts";

/** What a submission is made from. */
type SubmissionFacts = {
  readonly nomination: Nomination;
  readonly files: readonly DossierFile[];
  readonly route: readonly PlannedStage[];
  readonly stage: StageName;
  /** Who gets it, and until when. */
  readonly next: {
    readonly holder: Seat;
    readonly clusterId?: string;
    readonly due: Instant;
  };
  /** Who wrote it for the cooperative, and who confirmed it. */
  readonly written?: DossierVersion["written"];
  readonly actor: Actor;
  readonly at: Instant;
};

/**
 * Seals a dossier and hands it to the stage that it goes to: the first, or the one that returned it.
 * Holder and due date are known at once, so that nothing is ever with nobody; the workflow confirms
 * them when it opens the stage a moment later.
 */
export const submission = (
  { nomination, files, route, stage, next, written, actor, at }: SubmissionFacts,
  sha256: (text: string) => string,
): Changed & { readonly dossier: DossierVersion } => {
  const sealed = currentFiles(files);
  const number = nomination.dossierVersion + 1;
  const { scoreSheet } = nomination;
  const content = {
    nominationId: nomination.id,
    number,
    nomineeName: nomination.nominee.name,
    achievements: nomination.achievements,
    earlierAwards: nomination.earlierAwards,
    ...(written && { written }),
    ...(scoreSheet && {
      scores: scoreSheet.lines.map(({ criterion, self }) => ({ criterion, self })),
    }),
    fileIds: sealed.map(({ id }) => id),
    ordered: true as const,
  };
  const hash = dossierHash({ ...content, files: sealed }, sha256);
  const again = nomination.dossierVersion > 0;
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
        kind: again ? "resubmitted" : "submitted",
        at,
        actor,
        facts: { version: String(number), hash, stage },
      },
    ],
    dossier: { ...content, hash, submittedAt: at },
  };
};

/** What the hash of a dossier version covers: whose, which, its text, and its files by digest. */
type SealedContent = Pick<
  DossierVersion,
  | "nominationId"
  | "number"
  | "nomineeName"
  | "achievements"
  | "earlierAwards"
  | "written"
  | "scores"
> &
  Partial<Pick<DossierVersion, "fileIds" | "ordered">> & {
    readonly files: readonly Pick<AcceptedFile, "id" | "slot" | "sha256">[];
  };

/** The seal of a dossier version; can be made again from the version and its files. */
export const dossierHash = (content: SealedContent, sha256: (text: string) => string): string =>
  sha256(
    canonical({
      nominationId: content.nominationId,
      number: content.number,
      nomineeName: content.nomineeName,
      achievements: content.achievements,
      earlierAwards: content.earlierAwards,
      ...(content.written && { written: content.written }),
      ...(content.scores && { scores: content.scores }),
      ...(content.ordered && { order: content.fileIds }),
      files: content.files
        .map(({ id, slot, sha256: digest }) => ({ id, slot, sha256: digest }))
        .sort((one, two) => (one.id < two.id ? -1 : 1)),
    }),
  );
