import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import { buildReviewPath } from "#functions/nominations/stages/waiting.rules.ts";
import { hashDossier } from "#functions/nominations/submit/dossier-version.rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { RegistryFile } from "#schemas/registry/registry-file.ts";
import { anAcceptedFile, aNominationInStage } from "./a-nomination.ts";
import { anId } from "./a-session.ts";
import type { DatabaseInterceptor } from "./embedded-stores.ts";
import { storedFixture } from "./stored-fixture.ts";

/**
 * Creates a fixture over the embedded database with helpers for testing reviews, the desk and the
 * registry.
 */
export const deskFixture = async (registry?: RegistryFile, intercept?: DatabaseInterceptor) => {
  const deps = await storedFixture(registry, intercept);
  /** The current path of each nomination's review, below its reviewer's link. */
  const reviewPaths = new Map<string, string>();
  const save: typeof deps.nominations.save = async (change) => {
    const saved = await nominations.save(change);
    reviewPaths.set(saved.id, buildReviewPath(saved));
    return saved;
  };
  const { nominations } = deps;

  const nomination = async (number: number): Promise<Nomination> => (await deps.nominations.find(anId("n", number)))!;

  return Object.assign(deps, {
    nominations: { ...nominations, save },
    nomination,
    stage: async (number: number, visit = 1) => (await deps.nominations.findStage(anId("n", number), visit))!,
    /** Submits a dossier with one file and opens its stage, which emails the holder. */
    nominate: async (number: number, overrides: Partial<Nomination> = {}) => {
      const id = anId("n", number);
      const now = deps.clock.now();
      const file = anAcceptedFile(id, "submission-letter", {
        id: anId("f", number),
        name: "to-trinh.pdf",
        size: 2048,
        pages: 2,
      });
      const content = {
        nominationId: id,
        number: 1,
        nomineeName: "HTX Pô Kô",
        achievements: "Doanh thu tăng 20 %.",
        earlierAwards: "",
      };
      const hash = hashDossier({ ...content, files: [file] }, deps.hasher);
      await deps.nominations.save({
        after: aNominationInStage(now, ["province-review", "appraisal", "decision"], {
          id,
          seasonId: "dot-xuat",
          award: "MERIT_CHAIR",
          visit: 0,
          dossierHash: hash,
          ...overrides,
        }),
        events: [],
        files: [file],
        dossier: { ...content, hash, fileIds: [file.id], submittedAt: now },
      });
      deps.sentBefore.add(`submitted-${id}-1-hoa`);
      const current = overrides.current ?? 0;
      await openStage(deps, { nominationId: id, current, visit: 1, taskToken: `token of ${id}` });
      return nomination(number);
    },
    /** Returns the review's current path under each link emailed to a person, oldest first. */
    tokens: (personId: string, number = 1) =>
      deps.mailedTokens("review", personId).map((token) => `${token}/${reviewPaths.get(anId("n", number)) ?? ""}`),
    kinds: async (number: number) => (await deps.nominations.listEvents(anId("n", number))).map(({ kind }) => kind),
  });
};
